using Massif.Contracts;
using Massif.Domain;
using static Massif.Domain.PersonRole;
using static Massif.Domain.RejectionCodes;

namespace Massif.Mis.Core.Tests.Decisions;

/// <summary>What a console can and cannot gain by stating groups.</summary>
public sealed class GroupTests
{
    private const string Ann = "console1/ann";
    private readonly DecisionRig _rig = new();

    [Fact]
    public void The_current_mapping_caps_the_role()
    {
        Assert.Null(Map("soc", Analyst) ?? Map("staff", Viewer) ?? Map("audit", Operator, "events"));
        Assert.Equal(Invalid, Join(Ann, "admins"));
        Assert.Null(Join(Ann, "audit"));
        Assert.Equal(["events"], _rig.State.Groups.Current.FindUser("console1", "ann")!.Channels);
        Assert.Null(RoleOf(Ann));
        Assert.Null(Join(Ann, "staff", "soc", "audit"));
        Assert.Equal(Analyst, RoleOf(Ann));
        Assert.Null(RoleOf("console2/ann"));
        Assert.Null(Map("soc", Operator));
        Assert.Equal(Operator, RoleOf(Ann));
        Assert.Null(Map("soc", null));
        Assert.Null(RoleOf(Ann));
        Assert.Null(Map("soc", Operator));
        Assert.Null(RoleOf(Ann));
    }

    [Fact]
    public void A_group_gives_no_lasting_role_and_no_other_name()
    {
        Assert.Null(Map("admins", Administrator) ?? Join(Ann, "admins"));
        Assert.Equal(Administrator, RoleOf(Ann));
        Assert.Equal(Forbidden, _rig.Order(DecisionKind.People, Ann, _rig.Users.With(new("ann", Administrator))));
        Assert.Equal(Forbidden, _rig.Order(DecisionKind.People, "console1/eve", _rig.Users.With(new("eve", Administrator))));
        var mapping = _rig.Sign(DecisionKind.Groups, Ann, $"{new GroupEdit("all", Administrator)}");
        Assert.Equal(Forbidden, _rig.Order(mapping));
        Assert.Equal(Forbidden, _rig.Order(_rig.Sign(DecisionKind.Tokens, Ann, "[") with { Approvals = [new("operator", "")] }));
        _rig.SetUsers(new Person("ann", Analyst));
        Assert.Equal(Analyst, RoleOf(Ann));
        Assert.Equal(Conflict, Join(Ann, "admins"));
        Assert.Equal(Conflict, Join("console1/operator", "admins"));
        Assert.Equal(Forbidden, Join("console1/token:a", "admins"));
        Assert.Equal(Invalid, Join("console1/report:a", "admins"));
        Assert.Equal(Forbidden, _rig.Order(DecisionKind.Membership, "operator", "[")); // Before the text is read.
        Assert.Equal(Forbidden, Join("operator", "admins"));
    }

    [Fact]
    public void A_membership_survives_a_restart_and_ends_by_leaving_expiry_or_a_reset()
    {
        Assert.Null(Map("soc", Analyst) ?? Join(Ann, "soc"));
        var delayed = _rig.Sign(DecisionKind.Membership, Ann, "[\"soc\"]");
        Assert.Null(Join(Ann));
        Assert.Equal(Superseded, _rig.Order(delayed));
        Assert.Null(RoleOf(Ann));
        Assert.Null(Join(Ann, "soc"));
        _rig.Test.Restore(_rig.Test.Snapshot());
        _rig.Second += (12 * 3600) - 10;
        Assert.Equal(Analyst, RoleOf(Ann));
        _rig.Second += 10;
        Assert.Null(RoleOf(Ann));
        Assert.Null(Join(Ann, "soc"));
        _rig.State.Groups.ResetTime(new(1, 0));
        Assert.Null(RoleOf(Ann));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public void Groups_and_members_are_checked_and_bounded()
    {
        foreach (var text in new[] { "{}", "null", """{"group":"a","role":9}""", """{"group":"a","role":"viewer","channels":[null]}""" })
            Assert.Equal(Invalid, _rig.Order(DecisionKind.Groups, "operator", text));
        Assert.All(
            [Map("a\n", Viewer), Map(new('a', 257), Viewer), Map("a", null), Map("a", Viewer, "x"), Map("a", Administrator, "events")],
            code => Assert.Equal(Invalid, code));
        for (var i = 0; i < GroupApi.MaxGroups; i++) Assert.Null(Map($"g{i}", Viewer));
        Assert.Equal(Invalid, Map("more", Viewer));
        Assert.Equal(Invalid, Join(Ann));
        Assert.Equal(Invalid, Join(Ann, [.. Enumerable.Repeat("g0", 17)]));
        Assert.Equal(Invalid, _rig.Order(DecisionKind.Membership, Ann, "[null]"));
        for (var i = 0; i < GroupApi.MaxMembers; i++) Assert.Null(Join($"console1/u{i}", "g0"));
        Assert.Equal(Invalid, Join(Ann, "g0"));
        Assert.Null(Join("console1/u0", "g1") ?? Join("console2/ann", "g1"));
    }

    [Fact]
    public void Level_2_has_no_groups() => Assert.DoesNotContain(new DecisionRig(2).State.Applications, one => one.Name == "groups");

    private string? Map(string group, PersonRole? role, params string[] channels) =>
        _rig.Order(DecisionKind.Groups, "operator", $"{new GroupEdit(group, role, channels)}");

    private string? Join(string who, params string[] groups) => _rig.Order(DecisionKind.Membership, who, ApiJson.Write(groups));

    /// <summary>Returns the highest role whose decisions get as far as the parser.</summary>
    private PersonRole? RoleOf(string who) => _rig.Order(DecisionKind.Policy, who, "[") == Invalid ? Administrator
        : _rig.Order(DecisionKind.Outputs, who, "[") == Invalid ? Operator
        : _rig.Order(DecisionKind.Alarms, who, "[") == Invalid ? Analyst
        : null;
}
