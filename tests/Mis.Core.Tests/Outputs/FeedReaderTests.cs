using System.Buffers;
using Massif.Contracts;
using Massif.Mis.Core.Outputs;
using Massif.Reb.Protocol;
using Massif.Storage.Tests;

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
    public void What_a_replica_skipped_with_the_state_of_others_is_one_gap_of_known_size()
    {
        var (ahead, feed) = (Open(new()), Open(_disk));
        Deliver(ahead, 1, 5_000);
        Deliver(feed, 1, 100);
        feed.Restore(Snapshot(ahead));
        var reader = ReaderOf(feed);
        Assert.Equal((5_001UL, true), (reader.Read(101).Next, reader.Read(101).IsGap));
        Deliver(feed, 5_001, 5_010);
        Assert.Equal((101UL, false), (reader.Read(90).Next, reader.Read(90).IsGap));
        Assert.Equal((5_001UL, true), (reader.Read(101).Next, reader.Read(101).IsGap));
        Assert.Equal(10, reader.Read(5_001).Entries.Count);
        Assert.Equal(10_000, reader.CountEvents(5_001));
        Assert.Equal((5_001UL, true), reader.FindTime(300 * Second));
    }

    [Fact]
    public void One_question_takes_the_host_a_limited_time()
    {
        var feed = Open(_disk);
        Deliver(feed, 1, 5_000);
        var part = ReaderOf(feed).Read(1);
        Assert.Equal((65UL, 64), (part.Next, part.Entries.Count));
        Assert.Equal(1_001UL, new FeedReader(feed, OutputContent.Alarms, _ => FakeReplica.Stream, (_, _) => null).Read(1).Next);
        Assert.Equal((1_001UL, true), (ReaderOf(feed, isHere: false).Read(1).Next, ReaderOf(feed, isHere: false).Read(1).IsGap));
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

    private static Feed Open(MemoryDisk disk) => new(disk, 64 * 1024 * 1024);

    private static Feed Restored(Feed feed, MemoryDisk disk)
    {
        var again = Open(disk);
        again.Restore(Snapshot(feed));
        return again;
    }

    private static byte[] Snapshot(Feed feed)
    {
        var state = new ArrayBufferWriter<byte>();
        feed.Snapshot(state);
        return state.WrittenSpan.ToArray();
    }

    private static FeedReader ReaderOf(Feed feed, bool isHere = true) =>
        new(feed, OutputContent.Events, _ => FakeReplica.Stream, (_, _) => isHere ? (ReadOnlyMemory<byte>?)Batch : null);

    /// <summary>Delivers one batch a second, each with two events.</summary>
    private static void Deliver(Feed feed, ulong first, ulong last)
    {
        for (var seq = first; seq <= last; seq++)
        {
            var instance = new InstanceId(1, new(4, StreamClass.Bulk), 7, seq);
            feed.BeginCut((long)seq * Second);
            feed.Apply(new(instance, 0, Batch.Length, Batch.Length, Digest.Of(Batch), 0, 0, default), Batch);
            feed.EndCut();
        }
    }
}
