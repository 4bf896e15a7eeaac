namespace Massif.Archive.Tests;

public sealed class GrowthTests
{
    private const long Hour = 3_600_000_000_000;

    private static readonly DateTimeOffset Start = DateTimeOffset.UnixEpoch.AddTicks(TestArchive.Received / 100);

    [Theory]
    [InlineData(0, 24)] // A burst at the first start counts as an hour's events.
    [InlineData(6, 4)]
    [InlineData(25, 0)]
    public void A_burst_fades_within_a_day(int hoursLater, int factor)
    {
        using var archive = new TestArchive();
        Assert.Empty(archive.Open.View.BytesPerDay(Start));
        archive.With(["a line"]);
        Assert.Equal(factor * archive.Open.Range.Bytes, archive.Open.View.BytesPerDay(Start.AddHours(hoursLater))[""], 0.5);
    }

    [Fact]
    public void A_quiet_past_does_not_hide_a_new_rate()
    {
        using var archive = new TestArchive();
        archive.With(["a line"]);
        var old = archive.Open.Range.Bytes;
        archive.Ordered += 40 * Hour;
        archive.With(["a line"], ["a line"], ["a line"]);
        Assert.Equal(archive.Open.Range.Bytes - old, archive.Open.View.BytesPerDay(Start.AddHours(41))[""], 0.5);
    }
}
