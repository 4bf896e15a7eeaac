using System.Buffers;
using System.Diagnostics;
using System.Security.Cryptography;
using System.Text.Json;
using Massif.Archive;
using Massif.Archive.Search;
using Massif.Query;

namespace Massif.Benchmarks;

/// <summary>The archive of one core and its cold tier, both in a temporary directory.</summary>
/// <remarks>It stores a pool of batches again and again at new positions and agreed times, because parsing would take an hour.</remarks>
internal sealed class ColdBenchArchive : IDisposable
{
    private const int PoolEvents = 2_000_000, EventsPerRound = 1_000_000, EventsPerSecond = 5_000, RarePosition = 10;
    private const long LimitBytes = 256 << 20, MaxTransientBytes = 8L << 30;
    private const ulong PositionsPerSlice = 16_384;

    private readonly List<PublishedBatch> _pool;
    private readonly PublishedBatch _rare = BenchArchive.MakeBatches(RareValues.Lines).Single();

    private readonly byte[] _key = RandomNumberGenerator.GetBytes(32);
    private readonly DateTimeOffset _start = TimeProvider.System.GetUtcNow();
    private readonly string _directory;
    private EventArchive _archive;
    private ulong _last;

    /// <summary>Creates an empty archive.</summary>
    /// <exception cref="BenchException">The disk has no space for that many events.</exception>
    public ColdBenchArchive(long capacity)
    {
        _pool = [.. BenchArchive.MakeBatches(BenchArchive.Varied().Take((int)Math.Min(PoolEvents, capacity / 4)))];
        var stored = 1.4 * capacity * _pool.Sum(one => one.Batch.Bytes.Length) / _pool.Sum(one => one.Events);
        var (needed, free) = (stored + Math.Min(stored, MaxTransientBytes), new DriveInfo(Path.GetTempPath()).AvailableFreeSpace);
        if (needed > free)
        {
            throw new BenchException(
                $"{capacity:N0} events need {needed / 1e9:F1} GB, but {Path.GetTempPath()} has {free / 1e9:F1} GB free; " +
                "set TMPDIR or lower --seconds");
        }

        _directory = Directory.CreateTempSubdirectory("massif-bench-history-").FullName;
        Directory.CreateDirectory(Bucket);
        _archive = Open();
    }

    /// <summary>Gets the number of events that were added.</summary>
    public long Events { get; private set; }

    /// <summary>Gets the size of the files in the core's directory, without the index.</summary>
    public long LocalBytes => SizeOf(Local) - Index.Bytes;

    /// <summary>Gets the state of the index, with its requests since the archive was opened.</summary>
    public IndexStatus Index => _archive.Indexer.Status;

    /// <summary>Gets the size of the files in the store, without the index.</summary>
    public long BucketBytes => SizeOf(Bucket) - Index.ColdBytes;

    /// <summary>Gets the state of the cold tier, with what it has fetched since the archive was opened.</summary>
    public ColdStatus Status => _archive.Cold!.Status;

    /// <summary>Gets the number of open files of the archive and the store.</summary>
    public int OpenFiles => new DirectoryInfo("/proc/self/fd").EnumerateFileSystemInfos()
        .Count(link => link.LinkTarget?.StartsWith(_directory, StringComparison.Ordinal) is true);

    private string Local => Path.Combine(_directory, "archive");

    private string Bucket => Path.Combine(_directory, "bucket");

    private DateTimeOffset Now => _start.AddSeconds((double)Events / EventsPerSecond);

    /// <summary>Adds events up to at least a number. As in a core, another thread indexes and uploads meanwhile.</summary>
    public async Task FillAsync(long events, CancellationToken cancel)
    {
        while (Events < events)
        {
            var (now, next) = (Now, Math.Min(events, Events + EventsPerRound));
            await Task.WhenAll(Task.Run(() => Upload(now, cancel), cancel), Task.Run(() => AddUpTo(next), cancel));
        }

        Upload(Now, cancel);
    }

    /// <summary>Moves all events to the store.</summary>
    public void Offload(CancellationToken cancel)
    {
        _archive.Cold!.Offload(_last);
        _archive.Tidy(Now, LimitBytes);
        Upload(Now, cancel);
        BuildIndex(cancel);
        if (Index.UnindexedEvents > 0) throw new BenchException($"not all {Events} events are indexed: {Index}");
        if (Status.LocalBytes > 0 || Status.Events != Events) throw new BenchException($"not all {Events} events are cold: {Status}");
    }

    /// <summary>Closes the archive and opens it with empty caches. Returns the time that opening took.</summary>
    public TimeSpan Reopen()
    {
        _archive.Dispose();
        var began = Stopwatch.GetTimestamp();
        _archive = Open();
        return Stopwatch.GetElapsedTime(began);
    }

    /// <summary>Counts all matches, one slice after another.</summary>
    public long Count(string where, CancellationToken cancel) =>
        Search(where, SearchResult.Count, cancel).Sum(slice => slice.GetProperty("count").GetInt64());

    /// <summary>Reads the newest 100 matches, and returns their number.</summary>
    public long ReadNewest(string where, CancellationToken cancel) =>
        Search(where, SearchResult.Events, cancel).SelectMany(slice => slice.GetProperty("events").EnumerateArray()).Take(100).Count();

    /// <inheritdoc />
    public void Dispose()
    {
        _archive.Dispose();
        Directory.Delete(_directory, recursive: true);
    }

    private static long SizeOf(string directory) =>
        new DirectoryInfo(directory).EnumerateFiles("*", SearchOption.AllDirectories).Sum(file => file.Length);

    private EventArchive Open() =>
        new(new(Local, Days: 365) { IsColumnar = true, HasSegments = true, Cold = new(new DirectoryStore(Bucket), () => [_key]) });

    private void AddUpTo(long events)
    {
        while (Events < events)
        {
            var batch = ++_last == RarePosition ? _rare : _pool[(int)(_last % (ulong)_pool.Count)];
            _archive.Add(new(_last, (Now - DateTimeOffset.UnixEpoch).Ticks * 100, "edge1", 1, _last, batch.Batch));
            Events += batch.Events;
        }

        _archive.Commit(_last + 1);
        _archive.Tidy(Now, LimitBytes);
    }

    private void Upload(DateTimeOffset now, CancellationToken cancel)
    {
        BuildIndex(cancel);
        while (_archive.Cold!.Step(now, cancel)) cancel.ThrowIfCancellationRequested();
        if (Status.Error is { } error) throw new BenchException($"the cold tier failed: {error}");
    }

    private void BuildIndex(CancellationToken cancel)
    {
        while (_archive.Indexer.Step(LimitBytes, defersWork: false, cancel)) cancel.ThrowIfCancellationRequested();
        if (Index.Error is { } error) throw new BenchException($"indexing failed: {error}");
    }

    private IEnumerable<JsonElement> Search(string where, SearchResult result, CancellationToken cancel)
    {
        if (!EventFilter.TryParseSearch(where, out var filter, out var error)) throw new BenchException(error);
        for (var last = _last; last > 0;)
        {
            var (first, bytes) = (last - Math.Min(last, PositionsPerSlice) + 1, new ArrayBufferWriter<byte>());
            using (var json = new Utf8JsonWriter(bytes))
                _archive.Search(json, new(first, last) { Result = result, Where = filter, NewestFirst = true }, () => false, cancel);
            yield return JsonElement.Parse(bytes.WrittenSpan);
            last = first - 1;
        }
    }
}
