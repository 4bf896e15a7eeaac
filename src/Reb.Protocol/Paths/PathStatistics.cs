namespace Massif.Reb.Protocol;

/// <summary>An envelope that waits for its receipt.</summary>
/// <param name="Number">Its number on the path.</param>
/// <param name="Seq">Its batch; 0 for a probe.</param>
/// <param name="Bytes">The length of its body.</param>
/// <param name="At">When it was sent.</param>
/// <param name="IsExpected">Whether its loss would be news: the first link accepted it, and the path worked.</param>
public readonly record struct SentEnvelope(ulong Number, ulong Seq, int Bytes, Instant At, bool IsExpected);

/// <summary>What a source has measured of one path to one replica (O1). Times are in nanoseconds.</summary>
public sealed class PathStatistics
{
    /// <summary>The most envelopes that wait for a receipt. Further ones are not measured.</summary>
    public const int PendingMax = 2_048;

    private const int FloorSamples = 8, PeakSamples = 50, QueueBytesMin = 128 * 1024;

    private readonly List<SentEnvelope> _pending = [];
    private (long Current, long Previous, int Count) _floor = (long.MaxValue, long.MaxValue, 0);
    private (long Current, long Previous, int Count) _peak;
    private long _pendingBytes;
    private ulong _queuedUpTo; // The last envelope that was sent behind a queue.

    /// <summary>Gets the smoothed round-trip time; null before the first receipt.</summary>
    public long? RoundTrip { get; private set; }

    /// <summary>Gets the smoothed share of envelopes without a receipt, from 0 to 1,000,000.</summary>
    public int LossPerMillion { get; private set; }

    /// <summary>Gets whether its latest outcome was a receipt.</summary>
    public bool IsWorking { get; internal set; }

    /// <summary>Gets how often it was blamed.</summary>
    public int Faults { get; internal set; }

    /// <summary>Gets until when it is not chosen because of its latest fault.</summary>
    public Instant? BlamedUntil { get; internal set; }

    /// <summary>Gets or sets until when another path of the same cost is preferred, because this one is slow (O10).</summary>
    internal Instant? SlowUntil { get; set; }

    /// <summary>Gets whether so much waits for receipts that the uplink itself may be the cause.</summary>
    internal bool HasQueue => _pendingBytes > QueueBytesMin;

    /// <summary>Gets when an envelope was last sent behind a queue.</summary>
    internal Instant? QueuedAt { get; private set; }

    /// <summary>Gets the lowest round-trip time of the last 8 to 16 probes that met no queue. Pauses hardly raise it.</summary>
    internal long Floor => Math.Min(_floor.Current, _floor.Previous) is var least and not long.MaxValue ? least : RoundTrip ?? 0;

    /// <summary>Gets whether <see cref="Floor"/> has enough samples to judge the path. The first ones are slow while nodes start.</summary>
    internal bool IsMeasured => _floor.Count >= FloorSamples / 2 || _floor.Previous != long.MaxValue;

    /// <summary>Gets the highest round-trip time of the last 50 to 100 receipts, as an estimate of the 99th percentile.</summary>
    internal long Peak => Math.Max(_peak.Current, _peak.Previous);

    /// <summary>Gets or sets the number of receipts since the last loss.</summary>
    internal int Clean { get; set; }

    /// <summary>Gets when the latest envelope with a receipt was sent.</summary>
    internal Instant? AnsweredUpTo { get; private set; }

    /// <summary>Gets when the oldest pending envelope last got its receipt.</summary>
    internal Instant ProgressAt { get; private set; }

    /// <summary>Gets the envelopes that wait for a receipt, oldest first.</summary>
    internal IReadOnlyList<SentEnvelope> Pending => _pending;

    /// <summary>Gets since when the oldest pending envelope has been the next to arrive.</summary>
    internal Instant QuietSince => _pending[0].At > ProgressAt ? _pending[0].At : ProgressAt;

    internal void OnSent(in SentEnvelope sent)
    {
        if (_pending.Count == PendingMax) return;
        if (HasQueue) (_queuedUpTo, QueuedAt) = (sent.Number, sent.At);
        _pending.Add(sent with { IsExpected = sent.IsExpected && IsWorking });
        _pendingBytes += sent.Bytes;
    }

    /// <summary>Returns the envelope of a receipt; null if none waits for it.</summary>
    internal SentEnvelope? OnReceipt(ulong number, Instant now)
    {
        var index = 0;
        while (index < _pending.Count && _pending[index].Number < number) index++;
        if (index == _pending.Count || _pending[index].Number != number) return null;
        var sent = _pending[index];
        _pending.RemoveAt(index);
        _pendingBytes -= sent.Bytes;

        // A path keeps the order, so what is still missing is lost. Only a batch that was expected to arrive is worth waiting for.
        if (index > 0) Lose(Remove(earlier => earlier.Number < number && (earlier.Seq == 0 || !earlier.IsExpected)));
        if (_pending.Count == 0 || _pending[0].Number > number) ProgressAt = now;
        Measure(now.Nanoseconds - sent.At.Nanoseconds, isProbe: sent.Seq == 0 && number > _queuedUpTo);
        if (AnsweredUpTo is not { } latest || sent.At > latest) AnsweredUpTo = sent.At;
        (IsWorking, Clean, LossPerMillion) = (true, Math.Min(Clean, int.MaxValue - 1) + 1, LossPerMillion * 15 / 16);
        return sent;
    }

    /// <summary>Gives up the envelopes that were sent until a time, and returns them.</summary>
    internal List<SentEnvelope> GiveUp(Instant until)
    {
        var lost = _pending.TakeWhile(sent => sent.At <= until).ToList();
        Lose(Remove(sent => sent.At <= until));
        if (lost.Count > 0 && !(AnsweredUpTo > lost[^1].At)) IsWorking = false;
        return lost;
    }

    /// <summary>Stops waiting for batches, without counting them as lost.</summary>
    internal void ForgetBatches() => Remove(sent => sent.Seq > 0);

    private int Remove(Predicate<SentEnvelope> match)
    {
        var count = _pending.RemoveAll(match);
        _pendingBytes = _pending.Sum(sent => (long)sent.Bytes);
        return count;
    }

    private void Lose(int count)
    {
        for (var i = 0; i < count; i++) (Clean, LossPerMillion) = (0, LossPerMillion + ((1_000_000 - LossPerMillion + 15) / 16));
    }

    private void Measure(long time, bool isProbe)
    {
        RoundTrip = RoundTrip is { } mean ? mean + ((time - mean) / 8) : time;
        _peak = _peak.Count == PeakSamples ? (time, _peak.Current, 1) : (Math.Max(_peak.Current, time), _peak.Previous, _peak.Count + 1);
        if (!isProbe) return;
        _floor = _floor.Count == FloorSamples
            ? (time, _floor.Current, 1)
            : (Math.Min(_floor.Current, time), _floor.Previous, _floor.Count + 1);
    }
}
