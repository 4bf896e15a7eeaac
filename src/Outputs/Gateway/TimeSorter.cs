using Massif.Contracts;
using Massif.Events;
using Massif.Reb.Protocol;

namespace Massif.Outputs.Gateway;

/// <summary>Sorts the events of one output by trusted time and ID (F12, F13).</summary>
/// <remarks>
/// Only the agreed time of the items moves the frontier, so no edge's clock can. Each <see cref="Step"/> is a function of the waiting
/// events, the frontier and the offered item. The first two follow from a cursor and the items up to it, so a sorter that begins with any
/// earlier progress takes the same steps.
/// </remarks>
internal sealed class TimeSorter
{
    /// <summary>The most bytes that wait: 2 s of about 100,000 events a second.</summary>
    public const long MaxBytes = 64 * 1024 * 1024;

    /// <summary>The same for other tenants than the default one, of which a gateway can serve many.</summary>
    public const long MaxBytesOfTenant = 16 * 1024 * 1024;

    // A step is no larger than a batch, so blocks keep their size, and a crash repeats no more than in other outputs.
    private const int MaxStepEvents = 1_024, MaxStepBytes = BatchBuilder.BytesMax;

    private readonly long? _wait; // Null if the output no longer sorts, and only writes what still waits.
    private readonly long _maxBytes;
    private readonly BatchUnpacker _unpacker = new();
    private readonly LinkedList<WaitingBatch> _byPosition = [];
    private readonly PriorityQueue<WaitingBatch, SortKey> _byKey = new(SortKey.Order);
    private WriterItem? _offered;
    private ulong _consumed;
    private ulong _through;
    private SortKey _frontier;
    private long _bytes;

    /// <summary>Continues after some progress. The first item is the one after its position.</summary>
    public TimeSorter(TimeSpan? wait, long maxBytes, OutputProgress progress)
    {
        _wait = wait?.Ticks * TimeSpan.NanosecondsPerTick;
        _maxBytes = maxBytes;
        _consumed = progress.Position;
        (_through, _frontier) = (progress.Through, progress.Sorted?.Next ?? default);
    }

    /// <summary>Whether a step is due. Otherwise it needs another item.</summary>
    public bool HasWork => _offered is not null || MustShrink;

    /// <summary>How far the output is when the events of all steps so far are written.</summary>
    public FeedProgress Progress => new(
        _byPosition.First is { } oldest ? oldest.Value.Position - 1 : _consumed,
        _consumed,
        _wait is null && !IsReplaying && _byKey.Count == 0 ? null : new SortCursor(_through, _frontier));

    private bool IsReplaying => _consumed < _through;

    private bool MustShrink => !IsReplaying && _byPosition.First is { } oldest
        && (_wait is null || _bytes > _maxBytes || _consumed - oldest.Value.Position >= SortCursor.MaxSpan);

    /// <summary>Returns the sorter of an output; null if it needs none.</summary>
    public static TimeSorter? For(TenantOutput output, OutputProgress progress) => output.OrderWait is null && progress.Sorted is null
        ? null
        : new(output.OrderWait, output.Tenant.IsDefault ? MaxBytes : MaxBytesOfTenant, progress);

    /// <summary>Accepts the next item. Only allowed without <see cref="HasWork"/>.</summary>
    public void Offer(in WriterItem item)
    {
        Invariant.Holds(!HasWork);
        _offered = item;
    }

    /// <summary>Takes the next step.</summary>
    /// <param name="leaving">Receives the events to write.</param>
    /// <returns>An item to write as it is, such as a gap; null for none.</returns>
    public WriterItem? Step(List<SortedEvent> leaving)
    {
        leaving.Clear();
        if (MustShrink && _wait is null) ReleaseBefore(long.MaxValue, leaving);
        else if (MustShrink || Interrupts(_offered!.Value)) Shrink(leaving);
        else if (IsReplaying || _offered.Value.Head is not { } head || !HasBefore(head.Time - _wait)) return Consume(leaving);
        else ReleaseBefore(head.Time - _wait!.Value, leaving);
        return null;
    }

