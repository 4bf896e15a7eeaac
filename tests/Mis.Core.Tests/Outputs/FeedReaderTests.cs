using System.Buffers;
using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Core.Feeds;
using Massif.Reb.Protocol;
using Massif.Reb.Protocols.Broadcast;

namespace Massif.Mis.Core.Tests.Outputs;

public sealed class FeedReaderTests
{
    private const long Second = 1_000_000_000;
    private static readonly byte[] Batch = FakeReplica.Logins(0, 2);

    private readonly MemoryDisk _disk = new();

    [Fact]
    public void A_time_is_found_in_any_file_also_after_a_restart()
    {
        var feed = Open(_disk);
        Deliver(feed, 1, 30_000); // About four files.
        _disk.Sync(1);
        Assert.True(_disk.Files.Count > 2);
        foreach (var one in (Feed[])[feed, Restored(feed, _disk)])
        {
            var reader = ReaderOf(one);
            foreach (var second in new long[] { 1, 2, 777, 9_999, 10_000, 15_001, 29_999, 30_000 })
            {
                Assert.Equal(((ulong)second, false), reader.FindTime(second * Second));
                Assert.Equal(((ulong)second, false), reader.FindTime((second * Second) - 1));
                Assert.Equal(2 * (second - 1), reader.CountEvents((ulong)second));
            }

            Assert.Equal((30_001UL, false), reader.FindTime((30_000 * Second) + 1));
        }
    }

    [Fact]
    public void Entries_from_a_wrong_time_count_only_for_times_up_to_the_reset()
    {
        var feed = Open(_disk);
        Deliver(feed, 1, 1_000);
        Deliver(feed, 1_001, 20_000, ahead: 1_000_000);
        Deliver(feed, 20_001, 21_000);
        _disk.Sync(1);
        long[] seconds = [500, 5_000, 20_002, 21_001];
        Assert.Equal([500UL, 1_001, 20_002, 21_001], seconds.Select(second => ReaderOf(feed).FindTime(second * Second).Position));
    }

    [Fact]
    public async Task What_a_replica_skipped_with_the_state_of_others_is_one_gap_of_known_size()
    {
        var (ahead, feed) = (Open(new()), Open(_disk));
        Deliver(ahead, 1, 5_000);
        Deliver(feed, 1, 100);
        feed.Restore(Snapshot(ahead));
        var reader = ReaderOf(feed);
        Assert.Equal((5_001UL, true), await EndOfAsync(reader, 101));
        Deliver(feed, 5_001, 5_010);
        Assert.Equal((101UL, false), await EndOfAsync(reader, 90));
        Assert.Equal((5_001UL, true), await EndOfAsync(reader, 101));
        Assert.Equal(10, (await reader.ReadAsync(5_001, default)).Entries.Count);
        Assert.Equal(10_000, reader.CountEvents(5_001));
        Assert.Equal((5_001UL, true), reader.FindTime(300 * Second));
    }

    [Fact]
    public async Task A_gap_does_not_include_the_decisions_that_follow_it()
    {
        var ahead = Open(new());
        Deliver(ahead, 1, 100);
        var feed = Restored(ahead, _disk);
        feed.BeginCut(101 * Second);
        feed.Add(new PastDecision(0, default, default, "operator", DecisionKind.Domain, 1, default), null, DomainTenant.Default);
        feed.EndCut();
        Deliver(feed, 101, 101);
        Assert.Equal((101UL, true), await EndOfAsync(ReaderOf(feed), 1));
        Assert.Equal((103UL, false), await EndOfAsync(ReaderOf(feed), 101));
    }

    [Fact]
    public async Task One_part_has_a_limited_size()
    {
        var feed = Open(_disk);
        Deliver(feed, 1, 5_000);
        var part = await ReaderOf(feed).ReadAsync(1, default);
        Assert.Equal((65UL, 64), (part.Next, part.Entries.Count));
        Assert.Equal(1_001UL, (await ReaderOf(feed, content: OutputContent.Alarms).ReadAsync(1, default)).Next);
        Assert.Equal((1_001UL, true), await EndOfAsync(ReaderOf(feed, isHere: false), 1));
    }

    [Fact]
    public async Task Old_entries_are_read_from_disk_with_one_request_to_the_host_per_part()
    {
        var feed = Open(_disk);
        Deliver(feed, 1, 20_000); // More than the log keeps in memory.
        _disk.Sync(1);
        var requests = new List<int>();
        var reader = new FeedReader(feed, OutputContent.Events, tenant: 0, _ => FakeReplica.Stream, (batches, _) =>
        {
            requests.Add(batches.Count);
            Deliver(feed, feed.Head + 1, feed.Head + 10); // The host goes on in the meantime.
            return Task.FromResult(batches.Select(_ => (StoredBatch?)new(new(default, Batch))).ToArray());
        });

        var part = await reader.ReadAsync(100, default);

        Assert.Equal(Enumerable.Range(100, 64).Select(seq => (ulong)seq), part.Entries.Select(entry => entry.Batch!.Seq));
        Assert.Equal([64], requests);
    }

    [Fact]
    public async Task Who_waits_for_a_position_is_told_when_it_is_there()
    {
        var feed = Open(_disk);
        var waiting = feed.Growth.ReachAsync(2, default);
        Deliver(feed, 1, 1);
        Assert.False(waiting.IsCompleted);
        Deliver(feed, 2, 2);
        await waiting.WaitAsync(Wait.Hang);
        await feed.Growth.ReachAsync(1, default).WaitAsync(Wait.Hang);
    }

    private static Feed Open(MemoryDisk disk) => new(new(), disk, 64 * 1024 * 1024);

    private static Feed Restored(Feed feed, MemoryDisk disk)
    {
        var state = Snapshot(feed);
        disk.Sync(2);
        var again = Open(disk);
        again.Restore(state);
        return again;
    }

    private static byte[] Snapshot(Feed feed)
    {
        var state = new ArrayBufferWriter<byte>();
        feed.Snapshot(state);
        return state.WrittenSpan.ToArray();
    }

    private static FeedReader ReaderOf(Feed feed, bool isHere = true, OutputContent content = OutputContent.Events) => new(
        feed,
        content,
        tenant: 0,
        _ => FakeReplica.Stream,
        (batches, _) => Task.FromResult(batches.Select(_ => isHere ? new StoredBatch(new(default, Batch)) : null).ToArray()));

    private static async Task<(ulong Next, bool IsGap)> EndOfAsync(FeedReader reader, ulong position)
    {
        var part = await reader.ReadAsync(position, default);
        return (part.Next, part.IsGap);
    }

    /// <summary>Delivers one batch a second, each with two events.</summary>
    private static void Deliver(Feed feed, ulong first, ulong last, long ahead = 0)
    {
        for (var seq = first; seq <= last; seq++)
        {
            var instance = new InstanceId(1, new(4, StreamClass.Bulk), 7, seq);
            feed.BeginCut(((long)seq + ahead) * Second);
            feed.Apply(new(instance, 0, Batch.Length, Batch.Length, Digest.Of(Batch), 0, 0, default), Batch);
            feed.EndCut();
        }
    }
}
