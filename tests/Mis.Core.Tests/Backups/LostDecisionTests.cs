using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Core.Tests.TenantDetection;
using Massif.Reb.Protocol;

namespace Massif.Mis.Core.Tests.Backups;

/// <summary>The notice in the history of each tenant after a restore or a recovery.</summary>
public sealed class LostDecisionTests
{
    private readonly DetectionRig _rig = new();

    [Fact]
    public void Each_tenant_learns_once_of_the_time_of_the_backup_and_nothing_about_the_provider()
    {
        var time = DateTimeOffset.FromUnixTimeSeconds(900_000);
        Restart(new StateAttestation(time, new('a', 64), new('b', 64), new Dictionary<string, string>()).ToNotes());

        Assert.All(
            _rig.State.AllTenants, tenant => Assert.Equal(time, Assert.Single(tenant.History.Decisions).Details![^1].TimeOf("after")));
        Assert.Equal(LostDecisions.Code, Assert.Single(_rig.Acme.History.Decisions[0].Details!).Code);
    }

    [Fact]
    public void A_recovery_names_the_newest_decision_that_remains_and_a_displaced_notice_does_not_return()
    {
        Assert.Null(_rig.Decide("acme", DecisionKind.Groups, new GroupEdit("soc", PersonRole.Viewer).ToString()));
        Restart([]);
        var history = _rig.Acme.History;
        Assert.Equal(history.Decisions[0].Time, history.Decisions[1].Details![0].TimeOf("after"));

        for (var i = 0; i < 1_200; i++) history.RecordAutomatic("ann", _rig.Time, [Change.Of("other")], DecisionKind.People);
        _rig.Pass(seconds: 2);
        Assert.All(history.Decisions, entry => Assert.Equal(DecisionKind.People, entry.Kind));
    }

    private void Restart(IReadOnlyList<string> notes)
    {
        _rig.NextEpoch(DomainEdit.Restart(_rig.Domain, _rig.Domain.Nodes, Digest.Of("state"u8), "operator", notes));
        _rig.Pass(seconds: 2);
        _rig.Pass(seconds: 2);
    }
}
