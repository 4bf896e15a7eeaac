using Massif.Contracts;

namespace Massif.Domain.Tests.Commands;

/// <summary>What people are told before they order a block.</summary>
public sealed class CommandForecastTests
{
    private const string Bad = "192.0.2.7";

    private static readonly DateTimeOffset Now = new(2027, 1, 15, 8, 0, 0, TimeSpan.Zero);

    [Theory]
    [InlineData(Bad, "edge1 edge2", "all edges")]
    [InlineData("192.0.2.0/24", "edge1", "edge1")]
    public void An_allow_that_stands_against_it_is_named_with_the_way_to_end_it(string allowed, string edges, string where)
    {
        var allow = Command(CommandVerb.Allow, allowed, 60, edges.Split(' ')) with { IsForAll = edges != "edge1" };
        Assert.Equal(
            [new($"{Bad} stays allowed at {where}: ann allowed {allowed} until 2027-01-15 09:00:00Z, and "
                + "\"massif command undo 00000000000000aa\" ends that", IsInVain: true)],
            CommandForecast.Of(Deny(30), [allow], Now));
        Assert.Empty(CommandForecast.Of(Deny(30, "edge3"), [allow], Now));
        Assert.Empty(CommandForecast.Of(Deny(30) with { Addresses = [Range("192.0.3.7")] }, [allow], Now));
        Assert.Empty(CommandForecast.Of(new(CommandVerb.Allow) { Addresses = [Range(Bad)] }, [allow], Now));
    }

    [Fact]
    public void A_block_that_would_end_earlier_than_before_is_named()
    {
        var deny = Command(CommandVerb.Deny, Bad, 60, "edge1");
        var note = Assert.Single(CommandForecast.Of(Deny(30), [deny], Now));
        Assert.False(note.IsInVain);
        Assert.Equal(
            $"{Bad} is denied at edge1 until 2027-01-15 09:00:00Z (command 00000000000000aa by ann): this one replaces it, and ends earlier",
            note.Text);
        Assert.Empty(CommandForecast.Of(Deny(60), [deny], Now));
        Assert.Empty(CommandForecast.Of(Deny(30), [deny with { Edges = [new("edge1", CommandStage.Refused, null, Now)] }], Now));
    }

    [Fact]
    public void An_allow_names_the_blocks_that_it_lifts_and_says_when_it_is_large()
    {
        CommandRecord[] known = [Command(CommandVerb.Deny, Bad, 60, "edge1")];
        IEnumerable<string> Notes(string allowed) =>
            CommandForecast.Of(new(CommandVerb.Allow) { Addresses = [Range(allowed)] }, known, Now).Select(note => note.Text);
        const string Wins = $"this overrides the block of {Bad} at edge1 (command 00000000000000aa by ann)";
        Assert.Equal([Wins], Notes("192.0.2.0/24"));
        Assert.Empty(Notes("192.0.3.0/24"));
        Assert.Equal(["0.0.0.0/0 is a large network: no user or rule can block an address in it meanwhile", Wins], Notes("0.0.0.0/0"));
    }

    private static CommandRequest Deny(int minutes, params string[] edges) =>
        new(CommandVerb.Deny) { Addresses = [Range(Bad)], Length = TimeSpan.FromMinutes(minutes), Edges = edges };

    private static CommandRecord Command(CommandVerb verb, string target, int minutes, params string[] edges) =>
        new("00000000000000aa", 1, verb, target, CommandStage.Active, "ann", Now, Now.AddMinutes(minutes))
        {
            Edges = [.. edges.Select(id => new CommandPlace(id, CommandStage.Active, null, Now))],
        };

    private static AddressRange Range(string text) => AddressRange.Parse(text, out _)!.Value;
}
