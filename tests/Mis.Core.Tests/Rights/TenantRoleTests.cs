using Massif.Domain;
using Massif.Mis.Core.Tests.Decisions;
using Massif.Replicated.Decisions;

namespace Massif.Mis.Core.Tests.Rights;

/// <summary>Whose role counts in the tenant acme, if its own console or that of the provider signs for a user.</summary>
public sealed class TenantRoleTests
{
    private readonly DecisionRig _provider = new(FeatureLevels.Newest), _tenant = new(FeatureLevels.Newest);
    private readonly Authorizer _acme;

    public TenantRoleTests()
    {
        _provider.SetUsers(new("ann", PersonRole.Administrator), new("pat", PersonRole.Viewer) { Channels = ["events"] });
        _tenant.SetUsers(new("bob", PersonRole.Administrator), new("ann", PersonRole.Analyst));
        var acme = new DomainTenant(1, "acme") { Operators = [new("own", OperatorRole.Console, null!)] };
        _acme = new(_provider.Domain.ViewOf(acme), () => _tenant.Users, () => new([], [], 0)) { Provider = _provider.State.Authorizer };
    }

    [Theory]
    [InlineData("console1/ann", PersonRole.Administrator)]
    [InlineData("console1/acme/ann", PersonRole.Analyst)]
    [InlineData("own/ann", PersonRole.Analyst)]
    [InlineData("own/bob", PersonRole.Administrator)]
    public void Users_of_the_provider_and_of_the_tenant_keep_their_own_roles_under_the_same_name(string signer, PersonRole role)
    {
        Assert.Equal(role, _acme.RoleOf(_tenant.Sign(DecisionKind.Alarms, signer, "")));
        Assert.Equal(role, _acme.LastingRoleOf(signer));
    }

    [Theory]
    [InlineData("console1/bob")]
    [InlineData("console1/other/bob")]
    [InlineData("console1/pat")]
    [InlineData("own/pat")]
    [InlineData("removed")]
    public void Unknown_signers_users_of_other_tenants_and_restricted_users_of_the_provider_have_no_role(string signer)
    {
        Assert.Null(_acme.RoleOf(_tenant.Sign(DecisionKind.Alarms, signer, "")));
        Assert.Null(_acme.LastingRoleOf(signer));
    }

    [Theory]
    [InlineData("own/eve", null)]
    [InlineData("console1/acme/eve", RejectionCodes.Forbidden)]
    public void Only_the_console_of_the_tenant_lets_an_unknown_user_create_its_first_administrator(string signer, string? code)
    {
        var nobody = new DecisionRig(FeatureLevels.Newest).Users;
        var empty = new Authorizer(_acme.Domain, () => nobody, () => new([], [], 0)) { Provider = _acme.Provider };
        var decision = _tenant.Sign(DecisionKind.People, signer, "");
        Assert.Equal(code, empty.CheckKind(decision, DecisionKinds.Find(DecisionKind.People)!)?.Code);
    }
}
