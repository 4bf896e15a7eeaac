using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Collectors.S3;

/// <summary>Finds new objects by listing a bucket.</summary>
/// <remarks>
/// Neither keys nor times arrive in order, so it remembers each recent object. A frequent search lists the newest day. A slow sweep
/// lists the earlier days for late objects. A date in a key need not be the day of writing, so a rare full sweep jumps over no day. Only
/// that moves the horizon behind which objects are forgotten, unless room is short. All go by the store's times, so that a wrong clock
/// at the edge skips nothing.
/// </remarks>
internal sealed class BucketLister(S3CollectorOptions options, AwsConnection connection, ObjectReader reader, TimeProvider time)
    : IObjectFinder
{
    private const int PagesPerRound = 30;
    private const int ObjectsPerCommit = 100;

    // Requests cost money. A search that needs more than these is slowed down, and a sweep always is.
    private const int FreePagesPerSearch = 100;
    private static readonly TimeSpan SearchPagePause = TimeSpan.FromSeconds(0.5);
    private static readonly TimeSpan SweepPagePause = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan SweepInterval = TimeSpan.FromHours(1);
    private static readonly TimeSpan FullSweepInterval = TimeSpan.FromHours(6);

    // Long enough to repair a permission. Unread objects take room in the position, so they cannot wait forever.
    private static readonly TimeSpan RetryPeriod = TimeSpan.FromDays(30);

    // The last objects of a day are written shortly after midnight.
    private static readonly TimeSpan UsualDelay = TimeSpan.FromHours(2);

    // An object can appear long after its time, which is the start of a multipart upload, or that of the original of a replica.
    private static readonly TimeSpan AppearanceDelayMax = TimeSpan.FromDays(3);

    private readonly FailedObjects _failed = new();
    private readonly SkippedObjects _skipped = new();
    private readonly Sweep _recentSweep = new(SweepInterval);
    private readonly Sweep _fullSweep = new(FullSweepInterval) { Began = time.GetTimestamp() };
    private ListingPosition _position = null!;
    private DateTimeOffset _newest;
    private Pass? _search;
    private int _unsaved;
    private bool _hasReportedCrowd;

    public async Task<bool> CollectAsync(ICollectorSink sink, CancellationToken cancel)
    {
        _position ??= await StartAsync(sink, cancel);
        try
        {
            await _failed.RetryAsync(one => ReadAsync(one, sink, cancel));
            var isComplete = await SearchAsync(sink, cancel);
            var recent = await SweepAsync(_recentSweep, _position.Horizon - options.Lateness, sink, cancel);
            if (recent is not null && _position.IsCrowded) MoveHorizonEarly(recent, sink);
            if (await SweepAsync(_fullSweep, DateTimeOffset.MinValue, sink, cancel) is { } full) MoveHorizon(full, sink);
            if (isComplete) _failed.ThrowIfAny();
            await SaveChangesAsync(sink, cancel);
            return isComplete;
        }
        catch (CollectorException failure) when (failure.Reason != CollectorFailure.Disk)
        {
            await SaveChangesAsync(sink, cancel);
            throw;
        }
    }

    private static DateTimeOffset Min(DateTimeOffset one, DateTimeOffset other) => one < other ? one : other;

    private async Task<ListingPosition> StartAsync(ICollectorSink sink, CancellationToken cancel)
    {
        var source = $"{options.Bucket}/{options.Prefix}";
        var saved = sink.ReadPosition();
        var position = saved is null ? null : ListingPosition.Decode(source, saved);
        if (position is null)
        {
            position = new(source, time.GetUtcNow() - options.History);
            await sink.CommitAsync(position.Encode(), cancel); // The start stays, however long the bucket cannot be read.
            if (saved is not null)
                sink.ReportGap($"the saved position is damaged or of another bucket or prefix; reading from {position.Horizon:u}");
        }

        _newest = position.SearchFrom;
        return position;
    }

    /// <summary>Returns whether the search has reached the end of the bucket.</summary>
    private async Task<bool> SearchAsync(ICollectorSink sink, CancellationToken cancel)
    {
        _search ??= new(new(options, connection, _position.SearchFrom - UsualDelay), _newest);
        for (var page = 0; page < PagesPerRound && !_search.HasEnded; page++)
        {
            if (_search.IdlePages > FreePagesPerSearch) await Task.Delay(SearchPagePause, time, cancel);
            await ReadPageAsync(_search, sink, cancel);
        }

        if (!_search.HasEnded) return false;
        _position.SearchFrom = _search.CompleteUntil;
        _search = null;
        return true;
    }

    /// <summary>Returns the pass that has ended in this round, if any.</summary>
    private async Task<Pass?> SweepAsync(Sweep sweep, DateTimeOffset from, ICollectorSink sink, CancellationToken cancel)
    {
        if (sweep.Pass is null)
        {
            if (sweep.Began is { } began && time.GetElapsedTime(began) < sweep.Interval) return null;
            sweep.Began = time.GetTimestamp();
            sweep.Pass = new(new(options, connection, from), _newest);
        }

        var pass = sweep.Pass;
        var pages = sweep.PaidUntil is { } paid ? (int)Math.Min(time.GetElapsedTime(paid) / SweepPagePause, PagesPerRound) : PagesPerRound;
        if (pages > 0) sweep.PaidUntil = time.GetTimestamp();
        for (; pages > 0 && !pass.HasEnded; pages--) await ReadPageAsync(pass, sink, cancel);
        if (!pass.HasEnded) return null;
        sweep.Pass = null;
        _unsaved++;
        return pass;
    }

    /// <summary>Makes room in the position without a full sweep, and says once what that can miss.</summary>
    private void MoveHorizonEarly(Pass recent, ICollectorSink sink)
    {
        if (!_hasReportedCrowd)
            sink.ReportGap("new objects below folders of earlier days may be missed, because the bucket is too busy to list; use a queue");
        _hasReportedCrowd = true;
        MoveHorizon(recent, sink);
    }

    private void MoveHorizon(Pass sweep, ICollectorSink sink)
    {
        _position.Advance(Min(sweep.CompleteUntil - AppearanceDelayMax, sweep.OldestWithoutRoom));

        // An object that is still listed was given up long before this, by its name.
        var vanished = _position.ForgetUnread(time.GetUtcNow() - (2 * RetryPeriod));
        if (vanished > 0) sink.ReportGap($"objects that could not be read and are no longer listed: {vanished}; their records are missing");
    }

    /// <summary>Reads the new objects of the next page. After a failure, the next call continues with the same object.</summary>
    private async Task ReadPageAsync(Pass pass, ICollectorSink sink, CancellationToken cancel)
    {
        if (pass.Listed.Count == 0)
        {
            var page = await pass.Scan.NextPageAsync(cancel);
            _skipped.TakeFrom(page, _position.Horizon, sink);
            if (page.TrueForAll(IsKnown)) pass.IdlePages++;
            page.ForEach(pass.Listed.Enqueue);
        }

        while (pass.Listed.TryPeek(out var one))
        {
            if (!IsKnown(one) && await ReadAsync(one, sink, cancel) is { } failure) _failed.Add(one, failure);
            if (_position.Has(one)) _position.Add(one);
            else if (!_position.IsUnread(one)) pass.OldestWithoutRoom = Min(pass.OldestWithoutRoom, one.Written);
            if (one.Written > _newest) _newest = Min(one.Written, time.GetUtcNow());
            pass.Listed.Dequeue();
        }
    }

    private bool IsKnown(ListedObject one) => _position.Has(one) || _failed.Has(one);

    /// <summary>Returns why an object must be tried again later; null if it is read or given up.</summary>
    private async Task<CollectorException?> ReadAsync(ListedObject one, ICollectorSink sink, CancellationToken cancel)
    {
        if (_position.IsFull && !_position.IsUnread(one))
        {
            var advice = _position.UnreadCount > ListingPosition.ObjectsMax / 10
                ? $"{_position.UnreadCount} of them cannot be read; check their permissions"
                : "set queue_url, or a longer prefix";
            return new(CollectorFailure.Response, $"the bucket has more than {ListingPosition.ObjectsMax} recent objects; {advice}");
        }

        try
        {
            await reader.ReadAsync(one.Name, sink, cancel);
        }
        catch (CollectorException failure) when (ObjectReader.MayConcernOneObject(failure) && !sink.IsTrial)
        {
            var now = time.GetUtcNow();
            if (now - _position.AddUnread(one, now) <= RetryPeriod) return failure;
            var url = $"s3://{options.Bucket}/{one.Name.Key}";
            sink.ReportGap($"{url} could not be read for {RetryPeriod.Days} days, so its records are missing: {failure.Message}");
        }

        _position.Add(one);
        if (++_unsaved >= ObjectsPerCommit) await SaveChangesAsync(sink, cancel);
        return null;
    }

    private async Task SaveChangesAsync(ICollectorSink sink, CancellationToken cancel)
    {
        if (_unsaved > 0) await sink.CommitAsync(_position.Encode(), cancel);
        _unsaved = 0;
    }

    /// <summary>A slow pass that is repeated, with the timestamps that pace it.</summary>
    private sealed record Sweep(TimeSpan Interval)
    {
        public Pass? Pass { get; set; }

        public long? Began { get; set; }

        public long? PaidUntil { get; set; }
    }

    /// <summary>A scan and its progress.</summary>
    /// <param name="Scan">Lists the objects.</param>
    /// <param name="CompleteUntil">A time that the store had reached before the scan began.</param>
    private sealed record Pass(BucketScan Scan, DateTimeOffset CompleteUntil)
    {
        /// <summary>Gets the rest of the current page.</summary>
        public Queue<ListedObject> Listed { get; } = new();

        /// <summary>Gets or sets the time of the oldest object that a full position could not take.</summary>
        public DateTimeOffset OldestWithoutRoom { get; set; } = DateTimeOffset.MaxValue;

        /// <summary>Gets or sets how many pages had nothing new.</summary>
        public int IdlePages { get; set; }

        public bool HasEnded => Scan.HasEnded && Listed.Count == 0;
    }
}
