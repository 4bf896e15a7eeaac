using Massif.Domain;

namespace Massif.Simulation.Tests.Quiet;

/// <summary>What rounds cost the cores, and how long alarms take (H1 to H3). All times are virtual.</summary>
public sealed class PacedRoundTests
{
    private const string Cuts = "massif_order_cuts_total";
    private const int Period = 250, RoundTrip = 25, Frontier = 150;

    [Theory]
    [InlineData(1)]
    [InlineData(4)]
    public void A_trickle_makes_one_cut_in_a_period_with_any_number_of_edges(int edges)
    {
        using var domain = Trickling(edges);
        var (cuts, syncs) = (domain.Metric(Cuts), domain.Syncs);
        Assert.Equal(16, domain.Pass(16 * Period));
        Assert.Equal(16, domain.Metric(Cuts) - cuts);
        Assert.Equal(16 * 6, domain.Syncs - syncs); // ECHO, READY, the delivery, PREPARE, COMMIT and the decision.
    }

    [Fact]
    public void Level_4_has_no_rounds()
    {
        using var domain = new QuietDomain([Period], FeatureLevels.Level4);
        Assert.Equal(25, domain.Pass(200));
    }

    [Fact]
    public void An_alarm_waits_at_most_for_the_next_round()
    {
        using var domain = Trickling(edges: 3);
        foreach (var pause in (int[])[1, 41, 202, 249, 100])
        {
            domain.UntilBatch();
            domain.Pass(pause);
            domain.Send("an intruder");
            Assert.InRange(domain.UntilAlarm(), Period - pause, Period - pause + RoundTrip);
        }
    }

    [Fact]
    public void An_edge_that_waits_for_its_round_delays_no_alarm_of_another()
    {
        using var domain = Trickling(edges: 2, isFirstUrgent: true);
        foreach (var pause in (int[])[60, 120, 180])
        {
            domain.UntilBatch(edge: 1);
            domain.Pass(pause);
            domain.Send("an intruder");
            Assert.InRange(domain.UntilAlarm(), 0, 2 * RoundTrip);
        }
    }

    [Fact]
    public void An_edge_that_ignores_the_pace_neither_delays_nor_hurries_the_others()
    {
        using var domain = new QuietDomain([0, Period]);
        domain.Pass(4 * Period);
        Assert.Equal(4, domain.Pass(4 * Period));
        domain.Send("an intruder", edge: 1);
        Assert.InRange(domain.UntilAlarm(), 0, Period + Frontier);
    }

    [Fact]
    public void A_trickle_writes_the_feed_seldom_but_before_every_snapshot()
    {
        const string Feed = "feed-0000000000000001.log";
        using var domain = Trickling(edges: 1);
        var lengths = new HashSet<long>();
        for (var round = 0; round < 8; round++)
        {
            domain.Pass(Period);
            lengths.Add(domain.CoreDisk.LengthOf(Feed));
        }

        Assert.InRange(lengths.Count, 1, 2);
        domain.Core.Replica.Kernel.Journal.RequestSnapshot();
        domain.Pass(1);
        Assert.True(domain.CoreDisk.LengthOf(Feed) > lengths.Max());
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void An_edge_whose_lines_can_be_urgent_never_rests(bool hasUrgentLines)
    {
        using var domain = Trickling(edges: 1, hasUrgentLines);
        Assert.Equal(hasUrgentLines, domain.Edge.WaitsUntil is null);
    }

    [Fact]
    public void An_event_of_the_edge_itself_does_not_wait()
    {
        using var domain = Trickling(edges: 1);
        domain.UntilBatch();
        domain.Edge.RefuseParsers("invalid", domain.Now);
        Assert.InRange(domain.UntilBatch(), 0, RoundTrip);
    }

    [Fact]
    public void A_burst_in_a_trickle_does_not_wait()
    {
        using var domain = Trickling(edges: 1);
        domain.UntilBatch();
        for (var i = 0; i < 600; i++) domain.Send("order accepted");
        Assert.InRange(domain.UntilBatch(), 0, RoundTrip);
    }

    [Fact]
    public void The_last_lines_leave_with_their_round_and_occasional_ones_at_once()
    {
        using var domain = Trickling(edges: 1);
        domain.UntilBatch();
        domain.Pass(50);
        domain.HasTrickle = false;
        domain.Pass(190);
        Assert.True(domain.Edge.NextDeadline <= domain.Now.Now.PlusMilliseconds(10));
        Assert.Equal(1, domain.Pass(1_300));
        for (var i = 0; i < 4; i++)
        {
            domain.Send("order accepted");
            Assert.Equal(5, domain.UntilBatch());
        }
    }

    /// <summary>Returns a domain whose edges have used up what they had saved, in the middle of a period.</summary>
    private static QuietDomain Trickling(int edges, bool isFirstUrgent = false)
    {
        var domain = new QuietDomain([.. Enumerable.Repeat(Period, edges)], isFirstUrgent: isFirstUrgent);
        domain.Pass(2_000);
        return domain;
    }
}
