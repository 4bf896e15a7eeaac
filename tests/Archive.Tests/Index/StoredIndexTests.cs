using Massif.Archive.Blocks;
using Massif.Events.Terms;
using static Massif.Archive.Tests.IndexRig;

namespace Massif.Archive.Tests;

/// <summary>48 segments whose index takes more than the disk allows.</summary>
public sealed class StoredIndexTests : IDisposable
{
    private const int Segments = 48, WordsPerSegment = 200;
    private const long LimitBytes = 128 * 1024; // The index may take half of it.

    private static readonly TimeSpan ReviewInterval = TimeSpan.FromMinutes(10);

    private readonly MemoryStore _store = new();
    private readonly TestArchive _archive = Create();

    public StoredIndexTests()
    {
        _archive.ReopenWith(options => options with { Cold = OptionsOf("core1") with { ObjectBytes = 20_000 } });
        Add(0, Segments);
    }

    private ColdTier Cold => _archive.Open.Cold!;

    private List<string> IndexObjects => [.. _store.Objects.Keys.Where(IndexStore.IsName).Order(StringComparer.Ordinal)];

    public void Dispose() => _archive.Dispose();

    [Fact]
    public async Task All_cold_events_are_indexed_and_a_search_reads_a_few_pages()
    {
        Offload();
        var status = _archive.BuildIndex(LimitBytes);
        Assert.Equal((0, null), (status.UnindexedEvents, status.Error));
        Assert.InRange(status.Bytes, 1, LimitBytes / 4);
        Assert.Equal(IndexObjects.Sum(name => _store.Objects[name].Length), status.ColdBytes);
        Assert.InRange(status.ColdFiles, 2, 3);

        _archive.Reopen();
        Assert.Equal(0, _archive.BlocksFor("192.0.2.1"));
        var requests = Cold.Status.Requests;
        Assert.InRange(requests, status.ColdFiles, 2 * status.ColdFiles);
        Assert.Equal((0, requests), (_archive.BlocksFor("192.0.2.1"), Cold.Status.Requests)); // Like a second slice.
        AssertEachIsInOneBlock(0, Segments);

        var found = await new ColdInventory(OptionsOf("")).ScanAsync(default).ToListAsync();
        Assert.Equal(Cold.Status.Objects, found.Count);
    }

    [Theory]
    [InlineData("missing")]
    [InlineData("short")]
    [InlineData("altered")]
    [InlineData("swapped")]
    public void A_bad_object_changes_no_result_and_is_rebuilt(string fault)
    {
        Offload();
        _archive.BuildIndex(LimitBytes);
        var (name, other) = (IndexObjects[0], _store.Objects[IndexObjects[1]]);
        var intact = _store.Objects[name];
        if (fault == "missing") _store.Objects.TryRemove(name, out _);
        if (fault == "short") _store.Objects[name] = intact[..100];
        if (fault == "altered") intact[50] ^= 1;
        if (fault == "swapped") _store.Objects[name] = [.. other, .. other];
        Assert.Equal(16, _archive.BlocksFor("nowhere"));
        Assert.All(Enumerable.Range(0, Segments), number => _archive.AssertFindsOnce(WordOf(number)));

        var status = _archive.BuildIndex(LimitBytes);
        Assert.Equal((1, 0, null), (status.DamagedFiles, status.UnindexedEvents, status.Error));
        Assert.DoesNotContain(name, IndexObjects);
        AssertEachIsInOneBlock(0, Segments);
    }

    [Fact]
    public void Local_events_are_found_while_the_store_is_down_and_their_index_survives_that()
    {
        var before = _archive.BuildIndex(LimitBytes);
        _store.IsDown = true;
        Assert.All(Enumerable.Range(0, Segments), number => _archive.AssertFindsOnce(WordOf(number)));
        Assert.InRange(_archive.BlocksFor("nowhere"), 32, Segments);

        _store.IsDown = false;
        var after = _archive.BuildIndex(LimitBytes);
        Assert.Equal((0, before.ColdBytes), (after.DamagedFiles, after.ColdBytes));
        AssertEachIsInOneBlock(0, Segments);
    }

    [Fact]
    public void A_disabled_KMS_key_does_not_cost_the_index()
    {
        _archive.BuildIndex(LimitBytes);
        _store.BeforeRead = () => throw new ColdStoreException("its key is disabled") { IsLost = true, IsWithheld = true };
        Assert.InRange(_archive.BlocksFor("nowhere"), 32, Segments);
        _store.BeforeRead = () => Task.CompletedTask;
        Assert.Equal((0, 0), (_archive.BlocksFor("nowhere"), _archive.BuildIndex(LimitBytes).DamagedFiles));
    }

    [Fact]
    public void A_few_expired_blocks_never_cause_a_rewrite_in_the_store()
    {
        _archive.BuildIndex(LimitBytes);
        var index = _archive.Open.Indexer.Index;
        var file = index.Files.First(file => file.Stored is not null);
        file.SetExpired([.. file.Blocks[..3].Select(block => block.Key)], _archive.Time.GetTimestamp());
        PassDays(2);
        Assert.False(new IndexExpiry(index, _archive.Time).IsDue(file));
    }

