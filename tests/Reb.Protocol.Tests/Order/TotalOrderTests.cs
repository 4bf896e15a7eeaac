namespace Massif.Reb.Protocol.Tests.Order;

public sealed class TotalOrderTests
{
    private static readonly StreamIncarnation[] Streams =
        [.. Enumerable.Range(4, 3).Select(source => new StreamIncarnation(new((ushort)source, StreamClass.Bulk), 1))];

    [Theory]
    [InlineData(4)]
    [InlineData(5)]
    [InlineData(7)]
    [InlineData(8)]
    [InlineData(10)]
    [Trait(Tier.Name, Tier.FastAndDeep)]
    public void Replicas_hand_on_all_batches_in_one_order(int replicas)
    {
        SeedSweep.OfProtocol(replicas, Tier.Cases(40), seed =>
        {
            var cluster = new OrderCluster(replicas, seed);
            for (var batch = 1; batch <= 20; batch++)
            {
                foreach (var stream in Streams) cluster.Publish(stream, (ulong)batch);
                cluster.Run(cluster.Random.Next(1, 30));
            }

            cluster.Run(2_000);
            AssertAllOrdered(cluster, 20, seed);
        });
    }

    [Fact]
    public void A_frozen_leader_costs_one_time_out()
    {
        var cluster = new OrderCluster(4, 1);
        cluster.Replicas[0].IsFrozen = true;
        foreach (var stream in Streams) cluster.Publish(stream, 1);
        cluster.Run(500);
        Assert.All(cluster.Replicas.Skip(1), replica => Assert.Equal(Streams.Length, replica.Ordered.Count));
        for (var batch = 2; batch < 50; batch++)
        {
            cluster.Publish(Streams[0], (ulong)batch);
            cluster.Run(80);
            Assert.All(cluster.Replicas.Skip(1), replica => Assert.Equal(Streams.Length + batch - 1, replica.Ordered.Count));
        }
    }

    /// <summary>
    /// Messages get lost, replicas freeze and start again from their journals, and one is Byzantine: the order stays one.
    /// </summary>
    [Theory]
    [InlineData(4)]
    [InlineData(7)]
    [Trait(Tier.Name, Tier.FastAndDeep)]
    public void Faults_delay_the_order_and_never_split_it(int replicas)
    {
        SeedSweep.OfProtocol(replicas, Tier.Cases(300), seed =>
        {
            var cluster = new OrderCluster(replicas, seed);
            var loss = cluster.Random.Next(0, 30);
            cluster.IsLost = (_, _, _) => cluster.Random.Next(100) < loss;
            var byzantine = cluster.Replicas[cluster.Random.Next(replicas)];
            byzantine.IsByzantine = true;
            byzantine.LiesToAll = cluster.Random.Next(2) == 0;
            for (var batch = 1; batch <= 20; batch++)
            {
                foreach (var stream in Streams) cluster.Publish(stream, (ulong)batch);
                cluster.Run(cluster.Random.Next(1, 200));
                var other = cluster.Replicas[cluster.Random.Next(replicas)];
                if (other == byzantine) continue;
                if (cluster.Random.Next(3) == 0) other.IsFrozen = !other.IsFrozen;
                else if (cluster.Random.Next(3) == 0) other.Open();
            }

            cluster.IsLost = static (_, _, _) => false;
            foreach (var replica in cluster.Replicas) replica.IsFrozen = false;
            foreach (var replica in cluster.Replicas) replica.Open();
            cluster.Run(20_000);
            AssertAllOrdered(cluster, 20, seed);
        });
    }

