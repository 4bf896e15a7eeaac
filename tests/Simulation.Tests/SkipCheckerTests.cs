using Massif.Reb.Protocol;

namespace Massif.Simulation.Tests;

/// <summary>Which batches a correct replica may lack in a run without retention.</summary>
public sealed class SkipCheckerTests
{
    private static readonly InstanceId Batch = new(1, new(7, StreamClass.Bulk), 1, 46);

    private readonly SkipChecker _checker = new(VirtualTime.Second);

    [Fact]
    public void A_false_GONE_may_make_a_replica_skip_after_its_low_stood_still() => Skip(1, atSecond: 6);

    [Fact]
    public void A_delivery_just_before_the_jump_does_not_take_the_reason_away()
    {
        _checker.Rose(new(1), Batch.Incarnation, 6 * VirtualTime.Second);
        Skip(1, atSecond: 7);
    }

    [Fact]
    public void A_batch_outside_the_reported_gaps_must_be_readable() => IsBroken("cannot read it", () => Skip(1, atSecond: 6, gapTo: 45));

    [Fact]
    public void Nobody_skips_where_nobody_can_say_GONE() => IsBroken("no reason", () => Skip(1, atSecond: 6, byzantine: 0));

    [Fact]
    public void One_GONE_is_no_reason_while_the_low_rises()
    {
        _checker.Rose(new(1), Batch.Incarnation, 6 * VirtualTime.Second);
        IsBroken("no reason", () => Skip(1, atSecond: 9));
    }

    [Fact]
    public void Two_of_three_correct_replicas_must_not_skip_the_same_batch()
    {
        Skip(1, atSecond: 6);
        IsBroken("fewer than f + 1", () => Skip(3, atSecond: 6));
    }

    private static void IsBroken(string text, Action skip) =>
        Assert.Contains(text, Assert.Throws<PropertyViolationException>(skip).Message, StringComparison.Ordinal);

    private void Skip(byte replica, int atSecond, ulong gapTo = 48, int byzantine = 1)
    {
        _checker.Rose(new(replica), Batch.Incarnation, atSecond * VirtualTime.Second);
        _checker.Unreadable(new(replica), Batch, [new(Batch.Incarnation, 44, gapTo)], Quorums.ForGroupOf(4), byzantine);
    }
}
