using System.Collections.Immutable;
using Massif.Archive.Blocks;
using Massif.Archive.Copies;
using Massif.Archive.Search;
using Massif.Events;
using Massif.Query.Results;

namespace Massif.Archive;

/// <summary>The contents of an archive at one moment. Immutable, so any thread may read it.</summary>
public sealed class ArchiveView
{
    private const int FilesPerCopy = 64;
    private const int SmallColdBlocks = 8 * 1024, MaxColdBlocks = 128 * 1024; // Per request. Each takes about 450 bytes.

    private readonly ImmutableList<ArchiveBlock>[] _packed, _fresh;
    private readonly ColdReader? _reader;
    private readonly Dictionary<string, ulong> _apartFrom;

    /// <summary>Takes the view.</summary>
    /// <param name="packed">The packed files.</param>
    /// <param name="fresh">The files of new blocks.</param>
    /// <param name="starts">Where the channels with files of their own are complete.</param>
    /// <param name="tail">The position from which nothing is missing although no block covers it, and the next one to be added.</param>
    /// <param name="cold">The cold objects, and what reads them.</param>
    /// <param name="writeOffs">The losses that do not count as gaps.</param>
    internal ArchiveView(
        IEnumerable<ArchiveFile> packed, IEnumerable<ArchiveFile> fresh, ChannelStarts starts, (ulong From, ulong Next) tail,
        (ColdCatalog Catalog, ColdReader Reader)? cold = null, WriteOffSet? writeOffs = null)
    {
        (Cold, _reader) = (cold?.Catalog ?? ColdCatalog.Empty, cold?.Reader);
        List<ArchiveFile> files = [.. packed, .. fresh];
        (_packed, _fresh, Unwritten) = ([.. packed.Select(file => file.Blocks)], [.. fresh.Select(file => file.Blocks)], tail.From);
        WriteOffs = writeOffs ?? WriteOffSet.Empty;
        Apart = starts.Runs(tail.Next - 1);
        _apartFrom = Apart.Keys.ToDictionary(name => name, starts.ApartFrom);
        Reaches = FindReaches(ArchiveFiles.RunsOfShared(files, Cold, starts.Holes, tail.From), starts);
        var first = Reaches[ChannelSplitter.Others].First;
        var events = Cold.Events + files.Sum(file => Cold.Overlaps(file.Channel, file.First, file.Last)
            ? Cold.Uncovered(file.Blocks).Sum(block => (long)block.Head.Events)
            : file.Events);
        Range = new(first, tail.Next - 1, events, files.Sum(file => file.Length))
        {
            Channels = starts.Firsts(first, name => Reaches[name].First),
            Expired = starts.Expired,
            MemberBytes = files.OfType<Members.MemberFile>().Sum(file => file.Length),
        };
        Shared = new(null, [.. Apart.Keys.Union(files.Select(file => file.Channel)).Union(Cold.Channels)
            .Except([ChannelSplitter.Others]).Order(StringComparer.Ordinal)]);
    }

    /// <summary>Gets what it has.</summary>
    public ArchiveRange Range { get; }

    /// <summary>Gets the first position that any block covers, or that the next one will.</summary>
    public ulong FirstStored =>
        _packed.Concat(_fresh).Select(blocks => blocks.IsEmpty ? null : (ulong?)blocks[0].Head.First).Append(Cold.First).Min() ?? Unwritten;

    /// <summary>Gets where its blocks end.</summary>
    public ArchiveMark Mark =>
        new(_packed.Concat(_fresh).Select(blocks => blocks.IsEmpty ? 0 : blocks[^1].Head.Last).Append(Cold.Last).Max(), Unwritten);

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
    internal DateTimeOffset? Newest =>
        TimeOf(_packed.Concat(_fresh).Select(blocks => blocks.IsEmpty ? null : (long?)blocks[^1].Head.Ordered).Append(Cold.Newest).Max());

    /// <summary>Gets about when the oldest searchable batch of the shared channels was ordered; null unless it is only cold.</summary>
    internal DateTimeOffset? OldestCold => Oldest?.Head.First <= Range.First ? null
        : TimeOf(Cold.Pages[ChannelSplitter.Others].Where(page => page.Last >= Range.First)
            .Min(page => (long?)(page.First >= Range.First ? page.Began : page.Newest)));

