namespace Massif.Reb.Protocol.Tests.Order;

/// <summary>Statements of replicas (T15).</summary>
public sealed class StatementTests
{
    private const int Hour = 3_600_000;
    private static readonly CoreStatement Statement = About(9);
    private static readonly StreamIncarnation Stream = new(new(4, StreamClass.Bulk), 1);

    [Theory]
    [InlineData(1)]
    [InlineData(4)]
    [InlineData(7)]
    public void A_statement_of_f_plus_one_replicas_is_applied_in_an_idle_group(int replicas)
    {
        for (var seed = 0; seed < 5; seed++)
        {
            var cluster = new OrderCluster(replicas, seed);
            foreach (var replica in cluster.Replicas.Skip(cluster.Quorums.Available)) replica.IsFrozen = true;
            foreach (var replica in cluster.Replicas.Take(cluster.Quorums.OneCorrect)) replica.Hold(Statement);
            cluster.Run(10_000);
            foreach (var replica in cluster.Replicas.Where(replica => !replica.IsFrozen))
            {
                Assert.Equal([Statement], replica.Confirmed);
                Assert.InRange(replica.Core.Agreed.Height, 1UL, (ulong)cluster.Quorums.Faults + 2);
                Assert.Null(replica.Core.NextDeadline);
            }
        }
    }

    [Theory]
    [InlineData(4)]
    [InlineData(7)]
    public void F_replicas_cause_neither_a_cut_nor_a_statement(int replicas)
    {
        var cluster = new OrderCluster(replicas, 1);
        foreach (var liar in cluster.Replicas.Take(cluster.Quorums.Faults))
        {
            liar.Hold(Statement);
            liar.SendNotice(ReplicaSet.FirstOf(replicas).Without(liar.Id), new(ulong.MaxValue, [Statement]));
        }

        cluster.Run(60_000);
        Assert.All(cluster.Replicas, replica => Assert.Equal(new(1, 1, 0), replica.Core.Position));
        Publish(cluster, 1, 20);
        Assert.All(cluster.Replicas, replica => Assert.Equal((20, 0), (replica.Ordered.Count, replica.Confirmed.Count)));
    }

