using Massif.Archive.Blocks;

namespace Massif.Archive;

/// <summary>Finds the files that legal holds keep, whatever the retention and the size limits say. Thread-safe.</summary>
public sealed class HeldFiles
{
    private readonly DatedEvents _dated = new(); // Used only under the archive's lock.
    private volatile IArchiveHolds? _source;

    /// <summary>Gets or sets the holds; null if the archive cannot have any.</summary>
    public IArchiveHolds? Source { get => _source; set => _source = value; }

    /// <summary>
    /// Gets or sets the size of the ledger's seals that only these holds keep. It counts like that of held files.
    /// </summary>
    public long SealBytes { get; set; }

    /// <summary>Gets or sets the function that returns whether the shared files may have events of a channel.</summary>
    internal Func<string, bool> IsShared { get; set; } = static _ => true;

    internal IReadOnlyList<HeldPeriod> Current => Source?.Current ?? [];

    /// <summary>Returns whether a deletion may rely on some holds. A core that was down or cut off may have missed one.</summary>
    internal bool Confirm(IReadOnlyList<HeldPeriod> known) => (Source?.Confirm() ?? true) && Current.SequenceEqual(known);

    /// <summary>Returns the agreed time from which the files of a channel are held; null if they are not.</summary>
    /// <param name="files">A channel, the empty name for the shared files, or null for files with all channels.</param>
    public DateTimeOffset? SinceOf(string? files) => Of(files, Current).Min(hold => (DateTimeOffset?)hold.KeptSince);

    /// <summary>Returns a cutoff, or the start of a hold on the files of a channel if that is earlier.</summary>
    public DateTimeOffset Limit(string? files, DateTimeOffset cutoff) => SinceOf(files) is { } since && since < cutoff ? since : cutoff;

    /// <summary>Returns the periods between the end of a hold and a cutoff in which a channel's files are not held.</summary>
    public IEnumerable<ColdInterval> ListExpired(string files, DateTimeOffset cutoff)
    {
        var holds = Of(files, Current);
        foreach (var end in holds.Select(hold => hold.Until).OfType<DateTimeOffset>().Distinct())
        {
            var next = holds.Where(hold => !(hold.Until <= end)).Select(hold => hold.Since).Append(cutoff).Min();
            if (end < next) yield return new(files, end, next);
        }
    }

    /// <summary>Returns those of some holds that concern the files of a channel.</summary>
    internal List<HeldPeriod> Of(string? files, IReadOnlyList<HeldPeriod> holds) =>
        [.. holds.Where(hold => Concerns(hold, files))];

    /// <summary>Returns those packed files among some that a hold keeps by the own time of an event. It may read them.</summary>
    internal List<ArchiveFile> FindDated(IEnumerable<ArchiveFile> files, IReadOnlyList<HeldPeriod> holds) =>
        [.. files.Where(file => file is not BlockFile { IsPacked: false } && _dated.MayBeIn(file, Of(file.Channel, holds)))];

    /// <summary>Returns the files that some holds keep, and the packed ones that come after the start of a hold.</summary>
    /// <param name="packed">The packed files.</param>
    /// <param name="fresh">The files of new blocks.</param>
    /// <param name="holds">The holds.</param>
    /// <param name="dated">What <see cref="FindDated"/> has returned.</param>
    internal (HashSet<ArchiveFile> Held, HashSet<ArchiveFile> Later) Among(
        IReadOnlyList<ArchiveFile> packed, IReadOnlyList<ArchiveFile> fresh, IReadOnlyList<HeldPeriod> holds, List<ArchiveFile> dated)
    {
        var held = fresh.Where(file => !file.Blocks.IsEmpty)
            .Where(file => holds.Any(hold => hold.Keeps(file.Blocks[0].Head.Ordered, file.Ordered))).ToHashSet();
        var later = new HashSet<ArchiveFile>();
        if (holds.Count == 0) return (held, later);
        held.UnionWith(dated);
        foreach (var files in packed.GroupBy(file => file.Channel))
        {
            // An event can be dated ahead of its arrival, and so precede the start of its hold.
            var firstDated = dated.Where(file => file.Channel == files.Key).Min(file => (ulong?)file.First);
            later.UnionWith(files.Where(file => file.First >= firstDated));
            foreach (var hold in Of(files.Key, holds))
            {
                // As for expiry, a file with a wrong time is no newer than those after it.
                var lastFree = files.Where(file => ColdObject.TimeOf(file.Ordered) < hold.KeptSince)
                    .Max(file => (ulong?)file.Last);
                var following = files.Where(file => !(file.Last <= lastFree)).ToList();
                later.UnionWith(following);
                held.UnionWith(following.Where(file => hold.EndsAfter(file.Earliest)));
            }
        }

        return (held, later);
    }

    private bool Concerns(HeldPeriod hold, string? files) =>
        hold.Channel is null || files is null || files == hold.Channel
        || (files == ChannelSplitter.Others && IsShared(hold.Channel));
}
