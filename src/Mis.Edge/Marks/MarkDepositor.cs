using Massif.Reb.Marks;
using Massif.Reb.Overlay;
using Massif.Reb.Protocol;
using Massif.Reb.Source;
using Massif.Storage.Marks;

namespace Massif.Mis.Edge.Marks;

/// <summary>Sends the source marks of one stream to the cores: those of each batch with it, and all of them now and then (R20).</summary>
/// <remarks>Nothing is acknowledged. A deposit that is lost comes again with the next refresh.</remarks>
/// <param name="source">The source of the stream.</param>
internal sealed class MarkDepositor(SourceHost source)
{
    // A refresh follows changes after this time, and one more millisecond for each mark: at most 26 KB/s.
    private const int RefreshMilliseconds = 5_000;

    // A new link may have lost deposits, such as those of a start. The milliseconds per mark still bound the rate if a link flaps.
    private const int NewCoreRefreshMilliseconds = 500;

    // Without changes, a refresh only serves cores that have lost their marks.
    private const int IdleRefreshMilliseconds = 600_000;

    // Batches wait like this only while no core can be reached. The refresh replaces those that do not fit.
    private const int WaitingMax = 64;

    private readonly Queue<(ulong Batch, SourceMark[] Marks)> _waiting = [];
    private ulong _incarnation; // 0 until the first turn.
    private Instant _refreshedAt;
    private int _refreshedMarks;
    private bool _hasChanged;
    private bool _hasNewCore;
    private bool _isEmpty = true;

    /// <summary>Gets when the next refresh is due; null while the stream has no marks.</summary>
    public Instant? NextDeadline => _isEmpty ? null : _refreshedAt.PlusMilliseconds(MillisecondsToRefresh);

    private int MillisecondsToRefresh => (_hasNewCore, _hasChanged) switch
    {
        (true, _) => NewCoreRefreshMilliseconds + _refreshedMarks,
        (_, true) => RefreshMilliseconds + _refreshedMarks,
        _ => IdleRefreshMilliseconds,
    };

    /// <summary>A batch has advanced these marks.</summary>
    public void OnPublished(ulong batch, SourceMark[] marks)
    {
        Enqueue(batch, marks);
        (_hasChanged, _isEmpty) = (true, false);
    }

    /// <summary>A core may have missed deposits, because a link or an epoch is new.</summary>
    public void OnNewCore() => _hasNewCore = !_isEmpty;

    /// <summary>Sends the marks of the batches that may leave. Before that, another batch could still get their number (R0).</summary>
    public void EndTurn(Instant now)
    {
        if (_incarnation != source.Incarnation.Number)
        {
            _incarnation = source.Incarnation.Number;
            _waiting.Clear(); // Their batches may have other numbers in a new incarnation.
            Refresh(now);
        }

        if (NextDeadline <= now) Refresh(now);
        while (_waiting.TryPeek(out var next) && next.Batch <= source.LastFinalBatch)
        {
            _waiting.Dequeue();
            var deposit = new MarkDeposit(source.Incarnation.Stream.Class, _incarnation, source.SeqOf(next.Batch), next.Marks);
            source.SendToReplicas(EnvelopeContent.MarkDeposit, deposit.ToBytes());
        }
    }

    private void Refresh(Instant now)
    {
        // A paired machine also has the marks of the other one, whose batches the cores may lack.
        var marks = source.Machine is null ? source.Marks.ToArray() : [];
        (_refreshedAt, _refreshedMarks, _isEmpty) = (now, marks.Length, marks.Length == 0);
        _hasChanged = source.LastReleasedBatch < source.LastBatch; // The cores may drop a deposit while it waits for its batch.
        _hasNewCore = false;
        if (_isEmpty) return;
        if (_waiting.Count == WaitingMax || _waiting.Sum(one => one.Marks.Length) >= marks.Length) _waiting.Clear();
        Enqueue(source.LastBatch, marks);
    }

    private void Enqueue(ulong batch, SourceMark[] marks)
    {
        if (_waiting.Count < WaitingMax) _waiting.Enqueue((batch, marks));
    }
}
