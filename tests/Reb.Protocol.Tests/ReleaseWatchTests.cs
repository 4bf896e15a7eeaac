namespace Massif.Reb.Protocol.Tests;

public sealed class ReleaseWatchTests
{
    private readonly ReleaseWatch _watch = new();

    [Fact]
    public void Batches_that_wait_for_five_seconds_without_a_release_stand_still()
    {
        Assert.False(Look(0, released: 4, newest: 5));
        Assert.False(Look(4_999, released: 4, newest: 9));
        Assert.True(Look(5_000, released: 4, newest: 9));
        Assert.False(Look(5_001, released: 5, newest: 9)); // It moves again.
        Assert.True(Look(10_001, released: 5, newest: 9));
        Assert.False(Look(10_002, released: 9, newest: 9));
    }

    [Fact]
    public void A_long_backlog_that_is_being_sent_is_no_error()
    {
        for (var second = 0; second < 60; second++) Assert.False(Look(second * 1_000, released: (ulong)second, newest: 1_000_000));
    }

    [Fact]
    public void Without_a_link_the_time_does_not_count()
    {
        Assert.False(Look(0, released: 0, newest: 1, isLinked: false));
        Assert.False(Look(60_000, released: 0, newest: 1));
        Assert.True(Look(65_000, released: 0, newest: 1));
    }

    private bool Look(int ms, ulong released, ulong newest, bool isLinked = true) =>
        _watch.Look(released, newest, isLinked, new(ms * 1_000_000L));
}