    /// <summary>Gets its cold objects.</summary>
    internal ColdCatalog Cold { get; }

    /// <summary>Gets the index of rare values; null for none. It is keyed by content, so it need not be of the same moment.</summary>
    internal IndexDirectory? Index { get; init; }

    /// <summary>Gets the erasures; null for none. They are always the latest ones.</summary>
    internal KnownErasures? Erasures { get; init; }

    /// <summary>Gets the blocks of each file.</summary>
    internal IEnumerable<ImmutableList<ArchiveBlock>> Files => _packed.Concat(_fresh);

    /// <summary>Gets the blocks of each packed file, oldest first.</summary>
    internal IReadOnlyList<ImmutableList<ArchiveBlock>> PackedFiles => _packed;

    /// <summary>Gets the number of events in packed and cold blocks.</summary>
    internal long PackedEvents => Range.Events - _fresh.SelectMany(blocks => blocks).Sum(block => (long)block.Head.Events);

    /// <summary>Gets the positions that are written off.</summary>
    internal WriteOffSet WriteOffs { get; }

    /// <summary>Gets how far back each channel with its own files reaches, and the others under an empty name.</summary>
    internal IReadOnlyDictionary<string, ChannelReach> Reaches { get; }

    /// <summary>Gets the local blocks that have been found damaged.</summary>
    internal IEnumerable<ArchiveBlock> DamagedBlocks =>
        _packed.Concat(_fresh).Where(blocks => !blocks.IsEmpty).SelectMany(blocks => blocks[0].File.DamagedBlocks);

    /// <summary>Gets the first position that the next block will cover.</summary>
    internal ulong Unwritten { get; }

    /// <summary>Gets the packed blocks that are not in the cold tier.</summary>
    internal IEnumerable<ArchiveBlock> Pending => _packed.SelectMany(Cold.Uncovered);

    /// <summary>Gets the size of all blocks that are not in the cold tier.</summary>
    internal long PendingBytes => _packed.Concat(_fresh).SelectMany(Cold.Uncovered).Sum(block => block.Head.TotalLength);

    /// <summary>Gets the head of the first block that is not packed.</summary>
    internal BlockHead? OldestFresh => _fresh.SelectMany(blocks => blocks).FirstOrDefault()?.Head;

    /// <summary>Gets the channels that share files.</summary>
    internal ChannelSelection Shared { get; }

    /// <summary>Gets the positions at which each of the other channels is complete.</summary>
    internal IReadOnlyDictionary<string, List<(ulong First, ulong Last)>> Apart { get; }

    /// <summary>Gets its local blocks in the order of the feed.</summary>
    internal ImmutableArray<ArchiveBlock> Blocks =>
        [.. _packed.SelectMany(blocks => blocks).OrderBy(block => block.Head.First), .. _fresh.SelectMany(blocks => blocks)];

    /// <summary>Reads an archive that no core uses, such as a backup. It needs no write access.</summary>
    /// <exception cref="IOException">The directory cannot be read.</exception>
    public static ArchiveView Open(string directory)
    {
        List<ArchiveFile> files = [.. BlockFile.ReadAll(directory).Where(file => !file.Blocks.IsEmpty).OrderBy(file => file.First)];
        var next = files.Select(file => file.Last).DefaultIfEmpty().Max() + 1;
        return new(files, [], new(directory), (next, next))
        {
            SingleCoreUntil = ArchiveRepair.ReadSingleCoreUntil(directory),
            Erasures = new(directory),
        };
    }

    /// <summary>Returns a position before which it has no event. A block also covers the positions at which it was idle before.</summary>
    public ulong FindFirstBatch() => _packed.Concat(_fresh).Select(blocks => blocks.Find(block => block.Head.Events > 0))
        .OfType<ArchiveBlock>().DistinctBy(block => block.File.Channel).Select(BlockStart.PositionOf)
        .Append(Cold.First ?? ulong.MaxValue).Min();

