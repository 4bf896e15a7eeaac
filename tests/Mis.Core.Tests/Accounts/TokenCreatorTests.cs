using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Core.Tests.Decisions;
using Massif.Mis.Core.Tests.Evidence.Agreed;
using Massif.Mis.Core.Tests.TenantDetection;
using Massif.Replicated;
using Massif.Replicated.Fleet;
using Massif.Replicated.Tokens;

namespace Massif.Mis.Core.Tests.Accounts;

/// <summary>Query tokens and agent tokens end with the access of whoever created them, in every tenant.</summary>
public sealed class TokenCreatorTests
{
    private const string Provider = DomainTenant.DefaultName, Ada = "console1/ada";

    private readonly DetectionRig _rig = new();

    [Theory]
    [InlineData("removed")]
    [InlineData("replaced")]
    [InlineData("demoted")]
    public void The_tokens_of_an_operator_end_with_its_key_and_do_not_return(string how)
    {
        var (others, bob) = (_rig.Domain.Operators, EvidenceRig.NewAdministrator("bob"));
        SetOperators([.. others, bob]);
        foreach (var tenant in new[] { Provider, "acme" })
        {
            Decide(tenant, DecisionKind.Tokens, "bob", Query("of-bob"));
            Decide(tenant, DecisionKind.Tokens, "operator", Query("other"));
        }

        Decide(Provider, DecisionKind.Fleet, "bob", Invite('a', "edge1"));
        Assert.Equal(["bob", "operator", "bob"], _rig.State.Get<AgreedCreators>().Current.Creators.Select(one => one.Creator));
        SetOperators([.. others, bob]);
        Assert.Null(_rig.State.Get<AgreedCreators>().Deadline);

        SetOperators(how switch
        {
            "replaced" => [.. others, EvidenceRig.NewAdministrator("bob")],
            "demoted" => [.. others, bob with { Role = OperatorRole.Analyst }],
            _ => [.. others],
        });
        var creators = _rig.Acme.Get<AgreedCreators>();
        Assert.Equal((0, true, false), (creators.Deadline, creators.IsEnding("of-bob"), creators.IsEnding("other")));
        _rig.Pass(1);
        Assert.Null(creators.Deadline);
        SetOperators([.. others, bob]);
        _rig.Pass(1);
        Assert.Equal(("other", "other"), (TokensOf(_rig.State), TokensOf(_rig.Acme)));
        Assert.Equal(3, _rig.Acme.Get<AgreedTokens>().Current.Version); // Consoles ignore a list whose version has not risen.
        Assert.Equal(2, _rig.State.Get<AgreedFleet>().Current.Version); // So do edges.
        Assert.Equal("token of-bob ended with the access of its creator bob", Assert.Single(_rig.Acme.History.Decisions[^1].Lines()));
    }

    [Theory]
    [InlineData("people: []\n", false)]
    [InlineData("people: [{name: ada, role: operator}]\n", true)]
    public void The_agent_tokens_of_a_user_end_with_the_role_in_all_tenants_at_once(string next, bool restores)
    {
        const string WithAda = "people: [{name: ada, role: administrator}]\n";
        _rig.RestoresWithinCuts = restores;
        foreach (var tenant in new[] { Provider, "acme" }) Decide(tenant, DecisionKind.People, "operator", WithAda);
        Decide(Provider, DecisionKind.Fleet, Ada, Invite('a', "edge1"));
        Decide("acme", DecisionKind.Fleet, Ada, Invite('b', "edge3"));
        Decide("acme", DecisionKind.Fleet, "console1/acme/ada", Invite('c', "edge3"));

        Decide(Provider, DecisionKind.People, "operator", next);
        Assert.Equal(("", "cccccccccccc"), (TokensOf(_rig.State), TokensOf(_rig.Acme)));
        Decide(Provider, DecisionKind.People, "operator", WithAda);
        Decide("acme", DecisionKind.People, "operator", next);
        Assert.Equal(("", ""), (TokensOf(_rig.State), TokensOf(_rig.Acme)));
    }

    [Fact]
    public void The_agent_token_of_a_group_member_ends_with_the_membership()
    {
        Decide(Provider, DecisionKind.Groups, "operator", $"{new GroupEdit("admins", PersonRole.Administrator)}");
        Decide(Provider, DecisionKind.Membership, Ada, "[\"admins\"]");
        Decide(Provider, DecisionKind.Fleet, Ada, Invite('a', "edge1"));
        _rig.Pass(11 * 3_600);
        Assert.Equal("aaaaaaaaaaaa", TokensOf(_rig.State));
        _rig.Pass(3_600);
        Assert.Equal("", TokensOf(_rig.State));
    }

    [Fact]
    public void A_name_that_is_used_again_has_its_new_creator()
    {
        var others = _rig.Domain.Operators;
        SetOperators([.. others, EvidenceRig.NewAdministrator("bob")]);
        Decide(Provider, DecisionKind.Tokens, "bob", Query("grafana"));
        Decide(Provider, DecisionKind.Tokens, "operator", $"{new TokenEdit("grafana")}");
        Decide(Provider, DecisionKind.Tokens, "operator", Query("grafana"));
        SetOperators([.. others]);
        _rig.Pass(1);
        Assert.Equal("grafana", TokensOf(_rig.State));
    }

    [Fact]
    public void Level_4_ends_nothing_and_the_upgrade_finds_the_creators_in_the_history()
    {
        var old = new DecisionRig(FeatureLevels.Level4);
        old.SetUsers(new Person("ada", PersonRole.Administrator));
        Assert.Null(old.Order(DecisionKind.Fleet, Ada, Invite('a', "edge1")));
        Assert.Null(old.Order(DecisionKind.Tokens, "operator", Query("grafana")));
        old.SetUsers(new Person("bob", PersonRole.Administrator));
        Assert.Equal("grafana aaaaaaaaaaaa", TokensOf(old.State));

        var upgraded = new DecisionRig(FeatureLevels.Level5) { Second = old.Second };
        upgraded.Test.Restore(old.Test.Snapshot());
        Assert.Null(upgraded.Order(DecisionKind.Rules, "operator", DecisionRig.Rules));
        Assert.Equal("grafana", TokensOf(upgraded.State));
        Assert.Equal("operator", Assert.Single(upgraded.State.Get<AgreedCreators>().Current.Creators).Creator);
    }

    private static string Query(string name) => $"{new TokenEdit(name, new(name, TokenApi.HashOf(name), []))}";

    private static string Invite(char digit, string edge) =>
        $"{new FleetEdit(Invite: new(new(digit, 64), edge, "web", 1, DateTimeOffset.UnixEpoch.AddYears(1)))}";

    private static string TokensOf(ReplicatedState tenant) => string.Join(' ', tenant.Get<AgreedTokens>().Current.Tokens
        .Select(token => token.Name).Concat(tenant.Get<AgreedFleet>().Current.Roster.Invitations.Select(token => token.Id())));

    private void SetOperators(DomainOperator[] operators) => _rig.NextEpoch(DomainEdit.Next(_rig.Domain, operators));

    private void Decide(string tenant, string kind, string who, string text)
    {
        var decision = _rig.Sign(kind, who, text) with { Tenant = tenant };
        Assert.Null(_rig.State.Of(decision).Decisions.Admit(decision, _rig.Time));
        _rig.Order(decision);
    }
}
