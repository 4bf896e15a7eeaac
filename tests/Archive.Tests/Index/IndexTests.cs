using Massif.Archive.Blocks;
using Massif.Events.Terms;
using static Massif.Archive.Tests.IndexRig;

namespace Massif.Archive.Tests;

public sealed class IndexTests : IDisposable
{
    private static readonly TimeSpan ReviewInterval = TimeSpan.FromMinutes(10);

    private readonly TestArchive _archive = Create();

    public void Dispose() => _archive.Dispose();

    [Theory]
    [InlineData("MALLORY", 1)]
    [InlineData("allor", 1)]
    [InlineData("user.name:mallory", 1)]
    [InlineData("\"for mallory from\"", 1)]
    [InlineData("mal*evil.example", 1)]
    [InlineData("/mallory fr[aeiou]m/", 1)]
    [InlineData("203.0.113.9", 1)]
    [InlineData("source.ip:203.0.113.9", 1)]
    [InlineData("2001:db8::7", 1)]
    [InlineData("9f86d081884c7d65", 1)]
    [InlineData("6d081884", 1)]
    [InlineData("labels.trace:9f86d081884c7d65", 1)]
    [InlineData("labels.peer:2001:db8::7", 1)]
    [InlineData("mallory or 198.51.0.2", 2)]
    [InlineData("mallory and 198.51.0.2", 0)]
    [InlineData("nowhere", 0)]
    [InlineData("common", 3)]
    [InlineData("mall", 4)]
    [InlineData("not mallory", 4)]
    [InlineData("203.0.113.0/24", 4)]
    public void A_search_reads_only_the_blocks_that_have_its_rare_values(string where, int blocks)
    {
        _archive.AddBlock(
        [
            "<38>Nov 20 12:29:07 web sshd[7]: Failed password for mallory from 203.0.113.9 port 22 ssh2",
            """<14>Nov 20 12:30:00 web api: {"trace":"9f86d081884c7d65","peer":"2001:0DB8:0:0:0:0:0:7","site":"evil.example"}""",
        ]);
        _archive.AddNumbered(0, 3);
        _archive.BuildIndex();
        Assert.Equal(blocks, _archive.BlocksFor(where));
    }

    [Theory]
    [InlineData("12345678", 2)]
    [InlineData("01234567", 1)]
    [InlineData("x1234567", 1)]
    [InlineData("55443322", 1)]
    [InlineData("9988776655443", 1)]
    [InlineData("87654321", 0)]
    public void A_number_is_told_from_others_that_share_six_of_its_digits(string digits, int blocks)
    {
        string[] texts =
            ["order 012345678", "idx12345678y", "at 1799887766554433221", "99654321 99876543 99765432 ab654321 9965432199999"];
        foreach (var text in texts) _archive.AddBlock([$"<13>1 - web app - - - {text}"]);
        _archive.Open.Tidy(_archive.Now(), long.MaxValue);
        _archive.BuildIndex();
        Assert.Equal(blocks, _archive.BlocksFor(digits));
    }

    [Fact]
    public void Each_part_of_a_long_number_is_found_among_many()
    {
        var random = new Random(1);
        var numbers = Enumerable.Range(0, 1_000).Select(_ => random.GetString("0123456789", 19)).ToList();
        _archive.AddBlock([$"<13>1 - web app - - - {string.Join(' ', numbers)}"]);
        _archive.Open.Tidy(_archive.Now(), long.MaxValue);
        Assert.InRange(_archive.BuildIndex().Bytes, 1, 12 * numbers.Count);
        var parts = from length in Enumerable.Range(8, 12)
                    from start in Enumerable.Range(0, 20 - length)
                    select numbers[0].Substring(start, length);
        Assert.All(parts, part => Assert.Equal(1, _archive.BlocksFor(part)));
        Assert.Equal(0, _archive.BlocksFor("123456789012"));
    }

