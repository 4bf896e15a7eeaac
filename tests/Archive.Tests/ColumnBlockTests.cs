using System.Text;
using Massif.Archive.Blocks;
using Massif.Archive.Search;
using Massif.Events;

namespace Massif.Archive.Tests;

/// <summary>Packed blocks at feature level 2, with batches that are kept as they came, encoded again, or stored without columns.</summary>
public sealed class ColumnBlockTests(ColumnBlockTests.Mixed mixed) : IClassFixture<ColumnBlockTests.Mixed>
{
    private static readonly DateTimeOffset Later = DateTimeOffset.UnixEpoch.AddTicks(TestArchive.Received / 100).AddDays(4);

    [Theory]
    [InlineData("user.name == user17")]
    [InlineData("user.name in (user17, user170, nobody) and event.outcome == failure")]
    [InlineData("event.original like \"*USER17 FROM*\"")]
    [InlineData("message contains \"er17 from 192.0\"")]
    [InlineData("message contains password")]
    [InlineData("message contains shipped")]
    [InlineData("message contains \" \"")]
    [InlineData("message starts_with \"order 1\"")]
    [InlineData("not message contains user1")]
    [InlineData("source.ip == 192.0.2.17")]
    [InlineData("source.ip in (192.0.2.17, 2001:db8::17)")]
    [InlineData("source.ip == 192.0.2.17 or message contains paid")]
    [InlineData("source.port < 1100")]
    [InlineData("host.name == host7")]
    [InlineData("host.name == host7 and process.name == shop and message contains 12")]
    [InlineData("massif.channel == payments and user.name starts_with user2")]
    [InlineData("message contains wwwide")]
    [InlineData("host.name == widehost")]
    public void Events_counts_and_values_equal_those_of_the_batches(string where)
    {
        var (archive, expected) = (mixed.Archive, mixed.Archive.Expected(where));
        var all = archive.All(where);
        Assert.NotEmpty(expected);
        Assert.Equal(expected, archive.Events(all));
        Assert.Equal(expected.AsEnumerable().Reverse(), archive.Events(all with { NewestFirst = true }));
        Assert.Equal($"{{\"count\":{expected.Count}}}", archive.Ask(all with { Result = SearchResult.Count }));
        SearchQuestion[] questions =
        [
            all with { Result = SearchResult.Times, Step = 86_400_000_000_000 },
            all with { Result = SearchResult.Count, First = 2, Last = 6 },
            all with { Result = SearchResult.Count, Since = TestArchive.Received + 1 },
            .. new[] { EventField.Host, EventField.App, EventField.Action, EventField.UserName }
                .Select(field => all with { Result = SearchResult.Values, Field = field }),
        ];
        Assert.Equal(questions.Select(question => mixed.Unpacked.Ask(question)), questions.Select(question => archive.Ask(question)));
    }

    [Fact]
    public void Large_batches_are_kept_as_they_came_and_all_batches_are_restored()
    {
        var block = Assert.Single(mixed.Archive.Open.Blocks);
        var batches = new ColumnBody(block.ReadBody(new byte[block.ContentLength]), block.Head.UnpackedLength).Batches;
        Assert.Equal(new BatchPacker().Pack(mixed.Batches[0], allowsColumns: true), batches[0].Chunk!.Encoded.Span);
        Assert.Same(batches[1].Chunk, batches[3].Chunk);
        Assert.Null(batches[2].Chunk);
        Assert.Equal(mixed.Batches, block.ReadBatches().Select(placed => placed.Batch.Bytes.ToArray()));
    }

    [Theory]
    [InlineData("message contains password", 0)]
    [InlineData("user.name == user17", 100)]
    [InlineData("source.ip == 192.0.2.17", 20)]
    public void A_count_restores_few_events(string where, int most)
    {
        var block = mixed.Archive.Open.Blocks[0];
        var condition = mixed.Archive.All(where).Where!;
        var filter = new ChunkFilter(condition.Translate(new KindTestMaker()), condition.Translate(new ChanceMaker()));
        var chunk = new ColumnBody(block.ReadBody(new byte[block.ContentLength]), block.Head.UnpackedLength).Batches[0].Chunk!;
        var restored = filter.Select(chunk, (ColumnIndex)block.ReadIndex()!, (in _) => true)?.Cast<bool>().Count(row => row) ?? 0;
        Assert.InRange(restored, Math.Sign(most), most);
    }

    [Fact]
    public void The_index_excludes_the_chunks_without_a_value()
    {
        using var archive = new TestArchive(level: 2);
        foreach (var user in (string[])["alice", "bob", "carol"])
        {
            var lines = Enumerable.Range(0, 1_500).Select(i =>
                $"<38>Nov 20 12:00:01 host1 sshd[{i * 7_919 % 65_536}]: Failed password for {user} from 192.0.2.1 port {i * 37} ssh2");
            archive.Add(Samples.Batch(TestArchive.Received, lines.Select(Encoding.UTF8.GetBytes)));
        }

        archive.Open.Commit(4);
        archive.Open.Tidy(Later, long.MaxValue);
        var index = (ColumnIndex)archive.Open.Blocks[0].ReadIndex()!;
        Assert.Equal([1], Enumerable.Range(0, 3).Where(chunk => index.OfChunk(chunk).MayHave(EventField.UserName, "bob"u8)));
        Assert.True(index.OfChunk(2).MayHave(EventField.Host, "host1"u8));
    }

