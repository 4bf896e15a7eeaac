using Massif.Domain;
using Massif.Ledger;
using Massif.Mis.Core.Keeping;

namespace Massif.Mis.Core.Ledgers;

/// <summary>Positions at which the archive of a tenant with legal holds has events.</summary>
internal readonly record struct HeldRun(ushort Tenant, ulong First, ulong Last);

/// <summary>Decides which seals a core needs at one moment: those of the events that it has, or may still copy from others.</summary>
/// <remarks>Kept evidence needs a seal only to find a batch in the archive.</remarks>
/// <param name="Cutoffs">For each retention of the archive, the time up to which it has expired, and its last evicted position.</param>
/// <param name="FirstArchived">The first position in any block of the archive; null while that is not open.</param>
/// <param name="OldestInJournal">The agreed time of the oldest batch in the journal; null if it is unknown.</param>
internal sealed record SealRetention(
    IReadOnlyList<(DateTimeOffset Time, ulong Evicted)> Cutoffs, ulong? FirstArchived, DateTimeOffset? OldestInJournal)
{
    /// <summary>Gets the retention that deletes nothing, and fetches everything.</summary>
    public static SealRetention All { get; } = new([(DateTimeOffset.MinValue, 0)], null, null);

    /// <summary>Gets the positions whose seals stay for archives with holds. The seals between them expire as usual.</summary>
    public IReadOnlyList<HeldRun> Held { get; init; } = [];

    /// <summary>
    /// Gets the time from which all seals stay, because the positions of some held events are unknown; or null.
    /// </summary>
    public DateTimeOffset? HeldSince { get; init; }

    /// <summary>Returns the cutoffs of an archive. Without one, seals stay for a day, so that holders can fetch them.</summary>
    /// <param name="settings">Its settings.</param>
    /// <param name="evicted">The last position that a size limit has evicted, by channel.</param>
    /// <param name="cutoff">Returns the time up to which data is at least some days old.</param>
    public static List<(DateTimeOffset Time, ulong Evicted)> CutoffsOf(
        ArchiveSettings? settings, IReadOnlyDictionary<string, ulong>? evicted, Func<int, DateTimeOffset> cutoff) =>
    [
        .. (settings?.Channels ?? []).Select(channel => (channel.Name, channel.Days)).Append((Name: "", Days: settings?.Days ?? 1))
            .Select(one => (cutoff(one.Days), evicted?.GetValueOrDefault(one.Name) ?? 0)),
    ];

    /// <summary>Returns whether an archive has holds. <see cref="FirstArchived"/> must then leave it out.</summary>
    public static bool HasHolds(TenantArchive own) => own.Archive.Held.SinceOf(null) is not null;

    /// <summary>Adds the needs of an archive with holds.</summary>
    /// <param name="own">The archive.</param>
    /// <param name="cutoff">Returns the time up to which data is at least some days old.</param>
    public SealRetention WithHeld(TenantArchive own, Func<int, DateTimeOffset> cutoff)
    {
        var mayLackEvents = own.Healing is { IsBackfilling: true } || own.OpenGaps.Count > 0;
        return this with
        {
            // Files stay up to a tenth longer than their retention, and that is not the doing of a hold.
            Cutoffs = [.. Cutoffs, .. CutoffsOf(own.Settings, own.Archive.Evicted, days => cutoff(days + (days / 10) + 1))],
            Held = [.. Held, .. own.Archive.View.ListRuns().Select(run => new HeldRun(own.Tenant.Number, run.First, run.Last))],
            HeldSince = new[] { HeldSince, mayLackEvents ? own.Archive.Held.SinceOf(null) : null }.Min(),
        };
    }

    /// <summary>Returns whether the body of a leaf stays. No seal is deleted while it is unknown what the stores have.</summary>
    public bool Keeps(Leaf leaf) => leaf.Kind != LeafKind.Seal || FirstArchived is null || OldestInJournal is null || Needs(leaf);

    /// <summary>Returns whether a seal is known to be needed. Its time and position are not before those of its batches.</summary>
    public bool Needs(Leaf seal) => IsCurrent(seal) || IsHeld(seal) || seal.When >= HeldSince;

    /// <summary>Returns whether a seal would have expired without holds.</summary>
    public bool IsOnlyHeld(Leaf seal) =>
        FirstArchived is not null && OldestInJournal is not null && !IsCurrent(seal) && IsHeld(seal);

    /// <summary>Returns whether a seal is needed regardless of holds.</summary>
    public bool IsCurrent(Leaf seal) => seal.Position >= FirstArchived || seal.When >= OldestInJournal
        || Cutoffs.Any(cutoff => seal.When > cutoff.Time && (cutoff.Evicted == 0 || seal.Position > cutoff.Evicted));

    // The first field of a seal is its first position.
    private bool IsHeld(Leaf seal) => Held.Any(run => seal.Position >= run.First && seal.NumberAt(0) <= (long)run.Last);
}
