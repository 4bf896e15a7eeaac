using Massif.Contracts;

namespace Massif.Client.Tests;

/// <summary>Enforcement is claimed only on the word of a connected edge.</summary>
public sealed class BlockEnforcementTests
{
    private const string Applied = "applied by nftables";

    private static readonly HashSet<string> Connected = ["edge1", "edge2"];

    [Theory]
    [InlineData("edge1", CommandStage.Active, Applied, Enforcement.Enforced)]
    [InlineData("edge1", CommandStage.Active, "fetched by bouncer 'fw' at 192.0.2.1", Enforcement.Enforced)]
    [InlineData("edge1", CommandStage.Active, "listed, but no active firewall has fetched it", Enforcement.NotEnforced)]
    [InlineData("edge1", CommandStage.Active, null, Enforcement.Unknown)] // Release 0.1.0.
    [InlineData("edge1", CommandStage.Sent, null, Enforcement.Unknown)]
    [InlineData("edge1", CommandStage.Failed, Applied, Enforcement.NotEnforced)]
    [InlineData("down", CommandStage.Active, Applied, Enforcement.Unknown)]
    public void The_report_of_a_single_edge_determines_the_state(string edge, CommandStage stage, string? detail, Enforcement expected) =>
        Assert.Equal(expected, BlockEnforcement.Of(Deny(new CommandPlace(edge, stage, detail, default)), Connected)!.State);

    [Theory]
    [InlineData(CommandStage.Active, EnforcementDetail.Listed, "enforced at 1 of 2 edges")]
    [InlineData(CommandStage.Refused, "too long", "enforced at 1 of 2 edges")]
    [InlineData(CommandStage.Undone, "replaced", "enforced")]
    public void A_second_edge_counts_unless_the_block_has_ended_there(CommandStage stage, string detail, string expected)
    {
        var command = Deny(new("edge1", CommandStage.Active, Applied, default), new("edge2", stage, detail, default));
        Assert.Equal(expected, BlockEnforcement.Of(command, Connected)!.Summary);
    }

    [Fact]
    public void One_faulty_core_cannot_make_an_edge_appear_connected()
    {
        ReplicaStatus[] replicas =
        [
            new("core1", ReplicaState.Agrees, null, new() { Peers = [Up("edge1"), Up("edge2"), Up("edge2")] }),
            new("core2", ReplicaState.Agrees, null, new() { Peers = [Up("edge1"), new("edge2", "edge", false)] }),
            new("core3", ReplicaState.Silent, null, null),
        ];
        Assert.Equal("edge1", Assert.Single(BlockEnforcement.ConnectedEdges(replicas, faults: 1)));

        static PeerReport Up(string edge) => new(edge, "edge", true);
    }

    private static CommandRecord Deny(params CommandPlace[] edges) =>
        new("1", 1, CommandVerb.Deny, "192.0.2.7", edges[0].State, "ann", default, default) { Edges = [.. edges] };
}
