namespace Massif.Archive;

/// <summary>The state of an archive's index.</summary>
/// <param name="Bytes">The size of its files on the disk.</param>
/// <param name="Events">The number of indexed events.</param>
/// <param name="UnindexedEvents">The number of compacted events that are not indexed yet.</param>
/// <param name="Error">The last failure of the past 20 minutes; null if there was none.</param>
public sealed record IndexStatus(long Bytes, long Events, long UnindexedEvents, string? Error)
{
    /// <summary>Gets the number of further events, which stay unindexed because cold history is not downloaded.</summary>
    public long OmittedEvents { get; init; }

    /// <summary>Gets its size in the cold store.</summary>
    public long ColdBytes { get; init; }

    /// <summary>Gets the number of files whose pages are in the cold store.</summary>
    public int ColdFiles { get; init; }

    /// <summary>Gets the number of requests that searches have made for those pages.</summary>
    public long ColdRequests { get; init; }

    /// <summary>Gets how many index files were damaged, missing or unreadable.</summary>
    public long DamagedFiles { get; init; }

    /// <summary>Gets how often a block could not be read for indexing.</summary>
    public long UnreadableBlocks { get; init; }

    /// <summary>Gets how often other work failed, such as a write.</summary>
    public long FailedSteps { get; init; }
}

/// <summary>Builds and maintains the index of rare values of an archive (docs/internals/index.md).</summary>
/// <remarks>One thread calls the methods, and any thread may read the status. It never takes the archive's lock.</remarks>
public sealed class ArchiveIndexer
{
    /// <summary>Memory for the block that is being indexed, in bytes: its bytes, its columns and its terms.</summary>
    public const long MaxBytes = 192 * 1024 * 1024;

    private const int LimitShare = 2; // The index of a full archive typically has a quarter of its size.
    private const long FreeBytes = 512 * 1024 * 1024; // The index yields before the archive or the journal runs short of space.

    private static readonly TimeSpan ReviewInterval = TimeSpan.FromMinutes(10), Backoff = TimeSpan.FromMinutes(1);

    private readonly ArchiveOptions _options;
    private readonly Func<ArchiveView> _view;
    private readonly KnownErasures _erasures;
    private readonly IndexBacklog _backlog;
    private readonly IndexExpiry _expiry;
    private readonly IndexOffload _offload;
    private volatile Failure? _failure;
    private long? _reviewed, _failed, _failedMerge;
    private ulong[] _firsts = []; // Of the channels at the last review.
    private ErasedSet _erased = ErasedSet.Empty; // At the last review.
    private ColdCatalog? _counted; // The catalog when the omitted events were counted.
    private long _unreadable, _failedSteps, _omitted;

    internal ArchiveIndexer(ArchiveOptions options, Func<ArchiveView> view, ColdReader reader, KnownErasures erasures)
    {
        (_options, _view, _erasures) = (options, view, erasures);
        Index = new(options.Directory, new(reader));
        _backlog = new(Index, reader, error => Count(ref _unreadable, error))
        {
            IndexesHistory = options.Cold?.IndexesHistory ?? true,
            MayHaveErased = erasures.MayHave,
        };
        Suspects = new(Index, options.Directory);
        _expiry = new(Index, options.Time) { MayHaveErased = erasures.MayHave };
        _offload = new(Index, _expiry, options, error => Count(ref _failedSteps, error));
    }

    /// <summary>Gets its state.</summary>
    public IndexStatus Status
    {
        get
        {
            var events = IndexedEvents;
            var missing = Math.Max(0, _view().PackedEvents - events);
            var omitted = Math.Clamp(Volatile.Read(ref _omitted), 0, missing);
            var error = _failure is { } last && Time.GetElapsedTime(last.Time) < 2 * ReviewInterval ? last.Error : null;
            var stored = Index.Files.Select(file => file.Stored).OfType<StoredPages>().ToList();
            return new(Index.Bytes, events, missing - omitted, error)
            {
                OmittedEvents = omitted,
                ColdBytes = stored.Sum(pages => pages.Length),
                ColdFiles = stored.Count,
                ColdRequests = Index.Store!.Requests,
                DamagedFiles = Index.DamagedFiles,
                UnreadableBlocks = Volatile.Read(ref _unreadable),
                FailedSteps = Volatile.Read(ref _failedSteps),
            };
        }
    }

    internal IndexDirectory Index { get; }

    internal SuspectTerms Suspects { get; }

    private TimeProvider Time => _options.Time;

    private long IndexedEvents => Index.Files.Where(file => !file.IsDamaged).Sum(file => file.Events);

    private IEnumerable<IndexFile> LocalFiles => Index.Files.Where(file => file.Stored is null);

