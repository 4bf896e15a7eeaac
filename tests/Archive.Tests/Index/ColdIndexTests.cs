using Massif.Archive.Search;
using static Massif.Archive.Tests.IndexRig;

namespace Massif.Archive.Tests;

/// <summary>24 segments in objects of several each, none of which has a local copy.</summary>
public sealed class ColdIndexTests : IDisposable
{
    private const int Segments = 24;

    private readonly MemoryStore _store = new();
    private readonly TestArchive _archive = Create();

    public ColdIndexTests()
    {
        _archive.ReopenWith(options => options with { Cold = new(_store, () => [ColdCore.Key]) { ObjectBytes = 3_000 } });
        _archive.AddNumbered(0, Segments);
    }

    private ColdTier Cold => _archive.Open.Cold!;

    public void Dispose() => _archive.Dispose();

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_rare_value_costs_the_requests_for_its_own_segment(bool isIndexedBeforeUpload)
    {
        if (isIndexedBeforeUpload) _archive.BuildIndex();
        Offload();
        var requests = 0;
        _store.BeforeRead = () => Task.FromResult(Interlocked.Increment(ref requests));
        Assert.Equal(Segments, _archive.BuildIndex().Events);
        Assert.Equal(Cold.Status.Objects + (isIndexedBeforeUpload ? 0 : 2 * Segments), requests);
        Assert.Equal(0, Cold.Status.Requests);

        _archive.Reopen();
        Assert.Empty(_archive.Events(_archive.All("nowhere or 192.0.2.1")));
        Assert.Equal(0, Cold.Status.Requests);

        var turn = new WaitingTurn();
        _store.BeforeRead = () => turn.Released;
        var question = _archive.All(Address(9)) with { Result = SearchResult.Count, Turn = turn };
        Assert.Equal("""{"count":1}""", _archive.Ask(question));
        Assert.InRange(Cold.Status.Requests, 2, 3);
    }

    [Fact]
    public void Without_index_history_only_local_events_are_indexed_and_the_others_are_reported_as_omitted()
    {
        Offload();
        _archive.ReopenWith(options => options with { Cold = options.Cold! with { IndexesHistory = false } });
        _archive.AddNumbered(Segments, 2);
        Assert.True(_archive.Open.Indexer.Step(long.MaxValue, defersWork: false, default));
        Assert.Equal((1, Segments), (_archive.Open.Indexer.Status.UnindexedEvents, _archive.Open.Indexer.Status.OmittedEvents));

        var status = _archive.BuildIndex();
        Assert.Equal((2, 0, Segments), (status.Events, status.UnindexedEvents, status.OmittedEvents));
        Assert.Equal(0, Cold.Status.VerifiedBytes);

        Cold.Offload(_archive.Open.Range.Last);
        while (Cold.Step(_archive.Now(), default)) continue;
        Assert.Equal(status, _archive.BuildIndex());
        Assert.Equal(Segments, _archive.BlocksFor("nowhere"));
        Assert.All(Enumerable.Range(0, Segments + 2), number => _archive.AssertFindsOnce(Word(number)));
    }

    [Fact]
    public void An_outage_and_a_lost_object_delay_only_what_they_hide()
    {
        Offload();
        _store.IsDown = true;
        var status = _archive.BuildIndex();
        Assert.Equal((1, Segments), (status.UnreadableBlocks, status.UnindexedEvents));
        Assert.Contains("the store is down", status.Error, StringComparison.Ordinal);

        _store.IsDown = false;
        var lost = Cold.List("", long.MaxValue).First();
        _store.Objects.TryRemove(lost.Name, out _);
        _archive.Time.Pass(TimeSpan.FromMinutes(10));
        Assert.Equal(lost.Events, _archive.BuildIndex().UnindexedEvents);
        Assert.Throws<IOException>(() => _archive.Events(_archive.All("nowhere")));
    }

    [Fact]
    public void The_keys_of_the_objects_are_read_again_if_their_file_is_damaged()
    {
        Offload();
        _archive.BuildIndex();
        var path = Path.Combine(_archive.Directory, "index", "objects");
        File.WriteAllBytes(path, [.. File.ReadAllBytes(path)[..^1].Append((byte)~File.ReadAllBytes(path)[^1])]);
        _archive.Reopen();
        Assert.All(Enumerable.Range(0, Segments), number => _archive.AssertFindsOnce(Word(number)));

        var files = _archive.IndexFiles();
        Assert.Equal(1, _archive.BuildIndex().DamagedFiles);
        Assert.Equal(files, _archive.IndexFiles());
        _archive.Reopen();
        Assert.Equal((0, 0), (_archive.BlocksFor("nowhere"), Cold.Status.Requests));
    }

    [Fact]
    public void The_index_of_cold_events_expires_with_them()
    {
        Offload();
        _archive.BuildIndex();
        _archive.Time.Pass(TimeSpan.FromDays(40));
        _archive.Ordered += TimeSpan.FromDays(40).Ticks * 100;
        _archive.AddNumbered(Segments, 1);
        while (Cold.Step(_archive.Now(), default)) continue;
        Assert.Equal(1, _archive.Open.Range.Events);
        Assert.Equal((1, 1), (_archive.BuildIndex().Events, _archive.IndexFiles().Length));
    }

    private void Offload()
    {
        Cold.Offload(_archive.Open.Range.Last);
        for (var steps = 0; Cold.Step(_archive.Now(), default); steps++) Assert.True(steps < 500);
        Assert.Equal(0, _archive.Open.Range.Bytes);
        Assert.InRange(Cold.Status.Objects, 2, Segments / 4);
    }

    /// <summary>Lets the store respond only once the search waits, because an immediate response causes no prefetch.</summary>
    private sealed class WaitingTurn : ISearchTurn
    {
        private TaskCompletionSource _released = new();

        public Task Released => _released.Task;

        public bool IsAlone => false;

        public void Release() => Interlocked.Exchange(ref _released, new()).SetResult();

        public void Yield()
        {
        }

        public void ReserveMemory()
        {
        }
    }
}
