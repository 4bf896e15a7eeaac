using System.Globalization;
using System.Text;
using Massif.Events;
using Massif.Get.Parsers;
using Massif.Get.Recognition;

namespace Massif.Get.Tests;

/// <summary>The year of a time without one, as most log files have it.</summary>
public sealed class YearTests
{
    private static readonly string[] NewYear =
    [
        "Dec 30 23:59:58 web-1 CRON[2112]: pam_unix(cron:session): session closed for user root",
        "Dec 31 23:59:59 web-1 sshd[2119]: Connection closed by 192.0.2.7 port 50022 [preauth]",
        "Jan  1 00:00:01 web-1 systemd[1]: Starting logrotate.service - Rotate log files...",
        "Feb 10 06:25:01 web-1 CRON[9]: (root) CMD (test -x /usr/sbin/anacron)",
    ];

    [Theory]
    [InlineData("2027-02-10", "2026-12-30 2026-12-31 2027-01-01 2027-02-10")]
    [InlineData("2027-08-01", "2026-12-30 2026-12-31 2027-01-01 2027-02-10")]
    [InlineData("2027-12-29", "2026-12-30 2026-12-31 2027-01-01 2027-02-10")]
    public void A_replayed_log_goes_on_into_the_next_year(string now, string days) => Assert.Equal(days, Days(now, replay: true));

    [Fact]
    public void A_file_has_the_years_before_it_was_written_last() => Assert.Equal(
        "2023-12-30 2023-12-31 2024-01-01 2024-02-10",
        Days("2027-06-01", replay: false, written: "2024-02-10"));

    [Fact]
    public void A_line_that_comes_live_has_the_nearest_year() =>
        Assert.Equal("2026-12-30 2026-12-31 2027-01-01 2027-02-10", Days("2026-12-31", replay: false));

    [Fact]
    public void Every_day_of_the_last_year_has_the_right_year_in_a_replayed_log()
    {
        for (var now = new DateTime(2027, 1, 1, 12, 0, 0); now.Year < 2028; now = now.AddDays(1))
        {
            for (var day = 0; day < 365; day += 5)
            {
                var line = now.AddDays(-day).ToString("MMM dd HH:mm:ss", CultureInfo.InvariantCulture) + " web-1 app: x";
                Assert.Equal(now.AddDays(-day), TimeOf(line, now, replay: true, written: null));
            }
        }
    }

    [Fact]
    public void A_log_of_several_years_goes_on_from_line_to_line_if_its_first_year_is_known()
    {
        var (start, end) = (new DateTime(2019, 1, 1, 0, 30, 0), new DateTime(2024, 3, 1));
        var years = new LogYears(start.Year, offsetMinutes: 60);
        for (var time = start; time < end; time = time.AddDays(25).AddHours(7))
        {
            Assert.Equal(time, TimeOf(years, time));
            var wrong = time.AddDays(-110); // For example the line of another host.
            Assert.Equal(wrong, TimeOf(years, wrong));
        }
    }

    [Theory]
    [InlineData("2023-01-01")]
    [InlineData("2023-12-31")]
    [InlineData("2024-01-01")]
    [InlineData("2024-02-29")]
    [InlineData("2024-12-31")]
    public void The_first_line_has_the_first_year_in_every_time_zone(string day)
    {
        foreach (var offset in (int[])[-720, 0, 840])
        {
            foreach (var hour in (int[])[0, 23])
            {
                var time = DateTime.Parse(day, CultureInfo.InvariantCulture).AddHours(hour);
                Assert.Equal(time, TimeOf(new(time.Year, offset), time, offset));
            }
        }
    }

    [Theory]
    [InlineData(null)]
    [InlineData(2026)]
    public void The_last_hours_of_a_log_from_the_east_keep_their_year_and_their_distances_and_are_not_in_the_future(int? year)
    {
        var (now, draft, encoded) = (new DateTime(2026, 12, 31, 20, 0, 0), new EventDraft(), new EncodedEvent());
        var context = Received(now) with { Replay = true, Years = year is { } first ? new(first, 0) : null };
        foreach (var hours in (int[])[-1, 0, 1, 9])
        {
            var line = now.AddHours(hours).ToString("MMM dd HH:mm:ss", CultureInfo.InvariantCulture) + " web-1 app: ";
            EventTranslator.Standard.Translate(Encoding.UTF8.GetBytes(line + """{"msg":"x","ahead_ns":7}"""), context, draft);
            encoded.Set(draft);
            Assert.Equal(Nanoseconds(now.AddHours(Math.Min(hours, 0))), encoded.View.ArrivalTime);
            Assert.Equal(Nanoseconds(now.AddHours(hours)), encoded.View.WindowTime);
            Assert.Equal(hours > 0, draft.Flags.HasFlag(EventFlags.Future));
        }
    }

    [Theory]
    [InlineData("Dec 31 21:00:00", false)]
    [InlineData("2026-12-31T21:00:00Z", true)]
    public void A_live_line_and_one_with_a_year_keep_their_time(string time, bool replay)
    {
        var now = new DateTime(2026, 12, 31, 20, 0, 0);
        Assert.Equal(now.AddHours(1), TimeOf(time + " web-1 app: x", now, replay, written: null));
    }

    private static ReceiveContext Received(DateTime now) =>
        new() { Trusted = new(Nanoseconds(now), 0, TimeQuality.Sync, ClockStep: false), ReceivedWallNanoseconds = Nanoseconds(now) };

    private static DateTime TimeOf(LogYears years, DateTime time, int offset = 60)
    {
        var draft = new EventDraft();
        var context = Received(new(2027, 1, 1)) with { Replay = true, Years = years, DefaultOffsetMinutes = (short)offset };
        var line = time.ToString("MMM dd HH:mm:ss", CultureInfo.InvariantCulture) + " web-1 app: x";
        EventTranslator.Standard.Translate(Encoding.UTF8.GetBytes(line), context, draft);
        return DateTime.UnixEpoch.AddTicks(draft.Time!.Value / 100).AddMinutes(offset);
    }

    private static string Days(string now, bool replay, string? written = null)
    {
        var times = NewYear.Select(line => TimeOf(line, Day(now), replay, written is null ? null : Day(written)));
        return string.Join(' ', times.Select(time => time.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture)));
    }

    private static DateTime Day(string text) => DateTime.Parse(text, CultureInfo.InvariantCulture).AddHours(12);

    private static DateTime TimeOf(string line, DateTime now, bool replay, DateTime? written)
    {
        var draft = new EventDraft();
        var context = Received(now) with
        {
            Replay = replay,
            Known = written is { } end ? new() { MayHaveHeader = true, WrittenUntil = Nanoseconds(end) } : null,
        };
        EventTranslator.Standard.Translate(Encoding.UTF8.GetBytes(line), context, draft);
        return DateTime.UnixEpoch.AddTicks(draft.Time!.Value / 100);
    }

    private static long Nanoseconds(DateTime time) => (time.Ticks - DateTime.UnixEpoch.Ticks) * 100;
}
