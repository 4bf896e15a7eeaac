using System.Text.Json;

namespace Massif.Client.Tests;

/// <summary>The state of a source follows from the reports of the edges, which are listed newest first.</summary>
public sealed class SourceNoticeTests
{
    private const string Silent = "source_silent", Back = "source_back", Unparsed = "source_unparsed";

    private static readonly DateTimeOffset Now = new(2026, 3, 4, 12, 0, 0, TimeSpan.Zero);

    [Theory]
    [InlineData("sending", true)]
    [InlineData("idle", false)]
    [InlineData("silent", false, Silent)]
    [InlineData("partly silent", true, Silent)]
    [InlineData("sending", true, Back, Silent)]
    [InlineData("silent", false, Silent, Back, Silent)]
    [InlineData("more unparsed", true, Unparsed)]
    [InlineData("more unparsed", true, Back, Silent, Unparsed)]
    [InlineData("silent", false, Unparsed, Silent)]
    public void The_newest_report_of_each_kind_decides_the_state(string state, bool isSending, params string[] actions)
    {
        var open = SourceNotices.Open(actions.Select(action => Notice(action)), Now);
        Assert.Equal(state, SourceNotices.NameOf(SourceNotices.StateOf(open, isSending)));
    }

    [Theory]
    [InlineData("event.id", "edge2/7")]
    [InlineData("labels.listener", "tls")]
    [InlineData("host.name", "web-2")]
    [InlineData("labels.application", "cron")]
    [InlineData("labels.origin", "/var/log/other.log")]
    public void A_silence_does_not_end_when_another_source_is_back(string field, string value)
    {
        var silence = Notice(Silent);
        Assert.Same(silence, Assert.Single(SourceNotices.Open([Notice(Back, (field, value)), silence], Now)));
    }

    [Fact]
    public void A_jump_of_unparsed_lines_is_shown_for_six_hours_and_a_silence_for_longer()
    {
        SourceNotice[] notices = [Notice(Unparsed), Notice(Silent)];
        Assert.Equal(notices, SourceNotices.Open(notices, Now.AddHours(6).AddSeconds(-1)));
        Assert.Equal([notices[1]], SourceNotices.Open(notices, Now.AddHours(6)));
    }

    [Fact]
    public void Only_a_complete_path_is_taken_for_the_file_of_a_source()
    {
        Assert.Equal("/var/log/auth.log", Notice(Silent, ("labels.origin", "/var/log/auth.log")).File);
        Assert.Null(Notice(Silent, ("labels.origin", "192.0.2.7")).File);
        Assert.Null(Notice(Silent, ("labels.origin", "/a" + new string('é', 63))).File); // An edge cuts a path at 128 bytes.
    }

    [Theory]
    [InlineData(-3, "0 s")] // The clock of the edge is ahead.
    [InlineData(119, "119 s")]
    [InlineData(120, "2 min")]
    [InlineData(2 * 3_600, "2 h")]
    [InlineData(47 * 3_600, "47 h")]
    [InlineData(48 * 3_600, "2 days")]
    public void A_pause_is_shown_in_the_largest_unit_of_which_it_has_two(int seconds, string text) =>
        Assert.Equal(text, SourceNotices.QuietFor(TimeSpan.FromSeconds(seconds)));

    private static SourceNotice Notice(string action, params (string Field, string Value)[] changes)
    {
        var fields = new Dictionary<string, object>
        {
            ["event.id"] = $"edge1/{action.Length}",
            ["event.action"] = action,
            ["event.created"] = Now,
            ["labels.listener"] = "syslog",
            ["host.name"] = "web-1",
        };
        foreach (var (field, value) in changes) fields[field] = value;
        return new(JsonSerializer.SerializeToElement(fields));
    }
}
