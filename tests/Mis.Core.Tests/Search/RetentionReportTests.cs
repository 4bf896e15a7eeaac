using Massif.Domain;
using Massif.Mis.Core.Search;

namespace Massif.Mis.Core.Tests;

public sealed class RetentionReportTests
{
    private const long Day = 86_400;

    [Theory]
    [InlineData(0, 0, null)]
    [InlineData(100, 3_000, null)]
    [InlineData(200, 6_000, 15 * Day)]
    [InlineData(6_000, 180_000, Day / 2)]
    public void The_forecast_follows_from_the_rate(double bytesPerDay, long needed, long? span)
    {
        var forecast = Assert.Single(ArchiveForecast.Of(new("", 30, 3_000), new Dictionary<string, double> { [""] = bytesPerDay }));
        Assert.Equal((needed, span, 30), (forecast.NeededBytes, forecast.ExpectedSpanSeconds, forecast.Days));
    }

    [Fact]
    public void Channels_count_with_their_own_retention_and_limit()
    {
        var settings = new ArchiveSettings("", 30, 3_000) { Channels = [new("debug", 2, null, null!), new("pay", 365, 1_000, null!)] };
        var forecasts = ArchiveForecast.Of(settings, new Dictionary<string, double> { [""] = 100, ["debug"] = 500, ["pay"] = 10 });

        // pay has its 1,000 bytes and debug needs 1,000, which leaves ten days for the others.
        Assert.Equal(
            [(null, 5_000, 10 * Day), ("pay", 3_650, 100 * Day)],
            forecasts.Select(forecast => (forecast.Channel, forecast.NeededBytes, forecast.ExpectedSpanSeconds ?? 0)));

        forecasts = ArchiveForecast.Of(settings with { Cold = new("", "") }, new Dictionary<string, double> { [""] = 100, ["pay"] = 10 });
        Assert.All(forecasts, forecast => Assert.Equal((forecast.LimitBytes, null), (forecast.NeededBytes, forecast.ExpectedSpanSeconds)));
    }

    [Fact]
    public void Stores_on_one_file_system_share_its_free_space()
    {
        var directory = Path.GetTempPath();
        var growth = new DriveInfo(directory).AvailableFreeSpace / 4 * 3;
        Assert.Equal(0, DiskBudget.Shortfall(0, [(directory, growth)]));
        Assert.Equal(0, DiskBudget.Shortfall(0, [(directory, growth), ("/proc", 0), (directory, -growth)]));
        Assert.InRange(DiskBudget.Shortfall(0, [(directory, growth), (directory, growth)]), growth / 3, growth);
        Assert.Equal(7, DiskBudget.Shortfall(0, [(directory, growth), ("/proc", 7)]));
        Assert.Equal(7, DiskBudget.Shortfall(100, [(directory, 7)]));
    }
}
