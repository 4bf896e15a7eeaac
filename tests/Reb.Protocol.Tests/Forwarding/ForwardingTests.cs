namespace Massif.Reb.Protocol.Tests.Forwarding;

public sealed class ForwardingTests
{
    /// <summary>
    /// Under every fault, the gateway takes the true items in order and once, and leaves out only what is out of reach. After the last
    /// fault, it gets everything.
    /// </summary>
    [Theory]
    [InlineData(4, 1_000)]
    [InlineData(5, 500)]
    [InlineData(7, 500)]
    [Trait(Tier.Name, Tier.FastAndDeep)]
    public void Faults_delay_an_output_and_never_change_it(int replicas, int seeds) =>
        SeedSweep.OfProtocol(replicas, Tier.Cases(seeds), seed => new ForwardingAdversary(replicas, seed).Run());

    /// <summary>A liar reports a lower position just when the only correct replica with the next items is being probed (F7).</summary>
    [Fact]
    public void A_replica_whose_probe_is_interrupted_is_probed_again() => new ForwardingAdversary(7, seed: 756_347_673).Run();

    /// <summary>f replicas stand still: the gateway waits one time-out for each of them, and the rest comes at full speed.</summary>
    [Theory]
    [InlineData(4)]
    [InlineData(7)]
    [InlineData(10)]
    public void Frozen_forwarders_cost_one_time_out_each(int replicas)
    {
        var world = new ForwardingWorld(replicas, seed: 1);
        Take(world, 100, within: 20);
        var forwarders = ForwardingRanks.Of(world.Quorums, 1, 1, block: 0).Take(world.Quorums.Faults);
        foreach (var forwarder in forwarders) world.Replicas[forwarder.Index].IsFrozen = true;
        Take(world, 20_000, within: 2_000);
        Assert.InRange(world.Gateway.LongestWait, 100, (100 * world.Quorums.Faults) + 10);
    }

    /// <summary>16 positions, 12 of them with an item, must come within 100 ms: the slowest pace is 160 positions a second.</summary>
    [Theory]
    [InlineData(8_000, 6_250)]
    [InlineData(9_000, 300)]
    [InlineData(90_000, 300)]
    public void A_forwarder_that_is_slow_on_purpose_is_passed_over(int pause, long within)
    {
        var world = new ForwardingWorld(4, seed: 1);
        var forwarder = world.Replicas[ForwardingRanks.Of(world.Quorums, 1, 1, block: 0)[0].Index];
        (forwarder.IsByzantine, forwarder.Lies, forwarder.Pause) = (true, Lies.Slowness, pause);
        Take(world, 1_000, within);
    }

    /// <summary>The gateway asks a liar again only after a time-out, although nobody else has what comes next.</summary>
    [Fact]
    public void A_liar_is_not_asked_at_once_again()
    {
        var questions = new List<string>();
        var world = new ForwardingWorld(4, seed: 1) { KeepsDigests = true, Trace = questions.Add };
        world.Replicas[0].IsByzantine = true;
        world.Replicas[0].Lies = Lies.Items;
        foreach (var replica in world.Replicas.Skip(1)) replica.Delete(200);
        world.Publish(1_000);
        world.Run(1_000);
        Assert.InRange(questions.Count, 3, 10);
    }

    /// <summary>Items of 256 KiB over a line of 100 Mbit/s: that all replicas are slow must not make all of them send the same.</summary>
    [Theory]
    [InlineData(4)]
    [InlineData(7)]
    public void A_slow_line_carries_most_items_once(int replicas)
    {
        var world = new ForwardingWorld(replicas, seed: 1) { ItemMicroseconds = 20_000 };
        Take(world, 4_000, within: 90_000);
        Assert.InRange(world.Gateway.Items, 3_000, 4_500);
    }

    /// <summary>A destination that needs longer than any time-out for a block is no fault of the replicas.</summary>
    [Fact]
    public void A_slow_destination_brings_no_replica_under_suspicion()
    {
        var questions = new List<string>();
        var world = new ForwardingWorld(4, seed: 1) { Trace = questions.Add };
        world.Gateway.WriteTime = 700_000;
        Take(world, 2_000, within: 60_000);
        Assert.Empty(questions);
        Assert.Equal(1_500, world.Gateway.Items);
    }

    /// <summary>Three replicas have deleted what the gateway needs, and the fourth stands still for less than 10 s (F7).</summary>
    [Fact]
    public void A_replica_that_stands_still_for_a_while_may_have_what_others_have_deleted()
    {
        var world = OnlyOneHas(below: 900);
        world.Replicas[3].IsFrozen = true;
        world.Publish(1_000);
        world.Run(8_000);
        world.Replicas[3].IsFrozen = false;
        Take(world, 1_000, within: 5_000);
        Assert.Empty(world.Gateway.Gaps);
    }

