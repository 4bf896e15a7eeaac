using System.Runtime.CompilerServices;
using Massif.Domain;
using Massif.Reb.Links;
using Massif.Storage;
using Massif.Telemetry;

[assembly: InternalsVisibleTo("Massif.Benchmarks")]

namespace Massif.Reb.Kernel;

/// <summary>The parts from which a replica is created.</summary>
/// <param name="Domain">The domain description.</param>
/// <param name="Self">This replica's node.</param>
/// <param name="Keys">MAC keys shared with the other nodes.</param>
/// <param name="Signer">Signs this replica's starts.</param>
/// <param name="Verifier">Verifies starts.</param>
/// <param name="Links">The links to other nodes.</param>
/// <param name="Disk">The disk with the directory of the journal.</param>
/// <param name="JournalLimitBytes">Size limit of the journal in bytes.</param>
/// <param name="StopAtFreePercent">New payloads wait if less than this percentage of the file system is free.</param>
/// <param name="NextNonce">Random numbers, for start marks and the session of envelopes.</param>
/// <param name="Counters">The counters of the node.</param>
public sealed record ReplicaParts(
    DomainDescription Domain,
    NodeIndex Self,
    PairwiseKeys Keys,
    StatementSigner Signer,
    StatementVerifier Verifier,
    ILinks Links,
    IDisk Disk,
    long JournalLimitBytes,
    int StopAtFreePercent,
    Func<ulong> NextNonce,
    Counters Counters)
{
    /// <summary>Gets whether the node was restored from a backup, which has no journal.</summary>
    public bool IsRestored { get; init; }

    /// <summary>Gets whether an archive reads the journal, and reports its progress in <see cref="Journal.UnarchivedBytes"/>.</summary>
    public bool HasArchive { get; init; }

    /// <summary>Gets the node's own retention in days, for which the backlog of outputs may exceed the limit; null if it may not.</summary>
    public int? BacklogDays { get; init; }

    /// <summary>Gets the stored descriptions, which edges fetch for their agents; null in a simulation.</summary>
    public DescriptionFiles? Descriptions { get; init; }
}
