using System.Buffers.Binary;
using Massif.Reb.Kernel;
using Massif.Reb.Links;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;

namespace Massif.Reb.Tests.Kernel;

/// <summary>A journal that loses its end within one start is noticed (R16).</summary>
public sealed class JournalMarkTests : IDisposable
{
    private readonly HostWorld _world = new() { HasOrder = static _ => true };
    private readonly ReplicaKernel[] _kernels = new ReplicaKernel[4];

    public JournalMarkTests()
    {
        _world.Add = kernel => _kernels[kernel.Self.Index] = kernel;
        _world.StartAll();
        Publish();
    }

    public void Dispose() => _world.Dispose();

    [Fact]
    public void A_reverted_replica_knows_before_its_start_is_settled_and_after_further_starts()
    {
        var old = DiskOf(0);
        Publish();
        _world.Kill(0);
        _world.Loses = (from, _, frame) => from.Value == 0 && Frames.TypeOf(frame) == (byte)FrameType.JournalMark;
        var linked = _world.Start(0, old);
        foreach (var peer in _world.Replicas[1..]) peer!.Host.EndTurn(_world.Now);
        foreach (var peer in _world.Replicas[1..]) peer!.Links.Take(); // Only the responses to its start remain.
        _world.Run();
        Assert.True(linked.Host is { IsSettled: true, EchoForbidden: true });
        Assert.Equal(1, linked.Count("massif_replica_votes_lost"));

        _world.Loses = null;
        Restart(0, DiskOf(0));
        ExpectLost(0);
        Assert.Equal(["core1 lost its votes: run massif domain replace core1"], _world.Replicas[1]!.Host.Voters!.Health.Warnings);
    }

    [Fact]
    public void A_proof_from_a_peer_that_was_away_stops_it_although_it_has_voted_more_since()
    {
        var old = DiskOf(0);
        Publish();
        var away = DiskOf(3);
        _world.Kill(3);
        _world.Loses = (_, to, frame) => to.Value == 0 && IsResponse(frame);
        Restart(0, old);
        for (var i = 0; i < 5; i++) Publish();
        Restart(0, DiskOf(0));
        ExpectLost();

        _world.Loses = (from, to, frame) => from.Value != 3 && to.Value == 0 && IsResponse(frame);
        Restart(3, away);
        ExpectLost(0);
        Assert.True(_world.Replicas[0]!.Host.Core.EchoForbidden);
    }

    [Fact]
    public void A_replica_that_resumes_with_its_memory_is_stopped_when_a_link_comes_up()
    {
        var paused = _world.Replicas[0]!;
        var clone = DiskOf(0);
        _world.Kill(0);
        _world.Loses = (_, to, frame) => to.Value == 0 && Frames.TypeOf(frame) == (byte)FrameType.StartAnswer;
        _world.Start(0, clone); // Stands for what the machine wrote after the snapshot.
        Publish();

        _world.Loses = null;
        _world.Replicas[0] = paused;
        _world.Replicas[1]!.Host.Step(HostInput.OfLinkUp(paused.Self), _world.Now);
        _world.Run();
        ExpectLost(0);
        _world.Pass(1_500);
        Assert.True(paused.Host.Core.EchoForbidden);
    }

    [Fact]
    public void Peers_remember_marks_when_all_restart_and_equal_losses_accuse_nobody()
    {
        HostDisk[] old = [.. Enumerable.Range(0, 4).Select(DiskOf)];
        Publish();
        foreach (var kernel in _kernels) kernel.Journal.RequestSnapshot();
        _world.Run();
        RestartAll([old[0].Reopened(), DiskOf(1), DiskOf(2), DiskOf(3)]);
        ExpectLost(0);

        RestartAll(old);
        ExpectLost();
    }

    [Fact]
    public void A_power_cut_that_tears_an_unsynced_mark_is_no_loss()
    {
        for (var seed = 0; seed < 8; seed++)
        {
            var replica = _world.Replicas[0]!;
            replica.Disk.IsStuck = true;
            Publish();
            Restart(0, replica.Disk.Crash(new(seed)));
            ExpectLost();
        }
    }

