using Massif.Configuration;
using Massif.Contracts;

namespace Massif.Domain.Tests.Reports;

public sealed class ReportEditTests
{
    private static readonly ReportDefinition Board = new("logins", ReportInterval.Week, 390, ReportFormat.Html, "mail", Dashboard: "auth");
    private static readonly ReportDefinition Search = Board with { Dashboard = null, Search = "user.name:kim" };

    [Fact]
    public void An_approver_sees_the_search_its_columns_and_all_recipients()
    {
        var lines = Preview(new(Search with { Columns = "host.name,message", To = "a@example.com,b@example.com" }));
        Assert.Equal(["search: user.name:kim", "columns: host.name,message", "recipients: a@example.com,b@example.com"], lines[1..]);
    }

    [Fact]
    public void An_approver_sees_the_dashboard_its_filter_and_the_schedule()
    {
        var lines = Preview(new(Board with { Filter = "user.name:kim" }));
        Assert.Matches("logins scheduled: dashboard auth .*Mondays at 06:30 UTC, through mail$", lines[0]);
        Assert.Equal(["filter: user.name:kim"], lines[1..]);
    }

    [Fact]
    public void An_approver_can_tell_a_removal_from_a_request()
    {
        Assert.Equal(["report logins removed"], Preview(new(Remove: "logins")));
        Assert.Equal(["report logins requested"], Preview(new(Send: "logins")));
    }

    [Fact]
    public void The_history_has_no_query_because_it_can_quote_events() => Assert.All(
        [Search, Board with { Filter = "user.name:kim" }],
        report => Assert.DoesNotContain("kim", string.Concat(new ReportEdit(report).Describe().Args.Values), StringComparison.Ordinal));

    [Theory]
    [InlineData("logins")]
    [InlineData("{}")]
    [InlineData("""{"remove":"logins","send":"logins"}""")]
    [InlineData("""{"remove":"two words"}""")]
    [InlineData("""{"send":""}""")]
    public void A_decision_does_exactly_one_thing_to_a_valid_name(string text)
    {
        var errors = new ConfigErrors();
        Assert.Null(ReportEdit.Wording.Preview(text, errors));
        Assert.False(errors.None);
    }

    [Fact]
    public void A_report_that_could_not_be_sent_is_refused_with_the_reason()
    {
        AssertRefused("name of a report", Board with { Name = "two words" });
        AssertRefused("00:00 and 23:59", Board with { Minute = -1 });
        AssertRefused("00:00 and 23:59", Board with { Minute = 24 * 60 });
        AssertRefused("output", Board with { Output = "" });
        AssertRefused("either a dashboard or a search", Board with { Search = "kim" });
        AssertRefused("either a dashboard or a search", Board with { Dashboard = null });
        AssertRefused("name of the dashboard", Board with { Dashboard = "../auth" });
        AssertRefused("only a dashboard has a filter", Search with { Filter = "kim" });
        AssertRefused("only a search has columns", Board with { Columns = "message" });
        AssertRefused("recipients", Board with { To = "a@example.com\r\nBcc: b@example.com" });
    }

    [Theory]
    [InlineData(0, true)]
    [InlineData(1, false)]
    public void Queries_may_have_2000_characters_and_columns_1000(int excess, bool isValid)
    {
        Assert.Equal(isValid, (Search with { Search = new('a', 2_000 + excess) }).Check() is null);
        Assert.Equal(isValid, (Board with { Filter = new('a', 2_000 + excess) }).Check() is null);
        Assert.Equal(isValid, (Search with { Columns = new('a', 1_000 + excess) }).Check() is null);
    }

    [Theory]
    [InlineData("06:00", 360)]
    [InlineData("6:05", 365)]
    [InlineData("23:59:00", 1_439)]
    [InlineData("24:00", null)]
    [InlineData("6 pm", null)]
    public void The_time_is_that_of_a_24_hour_clock(string text, int? minute) => Assert.Equal(minute, ReportDefinition.ParseTime(text));

    private static string[] Preview(ReportEdit edit) => [.. ReportEdit.Wording.Preview(edit.ToText(), new())!];

    private static void AssertRefused(string reason, ReportDefinition report)
    {
        var errors = new ConfigErrors();
        Assert.Null(ReportEdit.Parse(new ReportEdit(report).ToText(), errors));
        Assert.Contains(reason, Assert.Single(errors.Items).Message, StringComparison.Ordinal);
    }
}
