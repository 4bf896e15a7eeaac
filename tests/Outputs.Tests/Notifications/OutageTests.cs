using Massif.Cep;
using Massif.Outputs.Notifications;

namespace Massif.Outputs.Tests.Notifications;

public sealed class OutageTests
{
    private const long Second = 1_000_000_000;

    private readonly Notifier _notifier = new(new("night", null), new(), new());
    private AlarmId? _incident;
    private long _now = Samples.Received;

    [Fact]
    public void A_return_is_announced_once_and_the_next_outage_is_news()
    {
        var change = ReturnOf(Fail());
        var first = Assert.Single(Send());
        _notifier.Add(change);
        var recovery = Assert.Single(Send());
        Assert.Equal((NotificationKind.Recovery, "RESOLVED: 1 outage"), (recovery.Kind, recovery.Subject));
        Assert.Contains("edge1", recovery.Text, StringComparison.Ordinal);
        _notifier.Add(change);
        Assert.Empty(Send());

        Fail();
        var second = Assert.Single(Send());
        Assert.Equal(NotificationKind.Incident, second.Kind);
        Assert.NotEqual(first.Id, second.Id);
        Assert.Null(_notifier.PauseAt(_now));
    }

    [Fact]
    public void Each_outage_is_news_even_if_the_last_alarm_is_still_open()
    {
        Fail();
        var first = Assert.Single(Send());
        Fail();
        Assert.NotEqual(first.Id, Assert.Single(Send()).Id);
    }

    [Fact]
    public void A_return_is_announced_after_its_outage_and_never_after_the_next_one()
    {
        _notifier.Add(ReturnOf(Fail()));
        Assert.Equal(1, _notifier.Queued);
        Assert.Equal([NotificationKind.Incident, NotificationKind.Recovery], Send().Select(message => message.Kind));
        _notifier.Add(ReturnOf(Fail()));
        Fail();
        Assert.Equal(NotificationKind.Incident, Assert.Single(Send()).Kind);
        Assert.Equal(0, _notifier.Queued);
    }

    private Alarm Fail()
    {
        var alarm = Alarm.Of(BuiltInRule.NodeDown, "edge1", _now += Second);
        _notifier.Add(alarm = alarm.In(_incident ??= alarm.Id, [], []), _now, _now);
        return alarm;
    }

    private IncidentChange ReturnOf(Alarm alarm) =>
        new(alarm.Incident!.Value, IncidentChangeKind.Recovered, null, [alarm.Id], "", "", _now += Second);

    private List<Notification> Send()
    {
        var sent = new List<Notification>();
        for (_now += 10 * Second; _notifier.Next(_now) is { } message; sent.Add(message)) _notifier.OnSent(message, _now);
        return sent;
    }
}
