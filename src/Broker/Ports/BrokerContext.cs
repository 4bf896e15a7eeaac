using Massif.Contracts;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Telemetry;

namespace Massif.Broker;

/// <summary>What all parts of a broker share during a turn.</summary>
internal sealed class BrokerContext(BrokerParts parts)
{
    public const long Second = 1_000_000_000;

    private readonly Dictionary<string, Counters.Counter> _drops = [];
    private RateCredit _logLines = new(10);

    public BrokerParts Parts => parts;

    public TopicTable Table { get; set; } = TopicTable.Empty;

    public ClockReading Clock { get; set; }

    public Instant Now => Clock.Now;

    /// <summary>Gets the time in nanoseconds since 1970 UTC.</summary>
    public long Wall => Clock.WallNanoseconds;

    /// <summary>Gets or sets whether the disk must be synced at the end of the turn.</summary>
    public bool MustSync { get; set; }

    public void CountDropped(string reason, int count = 1)
    {
        if (!_drops.TryGetValue(reason, out var counter))
            _drops[reason] = counter = parts.Counters.Of($"massif_mqtt_dropped_total{{reason=\"{reason}\"}}");
        counter.Add(count);
    }

    public void Log(string line)
    {
        _logLines.Refill(Now);
        if (_logLines.Left <= 0) return;
        _logLines.Left--;
        parts.Log?.Invoke(line);
    }
}
