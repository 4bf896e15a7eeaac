using Massif.Cep;
using Massif.Events;

namespace Massif.Tests.Support;

/// <summary>Makes alarms as the cores do: from events and a rule.</summary>
public sealed class TestAlarms : ICorrelationOutput
{
    private const long Second = 1_000_000_000;
    private readonly List<Alarm> _made = [];
    private readonly CorrelationEngine _engine;

    private TestAlarms(int threshold, int window, int close, string rule = "r", AlarmSeverity severity = AlarmSeverity.Medium) =>
        _engine = new(RuleSet.Of(new RuleDefinition
        {
            Id = rule,
            Version = 1,
            Title = "t",
            Severity = severity,
            Where = "exists source.ip",
            Key = ["source.ip"],
            Threshold = threshold,
            WindowSeconds = window,
            CloseSeconds = close,
        }));

    /// <summary>Makes alarms with one event each.</summary>
    public static Alarm[] Make(int count, string edge = "edge1", string rule = "r", AlarmSeverity severity = AlarmSeverity.Medium)
    {
        var alarms = new TestAlarms(1, window: 1, close: 0, rule, severity);
        for (var made = 0; made < count; made += BatchBuilder.EventsMax)
            alarms.Take(edge, made + 1, FakeReplica.Logins(made, Math.Min(BatchBuilder.EventsMax, count - made)));
        return [.. alarms._made];
    }

    /// <summary>Makes alarms with some events each.</summary>
    public static Alarm[] MakeOf(int events, int alarms, string edge = "edge1")
    {
        var made = new TestAlarms(events, window: 100_000, close: 0);
        for (var i = 0; i < alarms; i++) made.Take(edge, i + 1, FakeReplica.Logins(0, events, $"10.0.0.{i}", "m"));
        return [.. made._made];
    }

    /// <summary>Makes the revisions of one alarm, whose attack goes on for days.</summary>
    /// <param name="count">How many.</param>
    /// <param name="address">Who attacks.</param>
    /// <param name="edge">The edge of the first event.</param>
    /// <param name="later">The edge of the others.</param>
    public static Alarm[] MakeRevisions(int count, string address = "192.0.2.99", string edge = "edge1", string later = "edge1")
    {
        var alarms = new TestAlarms(1, window: 3_600, close: 3_600);
        for (var i = 1; alarms._made.Count < count; i++)
        {
            alarms._engine.LatestTime = i * 900 * Second;
            alarms.Take(i == 1 ? edge : later, i, FakeReplica.Logins(i * 900, 1, address));
            alarms._engine.LatestTime += 600 * Second;
            alarms._engine.OnTime(alarms);
        }

        return [.. alarms._made];
    }

    /// <inheritdoc />
    public void OnAlarm(Alarm alarm) => _made.Add(alarm);

    private void Take(string edge, int seq, byte[] batch) => _engine.OnBatch(new(edge, 0, 7), (ulong)seq, batch, this);
}
