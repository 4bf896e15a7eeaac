namespace Massif.Contracts;

/// <summary>The detail with which an edge reports an active block: which enforcer has applied it, or which firewall fetched it.</summary>
/// <remarks>
/// Cores store the detail without interpreting it, so it works at every feature level. Clients parse it, which makes the prefixes and
/// <see cref="Listed"/> part of the protocol. Edges of release 0.1.0 send no detail.
/// </remarks>
public static class EnforcementDetail
{
    /// <summary>The detail of a block that is only on the edge's list.</summary>
    public const string Listed = "listed, but no active firewall has fetched it";

    private const string Applied = "applied by ";
    private const string Fetched = "fetched by ";

    /// <summary>Returns the detail for a block.</summary>
    /// <param name="appliedBy">The enforcers that have applied it; null if none has.</param>
    /// <param name="fetchedBy">The firewall that has fetched it; null if none has.</param>
    public static string Of(string? appliedBy, string? fetchedBy) => (appliedBy, fetchedBy) switch
    {
        (null, null) => Listed,
        (_, null) => Applied + appliedBy,
        (null, _) => Fetched + fetchedBy,
        _ => $"{Applied}{appliedBy}; {Fetched}{fetchedBy}",
    };

    /// <summary>Returns whether a detail confirms that the block is enforced.</summary>
    public static bool IsEnforced(string? detail) => detail is not null
        && (detail.StartsWith(Applied, StringComparison.Ordinal) || detail.StartsWith(Fetched, StringComparison.Ordinal));
}
