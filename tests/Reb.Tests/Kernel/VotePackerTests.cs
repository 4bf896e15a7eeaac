using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Reb.Links;
using Massif.Reb.Protocol;
using Massif.Reb.Protocols.Broadcast;
using Massif.Reb.Wire;
using Massif.Telemetry;

namespace Massif.Reb.Tests.Kernel;

/// <summary>Votes and statuses of a turn are sent in common frames (R14), and those for an edge over changing paths.</summary>
public sealed class VotePackerTests : IDisposable
{
    private readonly HostWorld _world = new();
    private readonly FakeLinks _links = HostWorld.AllLinks(HostWorld.Core(0));
    private readonly Counters _counters = new();
    private ReplicaKernel? _kernel;

    [Fact]
    public void Votes_and_statuses_of_a_turn_are_packed_for_each_peer()
    {
        var packer = Packer();
        var all = ReplicaSet.FirstOf(4).Without(new(0));
        for (ulong seq = 1; seq <= 70; seq++)
            packer.AddVote(all, new(VoteKind.Echo, new(1, new(6, StreamClass.Bulk), 7, seq), Digest.Of([1])));
        packer.AddStatus(ReplicaSet.Of(new(2)), toSource: true, new(1, new(new(6, StreamClass.Bulk), 7), 1, 257, 0, default));
        packer.AddStatus(default, toSource: true, new(1, new(new(999, StreamClass.Bulk), 7), 1, 257, 0, default)); // No such node.
        EndTurn(packer);
        Assert.Equal(2, _links.Sent.Count(s => s.To == HostWorld.Core(1)));
        Assert.Equal(3, _links.Sent.Count(s => s.To == HostWorld.Core(2)));
        Assert.Equal((byte)FrameType.Envelope, Frames.TypeOf(Assert.Single(_links.Sent, s => s.To == HostWorld.Edge).Frame.Span));
        Assert.Equal(210, _counters.Of("massif_votes_sent_total").Value);
    }

    [Fact]
    public void A_frame_holds_no_more_votes_than_the_domain_says()
    {
        using var world = new HostWorld(constants: new() { VotesPerFrameMax = 10 });
        var packer = Packer(world);
        for (ulong seq = 1; seq <= 25; seq++)
            packer.AddVote(ReplicaSet.Of(new(1)), new(VoteKind.Echo, new(1, new(6, StreamClass.Bulk), 7, seq), Digest.Of([1])));
        EndTurn(packer);
        var votes = new Vote[VotesFrame.MaxVotes];
        Assert.Equal([10, 10, 5], _links.Sent.Select(sent => VotesFrame.Read(Frames.BodyOf(sent.Frame.Span), votes)));
    }

    [Fact]
    public void Statuses_for_a_source_turn_through_the_paths_and_skip_one_that_is_down()
    {
        var packer = Packer();
        var status = new StreamStatus(1, new(new(6, StreamClass.Bulk), 7), 1, 257, 0, default);
        var first = new List<NodeIndex>();
        for (var i = 0; i < 4; i++)
        {
            if (i == 3) _links.Down(HostWorld.Edge);
            packer.AddStatus(default, toSource: true, status);
            EndTurn(packer);
            first.Add(Assert.Single(_links.Take()).To);
        }

        Assert.Equal([HostWorld.Edge, HostWorld.Relay1, TestDomain.Index("relay2"), HostWorld.Relay1], first);
    }

    [Fact]
    public void As_many_frames_a_turn_as_there_are_paths_do_not_keep_their_paths()
    {
        var packer = Packer();
        var ways = new HashSet<NodeIndex>();
        for (var turn = 0; turn < 3; turn++)
        {
            for (ulong incarnation = 1; incarnation <= 3 * StatusFrame.MaxStatuses; incarnation++)
                packer.AddStatus(default, toSource: true, new(1, new(new(6, StreamClass.Bulk), incarnation), 1, 257, 0, default));
            EndTurn(packer);
            var sent = _links.Take();
            Assert.Equal(3, sent.Select(frame => frame.To).Distinct().Count());
            ways.Add(sent[0].To);
        }

        Assert.Equal(3, ways.Count);
    }

    public void Dispose() => _world.Dispose();

    /// <summary>A packer with a kernel without protocols. Nothing is logged, so its frames are sent at the end of the turn.</summary>
    private VotePacker Packer(HostWorld? world = null)
    {
        _kernel = new((world ?? _world).PartsOf(0, _links, new HostDisk(), _counters, 1024 * 1024));
        return new(_kernel);
    }

    private void EndTurn(VotePacker packer)
    {
        packer.EndTurn();
        _kernel!.EndTurn(_world.Now);
    }
}
