namespace Massif.Hosting.Tests;

public sealed class BeatTests
{
    [Theory]
    [InlineData(7_001, 1_000, 1_000, 1_999)]
    [InlineData(7_999, 1_000, 1_000, 1_001)]
    [InlineData(8_000, 1_000, 1_000, 1_000)]
    [InlineData(7_300, 5_000, 5_000, 5_700)]
    [InlineData(7_300, 250, 250, 450)]
    [InlineData(7_300, 500, -1, 500)]
    [InlineData(7_300, -1, 1_000, -1)]
    [InlineData(7_300, 0, 1_000, 0)]
    public void Only_the_first_tick_of_a_periodic_timer_is_delayed_to_the_beat(long now, int due, int period, int expected) => Assert.Equal(
        TimeSpan.FromMilliseconds(expected), Beat.Align(TimeSpan.FromMilliseconds(due), TimeSpan.FromMilliseconds(period), now));
}
