using System.Text;
using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Core.Tests.Decisions;
using Massif.Mis.Core.Tests.Evidence.Agreed;
using Massif.Mis.Core.Tests.TenantDetection;
using Massif.Replicated.Users;

namespace Massif.Mis.Core.Tests.Accounts;

/// <summary>What the cores keep about accounts: since when they exist, and who has changed them.</summary>
public sealed class AccountHistoryTests
{
    private readonly DetectionRig _rig = new();

    [Fact]
    public void An_account_and_its_role_have_the_version_that_began_them()
    {
        Person ann = new("ann", PersonRole.Administrator), bob = new("bob", PersonRole.Viewer);
        var old = new DecisionRig(FeatureLevels.Level4);
        old.SetUsers(ann, bob);
        Assert.Null(old.State.Find<AgreedAccounts>());
        var rig = new DecisionRig(FeatureLevels.Level5) { Second = old.Second };
        rig.Test.Restore(old.Test.Snapshot());
        var accounts = rig.State.Get<AgreedAccounts>();
        rig.SetUsers(ann, bob with { Role = PersonRole.Operator });
        Assert.Empty(accounts.Current);

        rig.SetUsers(ann with { Role = PersonRole.Analyst });
        rig.SetUsers(ann, bob);
        var version = rig.Users.Version;
        rig.SetUsers(bob, ann);
        rig.Test.Restore(rig.Test.Snapshot());
        Assert.Equal([new("bob", version, 0), new("ann", 0, version)], accounts.Current);
    }

    [Fact]
    public void An_action_is_in_the_history_of_its_tenant_and_a_tenant_cannot_name_another()
    {
        var own = EvidenceRig.NewAdministrator("own") with { Role = OperatorRole.Console, Tenant = "beta" };
        _rig.NextEpoch(DomainEdit.Next(_rig.Domain, [.. _rig.Domain.Operators, own]));
        _rig.Order(Sign("console/console1", AccountAction.SessionsEnded, "ada", "acme/ann"));
        _rig.Order(Sign("console/own", AccountAction.LinkCreated, null, "acme/bob"));
        Assert.Empty(_rig.State.History.Decisions);
        var (acme, beta) = (Assert.Single(_rig.Acme.History.Decisions), Assert.Single(_rig.Beta.History.Decisions));
        Assert.Equal(("console1/ada", "sessions of ann ended"), (acme.Operator, acme.Lines()[0]));
        Assert.Equal(("own", "sign-in link for bob created on the console's machine"), (beta.Operator, beta.Lines()[0]));
        Assert.Equal(2, _rig.Test.Ledger.Records.Count);
    }

    [Fact]
    public void Only_a_team_console_claims_an_action_and_only_from_level_5()
    {
        SignedText[] invalid =
        [
            Sign("operator/operator", AccountAction.LinkCreated, null, "ann"), Sign("core/core1", AccountAction.LinkCreated, null, "ann"),
            Sign("console/console1", AccountAction.LinkCreated, "ada", "not a name"),
        ];
        Assert.All(invalid, claim => Assert.Equal(RejectionCodes.Invalid, _rig.State.Audit!.Admit(claim, _rig.Time)?.Code));
        var valid = Sign("console/console1", AccountAction.LinkCreated, "ada", "ann");
        Assert.Null(_rig.State.Audit!.Admit(valid, _rig.Time));
        Assert.Equal(RejectionCodes.Invalid, new DecisionRig(FeatureLevels.Level4).State.Audit!.Admit(valid, _rig.Time)?.Code);
    }

    [Fact]
    public void Many_actions_do_not_displace_a_change_of_users()
    {
        Assert.Null(_rig.Decide(DomainTenant.DefaultName, DecisionKind.People, "people: [{name: ann, role: viewer}]\n"));
        for (var i = 0; i < 11; i++)
        {
            var claim = Sign("console/console1", AccountAction.PasswordChanged, "ann", "ann");
            _rig.Order(claim with { Text = string.Concat(Enumerable.Repeat(claim.Text, 100)) });
        }

        var history = _rig.State.History.Decisions;
        Assert.Equal((DecisionKind.People, 1_101), (history[0].Kind, history[^1].Number));
    }

    private SignedText Sign(string claimant, string action, string? user, string account)
    {
        var record = new AuditRecord(DateTimeOffset.UnixEpoch.AddTicks(_rig.Time / 100), action)
        {
            User = user,
            Details = new Dictionary<string, string> { ["account"] = account },
        };
        return _rig.Sign(Claim.Kind, claimant, Encoding.ASCII.GetString(record.ToJson()) + "\n");
    }
}