    [Fact]
    public void Files_are_merged_and_survive_a_restart_and_a_crash_during_the_merge()
    {
        _archive.AddNumbered(0, 15);
        _archive.BuildIndex();
        var inputs = _archive.IndexFiles().ToDictionary(path => path, File.ReadAllBytes);
        _archive.AddNumbered(15, 2);
        Assert.Equal(2, _archive.Open.Indexer.Status.UnindexedEvents);
        Assert.Equal(3, _archive.BlocksFor(Word(3)));
        var status = _archive.BuildIndex();
        Assert.Equal((2, 17, 0), (_archive.IndexFiles().Length, status.Events, status.UnindexedEvents));
        Assert.Equal(_archive.IndexFiles().Sum(path => new FileInfo(path).Length), status.Bytes);

        foreach (var (path, bytes) in inputs) File.WriteAllBytes(path, bytes);
        _archive.Reopen();
        Assert.All(Enumerable.Range(0, 17), number => Assert.Equal(1, _archive.BlocksFor(Word(number))));
        Assert.False(_archive.Open.Indexer.Step(long.MaxValue, defersWork: false, default));
        Assert.Equal((2, status), (_archive.IndexFiles().Length, _archive.Open.Indexer.Status));
    }

    [Fact]
    public void Two_levels_of_merges_keep_every_posting()
    {
        var (random, index, terms) = (new Random(1), new IndexDirectory(_archive.Directory), new List<uint[]>());
        for (var position = 1UL; position <= 273; position++)
        {
            var some = Enumerable.Range(0, random.Next(4) * 8).Select(_ => (uint)random.Next(1 << TermHash.Bits) >> random.Next(27));
            terms.Add([.. some.Concat(position % 2 == 0 ? [0, (1 << TermHash.Bits) - 1] : []).Distinct().Order()]);
            index.Add("", new(1, position, position, 0, 0, 0, 1, 1, 1, 0), terms[^1]);
            while (IndexMerge.Choose(index.Files, IndexMerge.LocalLevels) is [_, ..] files) index.Merge(files, null, default);
        }

        Assert.Equal([256, 16, 1], index.Files.Select(file => file.Blocks.Length));
        var expected = terms.Index().SelectMany(one => one.Item.Select(term => (term, one.Index)))
            .ToLookup(one => one.term, one => one.Index);
        foreach (var file in new IndexDirectory(_archive.Directory).Files)
        {
            using var reader = new PostingReader(file);
            foreach (var having in expected)
            {
                var found = reader.Find(having.Key).Cast<bool>().Index().Where(one => one.Item).Select(one => file.Blocks[one.Index].First);
                Assert.Equal(having.Select(number => (ulong)number + 1).Where(one => one >= file.First && one <= file.Last), found);
            }
        }
    }

    [Fact]
    public void No_altered_byte_of_a_file_hides_an_event()
    {
        _archive.AddNumbered(0, 1);
        _archive.BuildIndex();
        var (path, question) = (_archive.IndexFiles()[0], _archive.All(Word(0)));
        var intact = File.ReadAllBytes(path);
        for (var at = 0; at < intact.Length; at++)
        {
            byte[] altered = [.. intact];
            altered[at] ^= (byte)(1 << (at % 8));
            foreach (var bytes in new[] { intact[..at], altered })
            {
                File.WriteAllBytes(path, bytes);
                var index = new IndexDirectory(_archive.Directory);
                Assert.NotEqual(true, IndexLookup.For(index, question, default)?.TrySkip(_archive.Open.Blocks[0]));
                Assert.True(index.DamagedFiles == 1 || index.Files[0].IsDamaged, $"byte {at}");
            }
        }
    }

    [Theory]
    [InlineData("altered", true)]
    [InlineData("altered", false)]
    [InlineData("missing", true)]
    [InlineData("unreadable", true)]
    [InlineData("unreadable", false)]
    public void A_bad_file_is_ignored_counted_and_rebuilt(string fault, bool isFoundBySearch)
    {
        _archive.AddNumbered(0, 3);
        _archive.BuildIndex();
        var path = _archive.IndexFiles()[1];
        if (fault == "altered") File.WriteAllBytes(path, [.. File.ReadAllBytes(path).Select((one, at) => (byte)(at == 60 ? ~one : one))]);
        else File.Delete(path);
        if (fault == "unreadable") Directory.CreateDirectory(path); // It cannot be deleted as a file either.
        if (isFoundBySearch) _archive.AssertFindsOnce(Word(1));
        else _archive.AddNumbered(3, 13);

        var status = _archive.BuildIndex();
        Assert.Equal((1, 0, null), (status.DamagedFiles, status.UnindexedEvents, status.Error));
        Assert.Equal(0, _archive.BlocksFor("nowhere"));
        _archive.AssertFindsOnce(Word(1));
    }