    [Fact]
    public void Different_statements_do_not_add_up()
    {
        var cluster = new OrderCluster(4, 1);
        foreach (var replica in cluster.Replicas) replica.Hold(Statement with { Digest = new(replica.Id.Index, 0, 0, 0) });
        cluster.Run(60_000);
        Assert.All(cluster.Replicas, replica => Assert.Equal(0UL, replica.Core.Agreed.Height));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Statements_made_at_different_times_do_not_add_up(bool firstCrashes)
    {
        var cluster = new OrderCluster(4, 1);
        cluster.Replicas[0].Hold(Statement);
        Publish(cluster, 1, 10);
        if (firstCrashes) cluster.Replicas[0].IsFrozen = true;
        else cluster.Replicas[0].Hold();
        cluster.Run(Hour);
        cluster.Replicas[1].Hold(Statement);
        Publish(cluster, 11, 20);
        Assert.All(cluster.Replicas.Skip(1), replica => Assert.Equal((20, 0), (replica.Ordered.Count, replica.Confirmed.Count)));
    }

    /// <summary>The other three are a quorum, so without waiting no cut would have the slow replica's report.</summary>
    [Fact]
    public void A_leader_waits_for_a_slow_supporter()
    {
        for (var seed = 0; seed < 5; seed++)
        {
            var cluster = new OrderCluster(4, seed) { Slow = (3, 50) };
            cluster.Replicas[0].Hold(Statement);
            cluster.Replicas[3].Hold(Statement);
            cluster.Run(900); // Before the second attempt.
            Assert.All(cluster.Replicas, replica => Assert.Contains(Statement, replica.Confirmed));
        }
    }

    /// <summary>A replica in a higher view than all others cannot vote until they have caught up with it.</summary>
    [Fact]
    public void A_liar_cannot_make_one_replica_start_a_cut_alone()
    {
        var cluster = new OrderCluster(4, 1);
        cluster.Replicas[0].Hold(Statement);
        cluster.Replicas[3].SendNotice(ReplicaSet.Of(new(0)), new(ulong.MaxValue, [Statement]));
        cluster.Run(60_000);
        Assert.All(cluster.Replicas, replica => Assert.Equal(new(1, 1, 0), replica.Core.Position));
    }

    [Fact]
    public void A_liar_that_promises_support_and_withholds_it_causes_few_cuts() => WithholdSupport(hours: 1, attempts: 12);

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public void The_cuts_for_one_statement_come_to_an_end() => WithholdSupport(hours: 19, attempts: 16);

    [Fact]
    public void Lost_notices_are_repeated()
    {
        var cluster = new OrderCluster(4, 1) { IsLost = static (_, _, _) => true };
        foreach (var replica in cluster.Replicas) replica.Hold(Statement);
        cluster.Run(500);
        cluster.IsLost = static (_, _, _) => false;
        cluster.Run(3_000);
        Assert.All(cluster.Replicas, replica => Assert.Contains(Statement, replica.Confirmed));
    }

    [Fact]
    public void Statements_beyond_the_quota_wait_for_their_turn()
    {
        var cluster = new OrderCluster(4, 1);
        CoreStatement[] many = [.. Enumerable.Range(0, (2 * CoreStatement.Quota) + 1).Select(About)];
        foreach (var replica in cluster.Replicas) replica.Hold(many);
        cluster.Run(5_000);
        Assert.All(cluster.Replicas, replica => Assert.Equal(many, replica.Confirmed.Distinct()));
    }

    [Theory]
    [InlineData(true, CoreStatement.Quota, 1, true)]
    [InlineData(true, CoreStatement.Quota + 1, 1, false)]
    [InlineData(true, 2, 0, false)] // The same statement twice would count as two replicas.
    [InlineData(false, 1, 1, false)]
    public void Only_sorted_lists_within_the_quota_are_accepted(bool hasStatements, int count, int step, bool isAccepted)
    {
        var cluster = new OrderCluster(4, 1);
        var core = new TotalOrder(new(0), cluster.Quorums, new() { HasStatements = hasStatements }, cluster.Replicas[0]);
        var notice = new StatementNotice(0, [.. Enumerable.Range(0, count).Select(i => About(i * step))]);
        var expected = isAccepted ? Verdict.Accepted : Verdict.NotEntitled;
        Assert.Equal(expected, core.OnNotice(new(1), notice));
        Assert.Equal(expected, core.OnReport(new(1), new(new(1), core.Position, [], cluster.Wall, [], [], notice.Statements)));
    }

    [Fact]
    public void The_signature_of_a_report_covers_its_statements()
    {
        OrderReport With(params CoreStatement[] statements) => new(new(1), new(1, 1, 0), [], default, [], [], [.. statements]);
        Assert.Distinct([With().Digest, With(Statement).Digest, With(About(8)).Digest, With(About(8), Statement).Digest]);
    }

    private static CoreStatement About(int subject) => new(StatementKind.NodeDown, (ulong)subject, default);

    private static void WithholdSupport(int hours, int attempts)
    {
        var cluster = new OrderCluster(4, 1);
        cluster.Replicas[0].Hold(Statement);
        cluster.Replicas[3].IsFrozen = true;
        cluster.Replicas[3].SendNotice(ReplicaSet.FirstOf(3), new(ulong.MaxValue, [Statement]));
        cluster.Run(hours * Hour);
        Assert.Equal(3UL * (ulong)attempts, cluster.Replicas[1].Core.Agreed.Height);

        cluster.Replicas[1].Hold(Statement); // Real support still counts, although the first replica has given up.
        cluster.Replicas[2].Hold(Statement);
        cluster.Run(5_000);
        Assert.All(cluster.Replicas.Take(3), replica => Assert.Contains(Statement, replica.Confirmed));
    }

    private static void Publish(OrderCluster cluster, ulong first, ulong last)
    {
        for (var seq = first; seq <= last; seq++)
        {
            cluster.Publish(Stream, seq);
            cluster.Run(100);
        }

        cluster.Run(2_000);
    }
}