    /// <summary>Returns the runs of positions at which it may have events, in ascending order.</summary>
    public IEnumerable<(ulong First, ulong Last)> ListRuns()
    {
        var firstBatch = FindFirstBatch();
        var local = Files.Where(blocks => !blocks.IsEmpty)
            .Select(blocks => (blocks[0].File.Channel, blocks[0].Head.First, blocks[^1].Head.Last));
        var cold = Cold.Channels
            .SelectMany(channel => Cold.RunsOf(channel).Select(run => (Channel: channel, run.First, run.Last)));
        var runs = from own in local.Concat(cold).GroupBy(piece => piece.Channel)
                   let holes = new PositionSet(Range.Expired.Of(own.Key).Select(hole => new ColdRun(hole.First, hole.Last)))
                   from run in holes.Lacking(Math.Max(firstBatch, own.Min(piece => piece.First)), own.Max(piece => piece.Last))
                   select run;
        return new PositionSet(runs).Runs.Select(run => (run.First, run.Last));
    }

    /// <summary>Returns about when the oldest searchable batch in the own files of a channel was ordered; null if it has none.</summary>
    public DateTimeOffset? OldestOf(string channel)
    {
        var first = Range.Channels.GetValueOrDefault(channel, Range.First);
        var local = _packed.Where(blocks => blocks is [.., var last] && last.File.Channel == channel && last.Head.Last >= first)
            .Select(blocks => (long?)blocks.Find(block => block.Head.Last >= first)!.Head.Ordered);
        var cold = Cold.Pages[channel].Where(page => page.Last >= first)
            .Select(page => (long?)(page.First >= first ? page.Oldest : page.Newest));
        return TimeOf(local.Concat(cold).Min());
    }

    /// <summary>Returns the recent growth of each channel with files of its own, and that of the others under an empty name.</summary>
    public IReadOnlyDictionary<string, double> BytesPerDay(DateTimeOffset now) => Cold.Objects == 0
        ? ArchiveGrowth.BytesPerDay(_packed.Concat(_fresh), Retention.TimeOf(now))
        : ArchiveGrowth.BytesPerDay(_packed.Concat(_fresh).SelectMany(Cold.Uncovered), Cold, Retention.TimeOf(now));

    /// <summary>Returns the stored pieces that may have events at some positions and times, by descending last position.</summary>
    /// <remarks>Pieces of different channels overlap. They only guide how a search is cut, so one may stand for many blocks.</remarks>
    public IEnumerable<(ulong First, ulong Last, long Events)> Extents(
        ulong first, ulong last, long since, long until, EventClock clock = EventClock.Arrival)
    {
        var question = new SearchQuestion(first, last) { Since = since, Until = until, Clock = clock };
        var local = from block in LocalAt(first, last)
                    let head = block.Head
                    where head.Events > 0 && question.ArrivalTimes.Overlaps(head.Times) && question.OwnTimes.Overlaps(block.KnownOwnTimes)
                    where clock != EventClock.Event || question.EventRange.Overlaps(block.KnownEventTimes)
                    orderby head.Last descending
                    select (head.First, head.Last, Events: (long)head.Events);
        var cold = FindCold(first, question).Where(entry => LocalCopyOf(entry) is null);
        return ColdCatalog.MergeDescending([local, cold.Select(entry => (entry.First, entry.Last, entry.Events))], piece => piece.Last);
    }