    [Fact]
    public void A_file_that_cannot_be_opened_for_a_while_is_kept_and_holds_up_no_new_block()
    {
        _archive.AddNumbered(0, 3);
        _archive.BuildIndex();
        using (File.OpenHandle(_archive.IndexFiles()[1], FileMode.Open, FileAccess.ReadWrite, FileShare.None))
        {
            Assert.Equal(1, _archive.BlocksFor("nowhere"));
            _archive.AddNumbered(3, 15);
            var status = _archive.BuildIndex();
            Assert.Equal((0, 1, 0), (status.DamagedFiles, status.FailedSteps, status.UnindexedEvents));
        }

        Assert.Equal(0, _archive.BlocksFor("nowhere"));
    }

    [Fact]
    public void An_index_that_cannot_be_written_is_reported_and_built_later()
    {
        _archive.AddNumbered(0, 2);
        File.WriteAllText(Path.Combine(_archive.Directory, "index"), "");
        var status = _archive.BuildIndex();
        Assert.Equal((1, 2), (status.FailedSteps, status.UnindexedEvents));
        Assert.Contains("index", status.Error, StringComparison.Ordinal);
        _archive.AssertFindsOnce(Word(1));

        File.Delete(Path.Combine(_archive.Directory, "index"));
        _archive.Time.Pass(2 * ReviewInterval);
        Assert.Equal((0, null), (_archive.BuildIndex().UnindexedEvents, _archive.BuildIndex().Error));
    }

    [Fact]
    public void A_damaged_block_holds_up_no_other_and_is_indexed_once_it_is_intact()
    {
        _archive.AddNumbered(0, 3);
        var block = _archive.Open.Blocks[1];
        FlipLastByte();
        var status = _archive.BuildIndex();
        Assert.Equal((1, 1), (status.UnreadableBlocks, status.UnindexedEvents));
        Assert.Equal(1, _archive.BlocksFor("nowhere"));

        FlipLastByte();
        _archive.Time.Pass(ReviewInterval);
        Assert.Equal(0, _archive.BuildIndex().UnindexedEvents);

        void FlipLastByte()
        {
            using var file = File.OpenHandle(block.File.Path, FileMode.Open, FileAccess.Write, FileShare.ReadWrite | FileShare.Delete);
            var last = block.Offset + block.Head.TotalLength - 1;
            RandomAccess.Write(file, [(byte)~block.File.Read(last, 1)[0]], last);
        }
    }

    [Fact]
    public void A_block_that_replaces_another_at_its_position_is_not_excluded()
    {
        _archive.AddNumbered(0, 2);
        _archive.BuildIndex();
        _archive.Open.Rewind(epoch: 2, position: 1);
        _archive.Open.Add(new(2, _archive.Ordered, "edge1", 7, 2, Samples.Packed(_archive.Ordered, $"<13>1 - web app - - - {Word(9)}")));
        _archive.Open.Commit(3);
        _archive.Open.Tidy(_archive.Now(), long.MaxValue);
        _archive.AssertFindsOnce(Word(9));

        _archive.Time.Pass(ReviewInterval);
        Assert.Equal((2, 2), (_archive.BuildIndex().Events, _archive.IndexFiles().Length));
        Assert.Equal((1, 0), (_archive.BlocksFor(Word(9)), _archive.BlocksFor(Word(1))));
    }

