using System.Collections.Immutable;
using Massif.Archive.Blocks;
using Massif.Archive.Copies;
using Massif.Archive.Search;

namespace Massif.Archive;

/// <summary>The contents of an archive at one moment. Immutable, so any thread may read it.</summary>
public sealed class ArchiveView
{
    private const int FilesPerCopy = 64;

    private readonly ImmutableList<ArchiveBlock>[] _packed, _fresh;
    private readonly ulong _unwritten;

    /// <summary>Takes the view.</summary>
    /// <param name="packed">The packed files.</param>
    /// <param name="fresh">The files of new blocks.</param>
    /// <param name="starts">Where the channels with files of their own are complete.</param>
    /// <param name="tail">The position from which nothing is missing although no block covers it, and the next one to be added.</param>
    internal ArchiveView(
        IEnumerable<ArchiveFile> packed, IEnumerable<ArchiveFile> fresh, ChannelStarts starts, (ulong From, ulong Next) tail)
    {
        List<ArchiveFile> files = [.. packed, .. fresh];
        (_packed, _fresh, _unwritten) = ([.. packed.Select(file => file.Blocks)], [.. fresh.Select(file => file.Blocks)], tail.From);
        var first = ArchiveFiles.FirstOfShared(files, tail.From);
        Range = new(first, tail.Next - 1, files.Sum(file => file.Events), files.Sum(file => file.Length))
        {
            Channels = starts.Firsts(first),
            MemberBytes = files.OfType<Members.MemberFile>().Sum(file => file.Length),
        };
        Apart = starts.Runs(Range.Last);
        Shared = new(null, [.. Apart.Keys.Union(files.Select(file => file.Channel))
            .Except([ChannelSplitter.Others]).Order(StringComparer.Ordinal)]);
    }

    /// <summary>Gets what it has.</summary>
    public ArchiveRange Range { get; }

    /// <summary>Gets the first position that any block covers, or that the next one will.</summary>
    public ulong FirstStored => _packed.Concat(_fresh).Min(blocks => blocks.IsEmpty ? null : (ulong?)blocks[0].Head.First) ?? _unwritten;

    /// <summary>Gets the position up to which it took events from a single core, without proof; 0 for none.</summary>
    public ulong SingleCoreUntil { get; internal init; }

    /// <summary>Gets whether it has blocks from before the range in which their channels are complete.</summary>
    public bool HasGaps => _packed.Any(blocks => blocks is [var first, ..]
        && first.Head.First < Range.Channels.GetValueOrDefault(first.File.Channel, Range.First));

    /// <summary>Gets the oldest searchable block of the channels that have no retention of their own.</summary>
    internal ArchiveBlock? Oldest => _packed.Concat(_fresh)
        .Where(blocks => blocks is [.., var last] && last.File.Channel == ChannelSplitter.Others && last.Head.Last >= Range.First)
        .Select(blocks => blocks.Find(block => block.Head.First >= Range.First)).MinBy(block => block?.Head.Ordered);

    /// <inheritdoc cref="ArchiveUsage.Newest"/>
    internal DateTimeOffset? Newest => TimeOf(_packed.Concat(_fresh).Max(blocks => blocks.IsEmpty ? null : (long?)blocks[^1].Head.Ordered));

    /// <summary>Gets the channels that share files.</summary>
    internal ChannelSelection Shared { get; }

    /// <summary>Gets the positions at which each of the other channels is complete.</summary>
    internal IReadOnlyDictionary<string, List<(ulong First, ulong Last)>> Apart { get; }

    /// <summary>Gets its blocks in the order of the feed.</summary>
    internal ImmutableArray<ArchiveBlock> Blocks =>
        [.. _packed.SelectMany(blocks => blocks).OrderBy(block => block.Head.First), .. _fresh.SelectMany(blocks => blocks)];

    /// <summary>Reads an archive that no core uses, such as a backup. It needs no write access.</summary>
    /// <exception cref="IOException">The directory cannot be read.</exception>
    public static ArchiveView Open(string directory)
    {
        List<ArchiveFile> files = [.. BlockFile.ReadAll(directory).Where(file => !file.Blocks.IsEmpty).OrderBy(file => file.First)];
        var next = files.Select(file => file.Last).DefaultIfEmpty().Max() + 1;
        return new(files, [], new(directory), (next, next)) { SingleCoreUntil = ArchiveRepair.ReadSingleCoreUntil(directory) };
    }

