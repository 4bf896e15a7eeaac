using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Core.Tests.TenantDetection;

namespace Massif.Mis.Core.Tests.Reports;

/// <summary>Scheduled reports in a domain whose tenants and description change.</summary>
public sealed class TenantReportTests
{
    private const int Day = 86_400;
    private const string Output =
        "outputs: [{name: mail, gateway: gateway1, send: incidents, "
        + "to: {kind: mail, address: a@example.org, server: mail.example.org}}]";

    private static readonly ReportDefinition Daily =
        new("daily", ReportInterval.Day, 0, ReportFormat.Csv, "mail", Dashboard: "board");

    private readonly DetectionRig _rig = new();

    private DateTimeOffset Now => DateTimeOffset.FromUnixTimeSeconds(_rig.Time / DetectionRig.Second);

    private IReadOnlyList<DueReport> Due => ReportModule.ListDue(_rig.State, "gateway1", Now).Reports;

    [Fact]
    public void Reports_of_one_name_in_two_tenants_are_separate_and_keep_their_ids_in_a_new_epoch()
    {
        Schedule("acme", "daily");
        Schedule("beta", "daily");
        _rig.Pass(Day);
        var due = Due;
        Assert.Equal(["acme/report:daily", "beta/report:daily"], due.Select(report => report.AsUser()));
        _rig.NextEpoch([.. _rig.Domain.Tenants, new(3, "later")]);
        Assert.Equal(due, Due);
        PostSent("beta", due[0]);
        Assert.Equal(due, Due);
        PostSent("acme", due[0]);
        Assert.Equal([due[1]], Due);
    }

    [Fact]
    public void A_tenant_with_many_reports_does_not_displace_another()
    {
        Schedule(DomainTenant.DefaultName, "one", "two", "three");
        Schedule("beta", "one");
        _rig.Pass(Day);
        Assert.Equal(["one", "beta/one", "two", "three"], Due.Select(report => report.QualifiedName()));
    }

    [Fact]
    public void The_cores_count_the_overdue_reports_of_all_tenants()
    {
        Schedule(DomainTenant.DefaultName, "daily");
        Schedule("acme", "daily");
        Assert.Equal(0, ReportModule.CountUndelivered(_rig.State, Now));
        _rig.Pass(Day);
        Assert.Equal(2, ReportModule.CountUndelivered(_rig.State, Now));
        PostSent("acme", Due[1]);
        Assert.Equal(1, ReportModule.CountUndelivered(_rig.State, Now));
    }

    [Fact]
    public void A_dashboard_whose_report_needed_approvals_cannot_be_changed_by_one_administrator()
    {
        Schedule(DomainTenant.DefaultName, "daily");
        var domain = _rig.Domain;
        _rig.NextEpoch(new DomainDescription(
            domain.Name, 0, 0, 0, domain.Epoch + 1, false, domain.Nodes, domain.Channels, domain.Protocol, domain.FeatureLevel)
        {
            Operators = domain.Operators,
            Tenants = domain.Tenants,
            Approvals = new(new Dictionary<string, ApprovalRule> { ["outputs"] = new(2, 0) }),
        });
        Assert.Contains("approved by 2 administrators", Save("board"), StringComparison.Ordinal);
        Assert.Null(Save("copy"));

        string? Save(string name) => _rig.Decide(
            DomainTenant.DefaultName, DecisionKind.Workspace,
            new WorkspaceEdit(WorkspaceItemType.Dashboard, name, 0, "title: A").ToString());
    }

    private void Schedule(string tenant, params string[] names)
    {
        Assert.Null(_rig.Decide(tenant, DecisionKind.Outputs, Output));
        foreach (var name in names)
            Assert.Null(_rig.Decide(tenant, DecisionKind.Reports, new ReportEdit(Daily with { Name = name }).ToText()));
    }

    private void PostSent(string tenant, DueReport due)
    {
        var body = ApiJson.Write(ReportPost.Of(due, ReportOutcome.Sent, null));
        _rig.Order(_rig.Sign(Post.Kind, "gateway/gateway1", $"{DomainTenant.Qualify(tenant, Post.ReportTopic)}\n{body}\n"));
    }
}