    [Fact]
    public void Terms_expire_with_their_events()
    {
        _archive.ReopenWith(options => options with { PackedFileBytes = 1 });
        _archive.AddNumbered(0, 16);
        var whole = _archive.BuildIndex().Bytes;
        _archive.Open.Tidy(_archive.Now(), _archive.Open.Range.Bytes - 1);
        Assert.Equal((15, whole), (_archive.BuildIndex().Events, _archive.BuildIndex().Bytes));

        _archive.Time.Pass(TimeSpan.FromHours(1));
        Assert.InRange(_archive.BuildIndex().Bytes, 1, whole - 1);
        Assert.Equal(15, Assert.Single(_archive.Open.Indexer.Index.Files).Blocks.Length);
        Assert.All(Enumerable.Range(1, 15), number => _archive.AssertFindsOnce(Word(number)));

        _archive.Open.Tidy(_archive.Now(), 0);
        Assert.Equal((0, 0), (_archive.BuildIndex().Bytes, _archive.IndexFiles().Length));
    }

    [Fact]
    public void At_its_limit_and_on_a_full_disk_it_gives_up_the_oldest_blocks()
    {
        _archive.AddNumbered(0, 8);
        var whole = _archive.BuildIndex().Bytes;
        var status = _archive.BuildIndex(limitBytes: whole);
        Assert.InRange(status.Bytes, whole / 4, whole / 2);
        Assert.Equal(status.UnindexedEvents + 1, _archive.BlocksFor(Word(7)));
        _archive.AssertFindsOnce(Word(0));

        _archive.FreeBytes = 100 << 20;
        Assert.False(_archive.Open.Indexer.Step(long.MaxValue, defersWork: true, default));
        Assert.Empty(_archive.IndexFiles());

        _archive.FreeBytes = 1 << 30;
        _archive.Time.Pass(ReviewInterval);
        Assert.Equal(whole, _archive.BuildIndex().Bytes);
    }

    [Theory]
    [InlineData("ghijklmnopqrstuvwxyz", 7, 60_000)]
    [InlineData("0123456789abcdef", 3_000, 1_200)]
    public void A_block_with_too_many_unique_words_is_scanned_for_them_and_keeps_its_other_terms(string alphabet, int length, int count)
    {
        var random = new Random(1);
        var words = Enumerable.Range(0, count).Select(_ => random.GetString(alphabet, length)).ToList();
        _archive.ReopenWith(options => options with { FileBytes = long.MaxValue });
        foreach (var lines in words.Chunk(30_000 / length).Select(some => $"192.0.2.1 {string.Join(' ', some)}").Chunk(16))
            _archive.AddBlock(lines);
        _archive.Open.Tidy(_archive.Now().AddDays(5), long.MaxValue);
        Assert.InRange(_archive.BuildIndex().Bytes, 1, 1_000);
        Assert.Equal(1, _archive.BlocksFor(words[^1][..Math.Min(length, 16)]));
        Assert.Equal((1, 0), (_archive.BlocksFor("192.0.2.1"), _archive.BlocksFor("192.0.2.2")));
    }

    [Fact]
    public void The_largest_index_of_a_block_has_less_than_one_and_a_half_mebibytes()
    {
        var (random, index, term) = (new Random(1), new IndexDirectory(_archive.Directory), 0u);
        var step = (1 << TermHash.Bits) / TermCollector.MaxTerms;
        uint[] terms = [.. Enumerable.Range(0, TermCollector.MaxTerms).Select(_ => (term += (uint)step) - (uint)random.Next(1, step))];
        index.Add("", new BlockHead(1, 1, 1, 0, 0, 0, 1, 1, 1, 0), terms);
        Assert.InRange(index.Bytes, 1 << 20, 3 << 19);
    }

    [Fact]
    public void Blocks_on_members_are_indexed_by_the_core_and_not_sent_to_them_for_a_scan()
    {
        using var members = new FakeMembers();
        _archive.Reopen(members);
        _archive.AddNumbered(0, 4);
        for (var rounds = 0; _archive.Open.Backlog > 0; rounds++)
        {
            Assert.True(rounds < 100);
            _archive.Open.Exchange(_archive.Now());
            while (members.InFlight > 0) members.Deliver();
        }

        Assert.Equal(_archive.Open.Range.Bytes, _archive.Open.Range.MemberBytes);
        Assert.Equal(4, _archive.BuildIndex().Events);
        _archive.AssertFindsOnce(Word(2));
        Assert.Equal(1, members.Scans);
    }
}
