namespace Massif.Contracts;

/// <summary>A core asks an edge to delete what it has had since before an erasure, and repeats that until the edge confirms.</summary>
/// <param name="Entry">The ledger entry of the erasure.</param>
/// <param name="Tenant">The name of its tenant.</param>
/// <param name="AgeMilliseconds">At least so long ago it was decided. Unlike a time, this needs no common clock.</param>
/// <param name="NamesSource">Whether an erased value may be in the name of a source.</param>
public sealed record PurgeRequest(long Entry, string Tenant, long AgeMilliseconds, bool NamesSource = false);

/// <summary>The response of one machine of an edge to a <see cref="PurgeRequest"/>.</summary>
/// <param name="Entry">That of the request.</param>
/// <param name="Core">The index of the replica that has asked. It counts for no other, because a faulty one can state any age.</param>
/// <param name="Machine">1 or 2 in a paired edge; otherwise 0.</param>
/// <param name="IsPurged">Whether its spools have nothing from before the erasure.</param>
/// <param name="AgentCount">How many agents of the tenant have yet to confirm the same for their queues.</param>
/// <param name="Agents">The names of the first of them.</param>
public sealed record PurgeResponse(long Entry, int Core, int Machine, bool IsPurged, int AgentCount, IReadOnlyList<string> Agents)
{
    /// <summary>The most agents that are named.</summary>
    public const int MaxAgents = 5;

    /// <summary>The most damaged spools that are named.</summary>
    public const int MaxSpools = 4;

    /// <summary>Gets how the file names of its first damaged spools begin. Only a person deletes those.</summary>
    public IReadOnlyList<string>? DamagedSpools { get; init; }
}