    [Fact]
    public void A_fault_is_told_again_only_when_another_replica_reports_it()
    {
        var cluster = new OrderCluster(4, 1);
        var fault = new Fault(7, EvidenceKind.EchoEquivocation);
        foreach (var index in (int[])[2, 2, 1])
        {
            cluster.Replicas[index].Step((core, _) => core.OnFault(fault));
            cluster.Publish(Streams[0], (ulong)(cluster.Replicas[0].Ordered.Count + 1));
            cluster.Run(2_000);
        }

        var told = cluster.Replicas[0].Faults;
        Assert.Equal([(fault, 0b100UL), (fault, 0b110UL)], told.Select(one => (one.Fault.Fault, one.Fault.Reporters.Bits)));
        Assert.All(cluster.Replicas, replica => Assert.Equal(told, replica.Faults));
        var state = cluster.Replicas[3].Core.Agreed.Copy(); // As in a checkpoint.
        Assert.True(state.HasReported(new(1), fault) && state.HasReported(new(2), fault) && !state.HasReported(new(0), fault));
        Assert.False(state.NextEpoch(cluster.Quorums).HasReported(new(1), fault));
    }

    [Fact]
    public void A_report_names_only_new_faults_of_known_nodes_in_order()
    {
        var cluster = new OrderCluster(4, 1);
        var (first, second) = (new Fault(3, EvidenceKind.WrongState), new Fault(4, EvidenceKind.WrongPayload));
        Assert.Equal(Verdict.Accepted, Report(first, second));
        Assert.Equal(Verdict.NotEntitled, Report(second, first));
        Assert.Equal(Verdict.NotEntitled, Report(first, first));
        Assert.Equal(Verdict.NotEntitled, Report(new Fault(20, EvidenceKind.WrongState)));
        Assert.Equal(Verdict.NotEntitled, Report(new Fault(3, (EvidenceKind)99)));
        Assert.Equal(Verdict.NotEntitled, Report([.. Enumerable.Range(0, 17).Select(node => new Fault((ushort)node, default))]));

        Verdict Report(params Fault[] faults)
        {
            var core = cluster.Replicas[0].Core;
            return core.OnReport(new(1), new(new(1), core.Position, [], cluster.Wall, [1], [.. faults]));
        }
    }

    /// <summary>One replica decided, and nobody else knows: the next leader may not propose another value (T4).</summary>
    [Theory]
    [InlineData(false, false, false)]
    [InlineData(false, false, true)]
    [InlineData(true, false, false)]
    [InlineData(true, true, false)]
    public void What_one_replica_has_decided_is_what_all_decide(bool isNextLeaderByzantine, bool hidesChanges, bool othersRestart)
    {
        var cluster = new OrderCluster(4, 1)
        {
            IsLost = static (message, _, to) => message is OrderVote { Kind: OrderVoteKind.Commit, At.View: 0 } && to != 0,
        };
        foreach (var stream in Streams) cluster.Publish(stream, 1);
        cluster.Run(100);
        Assert.Equal([1UL, 0UL, 0UL, 0UL], cluster.Replicas.Select(replica => replica.Core.Agreed.Height));

        cluster.Replicas[0].IsFrozen = true;
        if (othersRestart) foreach (var replica in cluster.Replicas.Skip(1)) replica.Open();
        cluster.Replicas[1].IsByzantine = cluster.Replicas[1].LiesToAll = isNextLeaderByzantine;
        cluster.Replicas[1].HidesChanges = hidesChanges;
        cluster.Publish(Streams[0], 2); // So that a new value would be another one.
        cluster.Run(5_000);
        if (!isNextLeaderByzantine) // Else two of four are missing.
            Assert.All(cluster.Replicas.Skip(1), replica => Assert.InRange(replica.Core.Agreed.Height, 1UL, ulong.MaxValue));
        cluster.Replicas[0].IsFrozen = false;
        cluster.Replicas[0].Open();
        cluster.Run(5_000);
        foreach (var replica in cluster.Replicas.Where(replica => !replica.IsByzantine))
            Assert.Equal(cluster.Replicas[0].Chains[1], replica.Chains[1]);
    }

