using static Massif.Mis.Core.Tests.TenantDetection.DetectionRig;

namespace Massif.Mis.Core.Tests.TenantDetection;

public sealed class IdleTenantTests
{
    private const int Hour = 3_600, Day = 24 * Hour, Keys = 2_000;

    [Fact]
    public void The_windows_of_an_idle_tenant_expire_and_a_longer_window_still_raises_its_alarm()
    {
        var rig = new DetectionRig(File(Rule("short", "threshold: 3, window_seconds: 60")));
        Assert.Null(rig.Decide("beta", "rules", File(Rule("long", "threshold: 2, window_seconds: 172800"))));
        rig.Send(OfAcme, Enumerable.Range(0, Keys));
        rig.Send(OfBeta, [5]);
        rig.Pass(Day - Hour);
        Assert.True(HasWindows(rig)); // A late event can still complete them.

        rig.NextEpoch([.. rig.Domain.Tenants]);
        rig.Pass(3 * Hour);
        Assert.InRange(SizeOf(rig.Acme.Correlation), 1, 1024);
        Assert.Equal(0, rig.Test.Counters.Of("massif_rule_keys_forgotten_total").Value);
        rig.Send(OfBeta, [5]);
        rig.Pass(1);
        Assert.Equal(1, rig.Beta.Correlation.Store.Alarms);
    }

    [Fact]
    public void An_open_alarm_goes_on_after_a_pause_that_is_shorter_than_its_rule_allows()
    {
        var rig = new DetectionRig(File(Rule("each", "threshold: 1, window_seconds: 60, close_seconds: 259200")));
        // Late events keep any state for a day, so only a longer pause shows that the rule's own time counts.
        foreach (var (pause, alarms) in new[] { (2 * Day, 1), (4 * Day, 1), (1, 2) })
        {
            rig.Send(OfAcme, [5]);
            rig.Pass(10);
            Assert.Equal(alarms, rig.Acme.Correlation.Store.Alarms);
            rig.Pass(pause);
        }
    }

    [Theory]
    [InlineData(OfAcme)]
    [InlineData(SharedEdge)]
    public void The_backlog_of_an_edge_that_was_down_completes_a_window(ushort edge)
    {
        var rig = new DetectionRig(File(Rule("twice", "threshold: 2, window_seconds: 60")));
        rig.Send(edge, [5], tenant: 1);
        var then = rig.Time;
        rig.TogglePresence(edge);
        rig.Pass(2 * Day);
        rig.TogglePresence(edge);
        rig.Pass(Hour / 2);
        rig.Send(edge, [5], tenant: 1, at: then + Second);
        rig.Pass(1);
        Assert.Contains(rig.Acme.Correlation.Store.ReadLatest(), alarm => alarm.RuleId == "twice");
    }

    [Fact]
    public void An_edge_that_stays_down_keeps_the_windows_for_a_week()
    {
        var rig = new DetectionRig(File(Rule("short", "threshold: 3, window_seconds: 60")));
        rig.Send(OfAcme, Enumerable.Range(0, Keys));
        rig.TogglePresence(OfAcme);
        rig.Pass(6 * Day);
        Assert.True(HasWindows(rig));
        rig.Pass(2 * Day);
        Assert.False(HasWindows(rig));
    }

    private static bool HasWindows(DetectionRig rig) => SizeOf(rig.Acme.Correlation) > 10 * Keys;
}
