using Massif.Cep;
using Massif.Outputs.Notifications;

namespace Massif.Outputs.Tests.Notifications;

/// <summary>What people are told of late and withdrawn alarms.</summary>
public sealed class BacklogTests
{
    private const long Second = 1_000_000_000, Day = 86_400;

    private readonly List<Notification> _sent = [];
    private Notifier _notifier = Start(new());
    private long _now = Samples.Received;

    [Fact]
    public void A_single_late_attack_is_announced_by_itself_with_both_times()
    {
        Add(1, 3 * Day);
        Pass(5);
        var message = Assert.Single(_sent);
        Assert.Equal(NotificationKind.Incident, message.Kind);
        Assert.EndsWith("(3 days late)", message.Subject, StringComparison.Ordinal);
        Assert.Contains($"last seen {TimeOf(Samples.Received - (3 * Day * Second))}", message.Text, StringComparison.Ordinal);
        Assert.Contains($"by 3 days, reported at {TimeOf(Samples.Received)}", message.Text, StringComparison.Ordinal);
    }

    [Fact]
    public void A_backlog_is_one_summary_and_delays_no_live_attack()
    {
        for (var i = 1; i <= 60; i++)
        {
            Add(i, Day);
            if (i == 10) Add(200, lateSeconds: 0);
            Pass(1);
        }

        Assert.Equal("a200", Assert.Single(_sent).Thread);
        Pass(5);
        Assert.Equal(["60 late incidents, highest severity HIGH"], _sent.Skip(1).Select(message => message.Subject));

        for (var i = 61; i <= 65; i++)
        {
            Add(i, Day);
            Pass(30);
        }

        Pass(120);
        Assert.Equal([1, 60, 5], _sent.Select(message => message.Incidents.Count));
    }

    [Theory]
    [InlineData(Day, AlarmWithdrawal.Refuted, "WITHDRAWN: 1 alarm")]
    [InlineData(0, AlarmWithdrawal.Refuted, null)]
    [InlineData(Day, AlarmWithdrawal.Merged, null)]
    public void Only_a_refutation_that_closes_an_alarm_is_announced(long lateSeconds, AlarmWithdrawal reason, string? subject)
    {
        Assert.True(_notifier.Add(Samples.Alarm().WithTiming(new(lateSeconds)), _now, _now));
        Pass(5);
        Assert.Single(_sent);
        _notifier.Add(Samples.Alarm().WithTiming(new(lateSeconds, reason)), _now, _now);
        Pass(10);
        Assert.Equal(subject, _sent.ElementAtOrDefault(1)?.Subject);
    }

    private static Notifier Start(NotifierState state) => new(new("night", null), new(), state);

    private static string TimeOf(long time) => Events.Rfc3339.ToString(time)[..19].Replace('T', ' ');

    private void Add(int number, long lateSeconds)
    {
        var time = _now - (lateSeconds * Second);
        var alarm = new IncidentAlarm($"a{number}", "r", "T", AlarmSeverity.High, [new("source.ip", $"192.0.2.{number}")], time, time, 5);
        _notifier.Add(alarm with { Timing = new(lateSeconds) }, [], true, _now);
    }

    private void Pass(int seconds)
    {
        for (var i = 0; i < seconds; i++)
        {
            _now += Second;
            _notifier = Start(NotifierState.FromJson(_notifier.State.ToJson())!);
            while (_notifier.Next(_now) is { } message)
            {
                _notifier.OnSent(message, _now);
                _sent.Add(message);
            }
        }
    }
}
