using Massif.Reb.Links;
using Massif.Reb.Wire;

namespace Massif.Reb.Tests.Kernel;

/// <summary>
/// Replica 1 has deleted the batches that replica 3 needs, replica 2 has them, and replica 0 does not help. Replica 3 catches up along the
/// chained digest, without a gap (R11).
/// </summary>
public sealed class CatchUpTests : IDisposable
{
    private const int Batches = 403; // More than 16 windows are deleted, so the distance is divided twice.
    private const string Evidence = "massif_evidence_total{kind=\"wrong_digests\"}";

    private readonly HostWorld _world = new(constants: new() { Window = 16, DigestMemory = 256, CheckpointInterval = 16 });

    public void Dispose() => _world.Dispose();

    [Fact]
    public void One_peer_that_has_the_batches_is_enough_while_another_is_silent()
    {
        var behind = LeaveBehind();
        _world.Kill(0);
        var again = _world.Start(3, behind);
        _world.Pass(10_000);
        AssertHasEverything(again);
        Assert.Equal(0, again.Count(Evidence));

        Publish(8); // Its votes are needed.
        _world.Pass(500);
        Assert.Equal(Batches + 8UL, _world.Source!.Host.Released);
    }

    [Fact]
    public void A_wrong_page_is_evidence_and_decides_nothing()
    {
        var behind = LeaveBehind();
        var pages = 0;
        _world.Loses = (from, to, frame) =>
        {
            var type = (FrameType)Frames.TypeOf(frame);
            if (from != HostWorld.Core(0)) return false;
            if (type == FrameType.Digests && ++pages == 2) frame[^1] ^= 1;
            return type == FrameType.Votes;
        };
        _world.Cut(HostWorld.Core(2), HostWorld.Core(3));
        var again = _world.Start(3, behind);
        _world.Pass(10_000);
        Assert.Equal((3UL, 1L), (again.Tip().Delivered, again.Count(Evidence)));

        _world.Heal();
        _world.Pass(10_000);
        AssertHasEverything(again);
        Assert.Equal(1, again.Count(Evidence));
    }

    [Fact]
    public void A_replica_that_crashes_on_the_way_continues_without_a_gap()
    {
        var behind = LeaveBehind();
        _world.Kill(0);
        var again = _world.Start(3, behind);
        var payloads = 0;
        _world.Loses = (from, to, frame) => Frames.TypeOf(frame) == (byte)FrameType.Payload && ++payloads > 40;
        _world.Pass(10_000);
        Assert.InRange(again.Tip().Delivered, 20UL, 43UL);

        var crashed = again.Disk.Crash(new Random(1));
        _world.Kill(3);
        _world.Loses = null;
        again = _world.Start(3, crashed);
        _world.Pass(10_000);
        AssertHasEverything(again);
    }

    private HostDisk LeaveBehind()
    {
        for (var i = 0; i < 4; i++) _world.Start(i, journalLimit: (i == 1 ? 512 : 64 * 1024) * 1024L);
        _world.Source = new(_world, new HostDisk());
        _world.Run();
        Publish(3);
        var disk = _world.Replicas[3]!.Disk.Reopened();
        _world.Kill(3);
        for (var published = 3; published < Batches; published += 8) Publish(8);
        Assert.False(_world.Replicas[1]!.Host.TryRead(_world.Source.Host.Incarnation, 300, out _));
        return disk;
    }

    private void Publish(int count)
    {
        for (var i = 0; i < count; i++) _world.Source!.Publish(new string((char)('a' + i), 8000));
        _world.Pass(30);
    }

    private void AssertHasEverything(ReplicaNode replica)
    {
        Assert.Empty(replica.Host.Gaps);
        Assert.Equal(_world.Replicas[2]!.Tip().Chain, replica.Tip().Chain);
        Assert.Equal(_world.Replicas[2]!.Application.State, replica.Application.State);
        for (ulong seq = 1; seq <= Batches; seq++) Assert.True(replica.Host.TryRead(_world.Source!.Host.Incarnation, seq, out _));
    }
}
