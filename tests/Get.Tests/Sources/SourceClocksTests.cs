using System.Globalization;
using System.Text;
using Massif.Events;
using Massif.Get.Parsers;
using Massif.Get.Sources;

namespace Massif.Get.Tests.Sources;

/// <summary>When an event happened. Times are in seconds from the start of the test.</summary>
public sealed class SourceClocksTests
{
    private const long Second = 1_000_000_000;
    private const int Hour = 3600, Day = 24 * Hour;

    private readonly SourceClocks _clocks = new(limit: 100);
    private ReceiveContext _context = Translated.Context with { IsZoneAssumed = true };
    private DateTime _start = new(2026, 11, 20, 12, 30, 0, DateTimeKind.Utc);
    private TimeDecision _decision;
    private int _ownError;

    [Fact]
    public void A_punctual_line_stays_as_it_is()
    {
        Assert.Equal((-2, -1), (Take(0, Iso(-2)), Take(0, Bsd(-1))));
        Assert.Equal(default, _decision);
    }

    [Theory]
    [InlineData("1970-01-01T00:00:09Z", true)]
    [InlineData("2026-11-21T12:30:00Z", true)]
    [InlineData("2261-12-31T00:00:00Z", true)]
    [InlineData("9999-12-31T23:59:59Z", false)] // No event can have this time, so only its text is kept.
    public void An_impossible_time_gives_arrival_and_one_report(string stamp, bool hasOriginal)
    {
        Assert.Equal(0, Take(0, stamp));
        Assert.Equal(hasOriginal, _decision.Original is not null);
        Assert.Empty(_clocks.TakeReports());
        for (var round = 1; round <= 2; round++)
        {
            for (var i = 0; i < 5; i++) Assert.Equal(round, Take(round, stamp));
            Assert.Equal(2 - round, _clocks.TakeReports().Count);
        }
    }

    [Theory]
    [InlineData(9 * 60)]
    [InlineData(-5 * 60)]
    [InlineData(345)]
    public void A_zone_is_learned_and_also_applies_to_late_lines(int minutes)
    {
        Take(0, Bsd(minutes * 60));
        Assert.Equal((0, false), (_decision.ZoneMinutes, _decision.IsZoneLearned));
        for (var now = 1; now < 10; now++) Take(now, Bsd(now + (minutes * 60)));
        Assert.Equal(-Day, Take(10, Bsd((minutes * 60) - Day)));
        Assert.Equal((minutes, true), (_decision.ZoneMinutes, _decision.IsZoneLearned));
        Assert.Empty(_clocks.TakeReports());
    }

    [Fact]
    public void A_shipper_that_flushes_every_ten_seconds_shows_its_zone_and_its_clock()
    {
        for (var time = 0; time < 60; time++)
        {
            var flush = ((time / 10) + 1) * 10;
            Take(flush, Bsd(time - (5 * Hour)));
            Take(flush, Iso(time - Day), "set-back");
        }

        Assert.Equal(65, Take(70, Bsd(65 - (5 * Hour))));
        Assert.InRange(Assert.Single(_clocks.TakeReports()).OffsetSeconds!.Value, -Day - 2, -Day);
    }

    [Fact]
    public void A_queue_that_slowly_drains_past_a_whole_hour_is_no_zone()
    {
        Take(0, Bsd(0));
        for (var i = 0; i < 600; i++) Assert.Equal(i + (i / 25), Take(Hour + 10 + i, Bsd(i + (i / 25))));
        Assert.Empty(_clocks.Zones);
        Assert.Empty(_clocks.TakeReports());
    }

    [Fact]
    public void A_learned_zone_holds_in_the_hour_that_the_machine_skips()
    {
        _start = new(2027, 3, 28, 1, 50, 0, DateTimeKind.Utc);
        _context = _context with { DefaultOffsetMinutes = 60, Zones = new(TimeZoneInfo.FindSystemTimeZoneById("Europe/Berlin")) };
        for (var now = 0; now < 10; now++) Take(now, Bsd(now));
        for (var now = 10; now < 3 * Hour; now += 60) Assert.Equal(now - 3, Take(now, Bsd(now - 3)));
        Assert.Empty(_clocks.TakeReports());
    }

    [Fact]
    public void A_backlog_from_an_unknown_zone_in_the_east_keeps_its_distances()
    {
        for (var time = -Hour; time <= 60; time += 20) Take(0, Bsd(time));
        for (var time = 80; time < 9 * Hour; time += 20) Assert.Equal(time - (14 * Hour), Take(0, Bsd(time)));
        Assert.Empty(_clocks.TakeReports());
        Assert.Equal((14 * 60, false), (_decision.ZoneMinutes, _decision.IsZoneLearned));
        for (var now = 3_000; now < 3_010; now++) Assert.Equal(now, Take(now, Bsd(now + (9 * Hour))));
    }

    [Fact]
    public void The_first_lines_in_a_western_zone_say_how_far_they_were_moved()
    {
        for (var now = 0; now < 10; now++) Take(now, Bsd(now - (5 * Hour)));
        Assert.Equal(Nanoseconds(9 - (5 * Hour)), _decision.Original);
        Assert.Equal((Hour, null), (Take(Hour, Bsd(-4 * Hour)), _decision.Original));
    }

    [Fact]
    public void A_clock_that_stops_is_reported_and_its_lines_count_at_arrival()
    {
        Take(0, Iso(0));
        for (var now = 1; now < 40; now++) Take(now, Iso(-Day));
        Assert.Equal(40, Take(40, Iso(-Day)));
        Assert.Single(_clocks.TakeReports());
        Assert.Equal((41, -Day), (Take(41, Iso(41)), Take(42, Iso(-Day))));
    }

