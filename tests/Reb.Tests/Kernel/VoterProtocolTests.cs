using Massif.Reb.Links;
using Massif.Reb.Overlay;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;

namespace Massif.Reb.Tests.Kernel;

/// <summary>What replicas know about each other's votes, when disks are lost, full or broken.</summary>
public sealed class VoterProtocolTests : IDisposable
{
    private readonly HostWorld _world = new() { HasOrder = static _ => true };

    public void Dispose() => _world.Dispose();

    [Fact]
    public void One_lost_disk_is_a_warning_and_two_end_the_agreement()
    {
        _world.StartAll();
        Publish();
        AllSay(error: null);

        Wipe(3);
        AllSay(error: null, "core4 lost its votes: run massif domain replace core4");
        Publish();
        Assert.All(_world.Replicas, replica => Assert.Equal(2UL, replica!.Tip().Durable));

        Wipe(2);
        AllSay("new events cannot be agreed on: 2 of 4 replicas can vote, 3 are needed. core3 and core4 lost their votes. "
            + "Run: massif domain recover");
        _world.Source!.Publish("never");
        _world.Pass(10_000);
        Assert.Equal(2UL, _world.Source.Host.Released); // What they say is true.
        Assert.Equal(
            "events stalled for over 5 s: 0 of 4 replicas have stored the oldest batch, 3 required. Run massif status for details",
            _world.Source.Host.Error);
    }

    [Fact]
    public void An_edge_without_new_events_says_within_five_seconds_that_nothing_can_be_agreed_on()
    {
        _world.StartAll();
        Publish();
        _world.Pass(10_000);
        Assert.Null(_world.Source!.Host.Error);

        Wipe(3);
        Wipe(2); // Both run, and neither has a vote.
        Assert.Equal(
            "new events cannot be agreed on: 0 of 4 replicas report a quorum, 2 required. Run massif status for details",
            _world.Source.Host.Error);
    }

    [Fact]
    public void An_edge_without_new_events_notices_that_the_cores_say_nothing_more()
    {
        _world.StartAll();
        Publish();
        _world.Loses = (from, _, _) => from.Value < 3; // The links stay up, as if three machines were frozen.
        _world.Pass(2_000);
        Assert.Null(_world.Source!.Host.Error);
        _world.Pass(2_900);
        Assert.NotNull(_world.Source.Host.Error);

        _world.Loses = null;
        _world.Pass(2_000);
        Assert.Null(_world.Source.Host.Error);
    }

    [Fact]
    public void The_replicas_know_how_much_an_edge_still_has()
    {
        _world.StartAll();
        Publish();
        _world.Loses = (from, _, frame) => from == HostWorld.Edge && Envelope.TryOpen(frame, out var sent)
            && sent.Content == EnvelopeContent.Initial;
        for (var i = 0; i < 3; i++) _world.Source!.Publish("waits");
        _world.Pass(1_100);
        AllKnow(newest: 4);

        _world.Loses = null;
        _world.Source!.Publish("waits");
        _world.Pass(2_000); // All have arrived, so that nobody needs to hear of the last one.
        AllKnow(newest: 4);
        Assert.All(_world.Replicas, replica => Assert.Equal(5UL, replica!.Tip().Delivered));

        void AllKnow(ulong newest) => Assert.All(
            _world.Replicas, replica => Assert.Equal(newest, replica!.Host.Broadcast.NewestOf(_world.Source!.Host.Incarnation)));
    }

    [Fact]
    public void After_ordinary_restarts_all_is_well()
    {
        _world.StartAll();
        for (var i = 0; i < 4; i++)
        {
            Publish();
            var disk = _world.Replicas[i]!.Disk.Reopened();
            _world.Kill(i);
            _world.Pass(100);
            _world.Start(i, disk);
            _world.Pass(1_500);
            AllSay(error: null);
        }

        Assert.Null(_world.Source!.Host.Error);
    }

    [Fact]
    public void A_replica_whose_disk_no_longer_writes_can_still_say_so()
    {
        _world.StartAll();
        var disk = _world.Replicas[1]!.Disk;
        disk.IsStuck = true;
        _world.Source!.Publish("batch");
        _world.Pass(100); // Its other messages wait for this batch from now on.
        disk.Medium.Error = "I/O error";
        _world.Pass(1_500);
        Assert.All([0, 2, 3], i => Assert.Equal(["the disk of core2 is faulty; its log says why"], HealthOf(i).Warnings));
    }

    [Fact]
    public void A_full_disk_is_called_full_at_the_percentage_of_the_setting()
    {
        _world.StartAll();
        var disk = _world.Replicas[1]!.Disk.Medium; // The replicas of this test stop at 5 percent.
        disk.FreeBytes = disk.TotalBytes / 100 * 5;
        _world.Pass(1_500);
        AllSay(error: null);
        disk.FreeBytes--;
        _world.Pass(1_500);
        AllSay(error: null, "the disk of core2 is full; make room");

        (disk.FreeBytes, disk.Inodes) = (disk.TotalBytes, new(Free: 50, Total: 1_000));
        _world.Pass(1_500);
        AllSay(error: null);
        disk.Inodes = new(Free: 49, Total: 1_000);
        _world.Pass(1_500);
        AllSay(error: null, "the disk of core2 is full; make room");
    }

    [Fact]
    public void A_replica_that_says_nothing_counts_no_longer()
    {
        _world.StartAll();
        _world.Loses = (from, _, frame) => from.Value >= 2 && Frames.TypeOf(frame) == (byte)FrameType.VoterState;
        _world.Pass(4_500);
        Assert.Equal(
            "new events cannot be agreed on: 2 of 4 replicas can vote, 3 are needed. core3 and core4 do not answer; start them",
            HealthOf(0).Error);
    }

    private AgreementHealth HealthOf(int replica) => _world.Replicas[replica]!.Host.Voters!.Health;

    private void AllSay(string? error, params string[] warnings)
    {
        for (var i = 0; i < 4; i++)
        {
            Assert.Equal(error, HealthOf(i).Error);
            Assert.Equal(warnings, HealthOf(i).Warnings);
        }
    }

    private void Wipe(int replica)
    {
        _world.Kill(replica);
        _world.Pass(100);
        _world.Start(replica);
        _world.Pass(1_500);
    }

    private void Publish()
    {
        _world.Source!.Publish("batch");
        _world.Pass(500);
    }
}
