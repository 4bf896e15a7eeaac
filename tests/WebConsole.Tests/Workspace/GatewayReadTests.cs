using Massif.Client;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.WebConsole.Tests;

/// <summary>What a gateway can read for a report that is due.</summary>
public sealed class GatewayReadTests(DashboardFixture domain) : IClassFixture<DashboardFixture>, IAsyncLifetime, IDisposable
{
    private const string Line = "Failed password";

    private static readonly ReportDefinition Daily =
        new("daily", ReportInterval.Day, 0, ReportFormat.Csv, "mail", Search: "sshd");

    private VotingClient _gateway = null!;

    public async Task InitializeAsync()
    {
        var replicas = domain.Team.Replicas;
        _gateway = new(replicas.Options with { Certificate = replicas.Domain.Gateway() });
        if ((await _gateway.QueryAsync(ReportApi.Due, Empty.Value, default))!.Reports.Count > 0) return;
        domain.Team.Decide(
            DecisionKind.Outputs,
            "outputs: [{name: mail, gateway: gateway1, send: incidents, to: {kind: mail, address: a@example.org}}]");
        Request(Daily);
        Request(Daily with { Name = "board", Search = null, Dashboard = "overview" });
    }

    public Task DisposeAsync() => Task.CompletedTask;

    public void Dispose() => _gateway.Dispose();

    [Fact]
    public async Task A_gateway_reads_events_only_within_the_period()
    {
        var due = (await _gateway.QueryAsync(ReportApi.Due, Empty.Value, default))!.Reports[0];
        using var client = _gateway.For(due.AsUser());
        var period = new SearchRequest { Since = due.Since, Until = due.Until };
        foreach (var clock in Enum.GetValues<SearchClock>())
            Assert.Contains(Line, $"{(await client.SearchAsync(period with { Clock = clock }, default)).Json}", StringComparison.Ordinal);
        SearchRequest[] outside =
        [
            period with { Since = null }, period with { Until = null }, period with { Since = due.Since.AddSeconds(-1) },
            period with { Until = due.Until.AddSeconds(1) }, period with { Clock = SearchClock.Arrival, Since = null },
        ];
        foreach (var request in outside)
        {
            Assert.Null((await client.SearchAsync(request, default)).Json);
            var first = request with { Limit = 1 };
            Assert.DoesNotContain(Line, $"{(await client.SearchAsync(first, default)).Json}", StringComparison.Ordinal);
            Assert.Null((await client.SearchAsync(first with { Where = "user.name == root" }, default)).Json);
            Assert.Null((await client.SearchAsync(first with { SortBy = "user.name" }, default)).Json);
            Assert.Null((await client.SearchAsync(first with { Kind = SearchKind.Values, Field = "user.name" }, default)).Json);
        }
    }

    [Theory]
    [InlineData(null)]
    [InlineData("payments")]
    public async Task A_gateway_learns_since_when_events_are_kept(string? channel)
    {
        using var client = _gateway.For("report:daily");
        var answer = await client.SearchAsync(new() { Limit = 1 }, default);
        var channels = channel is null ? answer.Scope.Channels : answer.Scope.Channels.Add(channel, 2);
        var afterExpiry = answer with { Scope = answer.Scope with { First = 2, Channels = channels } };
        var kept = await client.KeptSinceAsync(afterExpiry, default);
        Assert.Equal(domain.Start.AddSeconds(20), Assert.Single(kept).Time);
    }

    [Fact]
    public async Task A_gateway_learns_whether_the_archive_is_behind_but_cannot_read_the_feed()
    {
        using var client = _gateway.For("report:daily");
        var answer = await client.SearchAsync(new() { Limit = 1 }, default);
        Assert.Null(await client.GetLagAsync(answer, null, default));
        Assert.NotNull(await client.QueryAsync(FeedApi.Page, new("beginning", Limit: 0), default));
        Assert.Null(await client.QueryAsync(FeedApi.Page, new("beginning"), default));
        Assert.Null(await client.QueryAsync(FeedApi.Page, new("beginning", Where: "user.name == root", Limit: 0), default));
    }

    [Theory]
    [InlineData("daily", false)]
    [InlineData("board", true)]
    [InlineData("unknown", false)]
    public async Task A_gateway_reads_alarms_and_dashboards_only_for_a_dashboard(string report, bool isAllowed)
    {
        using var client = _gateway.For(ReportApi.UserPrefix + report);
        Assert.Equal(isAllowed, (await client.GetAlarmsAsync(default)).Answered);
        Assert.Equal(isAllowed, await client.QueryAsync(WorkspaceApi.Get, Empty.Value, default) is not null);
    }

    private void Request(ReportDefinition definition)
    {
        domain.Team.Decide(DecisionKind.Reports, new ReportEdit(definition).ToText());
        domain.Team.Decide(DecisionKind.Reports, new ReportEdit(Send: definition.Name).ToText());
    }
}