    [Fact]
    public void Other_leftovers_than_the_replaced_objects_wait_for_the_next_sweep()
    {
        _archive.BuildIndex(LimitBytes);
        var leftover = new IndexStore(new(OptionsOf("core1"))).BeginUpload(_archive.Now(), default).Pages.NameAt(0);
        _store.Objects[leftover] = [1];
        var before = IndexObjects.Count;
        Add(Segments, 32);
        _archive.BuildIndex(LimitBytes);
        Assert.True(IndexObjects.Count > before);
        Assert.Contains(leftover, IndexObjects);

        PassDays(1);
        _archive.BuildIndex(LimitBytes);
        Assert.DoesNotContain(leftover, IndexObjects);
    }

    [Fact]
    public void Without_the_store_the_index_keeps_its_limit_and_is_completed_later()
    {
        _store.IsDown = true;
        var status = _archive.BuildIndex(LimitBytes);
        Assert.Contains("the store is down", status.Error, StringComparison.Ordinal);
        Assert.InRange(status.Bytes, 1, LimitBytes / 2);
        Assert.InRange(status.UnindexedEvents, 1, Segments - 1);

        _store.IsDown = false;
        for (var reviews = 0; _archive.BuildIndex(LimitBytes).UnindexedEvents > 0; reviews++)
        {
            Assert.True(reviews < 3);
            _archive.Time.Pass(ReviewInterval);
        }

        AssertEachIsInOneBlock(0, Segments);
    }

    [Fact]
    public void A_full_disk_does_not_cost_the_files_in_the_store()
    {
        var before = _archive.BuildIndex(LimitBytes);
        _archive.FreeBytes = 100 << 20;
        Assert.Equal(before.ColdBytes, _archive.BuildIndex(LimitBytes).ColdBytes);
        Assert.Equal((0, 0), (_archive.BuildIndex(limitBytes: 100).Bytes, _archive.BuildIndex(limitBytes: 100).ColdBytes));
    }

    [Fact]
    public void Terms_in_the_store_expire_with_their_events()
    {
        Offload();
        _archive.BuildIndex(LimitBytes);
        PassDays(20);
        Add(Segments, 2);
        Offload();
        _archive.BuildIndex(LimitBytes);
        PassDays(20);
        Add(Segments + 2, 1);
        while (Cold.Step(_archive.Now(), default)) continue;
        Assert.Equal((3, 3), (_archive.Open.Range.Events, _archive.BuildIndex(LimitBytes).Events));
        Assert.Empty(IndexObjects);
    }

    [Fact]
    public void A_file_in_the_store_is_rewritten_without_its_expired_blocks()
    {
        var (index, expired) = (_archive.Open.Indexer.Index, _archive.BuildIndex(LimitBytes).ColdBytes);
        var file = index.Files.First(file => file.Stored is not null);
        file.SetExpired([.. file.Blocks[..4].Select(block => block.Key)], _archive.Time.GetTimestamp());
        Assert.True(_archive.Open.Indexer.Step(LimitBytes, defersWork: false, default));
        Assert.Equal(file.Blocks[4..], index.Files.Single(other => other.Last == file.Last && other.Stored is not null).Blocks);
        Assert.InRange(_archive.Open.Indexer.Status.ColdBytes, 1, expired - 1);
        Assert.True(_archive.Open.Indexer.Step(LimitBytes, defersWork: false, default));
        Assert.DoesNotContain(file.Stored!.NameAt(0), IndexObjects);
    }

    [Fact]
    public async Task A_renewed_core_deletes_its_old_objects_and_those_of_another_core_only_after_their_events()
    {
        _archive.BuildIndex(LimitBytes);
        var old = IndexObjects;
        Directory.Delete(Path.Combine(_archive.Directory, "index"), recursive: true);
        _archive.Reopen();
        _archive.BuildIndex(LimitBytes);
        var renewed = IndexObjects;
        Assert.Empty(renewed.Intersect(old));

        Directory.Delete(Path.Combine(_archive.Directory, "index"), recursive: true);
        _archive.ReopenWith(options => options with { Cold = OptionsOf("core2") });
        _archive.BuildIndex(LimitBytes);
        Assert.Equal(renewed, IndexObjects.Intersect(renewed));

        _archive.Open.Cutoff(_archive.Now(), days: 30); // Time before the expiry clock's first reading counts as downtime.
        PassDays(40);
        _archive.BuildIndex(LimitBytes);
        Assert.Equal(renewed, IndexObjects.Intersect(renewed)); // The clock alone proves nothing.
        Add(Segments, 1);
        PassDays(1);
        _archive.BuildIndex(LimitBytes);
        Assert.Equal(renewed, IndexObjects.Intersect(renewed)); // What the other cores need is unknown.

        await SweepAsync(otherDays: 90);
        Assert.Equal(renewed, IndexObjects.Intersect(renewed));
        await SweepAsync(otherDays: 30);
        Assert.Empty(IndexObjects.Intersect(renewed));

        async Task SweepAsync(int otherDays)
        {
            var needs = new Dictionary<string, DateTimeOffset> { [""] = _archive.Now().AddDays(-otherDays) };
            await Cold.SweepAsync([needs], _archive.Now(), default);
            PassDays(1);
            _archive.BuildIndex(LimitBytes);
        }
    }

