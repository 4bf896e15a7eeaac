using Massif.Reb.Kernel;
using Massif.Reb.Links;
using Massif.Reb.Protocol;
using Massif.Reb.Protocols.Broadcast;
using Massif.Reb.Wire;
using Massif.Storage;

namespace Massif.Reb.Tests.Kernel;

/// <summary>The pages of a journal say what it holds, no more and no less, whatever became of files, records and constants (R11).</summary>
public sealed class DeliveredPagesTests : IDisposable
{
    private const int Interval = 16;
    private readonly HostWorld _world = new(constants: new() { Window = 64, DigestMemory = 1, CheckpointInterval = Interval });

    [Theory]
    [InlineData(16, 32)]
    [InlineData(32, 16)]
    [InlineData(64, 16)]
    public void Pages_of_another_interval_are_written_anew(int before, int after)
    {
        _world.Change(new() { Window = 64, DigestMemory = 1, CheckpointInterval = before });
        _world.StartAll();
        for (var i = 0; i < 10; i++) Publish(8);
        _world.Change(new() { Window = 64, DigestMemory = 1, CheckpointInterval = after });
        for (var restart = 0; restart < 2; restart++)
        {
            var disk = _world.Replicas[0]!.Disk.Reopened();
            _world.Kill(0);
            _world.Start(0, disk);
            _world.Pass(1500);
            var tip = _world.Replicas[0]!.Tip();
            Assert.Equal(80UL, tip.Delivered);
            for (ulong seq = 1; seq <= tip.Delivered; seq++)
                Assert.True(_world.Replicas[0]!.Host.TryRead(tip.Incarnation, seq, out _), $"#{seq}");
        }
    }

    [Fact]
    public void Of_a_page_whose_batches_stand_in_several_files_only_those_go_whose_file_goes()
    {
        const ulong Slow = 9;
        _world.StartAll(journalLimit: 1024 * 1024);
        var replica = _world.Replicas[0]!;
        for (ulong round = 1; round <= 80; round++)
        {
            for (var i = 0; i < 4; i++)
                _world.Replicas[i]!.Take(HostWorld.Edge, _world.InitialFor(i, round, [(byte)round], incarnation: Slow));
            Publish(4);
            var tip = replica.Tip(Slow);
            Assert.Equal(round, tip.Delivered);
            if (round <= 20) continue;
            Assert.True(replica.Host.TryRead(tip.Incarnation, round - 16, out _), $"#{round - 16} of {round}");
            Assert.NotEqual(FrameType.Gone, AnswerTo(replica, tip.Incarnation, round - 16));
        }

        Assert.Equal(FrameType.Gone, AnswerTo(replica, replica.Tip(Slow).Incarnation, 1));
        _world.Pass(100);
        for (var seq = 80UL; seq > 0; seq--)
        {
            var read = replica.Host.TryRead(replica.Tip(Slow).Incarnation, seq, out _);
            Assert.Equal(read, AnswerTo(replica, replica.Tip(Slow).Incarnation, seq) != FrameType.Gone);
        }
    }

    [Fact]
    public void A_batch_that_is_damaged_is_not_said_to_be_held()
    {
        _world.StartAll(journalLimit: 1024 * 1024);
        for (var i = 0; i < 10; i++) Publish(8);
        var disk = _world.Replicas[0]!.Disk.Reopened();
        var damaged = AddressOf(
            disk, BroadcastRecord.Payload, body => ReplicaFrames.TryReadPayload(body, out var header) && header.Instance.Seq == 5);
        Damage(disk, damaged, 2000);
        _world.Kill(0);
        var replica = _world.Start(0, disk, journalLimit: 1024 * 1024);
        _world.Pass(1500);
        var incarnation = replica.Tip().Incarnation;
        Assert.False(replica.Host.TryRead(incarnation, 5, out _));
        Assert.True(replica.Host.TryRead(incarnation, 6, out _));
        Assert.Equal(FrameType.Gone, AnswerTo(replica, incarnation, 5));
        Assert.Equal(FrameType.Payload, AnswerTo(replica, incarnation, 6));
    }

    [Fact]
    public void Where_damage_took_the_batch_that_was_delivered_the_other_one_of_a_lying_source_is_not_taken_for_it()
    {
        _world.StartAll(journalLimit: 1024 * 1024);
        for (var i = 0; i < 4; i++) _world.Replicas[i]!.Take(HostWorld.Edge, _world.InitialFor(i, 1, i == 0 ? [1] : [2], incarnation: 9));
        for (var i = 0; i < 10; i++) Publish(8);
        var incarnation = _world.Replicas[0]!.Tip(9).Incarnation;
        Assert.True(_world.Replicas[0]!.Host.TryRead(incarnation, 1, out var delivered));
        Assert.Equal([2], delivered.Payload.ToArray());

        var disk = _world.Replicas[0]!.Disk.Reopened();
        var damaged = AddressOf(
            disk, BroadcastRecord.Payload,
            body => ReplicaFrames.TryReadPayload(body, out var header) && header.PayloadHash == Digest.Of([2]));
        Damage(disk, damaged, 20);
        _world.Kill(0);
        var replica = _world.Start(0, disk, journalLimit: 1024 * 1024);
        _world.Pass(1500);
        Assert.Equal(1UL, replica.Tip(9).Delivered);
        Assert.False(replica.Host.TryRead(incarnation, 1, out _));
        Assert.Equal(FrameType.Gone, AnswerTo(replica, incarnation, 1));
    }

