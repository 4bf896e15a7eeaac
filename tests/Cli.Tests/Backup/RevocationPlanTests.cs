using Massif.Admin;
using Massif.Backup;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Cli.Tests;

/// <summary>Which later decisions a restore repeats.</summary>
public sealed class RevocationPlanTests
{
    private static readonly Change Removal = Change.Of("user.removed", ("user", "bob"));
    private static readonly Person Bob = new("bob", PersonRole.Analyst) { Channels = ["events", "audit"] };

    [Theory]
    [InlineData("viewer", "events, audit", "{name: \"bob\", role: viewer, channels: [events, audit]}")]
    [InlineData("analyst", "audit, dropped", "{name: \"bob\", role: analyst, channels: [audit]}")]
    [InlineData("analyst", "dropped", null)]
    [InlineData("administrator", null, "{name: \"bob\", role: analyst, channels: [events, audit]}")]
    public void A_new_role_is_repeated_only_if_it_takes_something_away(string role, string? channels, string? expected)
    {
        var set = At(1, Change.Of("user.set", ("user", "bob"), ("role", role), ("channels", channels)));
        Assert.Equal(expected, Plan([set], history: []).Restrict(Bob)?.ToString());
    }

    [Fact]
    public void A_removal_is_repeated_although_the_name_was_used_again()
    {
        var again = At(2, Change.Of("user.set", ("user", "bob"), ("role", "operator")));
        Assert.Null(Plan([At(1, Removal), again], history: []).Restrict(Bob));
    }

    [Fact]
    public void A_removal_that_the_history_has_spares_the_next_account_of_that_name()
    {
        Assert.Same(Bob, Plan([At(2, Removal)], history: [At(2, Removal)]).Restrict(Bob));
        Assert.Same(Bob, Plan([At(2, Removal)], history: [At(3, Removal)]).Restrict(Bob));
        Assert.Null(Plan([At(2, Removal)], history: [At(1, Removal)]).Restrict(Bob));
    }

    [Fact]
    public void Groups_and_tokens_are_found_by_the_codes_of_their_decisions()
    {
        const string Invitation = "3f9a1c07b2e4";
        var lowered = new GroupEdit("soc", PersonRole.Viewer, []);
        var plan = Plan([At(1, lowered.Describe(), new TokenEdit("siem").Describe(), new FleetEdit(Revoke: Invitation).Describe())], []);
        Assert.Equal(lowered.ToString(), plan.Restrict(new GroupRole("soc", PersonRole.Operator, []))?.ToString());
        Assert.Null(plan.Restrict(new GroupRole("noc", PersonRole.Operator, [])));
        Assert.True(plan.Removes(Revocation.TokenRevoked, "siem"));
        Assert.True(plan.Removes(Revocation.InvitationRevoked, Invitation));
    }

    [Theory]
    [InlineData(TokenKind.Query, Revocation.TokenRevoked)]
    [InlineData(TokenKind.Agent, Revocation.InvitationRevoked)]
    public void A_token_that_has_ended_is_revoked_although_its_creator_has_the_role_again(TokenKind kind, string code)
    {
        var ended = At(1, new TokenCreator(kind, "3f9a1c07b2e4", "console1/bob").DescribeEnd());
        var again = At(2, Change.Of("user.set", ("user", "bob"), ("role", "administrator")));
        Assert.True(Plan([ended, again], history: []).Removes(code, "3f9a1c07b2e4"));
        Assert.False(Plan([ended, again], history: [ended]).Removes(code, "3f9a1c07b2e4"));
    }

    [Fact]
    public void The_broker_loses_clients_old_passwords_and_rights_and_gains_none()
    {
        var (old, next) = (new string('a', 64), new string('b', 64));
        var restored = new TopicTable(
            1, [new("gone"), new("app") { PasswordSha256 = old }, new("same")], [new("plant", ["app", "gone"], ["app", "same"])]);
        var later = new SavedTopics(
            default, [new("app") { PasswordSha256 = next }, new("same"), new("new")], [new("plant", ["new", "same"], ["app", "same"])]);

        var expected = new TopicDecision(
            [new(TopicAction.Set, "app", next), new(TopicAction.Remove, "gone")], [new(TopicAction.Revoke, "plant", ["app"], [])]);
        Assert.Equal(expected.ToString(), TopicRevocations.Plan(restored, later)?.ToString());
        Assert.Null(TopicRevocations.Plan(restored, new(default, restored.Clients, restored.Topics)));
    }

    [Fact]
    public void A_restart_takes_the_later_operators_of_all_tenants_but_adds_none_and_keeps_its_signer()
    {
        using var directory = new TemporaryDirectory();
        Assert.Empty(Provisioning.DomainMaker.Create(directory["domain"], new() { RulesText = "" }));
        var founded = DomainEdit.WithTenants(DomainDescription.Load(directory["domain/domain.yaml"]).Domain!, [new(1, "acme")]);
        var signer = founded.Operators[0];
        var (bob, ann) = (signer with { Id = "bob" }, signer with { Id = "ann", Tenant = "acme" });
        var present = DomainEdit.Next(founded, [signer, bob, ann]);
        var later = DomainEdit.Next(present, [bob with { Role = OperatorRole.Analyst }, signer with { Id = "new" }]);

        var next = DomainEdit.Restart(present, present.Nodes, default, signer.Id, null, LaterOperators.Find(present, [later], signer.Id));
        Assert.Equal(["operator Admin", "bob Analyst"], next.AllOperators().Select(one => $"{one.Id} {one.Role}"));
        Assert.Null(LaterOperators.Find(present, [founded, null], signer.Id));
    }

    private static PastDecision At(int second, params Change[] changes) =>
        new(second, DateTimeOffset.FromUnixTimeSeconds(second), default, "ann", DecisionKind.People, 1, []) { Details = changes };

    private static RevocationPlan Plan(PastDecision[] saved, PastDecision[] history) =>
        new(saved.SelectMany(Revocation.In), history, ["events", "audit"]);
}
