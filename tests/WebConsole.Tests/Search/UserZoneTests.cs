namespace Massif.WebConsole.Tests;

public sealed class UserZoneTests
{
    private static readonly DateTimeOffset Now = new(2026, 12, 1, 23, 30, 0, TimeSpan.Zero);
    private readonly UserZone _zone = new();

    [Theory]
    [InlineData("today", "today@Europe/Berlin", "today")]
    [InlineData("today 08:00", "2026-12-02T07:00:00Z", "2026-12-02 08:00:00")]
    [InlineData("today@Asia/Tokyo", "today@Asia/Tokyo", "2026-12-01 16:00:00")]
    [InlineData("2026-07-01 08:00", "2026-07-01T06:00:00Z", "2026-07-01 08:00:00")]
    [InlineData("2026-07-01 08:00 -01:00", "2026-07-01 08:00 -01:00", "2026-07-01 11:00:00")]
    [InlineData("2026-10-25T00:30:00Z", "2026-10-25T00:30:00Z", "2026-10-25 02:30:00 +02:00")]
    [InlineData("now-2d", "now-2d", "now-2d")]
    [InlineData("25:00", "25:00", "25:00")]
    public void Typed_times_are_local_and_URLs_are_not(string typed, string url, string shown)
    {
        _zone.Choose("browser:Europe/Berlin");
        Assert.Equal((url, shown), (_zone.ToUrl(typed, Now), _zone.FromUrl(url, Now)));
    }

    [Fact]
    public void An_error_names_the_times_as_they_were_typed()
    {
        _zone.Choose("America/New_York");
        var error = SearchSpan.ErrorIn(_zone.ToUrl("2027-01-04 12:00", Now), _zone.ToUrl("2027-01-04 09:00", Now), null, Now, _zone);
        Assert.Matches("12:00:00.*09:00:00 America/New_York", error);
    }

    [Theory]
    [InlineData(null, false)]
    [InlineData("Mars/Olympus", true)]
    [InlineData("America/Argentina", true)]
    [InlineData("Europe/../Europe/Berlin", true)]
    public void Without_a_known_zone_times_are_UTC(string? choice, bool isUnknown)
    {
        _zone.Choose(choice);
        Assert.Equal(("23:30:00", "UTC", isUnknown), (_zone.Clock(Now), _zone.Name, _zone.IsUnknown));
    }
}
