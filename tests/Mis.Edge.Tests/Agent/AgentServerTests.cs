using System.Text;
using Massif.Contracts;
using Massif.Mis.Edge.Fleet;

namespace Massif.Mis.Edge.Tests.Agent;

/// <summary>What an edge gives to which key, and which agents it lists.</summary>
public sealed class AgentServerTests
{
    private static readonly DateTimeOffset Now = DateTimeOffset.FromUnixTimeSeconds(1_000);
    private static readonly AgentToken Token = new(new byte[32], new('0', 64), 1, 5, Now.AddDays(1), "edge1", "web", new("::1", 2515));
    private static readonly string NewKey = new('a', 64);

    private readonly FleetLink _link = new();
    private readonly AgentInventory _inventory;
    private readonly AgentServer _server;

    public AgentServerTests()
    {
        _inventory = new(_link, "edge1");
        _server = new(_link, _inventory, "edge1", _ => null);
        Publish(4);
    }

    [Fact]
    public void Every_typo_in_a_token_is_found()
    {
        var text = Token.Encode();
        Assert.Equal(Token, AgentToken.Parse(text)! with { Secret = Token.Secret });
        for (var i = 0; i < text.Length; i++)
        {
            Assert.Null(AgentToken.Parse(text[..i]));
            Assert.Null(AgentToken.Parse(text.Remove(i, 1).Insert(i, text[i] == 'x' ? "y" : "x")));
        }
    }

    [Theory]
    [InlineData("web-key", "web", "web-1")]
    [InlineData("far-key", null, null)]
    [InlineData("unknown", null, null)]
    public void Name_and_group_are_those_of_the_roster(string key, string? text, string? name)
    {
        Assert.Equal(text, Poll(key, new(1, Status: new("db-1", null, Configuration: new(0)), Has: new("group/db", 0, ""))).Text);
        Assert.Equal(name, _inventory.Report(null, 0).Agents.SingleOrDefault()?.Name);
    }

    [Fact]
    public void An_agent_is_awaited_until_it_has_purged_after_the_erasure_or_is_retired()
    {
        _inventory.Record(new("plain-1", null), isEnrolled: false, time: 900);
        _inventory.RecordPurge("web-1", before: 990);
        Assert.Equal(["plain-1", "web-1"], _inventory.ListUnpurged(tenant: null, time: 1_000));
        Assert.Empty(_inventory.ListUnpurged("acme", time: 1_000)!);

        _inventory.RecordPurge("web-1", before: 1_001);
        _link.View = _link.View! with { Roster = _link.View.Roster with { Retired = [new("plain-1", Now)] } };

        Assert.Empty(_inventory.ListUnpurged(tenant: null, time: 1_000)!);
    }

    [Fact]
    public void A_fresh_token_is_awaited_and_a_revoked_one_is_named()
    {
        var join = new AgentPoll(1, Join: Enrollment.Sign(Token.Secret.Span, "web-2", NewKey), Since: Token.Since);
        Assert.True(Poll(NewKey, join).IsPending);
        Publish(5, Token.ToInvitation());
        Assert.Equal(new("the request is for another key"), Poll("unknown", join));
        Assert.Empty(_link.TakeEnrollments());
        Assert.True(Poll(NewKey, join).IsPending);
        Assert.Single(_link.TakeEnrollments());
        Poll(NewKey, join);
        Assert.Empty(_link.TakeEnrollments());
        Publish(6);
        Assert.Equal(new("the token is unknown or was revoked"), Poll(NewKey, join));
    }

    [Fact]
    public void Invented_names_neither_displace_nor_pose_as_an_enrolled_agent()
    {
        for (var i = 0; i <= FleetApi.AgentsMax; i++) _inventory.Record(new($"a{i}", null), isEnrolled: false, 0);
        Assert.True(_inventory.Record(new("web-1", null), isEnrolled: true, 10));
        Assert.False(_inventory.Record(new("WEB-1", null), isEnrolled: false, 50));
        var report = _inventory.Report(null, 100);
        Assert.Equal((new AgentStatus("web-1", 90), 1), (report.Agents[0], report.Omitted));
        Assert.True(_inventory.Report(null, 4_000) is { Agents: [{ Name: "web-1" }], Omitted: 0 });
    }

    private AgentResponse Poll(string key, AgentPoll poll) =>
        AgentResponse.Read(_server.Respond(key, Encoding.UTF8.GetBytes(ApiJson.Write(poll)), Now))!;

    private void Publish(long version, params AgentInvitation[] tokens) => _link.View = new(
        new(new(1, version, [new("group/db", 1, "d"), new("group/web", 1, "w")], []), []),
        new Dictionary<string, string> { ["d"] = "db", ["w"] = "web" },
        new([.. tokens], [new("db-1", "edge2", "db", "far-key"), new("web-1", "edge1", "web", "web-key")], []));
}
