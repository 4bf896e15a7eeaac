namespace Massif.Cli;

/// <summary>The collectors that <c>massif sources add</c> can set up.</summary>
internal static class CollectorForms
{
    public static IReadOnlyList<CollectorForm> All { get; } =
    [
        S3Form.Value,
    ];
}
