using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Text;
using Massif.Archive.Blocks;
using Massif.Events;
using static System.FormattableString;

namespace Massif.Archive.Search;

/// <summary>
/// Computes the <see cref="Tally"/> of a block from the cheapest source: its head, its summary, the cache, its index, or its events.
/// Thread-safe.
/// </summary>
internal sealed class BlockCounter(BlockScan scan, SearchQuestion question, BlockCache cache)
{
    private const int CacheBytesPerNewEvent = 32; // With a larger backlog, the summaries of new blocks would not stay in the cache.

    private readonly string _summaryKey = $"summary {question.Clock}";
    private readonly SearchField? _field = question.CountedField;
    private readonly ConcurrentStack<SummaryCounter> _counters = []; // Idle ones, with their buffers.
    private readonly ConcurrentStack<BlockSummaryBuilder> _builders = [];
    private readonly ConcurrentStack<GroupTally> _groups = [];
    private readonly FieldSet _reads = question.CountedField?.Reads ?? FieldSet.None;
    private readonly bool _summarizesNewBlocks =
        scan.Blocks.Where(IsNew).Sum(block => (long)block.Head.Events) * CacheBytesPerNewEvent < cache.Capacity;

    private readonly string _key = Digest(
    [
        Invariant($"{question.Result} {question.Clock} {question.Step} {question.CountedField?.Key}"),
        .. question.Where?.Sources ?? [],
    ]);

    private long _cachedBytes;

    /// <summary>Returns the tally of a block.</summary>
    /// <exception cref="IOException">The disk cannot be read, or the block is damaged.</exception>
    public byte[] Count(ArchiveBlock block, CancellationToken cancel)
    {
        block = question.OnClock(block);
        if (question.Clock == EventClock.Event && !question.EventRange.Overlaps(block.Head.Times)) return new TallyBuilder().Build();
        if (block.Erased is not null) return Scan(block, cancel);
        if (_field is null && question.Where is null && IsOneInterval(block.Head) && scan.Covers(block.Head))
        {
            var all = new TallyBuilder();
            all.AddEvents(question.IntervalOf(block.Head.FirstTime), block.Head.Events);
            return all.Build();
        }

        if (question.Clock != EventClock.Own && (IsNew(block) ? Summarize(block, cancel) : block.ReadSummary()) is { } summary)
        {
            if (!_counters.TryPop(out var counter)) counter = new(question, scan.Kinds);
            var counted = counter.Count(summary, block.Head, isOnClock: IsNew(block) || question.Clock == EventClock.Arrival);
            _counters.Push(counter);
            if (counted is not null) return counted;
            if (IsNew(block)) block = block with { Head = WithTimes(block.Head, summary) };
        }

        if (!question.IsSelfContained) return Scan(block, cancel);
        var key = KeyFor(block.Head);
        var tally = cache.Find(block, key) ?? Scan(block, cancel);

        // A search that does not fit keeps its first blocks, instead of evicting everything including its own results.
        if (Interlocked.Add(ref _cachedBytes, BlockCache.SizeOf(tally)) <= cache.Capacity / 4) cache.Add(block, key, tally);
        return tally;
    }

    private static bool IsNew(ArchiveBlock block) => block.Head.IndexLength == 0;

    private static string Digest(IEnumerable<string> parts) => Convert.ToBase64String(
        SHA256.HashData(Encoding.UTF8.GetBytes(string.Concat(parts.Select(part => Invariant($"{part.Length}:{part}"))))));

    private static BlockHead WithTimes(BlockHead head, BlockSummary summary)
    {
        var (first, last) = (long.MaxValue, long.MinValue);
        foreach (var group in summary.Groups) (first, last) = (Math.Min(first, group.FirstTime), Math.Max(last, group.LastTime));
        return head with { FirstTime = first, LastTime = last };
    }

    /// <summary>Returns the cache key. It has only the bounds that cut the block, so that a sliding range finds earlier results.</summary>
    private string KeyFor(BlockHead head) => scan.Covers(head) ? _key : Digest(
    [
        _key,
        Invariant($"{Math.Max(question.Since, head.FirstTime)} {(question.Until > head.LastTime ? long.MaxValue : question.Until)}"),
        Invariant($"{Math.Clamp(question.First, head.First, head.Last + 1)} {Math.Min(question.Last, head.Last)}"),
        .. question.Channels.Select(one => Invariant($"{one.Key} {Math.Clamp(one.Value, head.First, head.Last + 1)}")),
    ]);

    private bool IsOneInterval(BlockHead head) => question.Result != SearchResult.Times
        || (head.IndexLength > 0 && question.IntervalOf(head.FirstTime) == question.IntervalOf(head.LastTime));

    /// <summary>Summarizes a block that is not compacted yet, once for all searches.</summary>
    private BlockSummary? Summarize(ArchiveBlock block, CancellationToken cancel)
    {
        if (!_summarizesNewBlocks) return null;
        if (cache.Find(block, _summaryKey) is not { } bytes)
        {
            if (!_builders.TryPop(out var builder)) builder = new(question.Clock);
            var unpacker = new BatchUnpacker();
            foreach (var placed in block.ReadBatches())
            {
                cancel.ThrowIfCancellationRequested();
                var unpacked = unpacker.Unpack(placed.Batch.Bytes.Span, placed.Batch.UnpackedLength);
                if (!BatchReader.TryOpen(unpacked, out var batch, out _)) continue;
                builder.Add(batch);
            }

            cache.Add(block, _summaryKey, bytes = builder.Build().ToArray());
            _builders.Push(builder);
        }

        return bytes.Length == 0 ? null : BlockSummary.Of(bytes);
    }

    private byte[] Scan(ArchiveBlock block, CancellationToken cancel)
    {
        var (tally, buffer) = (new TallyBuilder(), new byte[SearchField.BufferBytes]);
        var hasKinds = block.Erased is null && IsOneInterval(block.Head)
            && (_field is null || (EventKind.Has(_field.Id) && _field.Id != EventField.Message));
        if (hasKinds && scan.TakeKinds(block, TakeKind)) return tally.Build();
        tally = new();
        if (!_groups.TryPop(out var groups)) groups = new(_field);
        var needs = new Needs(_reads, groups.Add) { TakeValues = _field is { Places: null } ? groups.Add : null };
        scan.Read(block, Take, cancel, hasKinds ? TakeKind : null, needs);
        var bytes = groups.Build(tally.Build());
        _groups.Push(groups);
        return bytes;

        bool Take(in EventView view, in PlacedBatch batch, int index)
        {
            var time = question.IntervalOf(view.TimeOn(question.Clock));
            tally.AddEvents(time, 1);
            if (_field is not null && _field.TryRead(view, buffer, out var value)) tally.AddValue(time, value, 1);
            return true;
        }

        bool TakeKind(in EventKind kind)
        {
            var time = question.IntervalOf(block.Head.FirstTime);
            if (_field is not null)
            {
                if (!kind.TryGetValue(_field.Id, out var value)) return false;
                if (!value.IsEmpty) tally.AddValue(time, value, kind.Events);
            }

            tally.AddEvents(time, kind.Events);
            return true;
        }
    }
}