    /// <summary>Does a bounded piece of the work that is due. Returns whether there may be more. Errors go to the status.</summary>
    /// <param name="limitBytes">The size limit of the archive. The index may take half as much in addition.</param>
    /// <param name="defersWork">Whether it only makes space, and leaves the rest for later.</param>
    /// <param name="cancel">Ends it.</param>
    public bool Step(long limitBytes, bool defersWork, CancellationToken cancel)
    {
        try
        {
            if (Index.RemoveDamaged()) _backlog.Restart();
            if (Suspects.RemoveRepaired()) _backlog.Restart();
            var spare = _options.Space().Room - FreeBytes;
            var allowed = Index.Bytes + Math.Min((limitBytes / LimitShare) - Index.Bytes, spare);
            TrimStored(limitBytes / LimitShare);
            if (spare < 0 || _offload.FindMovable(allowed) is null) TrimLocal(allowed);
            var members = _options.Members?.Listed.Select(member => member.Id);
            if (members is not null && Suspects.RemoveIfMemberLeft([.. members])) _backlog.Restart();
            if (defersWork || (_failed is { } failed && Time.GetElapsedTime(failed) < Backoff)) return false;
            var view = _view();
            Review(view, allowed);
            if (allowed <= 0) return false;
            return TryMerge(spare, cancel)
                || _offload.TryStep(view.Newest ?? Time.GetUtcNow(), allowed, cancel)
                || _backlog.TryIndexLocal(view.PackedFiles, cancel)
                || _backlog.TryIndexCold(view.Cold, cancel);
        }
        catch (Exception failure) when (!cancel.IsCancellationRequested)
        {
            Count(ref _failedSteps, failure.Message);
            _failed = Time.GetTimestamp();
            return false;
        }
        catch (Exception) when (cancel.IsCancellationRequested)
        {
            _backlog.Restart(); // The interrupted block is no longer in its queue.
            return false;
        }
    }

    /// <summary>Gives up the oldest local files until the rest fits. Those in the store would free too little.</summary>
    private void TrimLocal(long allowed)
    {
        while (Index.Bytes > allowed && LocalFiles.MinBy(file => file.Last) is { } oldest) GiveUp(oldest);
    }

    /// <summary>Gives up the oldest files in the store, until what they keep on the disk leaves a quarter to new files.</summary>
    private void TrimStored(long shareBytes)
    {
        var stored = Index.Files.Where(file => file.Stored is not null).OrderBy(file => file.Last).ToList();
        var excess = stored.Sum(file => file.Length) - (shareBytes / 4 * 3);
        foreach (var oldest in stored.TakeWhile(_ => excess > 0))
        {
            GiveUp(oldest);
            excess -= oldest.Length;
        }
    }

    private void GiveUp(IndexFile file)
    {
        _backlog.Floor = Math.Max(_backlog.Floor, file.Last);
        Index.Remove(file);
    }

    /// <summary>Applies expiry when the archive has deleted events, and at an interval. Only then are failed blocks tried again.</summary>
    private void Review(ArchiveView view, long allowed)
    {
        ulong[] firsts = [view.Range.First, .. view.Range.Channels.Values];
        var isDue = _reviewed is not { } reviewed || Time.GetElapsedTime(reviewed) >= ReviewInterval;
        var hasDeleted = firsts.Length != _firsts.Length || firsts.Zip(_firsts).Any(pair => pair.First > pair.Second);
        _firsts = firsts;
        if (isDue)
        {
            _reviewed = Time.GetTimestamp();
            if (Index.Bytes < allowed / 2) _backlog.Floor = 0;
            _backlog.Restart();
        }

        var erased = _erasures.Current;
        if (isDue || hasDeleted || erased != _erased)
        {
            _expiry.Mark(view.PackedFiles, view.Cold);
            _erased = erased;
            Index.Objects.Save();
        }

        if (!_backlog.IndexesHistory && (isDue || hasDeleted || view.Cold != _counted)) CountOmitted(view);
    }

    /// <summary>Counts the events that have neither an index nor a local copy from which to build one.</summary>
    private void CountOmitted(ArchiveView view)
    {
        var heads = view.PackedFiles.SelectMany(blocks => blocks).Select(block => block.Head);
        var waiting = heads.Where(head => !Index.Has(IndexedBlock.KeyOf(head))).Sum(head => (long)head.Events);
        Volatile.Write(ref _omitted, view.PackedEvents - IndexedEvents - waiting);
        _counted = view.Cold;
    }

    private bool TryMerge(long spareBytes, CancellationToken cancel)
    {
        if (_failedMerge is { } failed && Time.GetElapsedTime(failed) < ReviewInterval) return false;
        var files = LocalFiles.FirstOrDefault(_expiry.IsDue) is { } due
            ? [due]
            : IndexMerge.Choose(LocalFiles, IndexMerge.LocalLevels);
        if (files.Count == 0 || files.Sum(file => file.Length) > spareBytes + (FreeBytes / 2)) return false;
        try
        {
            Index.Merge(files, upload: null, cancel);
        }
        catch (IOException) when (files.Exists(file => file.IsDamaged))
        {
            // The next step replaces it.
        }
        catch (IOException failure) when (!cancel.IsCancellationRequested)
        {
            Count(ref _failedSteps, failure.Message); // An unreadable file must not keep new blocks from being indexed.
            _failedMerge = Time.GetTimestamp();
        }

        return true;
    }

    private void Count(ref long counter, string error)
    {
        Interlocked.Increment(ref counter);
        _failure = new(error, Time.GetTimestamp());
    }

    private sealed record Failure(string Error, long Time);
}
