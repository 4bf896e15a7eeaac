using Massif.Reb.Links;
using Massif.Reb.Protocol;
using Massif.Reb.Protocols.Transfer;
using Massif.Reb.Wire;
using Massif.Storage;

namespace Massif.Reb.Tests.Kernel;

/// <summary>Which batches a replica reports as deleted, and which it must not.</summary>
public sealed class ReplicaRetentionTests : IDisposable
{
    private readonly HostWorld _world = new(window: 16);

    [Fact]
    public void Retention_drops_the_oldest_segments_and_says_gone_also_after_a_restart()
    {
        _world.StartAll(journalLimit: 512 * 1024);
        for (var i = 0; i < 40; i++) PublishLong(8, 8000);
        var replica = _world.Replicas[0]!;
        Assert.True(replica.Host.JournalBytes < 900 * 1024);
        var incarnation = replica.Tip().Incarnation;
        Assert.False(replica.Host.TryRead(incarnation, 1, out _));
        Assert.True(replica.Host.TryRead(incarnation, replica.Tip().Delivered, out _));
        Assert.Equal(FrameType.Gone, AnswerToFetch(replica, incarnation, 3, Digest.Of([1])));

        var disk = replica.Disk.Reopened();
        _world.Kill(0);
        var again = _world.Start(0, disk, journalLimit: 512 * 1024);
        _world.Pass(500);
        Assert.Equal(FrameType.Gone, AnswerToFetch(again, incarnation, 3, Digest.Of([1])));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_lowered_limit_shrinks_the_journal_without_new_events_but_waits_for_the_archive(bool hasArchive)
    {
        const int Limit = 256 * 1024;
        _world.StartAll(journalLimit: 2 * 1024 * 1024);
        for (var i = 0; i < 25; i++) PublishLong(8, 8000);
        var (disk, before) = (_world.Replicas[0]!.Disk.Reopened(), _world.Replicas[0]!.Host.JournalBytes);
        _world.Kill(0);
        (disk.Medium.FreeBytes, _world.HasArchive) = (0, hasArchive);
        var journal = default(Massif.Reb.Kernel.Journal);
        _world.Add = kernel => journal = kernel.Journal;
        _world.Start(0, disk, journalLimit: Limit);
        _world.Pass(100);
        if (hasArchive)
        {
            Assert.InRange(journal!.TotalBytes, before, long.MaxValue);
            journal.UnarchivedBytes = 3 * Limit;
            _world.Pass(500);
            Assert.InRange(journal.TotalBytes, 3 * Limit, 5 * Limit);
            journal.UnarchivedBytes = 0;
            _world.Pass(500);
        }

        Assert.InRange(journal!.TotalBytes, 1, Limit);
    }

    [Fact]
    public void A_file_stays_beyond_the_limit_until_what_it_holds_is_durable()
    {
        const int Limit = 128 * 1024; // Two files of the smallest size.
        _world.StartAll(journalLimit: Limit);
        var replica = _world.Replicas[0]!;
        for (var i = 0; i < 30; i++) PublishLong(1, 8000);
        replica.Disk.IsStuck = true;
        var newest = replica.Disk.JournalFiles[^1];
        for (var i = 0; i < 30; i++) PublishLong(1, 8000);
        Assert.Equal(newest, replica.Disk.JournalFiles[0]);
        Assert.True(replica.Disk.JournalFiles.Count > 3);
        Assert.True(replica.Host.JournalBytes > Limit);

        replica.Disk.IsStuck = false;
        _world.Pass(30); // Nothing more is written, and no new segment begins.
        Assert.DoesNotContain(newest, replica.Disk.JournalFiles);
        Assert.Equal(2, replica.Disk.JournalFiles.Count);
    }

    [Fact]
    public void A_checkpoint_is_written_once_while_the_journal_is_far_from_its_limit()
    {
        using var world = new HostWorld(constants: new() { CheckpointInterval = 16 });
        world.StartAll(journalLimit: 4 * 1024 * 1024);
        var replica = world.Replicas[0]!;
        while (replica.Disk.JournalFiles.Count < 4)
        {
            world.Source!.Publish(new string('x', 8000));
            world.Pass(30);
        }

        var checkpoints = 0UL;
        var log = RecordLog.Open(replica.Disk.Reopened(), "journal");
        log.Scan((_, kind, _) => checkpoints += kind == (byte)TransferRecord.Checkpoint ? 1UL : 0);
        Assert.Equal(replica.Tip().Delivered / 16, checkpoints);
    }

    [Fact]
    public void A_checkpoint_that_could_not_move_while_the_disk_was_stuck_is_not_dropped_when_it_answers()
    {
        using var world = new HostWorld(constants: new() { CheckpointInterval = 16 });
        world.StartAll(journalLimit: 128 * 1024);
        var replica = world.Replicas[0]!;
        Publish(20);
        replica.Disk.IsStuck = true;
        Publish(40);
        replica.Disk.IsStuck = false;
        world.Pass(30);

        replica.Links.Sent.Clear();
        replica.Take(HostWorld.Core(1),
            TransferFrames.BuildQuery(new(1, replica.Tip().Incarnation.Stream, replica.Tip().Incarnation.Number, 1)));
        replica.Host.EndTurn(world.Now);
        replica.AnswerDisk();
        var offers = replica.Links.Sent
            .Where(sent => (FrameType)Frames.TypeOf(sent.Frame.Span) == FrameType.CheckpointOffer)
            .Select(sent => TransferFrames.TryReadOffer(Frames.BodyOf(sent.Frame.Span), out var at, out _) ? at.Seq : 0);
        Assert.Equal([32, 48], offers); // Not 16, because retention has deleted the batches after it.

        void Publish(int count)
        {
            for (var i = 0; i < count; i++)
            {
                world.Source!.Publish(new string('x', 8000));
                world.Pass(30);
            }
        }
    }

    [Fact]
    public void A_seq_that_was_missing_at_a_restart_is_held_and_served_once_it_is_delivered()
    {
        _world.StartAll();
        for (var i = 0; i < 4; i++) _world.Replicas[i]!.Take(HostWorld.Edge, _world.InitialFor(i, 2, [2, 2], incarnation: 9));
        _world.Pass(100); // All replicas hold seq 2; seq 1 never arrived.
        var disk = _world.Replicas[0]!.Disk.Reopened();
        _world.Kill(0);
        var replica = _world.Start(0, disk);
        _world.Pass(500);
        for (var i = 0; i < 4; i++) _world.Replicas[i]!.Take(HostWorld.Edge, _world.InitialFor(i, 1, [1, 1], incarnation: 9));
        _world.Pass(500);
        var tip = replica.Tip(9);
        Assert.Equal(2UL, tip.Delivered);
        Assert.True(replica.Host.TryRead(tip.Incarnation, 1, out var batch));
        Assert.Equal(FrameType.Payload, AnswerToFetch(replica, tip.Incarnation, 1, Digest.Of(batch.Header.Span)));
    }

    public void Dispose() => _world.Dispose();

    /// <summary>Lets a peer request a payload, and keeps the answer.</summary>
    private FrameType AnswerToFetch(ReplicaNode replica, StreamIncarnation incarnation, ulong seq, in Digest digest)
    {
        replica.Links.Sent.Clear();
        replica.Take(HostWorld.Core(1), ReplicaFrames.BuildFetch(new(1, incarnation.Stream, incarnation.Number, seq), digest));
        replica.Host.EndTurn(_world.Now);
        replica.AnswerDisk();
        var answers = replica.Links.Sent
            .Where(sent => sent.To == HostWorld.Core(1))
            .Select(sent => (FrameType)Frames.TypeOf(sent.Frame.Span));
        return answers.Single(type => type is FrameType.Payload or FrameType.Gone);
    }

    private void PublishLong(int count, int length)
    {
        for (var i = 0; i < count; i++) _world.Source!.Publish(new string((char)('a' + i), length));
        _world.Pass(30);
    }
}
