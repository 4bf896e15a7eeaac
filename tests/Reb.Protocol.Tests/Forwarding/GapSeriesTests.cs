namespace Massif.Reb.Protocol.Tests.Forwarding;

/// <summary>
/// Retention has left many holes in a row (F7). Times are virtual, and <see cref="ForwardingGateway"/> fails a test if a gap
/// includes an item that is within reach.
/// </summary>
public sealed class GapSeriesTests
{
    private const int Holes = 20;
    private const ulong Head = (20 * Holes) + 10;

    /// <summary>The wait for the first gap, and a little for everything else.</summary>
    private const int OneWaitMs = 13_000;

    [Theory]
    [InlineData(false, 1_900)]
    [InlineData(true, 3_400)]
    public void A_silent_replica_is_waited_for_once_and_then_only_asked(bool keepsDigests, int msPerHole)
    {
        var world = WithHoles(keepsDigests);
        (world.Replicas[3].IsByzantine, world.Replicas[3].Lies) = (true, Lies.Silence);
        TakeAll(world, within: OneWaitMs + (Holes * msPerHole));
        Assert.Equal(EachHole(), world.Gateway.Gaps);
    }

    [Fact]
    public void A_replica_that_is_down_is_waited_for_once()
    {
        var world = WithHoles(keepsDigests: true);
        world.Replicas[3].Stop();
        TakeAll(world, within: OneWaitMs + (Holes * 150));
        Assert.Equal(EachHole(), world.Gateway.Gaps);
    }

    [Fact]
    public void A_replica_that_restarts_may_have_what_others_have_deleted()
    {
        var world = WithHoles(keepsDigests: true);
        KeepHole(world.Replicas[3], 1);
        world.Replicas[3].Stop();
        world.Publish(Head);
        world.Run(8_000);
        world.Replicas[3].Start();
        TakeAll(world, within: 10_000);
        Assert.Equal(EachHole().Skip(1), world.Gateway.Gaps);
    }

    [Fact]
    public void A_replica_that_responds_just_in_time_uses_up_its_wait_too()
    {
        var world = WithHoles(keepsDigests: false);
        world.Gateway.WriteTime = 50_000;
        world.Publish(Head);
        for (var passed = 0; passed < Holes; passed++)
        {
            world.Replicas[3].IsFrozen = true;
            if (world.Run(9_000, () => world.Gateway.Gaps.Count > passed)) continue;
            world.Replicas[3].IsFrozen = false;
            Assert.True(world.Run(1_000, () => world.Gateway.Gaps.Count > passed));
        }

        Assert.InRange(world.Milliseconds, 0, OneWaitMs + (Holes * 2_000));
    }

    /// <summary>For a filtered output, a replica needs the batch to attest its item, and one attestation is not enough.</summary>
    [Fact]
    public void A_replica_that_alone_can_attest_is_not_waited_for()
    {
        var world = WithHoles(keepsDigests: false);
        world.Replicas[3].Holes.Clear();
        world.Publish(Head);
        Assert.True(world.Run(5_000, () => world.Gateway.Gaps.Count > 0));
        TakeAll(world, within: Holes * 2_500);
        Assert.Equal(EachHole(), world.Gateway.Gaps);
    }

    [Fact]
    public void A_liar_does_not_use_up_the_wait_for_a_correct_replica()
    {
        var world = WithHoles(keepsDigests: true);
        (world.Replicas[3].IsByzantine, world.Replicas[3].Lies) = (true, Lies.Silence);
        FreezeAfter(world, gaps: 9, world.Replicas[0], milliseconds: 8_000);
        KeepHole(world.Replicas[0], 10);
        world.Replicas[0].IsFrozen = false;
        TakeAll(world, within: 60_000);
        Assert.Equal(EachHole().Where(hole => hole != Hole(10)), world.Gateway.Gaps);
    }

    [Fact]
    public void A_replica_that_has_used_up_its_wait_has_two_time_outs_to_send_what_it_alone_has()
    {
        var world = AfterOneWait(head: Head);
        KeepHole(world.Replicas[3], 2);
        world.Run(3_000);
        world.Replicas[3].IsFrozen = false;
        TakeAll(world, within: 10_000);
        Assert.DoesNotContain(Hole(2), world.Gateway.Gaps);
    }

    [Fact]
    public void A_replica_earns_back_its_wait_with_the_items_that_it_forwards()
    {
        var world = AfterOneWait(head: Hole(2).From - 1);
        world.Replicas[3].Holes.Clear();
        foreach (var other in world.Replicas.Take(3)) other.Delete(Head);
        world.Replicas[3].IsFrozen = false;
        world.Publish(200);
        Assert.True(world.Run(10_000, () => world.Gateway.Written == 200));
        FreezeAfter(world, gaps: 1, world.Replicas[3], milliseconds: 8_000);
        world.Replicas[3].IsFrozen = false;
        TakeAll(world, within: 10_000);
        Assert.Equal([Hole(1)], world.Gateway.Gaps);
    }

