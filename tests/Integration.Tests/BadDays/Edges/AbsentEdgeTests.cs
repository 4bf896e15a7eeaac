using Massif.Contracts;

namespace Massif.Integration.Tests.BadDays;

[Trait(Tier.Name, Tier.Deep)]
public sealed class AbsentEdgeTests
{
    [Fact]
    public async Task An_edge_that_was_away_returns_to_what_was_decided_meanwhile()
    {
        await using var domain = new LiveDomain(options => options with { Relays = 0, Edges = 2 });
        await domain.StartHereAsync([.. domain.Cores, "edge1"]);
        domain.StartProcess("edge2");
        await domain.ReadyAsync([.. domain.Cores, .. EdgeCommands.Edges]);
        var commands = new EdgeCommands(domain);
        const string kept = "198.51.100.60", undone = "198.51.100.61", added = "198.51.100.62";
        await commands.DenyAsync(kept);
        var id = await commands.DenyAsync(undone);
        Assert.Equal(0, await domain.Process("edge2").TerminateAsync());

        // Both commands wait some time for the edge that is away, so the second one begins before the first one has ended.
        var undo = commands.RunAsync("undo", id);
        await commands.BlocksAsync("edge1", blocks => !blocks.Contains(undone));
        var deny = commands.OrderAsync("block", added, "--yes");
        await commands.BlocksAsync("edge1", blocks => blocks.Contains(added));
        Assert.Equal(1, (await undo).Code);
        Assert.Matches($@"\n{id} +deny +{undone} +lifting ", await commands.ReadAsync("command", "ls"));

        domain.StartProcess("edge2");
        var blocked = (await commands.BlocksAsync("edge2", blocks => blocks.Contains(added))).Keys;
        Assert.Equal([kept], blocked.Intersect([kept, undone]));
        await Wait.UntilAsync(async () => (await commands.ListAsync()).TrueForAll(one => one.Id != id), () => "ls still shows it");
        await commands.UntilAsync(await deny, CommandStage.Active);
    }
}