    /// <summary>Copies the end of a span; null if the archive does not have its last position.</summary>
    /// <exception cref="IOException">A block with that position cannot be read.</exception>
    public ArchiveCopy? Copy(ArchiveSpan span)
    {
        if (span.Last > Range.Last) return null;
        var holes = FindNewestHoles(span);
        if (holes.TrueForAll(hole => hole.Last >= span.Last))
            return new(Math.Max(span.First, holes.Max(hole => hole.First)), []) { IsExpired = true };
        span = span with { First = Math.Max(span.First, holes.Max(hole => hole.Last) + 1) };
        if (span.First > span.Last) return null;
        var files = _packed.Concat(_fresh).Where(blocks => !blocks.IsEmpty && Overlaps(blocks[0].Head.First, blocks[^1].Head.Last))
            .OrderByDescending(blocks => blocks[^1].Head.Last).ToList();
        var taken = Math.Max(FilesPerCopy, files.Count(blocks => blocks[^1].Head.Last >= span.Last));
        if (files.Count > taken) span = span with { First = Math.Max(span.First, files[taken][^1].Head.Last + 1) };
        // Only the newest cold object of each channel is opened.
        var cold = Cold.Channels.Select(channel => Cold.Find(channel, span.First, span.Last).Take(2).ToList()).ToList();
        span = span with { First = cold.SelectMany(two => two.Skip(1)).Select(entry => entry.Last + 1).Append(span.First).Max() };
        var newest = cold.SelectMany(two => two.Take(1)).Where(entry => entry.Last >= span.First);
        var near = WithCold(files.Take(taken).SelectMany(blocks => blocks), newest).OrderByDescending(block => block.Head.Last).ToList();
        span = span with { First = Math.Max(span.First, CompleteFrom(span, near)) };
        if (span.First > span.Last) return null;
        var needed = near.Where(block => Overlaps(block.Head.First, block.Head.Last) && !IsSharedWithout(block, span.Channels));
        var copy = new CopyReader(span, Erasures?.Current).Read(needed);
        return copy with { SingleCoreUntil = SingleCoreUntil };

        bool Overlaps(ulong first, ulong last) => first <= span.Last && last >= span.First;
    }

    /// <summary>Returns the events that it has at a position, of whichever channels.</summary>
    /// <exception cref="IOException">A block cannot be read.</exception>
    public IReadOnlyList<PlacedBatch> Read(ulong position) =>
        new CopyReader(new(ChannelSelection.All, position, position), Erasures?.Current)
        .Read(WithCold(LocalAt(position, position), Cold.FindEvents(position, position))
            .Where(block => block.Head.First <= position && block.Head.Last >= position))
        .Batches;

    /// <summary>Writes all events that match a question as JSON, in the order of the feed.</summary>
    /// <exception cref="IOException">A block cannot be read.</exception>
    public void Export(SearchQuestion question, Action<byte[]> write, CancellationToken cancel) =>
        new SearchRun(BlocksFor(question, cancel), question).Export(write, cancel);

    /// <summary>Returns at least the blocks that a question is about, in the order of the feed.</summary>
    /// <exception cref="SearchException">Too many of them are cold.</exception>
    internal ImmutableArray<ArchiveBlock> BlocksFor(SearchQuestion question, CancellationToken cancel)
    {
        var (first, entries, count) = (question.Channels.Values.Append(question.First).Min(), new List<ColdObject>(), 0);
        foreach (var entry in FindCold(first, question))
        {
            entries.Add(entry);
            if ((count += entry.Blocks) > MaxColdBlocks)
                throw new SearchException("this time range has too many cold segments for one request; narrow it, or use stages");
        }

        if (count > SmallColdBlocks) question.Turn?.ReserveMemory();
        var lookup = IndexLookup.For(Index, question, cancel);
        entries.RemoveAll(entry => IsWrittenOffAndFalse(entry) || lookup?.Excludes(entry) is true);
        var blocks = WithCold(LocalAt(first, question.Last), entries, question, cancel).Where(block => lookup?.TrySkip(block) is not true);
        var readable = blocks.Where(block => !IsWrittenOffAndLost(block) && !IsWrittenOffAndAltered(block));
        if (question.Expired is { IsEmpty: false } expired)
            readable = readable.Select(block => MayHave(block, expired) ? block with { Erased = ErasedSet.Empty } : block);
        return [.. readable.Select(block => Erasures?.Hide(block) ?? block).OrderBy(block => block.Head.First)];
    }

    /// <summary>Returns whether any shared file or object may have events of a channel, also before a gap.</summary>
    internal bool MayShare(string channel) =>
        !_apartFrom.TryGetValue(channel, out var apart) || apart > Reaches[ChannelSplitter.Others].Stored.Runs[0].First;

    /// <summary>Returns whether a block cannot be read, and that has been accepted. A write-off never hides one that can be read.</summary>
    internal bool IsWrittenOffAndLost(ArchiveBlock block) =>
        !WriteOffs.IsEmpty && (block.File is ColdFile cold ? cold.IsLost : block.IsDamaged) && WriteOffs.Covers(block);

    /// <summary>Returns an agreed time before which no batch at a position was ordered; null if no shared block shows one.</summary>
    internal long? TimeBefore(ulong position) => SharedAt(position - 1) is not var (last, firstTime, ordered) ? null
        : last < position ? ordered : Math.Min(firstTime, ordered);

