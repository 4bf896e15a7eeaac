using Massif.Domain;
using Massif.Ledger;

namespace Massif.Mis.Core.Ledgers;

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

    /// <summary>Returns whether the body of a leaf stays. No seal is deleted while it is unknown what the stores have.</summary>
    public bool Keeps(Leaf leaf) => leaf.Kind != LeafKind.Seal || FirstArchived is null || OldestInJournal is null || Needs(leaf);

    /// <summary>Returns whether a seal is known to be needed. Its time and position are not before those of its batches.</summary>
    public bool Needs(Leaf seal) => seal.Position >= FirstArchived || seal.When >= OldestInJournal
        || Cutoffs.Any(cutoff => seal.When > cutoff.Time && (cutoff.Evicted == 0 || seal.Position > cutoff.Evicted));
}
