using Massif.Broker.Queues;
using Massif.Contracts;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Storage;
using Massif.Telemetry;

namespace Massif.Broker;

/// <summary>What all parts of a broker share during a turn.</summary>
internal sealed class BrokerContext(BrokerParts parts)
{
    public const long Second = 1_000_000_000;

    private readonly Dictionary<string, Counters.Counter> _drops = [];
    private readonly ExpiryClockLog _expiry = new(parts.Disk, "mqtt_clock", hasData: true);
    private readonly ExpiryClock _deadlines = new(); // Not saved: the deadline that a publisher has set also passes during downtime.
    private RateCredit _logLines = new(10);

    public BrokerParts Parts { get; set; } = parts;

    public TopicTable Table { get; set; } = TopicTable.Empty;

    public RetainedMessages Retained => field ??= new(this);

    public ClockReading Clock
    {
        get;
        set
        {
            field = value;
            _expiry.Clock.Advance(value.WallNanoseconds, value.Now.Nanoseconds);
            _deadlines.Advance(value.WallNanoseconds, value.Now.Nanoseconds);
        }
    }

    public Instant Now => Clock.Now;

    /// <summary>Gets the time in nanoseconds since 1970 UTC.</summary>
    public long Wall => Clock.WallNanoseconds;

    /// <summary>Gets or sets whether the disk must be synced at the end of the turn.</summary>
    public bool MustSync { get; set; }

    /// <summary>Gets or sets whether no message may be sent, because an erasure is under way or may be about to begin.</summary>
    public bool WithholdsAll { get; set; }

    /// <summary>Gets or sets whether ordered messages must wait, because the cores may have erased some.</summary>
    public bool WithholdsOrdered { get; set; }

    /// <summary>Returns the time by which to expire what is kept for some nanoseconds. Clock steps and downtime delay it.</summary>
    public long ExpiryTime(long lifetime) => _expiry.Clock.TimeFor(lifetime);

    /// <summary>Returns how many seconds of a publisher's expiry interval have passed since a time. Clock steps do not count.</summary>
    public long WaitedSince(long time, long intervalSeconds) =>
        (_deadlines.TimeFor(Math.Min(intervalSeconds, uint.MaxValue) * Second) - time) / Second;

    /// <summary>Notes the agreed time of the newest message, so that it stays even if the gateway's clock is far ahead of that.</summary>
    public void NoteNewest(long time) => _expiry.Clock.Note(time, Now.Nanoseconds);

    public void SaveClock() => MustSync |= _expiry.SaveIfDue() > 0;

    public void CountDropped(string reason, int count = 1)
    {
        if (!_drops.TryGetValue(reason, out var counter))
            _drops[reason] = counter = Parts.Counters.Of($"massif_mqtt_dropped_total{{reason=\"{reason}\"}}");
        counter.Add(count);
    }

    public void Log(string line)
    {
        _logLines.Refill(Now);
        if (_logLines.Left <= 0) return;
        _logLines.Left--;
        Parts.Log?.Invoke(line);
    }
}
