namespace Massif.Reb.Protocol.Tests;

public sealed class InstantTests
{
    [Theory]
    [InlineData(3_000, 4_000)]
    [InlineData(3_002, 4_000)]
    [InlineData(3_500, 4_000)]
    [InlineData(3_999, 4_499)]
    public void The_next_beat_is_between_half_a_period_and_a_period_away(int now, int expected) =>
        Assert.Equal(default(Instant).PlusMilliseconds(expected), default(Instant).PlusMilliseconds(now).NextBeat(1_000));
}