    [Fact]
    public void Merges_in_the_store_keep_every_posting()
    {
        const int Blocks = 6, Terms = 20_000, Step = (1 << TermHash.Bits) / Terms;
        var store = new IndexStore(new(OptionsOf("core1")));
        var index = new IndexDirectory(_archive.Directory, store);
        for (var block = 0; block < Blocks; block++)
        {
            var head = new BlockHead(1, (ulong)block + 1, (ulong)block + 1, 0, 0, 0, 1, 1, 1, 0);
            index.Add("", head, Enumerable.Range(0, Terms).Select(number => TermOf(number, block)).ToArray());
            index.Merge([index.Files[^1]], store.BeginUpload(_archive.Now(), default), default);
        }

        index.Merge(index.Files, store.BeginUpload(_archive.Now(), default), default);
        var merged = Assert.Single(new IndexDirectory(_archive.Directory).Files);
        using var reader = new PostingReader(merged, store.ReadInOrder(merged.Stored!, default));
        var wrong = 0;
        for (var at = 0; at < Blocks * Terms; at++)
        {
            var (number, block) = Math.DivRem(at, Blocks);
            if (!reader.TryRead(out var posting) || posting != ((long)TermOf(number, block) * Blocks) + block) wrong++;
        }

        Assert.Equal((0, false), (wrong, reader.TryRead(out _)));

        static uint TermOf(int number, int block) => (uint)((number * Step) + (block * (1 + (number % 17))));
    }

    [Fact]
    public void A_page_can_span_two_objects_and_is_valid_only_in_its_place()
    {
        var (store, random) = (new IndexStore(new(OptionsOf("core1"))), new Random(1));
        var pages = Enumerable.Range(0, 13).Select(_ => new byte[700_000]).ToList();
        pages.ForEach(random.NextBytes);
        var upload = store.BeginUpload(_archive.Now(), default);
        foreach (var (number, page) in pages.Index()) upload.Write(number, page);
        upload.Flush();
        Assert.Equal(2, IndexObjects.Count);

        var fetch = store.ReadInOrder(upload.Pages, default);
        foreach (var (number, page) in pages.Index())
        {
            var (length, plain) = (page.Length + StoredPages.TagBytes, new byte[page.Length]);
            var stored = fetch((long)number * length, length).Span;
            Assert.False(upload.Pages.TryDecrypt(number + 1, stored, plain));
            Assert.True(upload.Pages.TryDecrypt(number, stored, plain) && plain.SequenceEqual(page));
        }
    }

    [Fact]
    public void Files_in_the_store_are_merged_there()
    {
        const int Total = 256 + 16;
        Add(Segments, Total - Segments);
        var status = _archive.BuildIndex(LimitBytes);
        Assert.Equal((0, null), (status.UnindexedEvents, status.Error));
        Assert.Contains(_archive.Open.Indexer.Index.Files, file => file is { Stored: not null, Blocks.Length: >= 256 });
        Assert.Equal(status.ColdFiles, IndexObjects.Count);
        AssertEachIsInOneBlock(0, Total);
    }

    private static string WordOf(int segment) => Word(segment * WordsPerSegment);

    private ColdOptions OptionsOf(string core) => new(_store, () => [ColdCore.Key]) { Core = core };

    private void Add(int first, int count)
    {
        foreach (var segment in Enumerable.Range(first, count))
        {
            var words = Enumerable.Range(segment * WordsPerSegment, WordsPerSegment).Select(Word);
            _archive.AddBlock([$"<13>1 - web app - - - {string.Join(' ', words)}"]);
        }

        _archive.Open.Tidy(_archive.Now(), long.MaxValue);
    }

    private void AssertEachIsInOneBlock(int first, int count) => Assert.All(Enumerable.Range(first, count), segment =>
    {
        var block = Assert.Single(_archive.Open.View.BlocksFor(_archive.All(WordOf(segment)), default));
        Assert.Equal((ulong)segment + 1, block.Head.Last);
    });

    private void PassDays(int days)
    {
        _archive.Time.Pass(TimeSpan.FromDays(days));
        _archive.Ordered += TimeSpan.FromDays(days).Ticks * 100;
    }

    private void Offload()
    {
        Cold.Offload(_archive.Open.Range.Last);
        for (var steps = 0; Cold.Step(_archive.Now(), default); steps++) Assert.True(steps < 500);
        Assert.Equal(0, _archive.Open.Range.Bytes);
    }
}