    /// <summary>What a replica said before a restart binds it after one (T3, T4).</summary>
    [Fact]
    public void A_restart_frees_no_replica_from_its_votes()
    {
        var cluster = new OrderCluster(4, 1);
        var votes = new List<OrderVote>();
        cluster.IsLost = (message, from, _) =>
        {
            if (message is OrderVote vote && from == 2) votes.Add(vote);
            return message is OrderVote;
        };
        cluster.Replicas[0].IsByzantine = true; // It leads, and proposes one value to half of the others and one to the rest.
        foreach (var stream in Streams) cluster.Publish(stream, 1);
        cluster.Run(100);
        Assert.Single(votes.Select(vote => vote.Digest).Distinct());

        cluster.Replicas[0].IsByzantine = false; // Now it tells everybody the first one.
        cluster.Replicas[2].Open();
        cluster.Run(10_000);
        Assert.All(votes.GroupBy(vote => (vote.At, vote.Kind)), inView => Assert.Single(inView.Select(vote => vote.Digest).Distinct()));
        Assert.True(votes.Max(vote => vote.At.View) > 1);
    }

    /// <summary>
    /// A batch is gone, so a replica continues with a checkpoint: what it has decided and voted beyond it stays (T11, T3).
    /// </summary>
    [Fact]
    public void A_checkpoint_takes_no_decision_and_no_vote_back()
    {
        var cluster = new OrderCluster(4, 1);
        var stranded = cluster.Replicas[3];
        stranded.Lacks = (Streams[0], 1);
        for (var batch = 1; batch <= 5; batch++)
        {
            cluster.Publish(Streams[0], (ulong)batch);
            cluster.Run(100);
        }

        Assert.True(stranded.Core.IsStranded);
        Assert.Empty(stranded.Ordered);
        var decided = stranded.Core.Agreed.Height;
        Assert.InRange(decided, 3UL, ulong.MaxValue); // It goes on voting.
        stranded.Step((core, _) => core.Jump(cluster.Replicas[0].States[2]));
        Assert.InRange(stranded.Core.Agreed.Height, decided, ulong.MaxValue);
        cluster.Run(1_000);
        Assert.Equal(cluster.Replicas[0].Ordered[^stranded.Ordered.Count..], stranded.Ordered);
        Assert.Equal(cluster.Replicas[0].Chains[decided], stranded.Chains[decided]);

        // One that is far behind goes to a checkpoint beyond what it has decided.
        stranded.Step((core, _) => core.Jump(cluster.Replicas[0].States.Values.MaxBy(state => state.Height)!));
        cluster.Publish(Streams[0], 6);
        cluster.Run(1_000);
        Assert.Equal((Streams[0], 6UL), stranded.Ordered[^1]);
    }

    [Fact]
    public void A_replica_without_a_vote_takes_part_and_says_nothing_that_counts()
    {
        var cluster = new OrderCluster(4, 1);
        var votes = 0;
        cluster.IsLost = (message, from, _) =>
        {
            if (message is OrderVote or ViewChange && from == 2) votes++;
            return false;
        };
        cluster.Replicas[2].Core.MayVote = false;
        foreach (var stream in Streams) cluster.Publish(stream, 1);
        cluster.Run(20_000);
        Assert.Equal((0, Streams.Length), (votes, cluster.Replicas[2].Ordered.Count));
    }

    private static void AssertAllOrdered(OrderCluster cluster, int batches, int seed)
    {
        var first = cluster.Replicas[0];
        Assert.True(batches * Streams.Length == first.Ordered.Count, $"seed {seed}: {first.Ordered.Count} ordered");
        foreach (var replica in cluster.Replicas)
        {
            var isEqual = first.Ordered.SequenceEqual(replica.Ordered);
            Assert.True(isEqual, $"seed {seed}: {replica.Id} has another order at {replica.Core.Position}");
            Assert.Equal(first.Chains, replica.Chains);
        }

        foreach (var stream in first.Ordered.GroupBy(ordered => ordered.Incarnation))
            Assert.Equal(Enumerable.Range(1, batches).Select(seq => (ulong)seq), stream.Select(ordered => ordered.Seq));
    }
}
