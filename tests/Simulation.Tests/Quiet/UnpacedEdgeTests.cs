using Massif.Domain;
using Massif.Reb.Protocol;

namespace Massif.Simulation.Tests.Quiet;

/// <summary>What an edge that ignores the pace costs the cores (H11). All times are virtual.</summary>
public sealed class UnpacedEdgeTests
{
    private const string Cuts = "massif_order_cuts_total", Gathered = "massif_batches_gathered_total";
    private const int Period = Rounds.PeriodMilliseconds, RoundTrip = 25, Frontier = 150;

    [Fact]
    public void It_causes_as_many_cuts_and_syncs_as_an_edge_in_rounds_and_loses_nothing()
    {
        using var domain = AfterBurst([0]);
        var (cuts, syncs, released) = (domain.Metric(Cuts), domain.Syncs, domain.Edge.Source.Released);
        var batches = domain.Pass(10 * Period);
        Assert.Equal(500, batches);
        Assert.Equal(10, domain.Metric(Cuts) - cuts);
        Assert.InRange(domain.Syncs - syncs, 10 * 6, 10 * 7);
        Assert.Equal(500UL, domain.Edge.Source.Released - released);
    }

    [Fact]
    public void It_delays_no_alarm_of_another_edge_by_more_than_the_wait_for_a_watermark()
    {
        using var domain = AfterBurst([0, Period]);
        foreach (var pause in (int[])[1, 120, 250, 390])
        {
            domain.UntilBatch(edge: 1);
            domain.Pass(pause);
            domain.Send("an intruder", edge: 1);
            Assert.InRange(domain.UntilAlarm(), Period - pause, Period - pause + RoundTrip + Frontier);
        }
    }

    [Fact]
    public void It_delays_no_urgent_alarm_of_another_edge()
    {
        using var domain = AfterBurst([Period, 0], isFirstUrgent: true);
        foreach (var pause in (int[])[60, 121, 182])
        {
            domain.UntilBatch();
            domain.Pass(pause);
            domain.Send("an intruder");
            Assert.InRange(domain.UntilAlarm(), 0, 3 * RoundTrip); // The watermark may need a second cut.
        }
    }

    [Fact]
    public void Its_urgent_batches_do_not_wait()
    {
        using var domain = AfterBurst([0], isFirstUrgent: true);
        foreach (var pause in (int[])[60, 120, 180])
        {
            domain.Pass(pause);
            domain.Send("an intruder");
            Assert.InRange(domain.UntilAlarm(), 0, RoundTrip);
        }
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public void It_is_served_at_once_again_soon_after_it_has_slowed_down()
    {
        using var domain = AfterBurst([0]);
        domain.HasTrickle = false;
        domain.Pass(5 * Period / 2); // Far from a round.
        domain.Send("an intruder");
        Assert.InRange(domain.UntilAlarm(), 0, RoundTrip);
    }

    [Theory]
    [InlineData(Period, FeatureLevels.Newest)]
    [InlineData(0, FeatureLevels.Level4)]
    [Trait(Tier.Name, Tier.Deep)]
    public void Nothing_is_gathered_from_an_edge_in_rounds_or_below_level_5(int period, int level)
    {
        using var domain = new QuietDomain([period], level);
        domain.Pass(10 * Period);
        Assert.Equal(0, domain.Metric(Gathered));
    }

    private static QuietDomain AfterBurst(int[] periods, bool isFirstUrgent = false)
    {
        var domain = new QuietDomain(periods, isFirstUrgent: isFirstUrgent);
        domain.Pass(5 * Period);
        Assert.NotEqual(0, domain.Metric(Gathered));
        return domain;
    }
}
