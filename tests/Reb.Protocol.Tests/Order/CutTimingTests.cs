namespace Massif.Reb.Protocol.Tests.Order;

/// <summary>When replicas begin a cut (T1), and which time they report (T9).</summary>
public sealed class CutTimingTests
{
    private const long Millisecond = 1_000_000;

    [Theory]
    [InlineData(false, false, false, 40)]
    [InlineData(true, false, false, 20)]
    [InlineData(true, true, false, 40)]
    [InlineData(true, false, true, 40)]
    public void Heavy_load_halves_the_cut_rate_unless_something_urgent_waits(bool isUnderLoad, bool isUrgent, bool hasDeadline, int cuts)
    {
        var cluster = new OrderCluster(4, 1);
        var stream = new StreamIncarnation(new(4, isUrgent ? StreamClass.Urgent : StreamClass.Bulk), 1);
        foreach (var replica in cluster.Replicas)
            (replica.Core.IsUnderLoad, replica.AgreedDeadline) = (isUnderLoad, hasDeadline ? 0 : null);
        for (ulong seq = 1; seq <= 200; seq++)
        {
            foreach (var replica in cluster.Replicas) replica.Deliver(stream, seq);
            cluster.Run(5);
        }

        Assert.InRange((int)cluster.Replicas[0].Core.Agreed.Height, cuts - 2, cuts);
    }

    [Fact]
    public void Under_load_urgent_batches_get_cuts_at_once_and_bulk_batches_every_fourth()
    {
        var cluster = new OrderCluster(4, 1, hasUrgentCuts: true);
        StreamIncarnation bulk = new(new(4, StreamClass.Bulk), 1), urgent = new(new(4, StreamClass.Urgent), 1);
        foreach (var replica in cluster.Replicas) replica.Core.IsUnderLoad = true;
        for (ulong seq = 1; seq <= 500; seq++)
        {
            foreach (var replica in cluster.Replicas) replica.Deliver(urgent, seq);
            foreach (var replica in cluster.Replicas) replica.Deliver(bulk, seq);
            cluster.Run(2);
        }

        var (cuts, ordered) = ((int)cluster.Replicas[0].Core.Agreed.Height, cluster.Replicas[0].Ordered);
        Assert.InRange(cuts, 50, 500);
        Assert.Equal(cuts / 4, ordered.Zip(ordered.Skip(1)).Count(two => two.First.Incarnation != bulk && two.Second.Incarnation == bulk));
    }

    [Fact]
    public void Clocks_that_are_ahead_cause_few_cuts_and_the_deadline_is_still_met()
    {
        var cluster = new OrderCluster(5, 1);
        var deadline = cluster.Wall.Nanoseconds + (5_000 * Millisecond);
        foreach (var replica in cluster.Replicas) replica.AgreedDeadline = deadline;
        foreach (var replica in cluster.Replicas.Take(2)) replica.ClockLead = 10_000 * Millisecond;
        Deliver(cluster, 1);
        cluster.Run(5_100);
        Assert.InRange((int)cluster.Replicas[0].Core.Agreed.Height, 5, 17);
        Assert.True(cluster.Replicas[0].Core.Agreed.Time >= deadline);
    }

    [Fact]
    public void A_deadline_is_met_under_load_while_bulk_batches_wait()
    {
        var cluster = new OrderCluster(4, 1);
        cluster.Run(100);
        var deadline = cluster.Wall.Nanoseconds + (30 * Millisecond);
        foreach (var replica in cluster.Replicas) (replica.Core.IsUnderLoad, replica.AgreedDeadline) = (true, deadline);
        Deliver(cluster, 1);
        cluster.Run(25);
        Deliver(cluster, 2);
        cluster.Run(30);
        Assert.True(cluster.Replicas[0].States.ContainsKey(2), "The deadline caused no cut.");
        Assert.InRange(cluster.Replicas[0].States[2].Time, deadline, deadline + (2 * Millisecond));
    }

    [Fact]
    public void Agreed_time_catches_up_with_unsynchronized_clocks_after_a_slow_cut() => Assert.InRange(LeadAfterStep(0), 0, 5);

    [Theory]
    [InlineData(6_000)]
    [InlineData(-1_000)]
    public void Agreed_time_ignores_unsynchronized_clocks_that_step_back_or_far_ahead(int milliseconds) =>
        Assert.InRange(LeadAfterStep(milliseconds), -300, -100);

    [Fact]
    public void Agreed_time_includes_an_outage_of_all_replicas_that_interrupted_a_cut()
    {
        var cluster = new OrderCluster(4, 1) { IsSynchronized = false };
        cluster.IsLost = static (message, _, _) => message is OrderVote { Kind: OrderVoteKind.Commit };
        Deliver(cluster, 1);
        cluster.Run(100);
        foreach (var replica in cluster.Replicas) replica.IsFrozen = true;
        cluster.Run(60_000);
        cluster.IsLost = static (_, _, _) => false;
        foreach (var replica in cluster.Replicas) replica.IsFrozen = false;
        foreach (var replica in cluster.Replicas) replica.Open();
        cluster.Run(5_000);
        var now = cluster.Wall.Nanoseconds;
        Deliver(cluster, 2);
        cluster.Run(1_000);
        Assert.InRange((cluster.Replicas[0].Core.Agreed.Time - now) / Millisecond, -100, 100);
    }

    /// <summary>Returns by how many milliseconds agreed time is ahead of true time, after a slow cut and a step of all clocks.</summary>
    private static long LeadAfterStep(int milliseconds)
    {
        var cluster = new OrderCluster(4, 1) { Slow = (0, 150), IsSynchronized = false };
        Deliver(cluster, 1);
        cluster.Run(2_000);
        var now = cluster.Wall.Nanoseconds;
        cluster.ClockError = milliseconds * Millisecond;
        cluster.Slow = default;
        Deliver(cluster, 2);
        cluster.Run(1_000);
        return (cluster.Replicas[1].States[2].Time - now) / Millisecond;
    }

    private static void Deliver(OrderCluster cluster, ulong seq)
    {
        foreach (var replica in cluster.Replicas) replica.Deliver(new(new(4, StreamClass.Bulk), 1), seq);
    }
}
