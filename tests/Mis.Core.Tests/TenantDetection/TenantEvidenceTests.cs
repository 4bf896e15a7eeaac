using Massif.Cep;
using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated;
using Massif.Replicated.Evidence;
using Massif.Replicated.Holds;
using static Massif.Mis.Core.Tests.TenantDetection.DetectionRig;

namespace Massif.Mis.Core.Tests.TenantDetection;

/// <summary>The records that rules keep in a tenant are its own (E13).</summary>
public sealed class TenantEvidenceTests
{
    private static readonly NodeKeys Keys = NodeKeys.Create();

    private readonly DetectionRig _rig = new();

    public TenantEvidenceTests()
    {
        // The custodians of the evidence key need keys of their own.
        var nodes = _rig.Domain.Nodes.Select(node => node with { EndToEndKeys = Keys.Public });
        _rig.NextEpoch(DomainEdit.WithTenants(_rig.Domain, _rig.Domain.Tenants, [.. nodes]));
        Assert.Null(_rig.Decide("default", DecisionKind.SharedRules, File(Rule("kept", "threshold: 1, keep: 1s"))));
    }

    private EvidenceTable Table => _rig.State.Evidence!.Table;

    [Fact]
    public void A_rule_keeps_all_events_of_its_alarm_in_a_record_that_only_its_tenant_can_use()
    {
        Send(OfAcme, Enumerable.Repeat(1, 500));
        var record = Assert.Single(ListedIn(_rig.Acme), one => one.UnlistedEvents > 0);
        var alarms = Table.Records.Values.SelectMany(one => one.Draft!.Alarms).Select(bytes => Alarm.Read(bytes));
        Assert.Equal(500, alarms.Sum(alarm => alarm.Events.Length) + record.UnlistedEvents);

        var read = new EvidenceDecision(Read: new(record.Id, Convert.ToBase64String(new byte[32])));
        foreach (var other in new[] { _rig.Beta, _rig.State })
        {
            var tenant = other.Domain.Tenant;
            Assert.Empty(ListedIn(other));
            Assert.Equal((0, tenant.IsDefault), (Table.Status(tenant).Used.Records, Table.Status(tenant).OfTenants is not null));
            Assert.Contains("no record", _rig.Decide(tenant.Name, DecisionKind.Evidence, $"{read}"), StringComparison.Ordinal);
            Assert.Contains("no record", Release(tenant.Name, record), StringComparison.Ordinal);
        }

        Assert.Null(Release("acme", record));
    }

    [Fact]
    public void Alarms_with_the_same_ID_in_two_tenants_get_a_record_each()
    {
        var alarm = Alarm.Of(new BuiltInRule("kept", "Title", ""), "web", 1);
        foreach (var tenant in new[] { _rig.Acme, _rig.Beta }) tenant.Correlation.OnAlarm(alarm);
        var keep = new EvidenceDecision(new($"{alarm.Id}", [$"{alarm.Id}"]));
        Assert.Null(_rig.Decide("acme", DecisionKind.Evidence, $"{keep}"));
        Assert.True(Assert.Single(ListedIn(_rig.Acme)).Until > Assert.Single(ListedIn(_rig.Beta)).Until.AddYears(1));
    }

    [Fact]
    public void A_flood_uses_up_only_the_quota_of_its_tenant_which_cannot_raise_it()
    {
        Send(OfAcme, Enumerable.Range(1, 100));
        Send(OfBeta, [1]);
        Assert.InRange(ListedIn(_rig.Acme).Count, 10, 99);
        Assert.NotEmpty(Table.Status(_rig.Acme.Domain.Tenant).Rejected);
        Assert.Single(ListedIn(_rig.Beta));
        Assert.Empty(Table.Status(_rig.Beta.Domain.Tenant).Rejected);

        var raise = new RetentionDecision(Limits: EvidenceLimits.Default);
        Assert.Contains("only the provider", _rig.Decide("acme", DecisionKind.Retention, $"{raise}"), StringComparison.Ordinal);
    }

    [Fact]
    public void A_hold_stops_the_release_in_its_tenant_also_after_the_provider_has_inherited_the_record()
    {
        Send(OfAcme, [1]);
        Send(OfBeta, [1]);
        var hold = new HoldDecision(new("case", DateTimeOffset.UnixEpoch) { For = "1s" });
        Assert.Null(_rig.Decide("acme", DecisionKind.Holds, hold.ToText()));
        var held = Assert.Single(ListedIn(_rig.Acme));
        Assert.Contains("the legal hold case", Release("acme", held), StringComparison.Ordinal);
        Assert.Null(Release("beta", Assert.Single(ListedIn(_rig.Beta))));

        var removal = DomainEdit.WithTenants(_rig.Domain, [new(1, "acme") { IsRemoved = true }, new(2, "beta")]);
        new HeldStores(_rig.State).Inherit(removal);
        _rig.NextEpoch(removal);
        _rig.Pass(1);
        Assert.Equal("acme", Assert.Single(ListedIn(_rig.State)).Tenant);
        Assert.Contains("the legal hold acme/case", Release("default", held), StringComparison.Ordinal);
        Assert.Null(_rig.Decide("default", DecisionKind.Holds, new HoldDecision(Lift: "acme/case").ToText()));
        Assert.Null(Release("default", held));
    }

    private void Send(ushort edge, IEnumerable<int> sources)
    {
        _rig.Send(edge, sources);
        for (var i = 0; i < 4; i++) _rig.Pass(3);
    }

    private IReadOnlyList<EvidenceRecord> ListedIn(ReplicatedState tenant) =>
        Table.Page(new(), _rig.State.Custody, tenant.Domain.Tenant).Records;

    private string? Release(string tenant, EvidenceRecord record) =>
        _rig.Decide(tenant, DecisionKind.Retention, $"{new RetentionDecision([record.Id])}");
}
