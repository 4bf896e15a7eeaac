using Massif.Mis.Core.Feeds;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.Replicated.Feeds;

namespace Massif.Mis.Core.Tests.Outputs;

public sealed class FeedLogTests
{
    private readonly MemoryDisk _disk = new();

    [Fact]
    public void An_entry_is_found_by_its_position_also_after_a_restart()
    {
        var log = Open();
        Append(log, 1, 20_000);
        _disk.Sync(1);
        foreach (var reader in (FeedLog[])[log, Open()])
        {
            var cursor = new FeedCursor();
            for (ulong position = 1; position <= 20_000; position++) Assert.Equal(position, SeqAt(reader, position, cursor));
            Assert.Equal(7_777UL, SeqAt(reader, 7_777, new()));
            Assert.Null(reader.Find(20_001, cursor));
        }
    }

    [Fact]
    public void What_was_written_before_the_replica_went_back_does_not_count()
    {
        var log = Open();
        Append(log, 1, 1_000);
        _disk.Sync(1);
        log = Open();
        Append(log, 501, 700, shift: 10_000); // Another end, as after a restart of the domain by an operator.
        _disk.Sync(2);
        foreach (var reader in (FeedLog[])[log, Open()])
        {
            Assert.Equal(500UL, SeqAt(reader, 500, new()));
            Assert.Equal(10_501UL, SeqAt(reader, 501, new()));
            Assert.Equal(10_700UL, SeqAt(reader, 700, new()));
            Assert.Null(reader.Find(701, new()));
        }
    }

    [Fact]
    public void Records_that_wait_are_found_and_are_written_in_their_order()
    {
        var log = Open();
        Append(log, 1, 1);
        for (ulong position = 2; position <= 20; position++) log.Append(new(position, 0, [Entry(position)]), mayWait: true);
        _disk.Sync(1);
        Assert.Equal((20UL, 18UL), (SeqAt(log, 20, new()), Open().Next));

        Append(log, 101, 101); // In a new file.
        _disk.Sync(2);
        for (ulong position = 1; position <= 20; position++) Assert.Equal(position, SeqAt(Open(), position, new()));
    }

    [Fact]
    public void An_interrupted_replay_keeps_the_later_entries()
    {
        Append(Open(), 1, 100);
        _disk.Sync(1);
        Append(Open(), 1, 2);
        _disk.Sync(2);
        Assert.Equal(100UL, SeqAt(Open(), 100, new()));
    }

    [Fact]
    public void A_replica_that_took_its_state_from_others_has_a_hole()
    {
        var log = Open();
        Append(log, 1, 100);
        Append(log, 5_001, 5_100);
        Assert.Equal(100UL, SeqAt(log, 100, new()));
        Assert.Null(log.Find(101, new()));
        Assert.Null(log.Find(5_000, new()));
        Assert.Equal(5_001UL, SeqAt(log, 5_001, new()));
    }

    [Fact]
    public void A_search_in_a_hole_reads_nothing_that_is_not_durable()
    {
        Append(Open(), 1, 100);
        _disk.Sync(1);
        _disk.ForbidsUnsyncedReads = true;
        var log = Open();
        log.Note();
        Append(log, 5_001, 5_100);
        Assert.Null(log.Find(101, new()));
    }

    [Fact]
    public void After_a_power_cut_each_position_is_either_stored_or_in_a_hole()
    {
        var log = Open();
        Append(log, 1, 10);
        _disk.Sync(1);
        Append(log, 21, 30);
        Append(log, 41, 50);
        for (var seed = 0; seed < 200; seed++)
        {
            var disk = _disk.Crash(new(seed));
            log = new(disk, 64 * 1024 * 1024, () => default);
            if (seed % 2 == 0) Append(log, 36, 50); // It continues from another checkpoint.
            disk.Sync(2);
            foreach (var reader in (FeedLog[])[log, new(disk, 64 * 1024 * 1024, () => default)])
            {
                var holes = reader.FindHoles(50, default).ToList();
                for (ulong position = 1; position <= 50; position++)
                    Assert.Equal(reader.Find(position, new()) is null, holes.Exists(one => one.First <= position && position <= one.Last));
            }
        }
    }

    [Fact]
    public void The_oldest_entries_go_at_the_size_limit_and_the_memory_of_gateways_stays()
    {
        var gateways = new GatewayMemory();
        gateways.Set(3, 7, 42);
        var log = new FeedLog(_disk, 3 * 1024 * 1024, gateways.ToBytes);
        Append(log, 1, 60_000);
        Assert.InRange(log.Low, 2UL, 59_999UL);
        Assert.Null(log.Find(log.Low - 1, new()));
        Assert.Equal(log.Low, SeqAt(log, log.Low, new()));
        _disk.Sync(1);

        var restored = new GatewayMemory();
        restored.Restore(new FeedLog(_disk, 3 * 1024 * 1024, restored.ToBytes).Remembered.Span);
        Assert.Equal((7UL, 42UL, null), restored[3]);
    }

    private FeedLog Open() => new(_disk, 64 * 1024 * 1024, () => default);

    private static ulong? SeqAt(FeedLog log, ulong position, FeedCursor cursor) => log.Find(position, cursor)?[position].Head.Seq;

    private static void Append(FeedLog log, ulong first, ulong last, ulong shift = 0)
    {
        for (var position = first; position <= last;)
        {
            var count = Math.Min(last - position + 1, 1 + (position % 3));
            var entries = Enumerable.Range(0, (int)count).Select(i => Entry(position + (ulong)i + shift)).ToList();
            log.Append(new(position, 0, entries) { Previous = default(FeedLink) });
            position += count;
        }
    }

    private static FeedEntry Entry(ulong seq) =>
        new(new(OutputItemKind.Batch, 1, new(new(4, StreamClass.Bulk), 7), seq, 100, Digest.Of("x"u8)), 5, default);
}