    [Fact]
    public void A_forged_or_foreign_mark_is_rejected_and_counted()
    {
        var marks = new byte[4][];
        _world.Loses = (from, _, frame) =>
        {
            if (Frames.TypeOf(frame) == (byte)FrameType.JournalMark) marks[from.Value] = Frames.BodyOf(frame).ToArray();
            return false;
        };
        Publish();
        byte[] raised = [.. marks[0]];
        BinaryPrimitives.WriteUInt64LittleEndian(raised.AsSpan(sizeof(uint) + sizeof(ulong)), 1_000);
        byte[] ofOtherEpoch = [9, .. marks[0][1..]];

        var replica = _world.Replicas[0]!;
        foreach (var lie in new[] { raised, marks[1], ofOtherEpoch, marks[0][..^1] })
            replica.Take(HostWorld.Core(1), Frames.Make((byte)FrameType.JournalMarkResponse, lie));
        Publish();
        ExpectLost();
        Assert.Equal(2, replica.Count("massif_verdicts_total{input=\"journal_mark_response\",verdict=\"bad_signature\"}"));
        Assert.Equal(2, replica.Count("massif_verdicts_total{input=\"journal_mark_response\",verdict=\"not_entitled\"}"));
    }

    [Fact]
    public void Marks_do_not_keep_an_idle_journal_growing()
    {
        var bytes = _world.Replicas[0]!.Host.JournalBytes;
        _world.Pass(3_000);
        Assert.Equal(bytes, _world.Replicas[0]!.Host.JournalBytes);
    }

    [Fact]
    public void A_record_gets_its_mark_with_the_end_of_its_round_or_after_the_interval()
    {
        var marks = new JournalMarks(new(0), 3);
        marks.OnRecords(At(1_000));
        Assert.False(marks.TryAdvance(At(1_020), endsRound: false));
        Assert.True(marks.TryAdvance(At(1_020), endsRound: true));
        marks.OnRecords(At(1_030));
        marks.OnRecords(At(1_090));
        Assert.False(marks.TryAdvance(At(1_090), endsRound: true));
        Assert.Equal(At(1_130), marks.NextDeadline);
        Assert.True(marks.TryAdvance(At(1_130), endsRound: false));

        static Instant At(int milliseconds) => default(Instant).PlusMilliseconds(milliseconds);
    }

    [Fact]
    public void The_counter_of_a_peer_advances_only_after_its_response()
    {
        var marks = new JournalMarks(new(0), 3);
        Assert.True(marks.OnResponse(new(1), []));
        for (var second = 1; second <= 3; second++)
        {
            marks.OnRecords(new(second * 1_000_000_000L));
            Assert.True(marks.TryAdvance(new(second * 1_000_000_000L), endsRound: true));
        }

        Assert.Equal([0UL, 1UL, 0UL], marks.Counters.ToArray());
        Assert.False(marks.OnResponse(new(2), [0, 1, 1]));
    }

    private static bool IsResponse(byte[] frame) => Frames.TypeOf(frame) == (byte)FrameType.JournalMarkResponse;

    private void ExpectLost(params int[] lost) =>
        Assert.Equal(lost, Enumerable.Range(0, 4).Where(i => _world.Replicas[i]?.Host.EchoForbidden == true));

    private HostDisk DiskOf(int replica) => _world.Replicas[replica]!.Disk.Reopened();

    private void Restart(int replica, HostDisk disk)
    {
        _world.Kill(replica);
        _world.Start(replica, disk);
        _world.Pass(1_500);
    }

    private void RestartAll(HostDisk[] disks)
    {
        for (var i = 0; i < 4; i++) _world.Kill(i);
        for (var i = 0; i < 4; i++) _world.Start(i, disks[i]);
        _world.Pass(1_500);
    }

    private void Publish()
    {
        _world.Source!.Publish("batch");
        _world.Pass(2_000);
    }
}