    [Fact]
    public void A_page_that_is_damaged_hides_nothing_that_stands_before_it()
    {
        _world.StartAll(journalLimit: 1024 * 1024);
        for (var i = 0; i < 10; i++) Publish(8);
        var disk = _world.Replicas[0]!.Disk.Reopened();
        var damaged = AddressOf(disk, BroadcastRecord.Page, body => BroadcastRecords.ReadPage(body).First == 17);
        Damage(disk, damaged, 200);
        _world.Kill(0);
        var replica = _world.Start(0, disk, journalLimit: 1024 * 1024);
        _world.Pass(1500);
        foreach (var seq in new ulong[] { 1, 17, 33 }) Assert.Equal(FrameType.Payload, AnswerTo(replica, replica.Tip().Incarnation, seq));
    }

    [Fact]
    public void The_pages_of_a_long_journal_without_any_are_not_written_all_at_once()
    {
        const ulong Batches = 50_000;
        var journal = new Journal(new MemoryDisk(), 1024 * 1024 * 1024, 0, new());
        var address = journal.Append((byte)BroadcastRecord.Payload, new byte[300]);
        journal.OnSynced(journal.EndTurn());
        var store = new PayloadStore(journal, Interval, 0);
        var incarnation = new StreamIncarnation(new(5, StreamClass.Bulk), 7);
        for (ulong seq = 1; seq <= Batches; seq++)
            store.AddStored(new(1, incarnation.Stream, incarnation.Number, seq), Digest.Of([1]), address);
        store.OnRestored(incarnation, Batches);
        for (var before = 0L; before < journal.TotalBytes;)
        {
            before = journal.TotalBytes;
            store.WritePages();
            Assert.InRange(journal.TotalBytes - before, 0, 1100 * 1024);
            journal.OnSynced(journal.EndTurn());
            store.OnDurable();
        }

        Assert.InRange(journal.TotalBytes, (long)Batches * 44, (long)Batches * 50);
        for (ulong seq = 1; seq <= Batches; seq++) Assert.True(store.TryGetDigest(incarnation, seq, out _));
    }

    [Fact]
    public void A_page_waits_for_a_batch_that_a_snapshot_has_moved()
    {
        var journal = new Journal(new MemoryDisk { ForbidsUnsyncedReads = true }, 1024 * 1024, 0, new());
        var store = new PayloadStore(journal, Interval, 0);
        var last = new InstanceId(1, new(5, StreamClass.Bulk), 7, Interval);
        var batch = new EncodedBatch(new byte[BatchHeader.Length], new byte[100]);
        for (ulong seq = 1; seq <= Interval; seq++) store.Store(last with { Seq = seq }, Digest.Of([(byte)seq]), batch);
        Sync();
        store.Store(last, Digest.Of([Interval]), batch); // What a snapshot does with a batch that is not delivered.
        store.OnDelivered(last.Incarnation, Interval);
        for (var turn = 0; turn < 2; turn++)
        {
            store.WritePages();
            Assert.True(store.TryRead(last, Digest.Of([Interval]), out _)); // From memory until it is durable at its new place.
            Sync();
        }

        Assert.True(store.TryRead(last, Digest.Of([Interval]), out _));

        void Sync()
        {
            journal.OnSynced(journal.EndTurn());
            store.OnDurable();
        }
    }

    public void Dispose() => _world.Dispose();

    private void Publish(int count)
    {
        for (var i = 0; i < count; i++) _world.Source!.Publish(new string((char)('a' + i), 8000));
        _world.Pass(30);
    }

    /// <summary>Lets a peer ask for a batch; null when it is not answered.</summary>
    private FrameType? AnswerTo(ReplicaNode replica, StreamIncarnation incarnation, ulong seq)
    {
        var digest = replica.Host.TryRead(incarnation, seq, out var batch) ? Digest.Of(batch.Header.Span) : default;
        replica.Links.Sent.Clear();
        replica.Take(HostWorld.Core(1), ReplicaFrames.BuildFetch(new(1, incarnation.Stream, incarnation.Number, seq), digest));
        replica.Host.EndTurn(_world.Now);
        replica.AnswerDisk();
        var answers = replica.Links.Sent
            .Where(sent => sent.To == HostWorld.Core(1))
            .Select(sent => (FrameType)Frames.TypeOf(sent.Frame.Span))
            .ToList();
        replica.Links.Sent.Clear();
        return answers.Contains(FrameType.Payload) ? FrameType.Payload : answers.Contains(FrameType.Gone) ? FrameType.Gone : null;
    }

    /// <summary>Damages a record, and deletes the index as the first read of that record does.</summary>
    private static void Damage(HostDisk disk, RecordAddress record, int offset)
    {
        disk.Medium.Flip(LogFileFormat.FileName("journal", record.FileIndex), record.Offset + offset);
        foreach (var index in disk.Files.Except(disk.JournalFiles).ToList()) disk.Delete(index);
    }

    private static RecordAddress AddressOf(HostDisk disk, BroadcastRecord wanted, Func<byte[], bool> isIt)
    {
        var found = default(RecordAddress);
        RecordLog.Open(disk, "journal").Scan((address, kind, body) =>
        {
            if ((BroadcastRecord)kind == wanted && isIt(body.ToArray())) found = address;
        });
        return found;
    }
}
