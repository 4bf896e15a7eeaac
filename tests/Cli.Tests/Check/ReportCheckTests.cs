using Massif.Contracts;
using Massif.Domain;

namespace Massif.Cli.Tests;

public sealed class ReportCheckTests
{
    [Fact]
    public async Task A_report_that_no_gateway_has_attempted_is_a_problem_once_it_is_late()
    {
        await using var cores = await CheckedReplicas.StartAsync(gateways: 1);
        var domain = DomainDescription.Load(Path.Combine(cores.Home, "domain.yaml")).Domain!;
        var order = new FakeOrder(domain);
        foreach (var replica in cores.Replicas) replica.Order = order;
        var daily = new ReportDefinition("old", ReportInterval.Day, 0, ReportFormat.Csv, "mail", Search: "sshd");
        var now = DateTimeOffset.UtcNow;
        Decide(
            now.AddDays(-3), DecisionKind.Outputs,
            "outputs: [{name: mail, gateway: gateway1, send: incidents, to: {kind: mail, address: a@example.org}}]");
        Decide(now.AddDays(-2), DecisionKind.Reports, new ReportEdit(daily).ToText());
        Decide(now, DecisionKind.Reports, new ReportEdit(daily with { Name = "new" }).ToText());

        var (code, output, _) = await cores.CheckAsync();
        Assert.Equal(1, code);
        Assert.Matches("(?m)^reports +PROBLEM +old: it is overdue", output);
        Assert.DoesNotContain("new: it is overdue", output, StringComparison.Ordinal);

        void Decide(DateTimeOffset time, string kind, string text) =>
            Assert.Null(order.Force(new(kind, domain.Epoch, "operator", time, text, default), time));
    }
}
