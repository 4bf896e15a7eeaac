namespace Massif.Mis.Edge.Settings;

/// <summary>The kinds of enforcer that an edge can have. Each also has a line in <c>EnforcerFactories</c>.</summary>
public static class EnforcerKinds
{
    /// <summary>Gets all kinds.</summary>
    public static IReadOnlyList<EnforcerKind> All { get; } =
    [
        new("decisions", DecisionsOptions.Read),
        new("nftables", NftablesOptions.Read),
        new("programs", ProgramOptions.Read) { Most = 16 },
    ];
}
