namespace Massif.Archive;

/// <summary>Moves index files to the cold store when space is short, and maintains them there. Not thread-safe.</summary>
/// <param name="index">The index.</param>
/// <param name="expiry">Knows which files have expired blocks.</param>
/// <param name="options">The settings of the archive.</param>
/// <param name="onFailure">Receives why a step has failed.</param>
internal sealed class IndexOffload(IndexDirectory index, IndexExpiry expiry, ArchiveOptions options, Action<string> onFailure)
{
    private static readonly TimeSpan Backoff = TimeSpan.FromMinutes(10); // An attempt can transfer hundreds of megabytes.
    private static readonly TimeSpan SweepInterval = TimeSpan.FromHours(6);

    private readonly HashSet<string> _stems = StemsOf(index); // With those that have gone out of use since the last deletion.
    private long? _failed;
    private long _swept = options.Time.GetTimestamp();
    private bool _hasUploaded, _hasSwept;

    private TimeProvider Time => options.Time;

    private bool IsAvailable => options.Cold is not null && (_failed is not { } failed || Time.GetElapsedTime(failed) >= Backoff);

    /// <summary>Returns the file to move next; null while the index fills at most half its space, or if none can move.</summary>
    public IndexFile? FindMovable(long allowedBytes)
    {
        if (!IsAvailable || index.Bytes <= allowedBytes / 2) return null;
        foreach (var blocks in IndexMerge.LocalLevels.Reverse())
            if (index.Files.Find(file => file.Stored is null && file.Blocks.Length >= blocks) is { } oldest) return oldest;
        return null;
    }

    /// <summary>Does one sweep, move or merge. False if none is due or it has failed, so that indexing continues.</summary>
    /// <param name="newest">The agreed time of the archive's last block.</param>
    /// <param name="allowedBytes">How much of the disk the index may take.</param>
    /// <param name="cancel">Ends it.</param>
    public bool TryStep(DateTimeOffset newest, long allowedBytes, CancellationToken cancel)
    {
        if (!IsAvailable) return false;
        if (_hasUploaded || Time.GetElapsedTime(_swept) >= SweepInterval)
        {
            DeleteUnused(newest, cancel);
            return true;
        }

        var files = Choose(allowedBytes);
        if (files.Count == 0) return false;
        try
        {
            _hasUploaded = true;
            var upload = index.Store!.BeginUpload(newest, cancel);
            _stems.Add(upload.Pages.Stem);
            index.Merge(files, upload, cancel);
        }
        catch (IOException) when (files.Exists(file => file.IsDamaged))
        {
            // The next step replaces it.
        }
        catch (IOException failure) when (!cancel.IsCancellationRequested)
        {
            onFailure($"cannot write the index to the cold store: {failure.Message}");
            _failed = Time.GetTimestamp();
            return false;
        }

        return true;
    }

    private static HashSet<string> StemsOf(IndexDirectory index) =>
        [.. index.Files.Select(file => file.Stored?.Stem).OfType<string>()];

    private List<IndexFile> Choose(long allowedBytes)
    {
        var stored = index.Files.FindAll(file => file.Stored is not null);
        var single = FindMovable(allowedBytes) ?? stored.Find(expiry.IsDue);
        return single is null ? IndexMerge.Choose(stored, IndexMerge.StoredLevels) : [single];
    }

    // A sweep takes a request for each leftover, of which a bucket with a default retention has many. So it is rare.
    private void DeleteUnused(DateTimeOffset newest, CancellationToken cancel)
    {
        var used = StemsOf(index);
        var replaced = _stems.Except(used).ToList();
        _stems.IntersectWith(used);
        _hasUploaded = false;
        try
        {
            if (!_hasSwept || Time.GetElapsedTime(_swept) >= SweepInterval) Sweep(used, newest, cancel);
            else index.Store!.DeleteAsync(replaced, Time.GetUtcNow(), cancel).GetAwaiter().GetResult();
        }
        catch (IOException failure) when (!cancel.IsCancellationRequested)
        {
            onFailure($"cannot delete unused objects of the index: {failure.Message}");
        }
    }

    private void Sweep(HashSet<string> used, DateTimeOffset newest, CancellationToken cancel)
    {
        (_hasSwept, _swept) = (true, Time.GetTimestamp());
        var now = Time.GetUtcNow();
        var days = options.Channels.Select(channel => channel.Days).Append(options.Days).Max();
        var cutoff = (newest < now ? newest : now).AddDays(-days); // Neither a wrong agreed time nor a wrong clock alone deletes.
        index.Store!.SweepAsync(used, cutoff, now, cancel).GetAwaiter().GetResult();
    }
}
