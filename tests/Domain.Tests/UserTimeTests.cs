using System.Globalization;
using Massif.Configuration;

namespace Massif.Domain.Tests;

public sealed class UserTimeTests
{
    private static readonly DateTimeOffset Now = new(2026, 12, 27, 10, 0, 0, TimeSpan.Zero);

    [Theory]
    [InlineData("2026-12-26T18:00", "2026-12-26 18:00|2026-12-26 18:00Z|2026-12-26 18:00:00 UTC|2026/12/26 18:00|2026-12-26t18:00z")]
    [InlineData("2026-12-26T18:00", "2026-12-26T19:00:00+01:00|2026-12-26 13:00 -0500|yesterday 18:00|18:00|today-6h|16h")]
    [InlineData("2026-12-26T18:00", "1798308000|1798308000000|1798308000000000000|@1798308000")]
    [InlineData("2026-12-26T18:00:01.1234567", "2026-12-26T18:00:01.123456789Z|1798308001.1234567")]
    [InlineData("2026-12-26", "yesterday|2026-12-26|2026-12-26Z|today-1d")]
    [InlineData("2026-12-27T08:30", "1h30m|90m|1.5h|now-1h30m|now - 90m|-90m|90 min ago|1 hour 30 minutes ago|08:30:00")]
    [InlineData("2026-12-27T10:00", "now|NOW|0s")]
    [InlineData("2027-01-03T10:00", "now+1w")]
    public void Every_form_gives_the_same_time(string expected, string forms)
    {
        var time = DateTimeOffset.Parse(expected, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal);
        foreach (var form in forms.Split('|')) Assert.Equal((form, time), (form, UserTime.Parse(form, Now)));
    }

    [Theory]
    [InlineData("|7|2026|20261226|202612261800|1M|1h30|now-|30000d|999999999999999999w|now+9999999d|Z|+01:00")]
    [InlineData("2026-02-30|2026-12-26 24:00|01/02/2026|2026-12-26T18:00+15:00|0001-01-01T00:00+01:00|2026-12-2618:00")]
    public void Ambiguous_and_impossible_times_are_rejected(string forms)
    {
        foreach (var form in forms.Split('|')) Assert.Equal((form, null), (form, UserTime.Parse(form, Now)));
    }

    [Theory]
    [InlineData(true, 90)]
    [InlineData(false, 0)]
    public void Only_local_settings_accept_compound_durations(bool isLocal, int minutes)
    {
        var map = YamlDocument.Parse("f.yaml", "for: 1h30m", new())!;
        Assert.Equal(TimeSpan.FromMinutes(minutes), map.Duration("for", TimeSpan.Zero, TimeSpan.FromDays(1), isLocal: isLocal));
    }

    [Theory]
    [InlineData("1h30m", "90m")]
    [InlineData("1.5s", "1500ms")]
    [InlineData("24 hours", "1d")]
    [InlineData("1d1h", null)] // Out of range.
    [InlineData("0.5ms", null)]
    [InlineData("soon", null)]
    public void A_rejected_duration_gets_its_equivalent_as_a_suggestion_that_replicas_do_not_see(string text, string? meant)
    {
        var errors = new ConfigErrors();
        YamlDocument.Parse("f.yaml", $"for: {text}", errors)!.Duration("for", TimeSpan.Zero, TimeSpan.FromDays(1));
        var error = Assert.Single(errors.Items);
        Assert.Equal(meant, error.Suggestion);
        Assert.Equal((error with { Suggestion = null }).ToString(), error.ToString());
    }
}