    /// <summary>Replicas repeat digests from the acknowledged position on, up to the hole that is not written yet.</summary>
    [Fact]
    public void The_gateway_asks_for_the_digests_before_it_leaves_out_a_position()
    {
        var world = WithHoles(keepsDigests: false);
        world.Publish(Hole(1).To + 1);
        Assert.True(world.Run(1_000, () => world.Gateway.Written == Hole(1).From - 1));
        world.Gateway.IsStuck = true;
        Assert.True(world.Run(1_000, () => world.Gateway.Gaps.Count == 1));
        world.Run(5_000);
        world.LossPercent = 100;
        world.Publish(Head);
        world.Run(10);
        world.LossPercent = 0;
        world.Run(10_000);
        foreach (var replica in world.Replicas.Take(2))
        {
            replica.Delete(Hole(2).From - 2);
            world.Gateway.OnGone(replica.Id, replica.Low);
        }

        world.Run(OneWaitMs);
        Assert.InRange(world.Gateway.Core.Taken, Hole(2).From - 1, Head);
        Assert.Subset(EachHole().ToHashSet(), world.Gateway.Gaps.ToHashSet());
    }

    [Fact]
    public void A_replica_gets_the_whole_wait_again_after_half_a_minute()
    {
        var world = AfterOneWait(head: Hole(2).From - 1);
        var replica = world.Replicas[3];
        KeepHole(replica, 2);
        replica.IsFrozen = false;
        world.Run(31_000);
        FreezeAfter(world, gaps: 1, replica, milliseconds: 8_000);
        replica.IsFrozen = false;
        TakeAll(world, within: 10_000);
        Assert.DoesNotContain(Hole(2), world.Gateway.Gaps);
    }

    /// <summary>Gaps that need no wait follow each other so quickly that the replicas ignore some questions.</summary>
    [Fact]
    public void A_question_that_a_replica_ignores_does_not_lengthen_a_gap()
    {
        var world = WithHoles(keepsDigests: true);
        foreach (var replica in world.Replicas) replica.LimitsQuestions = true;
        foreach (var replica in world.Replicas.Skip(1)) replica.Holes.UnionWith(EachHole().Select(hole => hole.To + 1));
        world.Trace = question =>
        {
            if (question != $"asks r0 to forward from {Hole(1).To + 1}") return;
            world.Replicas[0].UseUpQuestions();
            world.Trace = static _ => { };
        };
        TakeAll(world, within: 60_000);
        Assert.Equal(EachHole(), world.Gateway.Gaps);
    }

    private static (ulong From, ulong To) Hole(int number) => ((20 * (ulong)number) + 1, (20 * (ulong)number) + 2);

    private static IEnumerable<(ulong From, ulong To)> EachHole() => Enumerable.Range(1, Holes).Select(Hole);

    private static void KeepHole(ForwardingReplica replica, int number) =>
        replica.Holes.ExceptWith([Hole(number).From, Hole(number).To]);

    private static ForwardingWorld WithHoles(bool keepsDigests)
    {
        var world = new ForwardingWorld(4, seed: 1) { KeepsDigests = keepsDigests };
        foreach (var replica in world.Replicas)
            foreach (var (from, to) in EachHole()) replica.Holes.UnionWith([from, to]);
        return world;
    }

    /// <summary>The last replica is unresponsive, and has used up its wait at the first hole.</summary>
    private static ForwardingWorld AfterOneWait(ulong head)
    {
        var world = WithHoles(keepsDigests: true);
        world.Replicas[3].IsFrozen = true;
        world.Publish(head);
        Assert.True(world.Run(OneWaitMs, () => world.Gateway.Gaps.Count == 1));
        return world;
    }

    private static void FreezeAfter(ForwardingWorld world, int gaps, ForwardingReplica replica, int milliseconds)
    {
        world.Publish(Head);
        Assert.True(world.Run(200_000, () => world.Gateway.Gaps.Count == gaps));
        replica.IsFrozen = true;
        world.Run(milliseconds);
    }

    private static void TakeAll(ForwardingWorld world, long within)
    {
        world.Publish(Head);
        var isDone = world.Run(within, () => world.Gateway.Written == Head);
        Assert.True(isDone, $"{world.Gateway.Written} of {Head} after {within} ms.");
    }
}