    [Fact]
    public void Blocks_of_level_1_stay_searchable_beside_those_of_level_2()
    {
        using var archive = new TestArchive(level: 1);
        foreach (var level in (int[])[1, 2])
        {
            archive.ReopenAt(level);
            archive.Add(Mixed.Batch(new(level), 400, 0));
            archive.Open.Commit(archive.Open.Next + 1);
            archive.Open.Tidy(Later, long.MaxValue);
        }

        archive.Reopen();
        Assert.Equal([BlockHead.ArrangedVersion, BlockHead.ColumnVersion], archive.Open.Blocks.Select(block => block.Head.Version));
        Assert.Equal(archive.Expected("message contains user1"), archive.Events(archive.All("message contains user1")));
    }

    [Theory]
    [InlineData(1, false)]
    [InlineData(2, true)]
    public void An_unreadable_columnar_batch_has_no_events_before_or_after_packing(int level, bool isDamaged)
    {
        using var archive = new TestArchive(level);
        var batch = Mixed.Batch(new(1), 400, 0);
        var packed = new BatchPacker().Pack(batch, allowsColumns: true).ToArray();
        archive.Open.Add(new(1, TestArchive.Received, "edge1", 7, 1, new(packed, batch.Length + (isDamaged ? 1 : 0))));
        archive.Open.Commit(2);
        var count = archive.All("message contains user") with { Result = SearchResult.Count };
        Assert.Equal("{\"count\":0}", archive.Ask(count));
        archive.Open.Tidy(Later, long.MaxValue);
        Assert.Equal("{\"count\":0}", archive.Ask(count));
        Assert.Equal(packed, Assert.Single(archive.Open.Blocks[0].ReadBatches()).Batch.Bytes.ToArray());
    }

    [Fact]
    public void Batches_that_compress_extremely_well_do_not_make_huge_blocks()
    {
        using var archive = new TestArchive(level: 2);
        var batch = Samples.Batch(TestArchive.Received, Enumerable.Repeat(Enumerable.Repeat((byte)'x', 100_000).ToArray(), 5));
        for (var i = 0; i < 60; i++) archive.Add(batch);
        archive.Open.Commit(61);
        archive.Open.Tidy(Later, long.MaxValue);
        Assert.Equal(300, archive.Open.Range.Events);
        Assert.All(archive.Open.Blocks, block => Assert.InRange(block.Head.UnpackedLength, 1, 2 * BlockBuilder.BytesMax));
    }

    [Fact]
    public void A_damaged_index_is_an_error_and_hides_no_event()
    {
        using var archive = new TestArchive(level: 2);
        archive.Add(Mixed.Batch(new(1), 400, 0));
        archive.Open.Commit(2);
        archive.Open.Tidy(Later, long.MaxValue);
        using (var file = new FileStream(archive.Files.Single(), FileMode.Open, FileAccess.Write, FileShare.ReadWrite | FileShare.Delete))
        {
            file.Position = BlockHead.Length + ColumnIndex.HeadBytes;
            file.Write(new byte[512]);
        }

        Assert.Throws<IOException>(() => archive.Events(archive.All("user.name == user17")));
    }

    /// <summary>The same batches in a packed block, and in blocks that are not packed.</summary>
    public sealed class Mixed : IDisposable
    {
        public Mixed()
        {
            var random = new Random(1);
            var wide = $"<13>Nov 20 12:00:09 widehost app: {new string('w', 70_000)}ide";
            Batches =
            [
                Batch(random, 1_500, 0), Batch(random, 40, 0), Samples.Batch(TestArchive.Received, [Encoding.UTF8.GetBytes(wide)]),
                Batch(random, 130, 0), new BatchBuilder().Build(), Batch(random, 1_200, 1), Batch(random, 3, 1),
            ];
            foreach (var archive in new[] { Archive, Unpacked })
            {
                Batches.ForEach(archive.Add);
                archive.Open.Commit((ulong)Batches.Count + 1);
            }

            Archive.Open.Tidy(Later, long.MaxValue);
        }

        public List<byte[]> Batches { get; }

        internal TestArchive Archive { get; } = new(level: 2);

        internal TestArchive Unpacked { get; } = new(level: 2);

        public static byte[] Batch(Random random, int events, long delay) => Samples.Batch(
            TestArchive.Received + delay,
            Enumerable.Range(0, events).Select(_ => $"<38>Nov 20 12:00:01 host{random.Next(9)} " + random.Next(4) switch
            {
                0 => $"sshd[{random.Next(999)}]: Failed password for user{random.Next(200)} from 192.0.2.{random.Next(40)} port "
                    + $"{random.Next(1_024, 2_000)} ssh2",
                1 => $"sshd[7]: Accepted password for user{random.Next(200)} from 2001:db8::{random.Next(40)} port 22 ssh2",
                _ => $"shop: order {random.Next()} {(random.Next(2) == 0 ? "paid" : "shipped")} by user{random.Next(200)}",
            }).Select(Encoding.UTF8.GetBytes));

        public void Dispose()
        {
            Archive.Dispose();
            Unpacked.Dispose();
        }
    }
}