    /// <summary>Returns whether the waiting events must leave before an item: a gap, or the first after agreed time was reset.</summary>
    private bool Interrupts(in WriterItem item) => !IsReplaying && _byPosition.Last is { } newest
        && (item.GapFrom > 0 || item.Head?.Time < Math.Max(newest.Value.Head.Time, _frontier.Time));

    private bool HasBefore(long? time) => _byKey.TryPeek(out _, out var first) && first.Time < time;

    private WriterItem? Consume(List<SortedEvent> leaving)
    {
        var (item, isReplayed) = (_offered!.Value, IsReplaying);
        (_offered, _consumed, _through) = (null, item.Position, Math.Max(_through, item.Position));
        if (item.GapFrom > 0 || (_wait is null && !isReplayed)) return item;
        if (item.Head is not { } head) return null;

        if (!isReplayed) MoveFrontier(head.Time);
        if (WaitingBatch.Of(item.Position, head, item.Payload.Span, _unpacker) is { } batch) Admit(batch, leaving);
        if (isReplayed) leaving.Clear(); // They were written before the cursor was saved.

        // More waits than ever did if the filter has changed, or a core lied about the cursor. Repeats are better than no limit.
        if (_bytes > _maxBytes + (2L * BatchBuilder.BytesMax)) _through = _consumed;
        return null;
    }

    private void MoveFrontier(long agreed)
    {
        var next = new SortKey(agreed - _wait!.Value);
        var wasReset = agreed < _frontier.Time;
        if (wasReset || _frontier.IsBefore(next)) _frontier = next;
    }

    private void Admit(WaitingBatch batch, List<SortedEvent> leaving)
    {
        var waiting = new List<int>(batch.Events.Count);
        for (var number = 0; number < batch.Events.Count; number++)
        {
            var key = batch.KeyOf(number);
            if (key.IsBefore(_frontier)) leaving.Add(new(batch, number, EventPlacement.Late));
            else if (key.Time > batch.Head.Time + SortCursor.LeadNanoseconds) leaving.Add(new(batch, number, EventPlacement.Early));
            else waiting.Add(number);
        }

        if (waiting.Count == 0) return;
        batch.Hold(waiting);
        _byKey.Enqueue(batch, batch.FirstKey);
        _byPosition.AddLast(batch.Node);
        _bytes += batch.Bytes;
    }

    private void ReleaseBefore(long time, List<SortedEvent> leaving)
    {
        for (var bytes = 0; HasBefore(time) && leaving.Count < MaxStepEvents && bytes < MaxStepBytes;)
        {
            var batch = _byKey.Dequeue();
            var first = new SortedEvent(batch, batch.TakeFirst(), EventPlacement.InOrder);
            leaving.Add(first);
            bytes += batch.Events[first.Number].Length;
            _frontier = first.Key with { Index = first.Key.Index + 1 };
            if (batch.IsDone) Forget(batch);
            else _byKey.Enqueue(batch, batch.FirstKey);
        }
    }

    /// <summary>Works toward dropping the oldest item. The frontier stops at its agreed time, whatever times its events claim.</summary>
    private void Shrink(List<SortedEvent> leaving)
    {
        var oldest = _byPosition.First!.Value;
        ReleaseBefore(oldest.Head.Time + 1, leaving);
        if (leaving.Count > 0) return;
        while (!oldest.IsDone) leaving.Add(new(oldest, oldest.TakeFirst(), EventPlacement.Early));
        _byKey.Remove(oldest, out _, out _);
        Forget(oldest);
    }

    private void Forget(WaitingBatch batch)
    {
        _byPosition.Remove(batch.Node);
        _bytes -= batch.Bytes;
    }
}