    /// <summary>Returns the agreed time of the next shared block after a position; null if there is none yet.</summary>
    internal long? TimeAfter(ulong position)
    {
        var run = Reaches[ChannelSplitter.Others].Stored.Runs.First(run => run.Last > position);
        var next = Math.Max(run.First, position + 1);
        return SharedAt(Math.Max(next, Range.Expired.RunUpTo(ChannelSplitter.Others, next).Last + 1))?.Ordered;
    }

    /// <summary>Returns the local blocks of an object; null unless all are there and seem intact.</summary>
    internal List<ArchiveBlock>? LocalCopyOf(ColdObject entry)
    {
        var blocks = LocalAt(entry.First, entry.Last).Where(block => block.File.Channel == entry.Channel && !block.File.IsDamaged)
            .OrderBy(block => block.Head.First).ToList();
        return blocks.Count == entry.Blocks && blocks.Sum(block => block.Head.TotalLength) == entry.BlockBytes ? blocks : null;
    }

    /// <summary>Returns bounds of the own times in an object, as far as they are known without reading.</summary>
    internal TimeBounds OwnTimesOf(ColdObject entry) => _reader?.OwnTimes.Of(entry.Hash) ?? TimeBounds.All;

    /// <summary>Returns the cold blocks of the shared channels at some positions, newest first. It opens objects as it goes.</summary>
    internal IEnumerable<ArchiveBlock> SharedColdBlocks(ulong first, ulong last) => Cold.Find(ChannelSplitter.Others, first, last)
        .SelectMany(entry => WithCold([], [entry]).Reverse()).Where(block => block.Head.First <= last);

    /// <summary>Returns the newest hole that begins up to the end of a span, for the files of each of its channels.</summary>
    private List<(ulong First, ulong Last)> FindNewestHoles(ArchiveSpan span)
    {
        var channels = Range.Expired.Channels.Where(name => name != ChannelSplitter.Others && span.Channels.Has(name));
        return [.. channels.Append(span.Channels.FileChannel).Select(name => Range.Expired.RunUpTo(name, span.Last))];
    }

    /// <summary>Returns whether a block may have events that a question calls expired.</summary>
    private bool MayHave(ArchiveBlock block, ExpiredRanges expired)
    {
        var (channel, first, last) = (block.File.Channel, block.Head.First, block.Head.Last);
        if (channel != ChannelSplitter.Others) return expired.Overlaps(channel, first, last);
        var isFresh = block.File is BlockFile { IsPacked: false };
        return expired.Channels.Any(name => expired.Overlaps(name, first, last)
            && (isFresh || first < _apartFrom.GetValueOrDefault(name, ulong.MaxValue)));
    }

    // Where a channel's events were in the shared files, the write-offs of those apply to it.
    private Dictionary<string, ChannelReach> FindReaches(PositionSet shared, ChannelStarts starts)
    {
        var ofShared = WriteOffs.Of(ChannelSplitter.Others);
        var reaches = new Dictionary<string, ChannelReach>
        {
            [ChannelSplitter.Others] = ChannelReach.Of(shared, shared.Runs[^1].First, ofShared),
        };
        foreach (var (name, runs) in Apart)
        {
            var first = starts.FirstOf(name);
            var stored = new PositionSet(runs.Select(run => new ColdRun(run.First, run.Last)).Append(new(first, ulong.MaxValue)));
            var lastShared = Math.Max(starts.ApartFrom(name), 1) - 1;
            var inherited = ofShared.Runs.Select(run => run with { Last = Math.Min(run.Last, lastShared) });
            reaches[name] = ChannelReach.Of(stored, first, new(WriteOffs.Of(name).Runs.Concat(inherited)));
        }

        return reaches;
    }

    /// <summary>Returns the objects that may have events for a question, from a position on, newest first.</summary>
    private IEnumerable<ColdObject> FindCold(ulong first, SearchQuestion question)
    {
        var ownTimes = question.OwnTimes;
        var entries = question.Clock == EventClock.Arrival
            ? Cold.FindEvents(first, question.Last, question.Since, question.Until)
            : Cold.FindEvents(first, question.Last, question.ArrivalTimes.First);
        if (question.Clock == EventClock.Event)
            entries = entries.Where(entry => question.EventRange.Overlaps(_reader!.EventTimesOf(entry)));
        return entries.Where(entry => ownTimes.Overlaps(OwnTimesOf(entry)));
    }

