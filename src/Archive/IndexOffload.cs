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

    private long? _failed;
    private long _swept = options.Time.GetTimestamp();
    private bool _hasUploaded;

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
            Sweep(newest, cancel);
            return true;
        }

        var files = Choose(allowedBytes);
        if (files.Count == 0) return false;
        try
        {
            _hasUploaded = true;
            index.Merge(files, index.Store!.BeginUpload(newest, cancel), cancel);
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

    private List<IndexFile> Choose(long allowedBytes)
    {
        var stored = index.Files.FindAll(file => file.Stored is not null);
        var single = FindMovable(allowedBytes) ?? stored.Find(expiry.IsDue);
        return single is null ? IndexMerge.Choose(stored, IndexMerge.StoredLevels) : [single];
    }

    private void Sweep(DateTimeOffset newest, CancellationToken cancel)
    {
        (_hasUploaded, _swept) = (false, Time.GetTimestamp());
        var now = Time.GetUtcNow();
        var days = options.Channels.Select(channel => channel.Days).Append(options.Days).Max();
        var cutoff = (newest < now ? newest : now).AddDays(-days); // Neither a wrong agreed time nor a wrong clock alone deletes.
        var stems = index.Files.Select(file => file.Stored?.Stem).OfType<string>().ToHashSet();
        try
        {
            index.Store!.SweepAsync(stems, cutoff, now, cancel).GetAwaiter().GetResult();
        }
        catch (IOException failure) when (!cancel.IsCancellationRequested)
        {
            onFailure($"cannot delete unused objects of the index: {failure.Message}");
        }
    }
}
