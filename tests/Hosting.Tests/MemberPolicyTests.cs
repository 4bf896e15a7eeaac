using Massif.Hosting.Clustering;
using Massif.Hosting.Members;

namespace Massif.Hosting.Tests;

public sealed class MemberPolicyTests
{
    [Fact]
    public void Spares_are_used_after_sustained_load_and_kept_while_they_carry_it()
    {
        var policy = new SparePolicy();
        Assert.False(After(SparePolicy.UseAfter - 1, 90, 0));
        Assert.False(After(100, 69, 0));
        Assert.True(After(SparePolicy.UseAfter, 70, 0));
        Assert.True(After(100, 20, 40));
        Assert.True(After(SparePolicy.ReleaseAfter - 1, 10, 10));
        Assert.False(After(1, 10, 10));

        bool After(int seconds, int load, int spareLoad)
        {
            for (var i = 0; i < seconds; i++) policy.OnSecond(70, load, spareLoad);
            return policy.IsInUse;
        }
    }

    [Theory]
    [InlineData("m1", "m1 m1")]
    [InlineData("m2", "m2 m2")]
    [InlineData("absent", "m1 m2")]
    public void Routed_requests_go_to_a_preferred_member_if_one_is_ready(string preferred, string expected)
    {
        var requests = new PendingRequests();
        MemberView[] members = [.. Enumerable.Range(1, 2).Select(n => new MemberView(new($"m{n}", new("127.0.0.1", n), default), null))];
        var chosen = new List<string>();
        for (var id = 0UL; id < 2; id++)
        {
            _ = requests.Start(new(WorkKind.Work, id, 1, Wait.Hang, default), null, _ => { }, member => member == preferred);
            chosen.Add(requests.Assign(id, members)!.Listed.Id);
        }

        requests.FailWhere(_ => true);
        Assert.Equal(expected, string.Join(' ', chosen.Order(StringComparer.Ordinal)));
    }

    [Fact]
    public async Task Routed_requests_are_bounded_per_member_and_only_the_recipient_can_reply()
    {
        var requests = new PendingRequests();
        MemberView[] members = [new(new("m1", new("127.0.0.1", 1), default), null), new(new("m2", new("127.0.0.1", 2), default), null)];
        var chosen = new List<MemberView?>();
        var replies = Enumerable.Range(0, 129).Select(id => requests.Start(
            new(WorkKind.Work, (ulong)id, 1, Wait.Hang, default), null, sent => chosen.Add(requests.Assign(sent.Id, members)))).ToList();
        Assert.All(members, member => Assert.Equal(64, chosen.Count(one => one == member)));
        Assert.Equal("all members are busy", (await replies[^1]).Error);

        requests.OnReply(new(WorkKind.Reply, 0, 0, default, default), members.Single(member => member != chosen[0]));
        Assert.False(replies[0].IsCompleted);
        requests.OnReply(new(WorkKind.Reply, 0, 0, default, default), chosen[0]!);
        Assert.Equal(chosen[0]!.Listed.Id, (await replies[0]).Member);
        requests.FailWhere(_ => true);
        Assert.Equal(127, requests.Outcomes["unavailable"]);
    }
}