    private bool IsWrittenOffAndFalse(ColdObject entry) =>
        WriteOffs.Covers(entry) && _reader!.Damages.Marks.KindOf(entry) == DamageKind.False && LocalCopyOf(entry) is null;

    // A search would fail only in the middle of such a block, so it cannot simply try it like a missing object.
    private bool IsWrittenOffAndAltered(ArchiveBlock block) => block.File is ColdFile cold && WriteOffs.Covers(cold.Entry)
        && _reader!.Damages.Marks.KindOf(cold.Entry) == DamageKind.Unreadable && cold.IsAltered(block);

    private (ulong Last, long FirstTime, long Ordered)? SharedAt(ulong position)
    {
        if (LocalAt(position, position).FirstOrDefault(block => block.File.Channel == ChannelSplitter.Others) is { Head: var head })
            return (head.Last, head.FirstTime, head.Ordered);
        var entry = Cold.Find(ChannelSplitter.Others, position, position).FirstOrDefault();
        return entry is null ? null : (entry.Last, entry.FirstTime, entry.Ordered);
    }

    private IEnumerable<ArchiveBlock> LocalAt(ulong first, ulong last) => _packed.Concat(_fresh)
        .Where(blocks => !blocks.IsEmpty && blocks[0].Head.First <= last && blocks[^1].Head.Last >= first).SelectMany(blocks => blocks)
        .Where(block => block.Head.First <= last && block.Head.Last >= first);

    /// <summary>Returns the blocks of some objects, from local copies where possible, and the local blocks that are in no object.</summary>
    private IEnumerable<ArchiveBlock> WithCold(
        IEnumerable<ArchiveBlock> local, IEnumerable<ColdObject> entries, SearchQuestion? question = null,
        CancellationToken cancel = default)
    {
        var copies = entries.Select(entry => (Entry: entry, Blocks: LocalCopyOf(entry))).ToList();
        var remote = ColdFile.Open(_reader!, copies.Where(one => one.Blocks is null).Select(one => one.Entry), question, cancel);
        return local.Where(block => !Cold.Covers(block)).Concat(copies.SelectMany(one => one.Blocks ?? []))
            .Concat(remote.SelectMany(file => file.Blocks));
    }

    private static DateTimeOffset? TimeOf(long? nanoseconds) =>
        nanoseconds is { } time ? DateTimeOffset.UnixEpoch.AddTicks(time / TimeSpan.NanosecondsPerTick) : null;

    // Such a block is not read, so that its loss does not take the channel with it. A block that is not packed has all channels.
    private bool IsSharedWithout(ArchiveBlock block, ChannelSelection channels) =>
        block.File.Channel == ChannelSplitter.Others && !BlockFile.IsFresh(block.File.Path)
        && channels.Only is { } only && _apartFrom.TryGetValue(only, out var apart) && block.Head.First >= apart;

    /// <summary>Returns the first position from which the selected channels are complete up to the end of a span.</summary>
    private ulong CompleteFrom(ArchiveSpan span, List<ArchiveBlock> descending)
    {
        var shared = Math.Min(Unwritten, span.Last + 1);
        foreach (var head in descending.Where(block => block.File.Channel == ChannelSplitter.Others).Select(block => block.Head))
            if (head.Last + 1 >= shared) shared = Math.Min(shared, head.First);

        // A written-off hole in the shared files takes nothing from a channel that was apart there.
        if (span.Channels.Only is { } only && _apartFrom.TryGetValue(only, out var apart))
            shared = Range.Channels.ContainsKey(only) ? 0 : Math.Min(shared, Math.Max(Range.First, apart));
        return Apart.Where(one => span.Channels.Has(one.Key))
            .Select(one => one.Value.Where(run => run.First <= span.Last && run.Last >= span.Last).Min(run => (ulong?)run.First)
                ?? span.Last + 1)
            .Append(shared)
            .Max();
    }
}
