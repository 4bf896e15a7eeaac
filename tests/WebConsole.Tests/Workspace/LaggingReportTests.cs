using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.WebConsole.Reports;

namespace Massif.WebConsole.Tests;

/// <summary>What a gateway makes of a report while recent events may be missing from the archives.</summary>
public sealed class LaggingReportTests : IAsyncLifetime, IDisposable
{
    private readonly DashboardFixture _domain = new();

    public Task InitializeAsync() => _domain.InitializeAsync();

    public Task DisposeAsync() => _domain.DisposeAsync();

    public void Dispose() => _domain.Dispose();

    [Theory]
    [InlineData(SearchLagReason.ArchiveBehind, "The archive is behind")]
    [InlineData(SearchLagReason.NoQuorum, "cannot reach consensus")]
    [InlineData(SearchLagReason.Unknown, "too few cores responded")]
    public async Task A_report_is_complete_only_if_the_archives_are_known_to_be_up_to_date(SearchLagReason lag, string warning)
    {
        var team = _domain.Team;
        team.Decide(
            DecisionKind.Outputs,
            "outputs: [{name: mail, gateway: gateway1, send: incidents, to: {kind: mail, address: a@example.org}}]");
        var definition = new ReportDefinition("daily", ReportInterval.Day, 0, ReportFormat.Csv, "mail", Search: "sshd");
        team.Decide(DecisionKind.Reports, new ReportEdit(definition).ToText());
        team.Decide(DecisionKind.Reports, new ReportEdit(Send: definition.Name).ToText());
        using var gateway = new VotingClient(team.Replicas.Options with { Certificate = team.Replicas.Domain.Gateway() });
        var due = Assert.Single((await gateway.QueryAsync(ReportApi.Due, Empty.Value, default))!.Reports);
        using var client = gateway.For(due.AsUser());
        var span = new SearchSpan(due.Since, due.Until);
        var board = Dashboard.Parse("board", "title: Board\npanels: [{title: Events, chart: number}]", new())!;
        Assert.All(await RenderAsync(), report => Assert.True(report.IsComplete, report.Summary));

        Cause(lag);
        Assert.All(await RenderAsync(), report =>
        {
            Assert.Contains(warning, report.Summary, StringComparison.Ordinal);
            Assert.False(report.IsComplete);
            Assert.StartsWith("Incomplete: ", report.Subject, StringComparison.Ordinal);
        });

        async Task<RenderedReport[]> RenderAsync()
        {
            var search = await SearchReport.RenderAsync(client, "sshd | stats count()", null, span, ReportFormat.Csv, default);
            var description = team.Replicas.Domain.At(FeatureLevels.Newest);
            var results = await DashboardReport.CreateAsync(client, description, board, null, span, default);
            return [search, await results.ToFileAsync(ReportFormat.Csv)];
        }
    }

    private void Cause(SearchLagReason lag)
    {
        var replicas = _domain.Team.Replicas;
        if (lag == SearchLagReason.ArchiveBehind)
        {
            // The archive of the fixture ends at position 100.
            for (var seq = 100UL; seq < 300; seq++) replicas.Deliver(seq, FakeReplica.Logins(_domain.Start.ToUnixTimeSeconds(), 1));
            return;
        }

        foreach (var replica in replicas.Replicas)
        {
            if (lag == SearchLagReason.NoQuorum) replica.Lie = status => status with { AgreementTrouble = "no quorum" };
            else replica.Silence = Task.FromException(new IOException("the feed cannot be read"));
        }
    }
}
