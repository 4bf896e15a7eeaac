using Massif.Contracts;
using Massif.Replicated.Framework;

namespace Massif.Replicated.Erasures;

/// <summary>The replicated state of the erasures of all tenants.</summary>
/// <param name="Version">Rises with every change that clients can see.</param>
/// <param name="Epoch">The epoch of the votes and the entries. They do not count in another, whose cores may differ.</param>
/// <param name="Done">All cores of some epoch have deleted what the redactions up to this entry erase.</param>
/// <param name="Erasures">The recent erasures, oldest first.</param>
/// <param name="Reports">The last report of each core.</param>
public sealed record ErasureState(
    long Version, uint Epoch, long Done, IReadOnlyList<StoredErasure> Erasures, IReadOnlyList<ErasureReport> Reports)
{
    /// <summary>Gets the alarms that an unfinished erasure has changed, and whose entries need not list its events.</summary>
    public IReadOnlyList<UnlinkedAlarm> Unlinked { get; init; } = [];

    internal static StateFormat Format { get; } = ErasurePost.Declare(new())
        .With<ErasureState>("version epoch done erasures reports unlinked")
        .With<UnlinkedAlarm>("id redaction has_lost_events erasure")
        .With<StoredErasure>("record tenant after batches votes quotes finished_by is_repeated names_source")
        .With<ErasedQuotes>("audit_records alarms decisions texts")
        .With<ErasedText>("kind number id")
        .With<ErasedRecord>("entry second")
        .With<ErasureRecord>("entry time by reason events pending refused refusal unsealed redacted")
        .With<StoredVote>("batch core finding digest")
        .With<ErasureReport>("progress entries deleted_here");
}

/// <summary>An alarm that has lost a link or events, or an erased text that outputs may have yet to send.</summary>
/// <param name="Id">Its ID, or a mark of <see cref="ErasedText"/>.</param>
/// <param name="Redaction">The ledger entry of the redaction.</param>
/// <param name="HasLostEvents">Whether it has lost events, and with them its key.</param>
public sealed record UnlinkedAlarm(string Id, long Redaction, bool HasLostEvents = false)
{
    /// <summary>Gets the ledger entry of its erasure; null before <see cref="Domain.Feature.ErasedCopies"/>.</summary>
    public long? Erasure { get; init; }
}

/// <summary>One erasure.</summary>
/// <param name="Record">What clients see.</param>
/// <param name="Tenant">The number of its tenant.</param>
/// <param name="After">The last redaction before it, or 0. Its batches have no later ones, until its own.</param>
/// <param name="Batches">The lines of the decision that are neither redacted nor refused yet.</param>
/// <param name="Votes">The last vote of each core on each of those.</param>
public sealed record StoredErasure(
    ErasureRecord Record, ushort Tenant, long After, IReadOnlyList<string> Batches, IReadOnlyList<StoredVote> Votes)
{
    /// <summary>Gets what else it erases after its last batch; null for nothing, and once it is done.</summary>
    public ErasedQuotes? Quotes { get; init; }

    /// <summary>Gets the cores that have finished it while an earlier one of another tenant waits; null for none.</summary>
    public IReadOnlyList<string>? FinishedBy { get; init; }

    /// <summary>Gets true for <see cref="EventErasure.IsRepeated"/>, and otherwise null.</summary>
    public bool? IsRepeated { get; init; }

    /// <summary>Gets true for <see cref="EventErasure.NamesSource"/>, and otherwise null.</summary>
    public bool? NamesSource { get; init; }

    /// <summary>Returns whether a core is among <see cref="FinishedBy"/>.</summary>
    public bool IsFinishedBy(string core) => FinishedBy?.Contains(core) == true;
}

/// <summary>A vote, without its text.</summary>
/// <param name="Batch">The position and the channel.</param>
/// <param name="Core">The ID of the core.</param>
/// <param name="Finding">What it has found.</param>
/// <param name="Digest">The hash of the whole vote.</param>
public sealed record StoredVote(string Batch, string Core, BatchFinding Finding, string Digest)
{
    /// <summary>Returns the position and the channel in a line of a decision.</summary>
    public static string KeyOf(string line) => string.Join(' ', (line ?? "").Split(' ').Take(2));
}

/// <summary>What a core has last reported.</summary>
/// <param name="Progress">Its progress.</param>
/// <param name="Entries">The entries that it found to quote erased events, and that fewer than f + 1 cores have named.</param>
public sealed record ErasureReport(CoreErasure Progress, IReadOnlyList<long> Entries)
{
    /// <inheritdoc cref="ErasurePost.DeletedHere"/>
    public long? DeletedHere { get; init; }
}