    /// <summary>Returns the recent growth of each channel with files of its own, and that of the others under an empty name.</summary>
    public IReadOnlyDictionary<string, double> BytesPerDay(DateTimeOffset now) =>
        ArchiveGrowth.BytesPerDay(_packed.Concat(_fresh), (now - DateTimeOffset.UnixEpoch).Ticks * TimeSpan.NanosecondsPerTick);

    /// <summary>Returns the stored pieces that may have events at some positions and times, by descending last position.</summary>
    /// <remarks>Pieces of different channels overlap. They only guide how a search is cut, so one may stand for many blocks.</remarks>
    public IEnumerable<(ulong First, ulong Last, long Events)> Extents(ulong first, ulong last, long since, long until) =>
        from blocks in _packed.Concat(_fresh)
        where !blocks.IsEmpty && blocks[0].Head.First <= last && blocks[^1].Head.Last >= first
        from head in blocks.Select(block => block.Head)
        where head.Events > 0 && head.First <= last && head.Last >= first && head.LastTime >= since && head.FirstTime < until
        orderby head.Last descending
        select (head.First, head.Last, (long)head.Events);

    /// <summary>Copies the end of a span; null if the archive does not have its last position.</summary>
    /// <exception cref="IOException">A block with that position cannot be read.</exception>
    public ArchiveCopy? Copy(ArchiveSpan span)
    {
        ArgumentNullException.ThrowIfNull(span);
        if (span.Last > Range.Last) return null;
        var files = _packed.Concat(_fresh).Where(blocks => !blocks.IsEmpty && Overlaps(blocks[0].Head.First, blocks[^1].Head.Last))
            .OrderByDescending(blocks => blocks[^1].Head.Last).ToList();
        var taken = Math.Max(FilesPerCopy, files.Count(blocks => blocks[^1].Head.Last >= span.Last));
        if (files.Count > taken) span = span with { First = Math.Max(span.First, files[taken][^1].Head.Last + 1) };
        List<ArchiveBlock> near = [.. files.Take(taken).SelectMany(blocks => blocks).OrderByDescending(block => block.Head.Last)];
        span = span with { First = Math.Max(span.First, CompleteFrom(span, near)) };
        if (span.First > span.Last) return null;
        var copy = new CopyReader(span).Read(near.Where(block => Overlaps(block.Head.First, block.Head.Last)));
        return copy with { SingleCoreUntil = SingleCoreUntil };

        bool Overlaps(ulong first, ulong last) => first <= span.Last && last >= span.First;
    }

    /// <summary>Returns the events that it has at a position, of whichever channels.</summary>
    /// <exception cref="IOException">A block cannot be read.</exception>
    public IReadOnlyList<PlacedBatch> Read(ulong position) => new CopyReader(new(ChannelSelection.All, position, position))
        .Read(_packed.Concat(_fresh).SelectMany(blocks => blocks)
            .Where(block => block.Head.First <= position && block.Head.Last >= position))
        .Batches;

    /// <summary>Writes all events that match a question as JSON, oldest first.</summary>
    /// <exception cref="IOException">A block cannot be read.</exception>
    public void Export(SearchQuestion question, Action<byte[]> write, CancellationToken cancel) =>
        new SearchRun(Blocks, question).Export(write, cancel);

    private static DateTimeOffset? TimeOf(long? nanoseconds) =>
        nanoseconds is { } time ? DateTimeOffset.UnixEpoch.AddTicks(time / TimeSpan.NanosecondsPerTick) : null;

    /// <summary>Returns the first position from which the selected channels are complete up to the end of a span.</summary>
    private ulong CompleteFrom(ArchiveSpan span, List<ArchiveBlock> descending)
    {
        var shared = Math.Min(_unwritten, span.Last + 1);
        foreach (var head in descending.Where(block => block.File.Channel == ChannelSplitter.Others).Select(block => block.Head))
            if (head.Last + 1 >= shared) shared = Math.Min(shared, head.First);
        return Apart.Where(one => span.Channels.Has(one.Key))
            .Select(one => one.Value.Where(run => run.First <= span.Last && run.Last >= span.Last).Min(run => (ulong?)run.First)
                ?? span.Last + 1)
            .Append(span.Channels.Only is { } only && Apart.ContainsKey(only) && Range.Channels.ContainsKey(only) ? 0 : shared)
            .Max();
    }
}
