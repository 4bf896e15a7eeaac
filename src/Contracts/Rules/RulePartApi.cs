using Massif.Domain;

namespace Massif.Contracts;

/// <summary>The parts of rule files that are too large for one decision.</summary>
public static class RulePartApi
{
    /// <summary>The most characters that the parts of one upload have uncompressed. Cores decompress them on their main thread.</summary>
    public const int MaxUploadLength = 2 * 1024 * 1024;

    /// <summary>The most parts of one upload.</summary>
    public const int MaxUploadParts = 128;

    /// <summary>The code of an upload in the history.</summary>
    public const string ChangeCode = "rules.uploaded";

    /// <summary>Gets how the history shows an upload.</summary>
    public static DecisionWording Wording { get; } = new(DecisionKind.RuleParts, (_, _) => ["upload parts of a rule file"], Render);

    /// <summary>Gets <c>GET /v1/rules/parts/{hash}</c>.</summary>
    public static ApiEndpoint<RulePartRequest, RulePartResponse> Part { get; } =
        new("getRulePart", "/v1/rules/parts/{hash}", "Get one part of a large rule set")
        {
            Description = "The text of a large rule set is `parts:` followed by the hashes of its parts.",
            Errors = [404],
            AllowsRestrictedReaders = true,
            Tenancy = Tenancy.PerTenant,
        };

    private static string? Render(Change change) =>
        change.Code == ChangeCode ? $"parts of a rule file uploaded: {change["parts"]}" : null;
}

/// <summary>Names a part of a rule file.</summary>
/// <param name="Hash">SHA-256 of its uncompressed text in hex.</param>
public sealed record RulePartRequest(string Hash);

/// <summary>A part of a rule file.</summary>
/// <param name="Text">The line <c>packed: BASE64</c>, which has its text compressed with Brotli.</param>
public sealed record RulePartResponse(string Text);