    [Theory]
    [InlineData(Hour)]
    [InlineData(-Hour)]
    public void A_wrong_clock_of_the_edge_is_not_blamed_on_its_hosts(int error)
    {
        _ownError = error;
        for (var now = 0; now < 60; now++) Assert.Equal((now, now), (Take(now + error, Iso(now)), Take(now + error, Bsd(now))));
        Assert.Empty(_clocks.TakeReports());
        Assert.Empty(_clocks.Zones);
    }

    [Fact]
    public void Two_hosts_with_one_name_have_their_own_zones()
    {
        for (var now = 0; now < 10; now++) (_, _) = (From(1, now, 9), From(2, now, -5));
        Assert.Equal((10, 10), (From(1, 10, 9), From(2, 10, -5)));

        long From(uint address, int now, int zone)
        {
            _context = _context with { PeerAddress = IpAddress.FromIPv4(address) };
            return Take(now, Bsd(now + (zone * Hour)));
        }
    }

    [Fact]
    public void A_configured_zone_is_not_replaced_but_reported()
    {
        _context = _context with { IsZoneAssumed = false };
        for (var now = 0; now < 40; now++) Take(now, Bsd(now - Hour));
        Assert.Equal((40, null), (Take(40, Bsd(40 - Hour)), _decision.ZoneMinutes));
        Assert.Equal(-Hour, Assert.Single(_clocks.TakeReports()).OffsetSeconds);
    }

    [Theory]
    [InlineData(-30 * Day)]
    [InlineData(-600)]
    [InlineData(2 * Hour)]
    public void A_changed_clock_is_corrected_until_it_is_right_again(int offset)
    {
        Take(0, Iso(0));
        for (var now = 1; now < 6; now++) Take(now, Iso(now + offset));
        Assert.Equal(6, Take(7, Iso(6 + offset)));
        Assert.Equal(Nanoseconds(6 + offset), _decision.Original);
        Assert.Equal(offset, Assert.Single(_clocks.TakeReports()).OffsetSeconds);
        Assert.Equal((8, -Day), (Take(8, Iso(8)), Take(9, Iso(-Day))));
    }

    [Theory]
    [InlineData("queue")]
    [InlineData("slow queue")]
    [InlineData("file")]
    [InlineData("batches")]
    [InlineData("relay")]
    [InlineData("fixed")]
    [InlineData("service")]
    [InlineData("replay")]
    public void Late_lines_are_no_wrong_clock(string kind)
    {
        _context = _context with { IsOfService = kind == "service", Replay = kind == "replay" };
        for (var i = 0; i < 300; i++)
        {
            var (now, time) = kind switch
            {
                "queue" => (i, (10 * i) - Hour),
                "slow queue" => (i, i + (i / 10) - Hour),
                "file" => (0, i - Hour),
                "batches" => (i / 30 * 30, i - Hour),
                "relay" => (i / 2, (i / 2) - (i % 2 * Hour)),
                "fixed" => (i, -Hour),
                _ => (i, i - Hour),
            };
            Assert.Equal(time, Take(now, Iso(time)));
        }

        Assert.Empty(_clocks.TakeReports());
    }

    [Fact]
    public void Lines_without_a_year_cross_new_year_in_a_learned_zone()
    {
        _start = new(2026, 12, 31, 14, 59, 50, DateTimeKind.Utc); // Ten seconds before midnight in Tokyo.
        for (var now = 0; now < 20; now++) Assert.Equal(now, Take(now, Bsd(now + (9 * Hour))));
        Assert.Equal(-60, Take(10 * Hour, Bsd((9 * Hour) - 60)));
    }

    [Fact]
    public void A_backlog_passes_the_repeated_hour_in_order()
    {
        _start = new(2026, 10, 25, 0, 0, 0, DateTimeKind.Utc);
        _context = _context with { DefaultOffsetMinutes = 60, Zones = new(TimeZoneInfo.FindSystemTimeZoneById("Europe/Berlin")) };
        string[] stamps = ["02:10", "02:50", "02:05", "02:40", "03:10"];
        Assert.Equal([10, 50, 65, 100, 130], stamps.Select(stamp => Take(Day, $"Oct 25 {stamp}:00") / 60).ToList());
    }

    [Fact]
    public void Invented_hosts_do_not_displace_a_learned_zone()
    {
        for (var now = 0; now < 10; now++) Take(now, Bsd(now - (5 * Hour)));
        for (var i = 0; i < 1_000; i++) Take(10, Bsd(10), $"fake-{i}");
        Assert.InRange(_clocks.Replaced, 900, 1_000);
        Assert.Equal(11, Take(11, Bsd(11 - (5 * Hour))));
        _clocks.RemoveIdle(Nanoseconds(11));
        Assert.Empty(_clocks.Zones);
    }

    private string Iso(int time) => _start.AddSeconds(time).ToString("s", CultureInfo.InvariantCulture) + "Z";

    private string Bsd(int time) => _start.AddSeconds(time).ToString("MMM dd HH:mm:ss", CultureInfo.InvariantCulture);

    private long Nanoseconds(int time) => (_start.AddSeconds(time) - DateTime.UnixEpoch).Ticks * 100;

    private long Take(int now, string stamp, string host = "web-1")
    {
        var arrival = Nanoseconds(now);
        var context = _context with { Trusted = _context.Trusted with { Nanoseconds = arrival }, ReceivedWallNanoseconds = arrival };
        var view = Translated.From(Encoding.ASCII.GetBytes($"<13>{stamp} {host} app: text"), context).View;
        var isChanged = _clocks.TryDecide(view, input: 0, context, out _decision, _ownError * Second);
        return ((isChanged ? _decision.Time : view.OwnTime) - Nanoseconds(0)) / Second;
    }
}
