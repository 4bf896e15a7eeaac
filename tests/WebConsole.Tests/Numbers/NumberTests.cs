using System.Web;
using Massif.Client;
using Massif.Contracts;
using Massif.WebConsole.Access;
using Massif.WebConsole.Reports;
using Massif.WebConsole.Search.Pages;

namespace Massif.WebConsole.Tests;

/// <summary>A query has one number, and its link finds that many events.</summary>
public sealed class NumberTests(NumberFixture domain) : IClassFixture<NumberFixture>, IDisposable
{
    private static readonly SearchSpan Span = NumberFixture.Span with { Zone = TimeZoneInfo.FindSystemTimeZoneById("America/New_York") };

    private readonly VotingClient _client = new(domain.Team.Replicas.Options);

    public void Dispose() => _client.Dispose();

    [Theory]
    [InlineData("", "", "labels.v", "5 4 2 1 1")]
    [InlineData("| stats count() by user.name", "", "", "6 4 2 1 1")]
    [InlineData("ann OR bob | top 2 user.name by source.ip", "", "", "1 1 4 5")]
    [InlineData("| stats count(labels.v) as n by host.name", "", "", "13")]
    [InlineData("| stats count() by v | where count > 0 | rename count as n", "", "", "5 4 2 1 1")]
    [InlineData("| stats count() by coalesce(v)", "", "", "5 4 2 1 1 1")]
    [InlineData("| eval user.name = lower(user.name) | stats count() by user.name", "", "", "7 4 2 1")]
    [InlineData("| head 4 | stats count() by user.name", "", "", "2 1 1")]
    [InlineData("event.dataset:massif | stats count() by host.name", "", "", "3")]
    [InlineData("", "time", "", "7 7")]
    [InlineData("| timechart span=1d count()", "time", "", "7 7")]
    [InlineData("| timechart span=1d count() by labels.v", "time", "", "5 4 2 1 1 1")]
    [InlineData("| dedup user.name | timechart span=1d count()", "time", "", "2 3")]
    [InlineData("| timechart span=1d timefield=event.created count()", "time", "", "7 7")]
    [InlineData("source.ip IN [search ann] | timechart span=1d count()", "time", "", "4")]
    public async Task Each_mark_leads_to_as_many_events_as_it_counts(string search, string axis, string field, string counts)
    {
        var result = await PanelAsync(new("A", axis is "" ? PanelChart.Bars : PanelChart.Columns, search, field));
        var points = result.Series.SelectMany(series => series.Points).Where(point => point.Value > 0).ToList();
        Assert.Equal((null, counts), (result.Error, string.Join(' ', points.Select(point => point.Value))));
        foreach (var point in points) Assert.Equal((point.Link, (long)point.Value), (point.Link, await FollowAsync(point.Link!)));
    }

    [Theory]
    [InlineData("| stats count() as n by user.name | stats count() by n")]
    [InlineData("| stats count() as n by user.name | eval user.name = upper(user.name)")]
    [InlineData("| stats count() as n by user.name | eval n = 2 * n")]
    [InlineData("| stats count(source.port > 22) by user.name")]
    [InlineData("| stats count() by lower(user.name) as name")]
    [InlineData("| transaction user.name | stats count() by host.name")]
    public async Task A_mark_whose_events_are_unknown_has_no_link(string search)
    {
        var points = Assert.Single((await PanelAsync(new("A", PanelChart.Bars, search))).Series).Points;
        Assert.NotEmpty(points);
        Assert.All(points, point => Assert.Null(point.Link));
    }

    [Theory]
    [InlineData("host.name:web-1", 14)]
    [InlineData("host.name:web-1 -event.action:logout", 14)]
    [InlineData("host.name:web-1 -event.dataset:nginx.access", 14)]
    [InlineData("event.action:login", 14)]
    [InlineData("event.dataset:massif", 3)]
    [InlineData("event.dataset:(massif OR sshd)", 17)]
    public async Task A_search_a_panel_and_their_reports_count_the_same_events(string search, int count)
    {
        var dashboard = new Dashboard("A", "", [new("B", PanelChart.Number, search), new("C", PanelChart.Number, "| stats count()")]);
        var mailed = await DashboardReport.CreateAsync(_client, domain.Team.Replicas.Domain.With(), dashboard, search, Span, default);
        Assert.All(mailed.Results, result => Assert.Equal($"{count}", result.Number));
        var rows = await SearchReport.RenderAsync(_client, search, null, Span, ReportFormat.Csv, default);
        Assert.Equal(count + 1, rows.Content.Count(letter => letter == '\n'));
        Assert.Equal(count, await FollowAsync(SearchLink.In(search, Span)));
    }

    private async Task<PanelResult> PanelAsync(Panel panel) => (await DashboardReport.CreateAsync(
        _client, domain.Team.Replicas.Domain.With(), new("A", "", [panel]), filter: null, Span, default)).Results[0];

    /// <summary>Returns how many events the Search page finds at a URL.</summary>
    private async Task<long> FollowAsync(string link)
    {
        var url = HttpUtility.ParseQueryString(link.Split('?', 2)[1]);
        var query = Condition.ParseWithStages(url["where"], Span.Zone);
        Assert.True(query.Error is null, $"{url["where"]}: {query.Error}");
        var span = SearchSpan.Read(url["since"], url["until"], null, DateTimeOffset.UtcNow).On(url["clock"], Span.Zone);
        var events = new EventSelection(query.Condition, span, url["own"], query.Plan);
        var user = new KeyOwner(null);
        var domain = new UserDomain("test", new(Massif.Domain.DomainTenant.DefaultName), user, new(_client, user), Audit: null!);
        using var results = new SearchResults(new(domain), query, events, EventLayout.Read(null, null));
        await results.LoadAsync(() => { });
        Assert.True(results.Views?.Table.HasEvents != false, url["where"]);
        return results.Count ?? results.Views!.Table.Rows.Count;
    }
}
