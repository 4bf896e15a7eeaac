using Massif.Contracts;
using Massif.Mis.Edge.Enforcement;
using Massif.Reb.Protocol;

namespace Massif.Mis.Edge.Tests.Commands;

/// <summary>When blocks end (K5), and which commands block more than before and so need another proof (K6).</summary>
public sealed class BlockChangeTests
{
    private const long Second = 1_000_000_000;
    private const long Now = 1_800_000_000;

    private static readonly EdgeCommand Network = Deny(0xab, "10.0.0.0/30", seconds: 60);

    [Theory]
    [InlineData(0)]
    [InlineData(3_600)]
    [InlineData(-3_600)]
    public void A_block_ends_with_its_command_by_the_clock_of_this_machine(int ahead)
    {
        var blocks = BlockPlan.Of([Deny(1, "10.0.1.1", seconds: 600), Network], [], ahead * Second);
        Assert.Equal([("10.0.0.0/30", 60 + ahead), ("10.0.1.1", 600 + ahead)], Ends(blocks));
    }

    [Fact]
    public void The_parts_of_a_network_have_its_end_and_not_that_of_the_allow()
    {
        var blocks = BlockPlan.Of([Network, Allow("10.0.0.1")], []);
        Assert.Equal([("10.0.0.0", 60), ("10.0.0.2/31", 60)], Ends(blocks));
        Assert.All(blocks, block => Assert.Equal(("00000000000000ab", "it scans"), (block.Command, block.Reason)));
    }

    [Theory]
    [InlineData(10)]
    [InlineData(600)]
    public void An_address_within_a_network_does_not_change_the_end_of_the_network(int seconds) =>
        Assert.Equal([("10.0.0.0/30", 60)], Ends(BlockPlan.Of([Deny(1, "10.0.0.1", seconds), Network], [])));

    [Fact]
    public void A_command_has_grown_when_an_exception_within_it_has_ended()
    {
        var other = Deny(1, "10.0.1.0/30");
        Assert.Equal([Network.Id], Grown([Network, other, Allow("10.0.0.1")], [Network, other]));
        Assert.Equal([Network.Id], Grown([Network, Allow("10.0.0.0/31")], [Network, Allow("10.0.0.0")]));
        var never = AddressRange.Parse("10.0.0.1", out _)!.Value;
        Assert.Equal([Network.Id], BlockPlan.Grown(BlockPlan.Of([Network], [never]), BlockPlan.Of([Network], [])));
    }

    [Fact]
    public void A_command_that_has_grown_in_two_places_is_named_once() =>
        Assert.Equal([Network.Id], Grown([Network, Allow("10.0.0.0/31"), Allow("10.0.0.2")], [Network, Allow("10.0.0.1")]));

    [Fact]
    public void What_is_the_same_or_smaller_or_new_has_not_grown()
    {
        var single = Deny(1, "10.0.1.1");
        Assert.Empty(Grown([Network, single], [Network, single]));
        Assert.Empty(Grown([Network], [Network, Allow("10.0.0.1")]));
        Assert.Empty(Grown([Network], []));
        Assert.Empty(Grown([Network], [Network, single])); // A new command has its first proof to come.
    }

    private static EdgeCommand Deny(ulong id, string target, int seconds = 60) =>
        new(id, CommandKind.Deny, target, "it scans", (Now + seconds) * Second, true);

    private static EdgeCommand Allow(string target) => new(9, CommandKind.Allow, target, "", (Now + 5) * Second, true);

    private static IEnumerable<ulong> Grown(EdgeCommand[] before, EdgeCommand[] after) =>
        BlockPlan.Grown(BlockPlan.Of(before, []), BlockPlan.Of(after, []));

    private static IEnumerable<(string Range, int Seconds)> Ends(IEnumerable<Enforcement.Enforcers.Block> blocks) =>
        blocks.Select(block => (block.Range.ToString(), (int)(block.Until.ToUnixTimeSeconds() - Now)));
}