    /// <summary>Items of three replicas are deleted, and the fourth needs more than 10 s to send them (F7).</summary>
    [Fact]
    public void What_one_replica_still_has_may_take_a_while()
    {
        var world = OnlyOneHas(below: 2_000);
        world.ItemMicroseconds = 10_000;
        Take(world, 2_000, within: 30_000);
        Assert.Empty(world.Gateway.Gaps);
    }

    /// <summary>The gateway keeps as many items as a correct forwarder may send before an acknowledgement.</summary>
    [Fact]
    public void A_liar_cannot_fill_the_memory()
    {
        var world = new ForwardingWorld(4, seed: 1);
        var forwarder = ForwardingRanks.Of(world.Quorums, 1, 1, block: 0)[0];
        for (ulong position = 1; position <= 1_000; position++)
            world.Gateway.OnItem(forwarder, position, ForwardingWorld.ForgedAt(position));
        Assert.Equal(world.Options.Payloads, world.Gateway.Held);
    }

    [Fact]
    public void An_idle_output_wakes_its_nodes_less_and_less_often()
    {
        var world = new ForwardingWorld(4, seed: 1);
        Take(world, 100, within: 20);
        world.Run(1_000);
        var (gateway, replicas) = (world.Gateway.Turns, world.Replicas.Sum(replica => replica.Turns));
        world.Run(60_000);
        Assert.InRange(world.Gateway.Turns - gateway, 4, 7); // After 1, 2, 4, 8, 16 and 16 s.
        Assert.InRange(world.Replicas.Sum(replica => replica.Turns) - replicas, 4 * 4, 4 * 7);
    }

    /// <summary>Two gateways with one identity: the replicas serve only the one that started last (F5).</summary>
    [Fact]
    public void An_earlier_life_of_the_gateway_is_refused()
    {
        var world = new ForwardingWorld(4, seed: 1);
        var core = new ForwardingSender(new(0), world.Quorums, 1, 1, world.Options);
        core.Restore(life: 3, acked: 40);
        Assert.False(core.OnAck(life: 2, position: 50, world.Now));
        Assert.Equal((3UL, 40UL, false), (core.Life, core.Acked, core.IsKnown));
        Assert.True(core.OnAck(life: 3, position: 50, world.Now));
        Assert.True(core.OnAck(life: 3, position: 45, world.Now)); // Overtaken.
        Assert.Equal(50UL, core.Acked);
        Assert.True(core.OnAck(life: 4, position: 30, world.Now)); // With an older copy of its state.
        Assert.Equal((4UL, 30UL, true), (core.Life, core.Acked, core.IsKnown));
    }

    private static ForwardingWorld OnlyOneHas(ulong below)
    {
        var world = new ForwardingWorld(4, seed: 1) { KeepsDigests = true };
        foreach (var replica in world.Replicas.Take(3)) replica.Delete(below);
        return world;
    }

    private static void Take(ForwardingWorld world, ulong head, long within)
    {
        world.Publish(head);
        Assert.True(world.Run(within, () => world.Gateway.Written == head), $"{world.Gateway.Written} of {head} after {within} ms.");
    }

    /// <summary>No two replicas have the lowest position of any of them, so the gateway must try those above, too (F7).</summary>
    [Fact]
    public void Behind_a_gap_the_gateway_finds_a_position_that_is_the_lowest_of_no_replica()
    {
        var replicas = new HoledReplicas([[5, 20], [6, 20], [7, 20], [8, 20]]);
        replicas.Pass(60);
        Assert.NotEmpty(replicas.Gaps);
        Assert.Equal((1UL, 19UL), replicas.Gaps[0]);
        Assert.Equal([5UL, 6, 7, 8, 20], replicas.Tried); // Each one once.
    }

    [Fact]
    public void A_gap_ends_at_what_a_fetching_replica_has_and_not_at_what_it_reported_earlier()
    {
        foreach (var lowest in (ulong[])[5, 20])
        {
            ulong[][] kept = [[10, 30], [30], [30], []];
            var replicas = new HoledReplicas(kept) { KeepsDigests = true };
            replicas.Pass(5);
            (kept[0], replicas.Fetching) = (lowest < 10 ? [lowest, 10, 30] : [lowest, 30], new(0));
            replicas.Pass(60);
            Assert.Equal((1UL, lowest - 1), replicas.Gaps[0]);
        }
    }

    [Fact]
    public void A_gap_ends_at_what_a_replica_has_fetched_while_another_is_probed()
    {
        ulong[][] kept = [[40], [30], [40], []];
        var replicas = new HoledReplicas(kept) { KeepsDigests = true };
        replicas.Pass(5);
        (kept[0], replicas.Fetching) = ([5, 40], new(0));
        replicas.Pass(60);
        Assert.Equal((1UL, 4UL), replicas.Gaps[0]);
    }
}
