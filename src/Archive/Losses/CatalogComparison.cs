namespace Massif.Archive;

/// <summary>Compares the catalog with a listing of the store: at startup, every hour, and on request.</summary>
/// <remarks>
/// One thread calls <see cref="Step"/>. An object is marked only if the store responds that it lacks it, so an outage marks nothing.
/// </remarks>
/// <param name="catalog">Returns the current catalog.</param>
/// <param name="reader">Has the store and the marks.</param>
/// <param name="writer">Verifies objects.</param>
/// <param name="time">The clock.</param>
internal sealed class CatalogComparison(Func<ColdCatalog> catalog, ColdReader reader, ColdWriter writer, TimeProvider time)
{
    private const int NamesPerStep = 4_096; // Uploads and repairs go on between the steps.
    private const int Concurrency = 16;

    private static readonly TimeSpan Interval = TimeSpan.FromHours(1);

    private readonly Lock _gate = new();
    private TaskCompletionSource<string?>? _requested, _running;
    private IEnumerator<bool>? _steps;
    private CancellationToken _cancel;
    private DateTimeOffset _now;
    private long? _completedStart; // When the last complete comparison began.
    private bool _hasFoundLoss;
    private bool _readsTables; // Of the samples, and of all objects if one of those is unreadable.

    private IColdStore Store => reader.Options.Store;

    private DamageMarks Marks => reader.Damages.Marks;

    /// <summary>Requests a comparison that begins after this call. Its result is the error, or null. For any thread.</summary>
    public Task<string?> Request()
    {
        lock (_gate) return (_requested ??= new(TaskCreationOptions.RunContinuationsAsynchronously)).Task;
    }

    /// <summary>Does a bounded piece of a comparison, if one is due. Returns whether there may be more.</summary>
    /// <exception cref="IOException">The store does not work, or the catalog cannot be read.</exception>
    public bool Step(DateTimeOffset now, CancellationToken cancel)
    {
        _now = now;
        if (_steps is not null && _cancel.IsCancellationRequested) End("the comparison was interrupted by the end of an epoch");
        if (_steps is null && !TryBegin(cancel)) return false;
        try
        {
            if (!_steps!.MoveNext()) End(error: null);
            return true;
        }
        catch (Exception failure)
        {
            End(failure.Message);
            throw;
        }
    }

    private static T Wait<T>(Task<T> task) => task.GetAwaiter().GetResult();

    private bool TryBegin(CancellationToken cancel)
    {
        lock (_gate)
        {
            if (_requested is null && _completedStart is { } start && time.GetElapsedTime(start) < Interval) return false;
            _running = _requested;
            _requested = null;
        }

        _cancel = cancel;
        _completedStart = null;
        _steps = Compare().GetEnumerator();
        return true;
    }

    private void End(string? error)
    {
        _running?.SetResult(error);
        _running = null;
        _steps?.Dispose();
        _steps = null;
    }

    // It follows the current catalog by position, because uploads and expiry replace its pages meanwhile.
    private IEnumerable<bool> Compare()
    {
        var start = time.GetTimestamp();
        var listing = new StoreListing();
        _hasFoundLoss = false;
        foreach (var key in catalog().Keys)
        {
            var entries = Store.ListLengthsAsync(ColdObject.PrefixOf(key, reader.Options.Domain), _cancel);
            foreach (var some in entries.ToBlockingEnumerable(_cancel).Chunk(NamesPerStep).TakeWhile(_ => !listing.IsFull))
            {
                foreach (var (name, _, length) in some) listing.Add(name, length);
                yield return true;
            }
        }

        _readsTables = false;
        foreach (var step in ComparePages(listing)) yield return step;

        // A backup relies on a requested comparison, and a listing shows neither a disabled KMS key nor an archival storage class.
        if (_running is not null)
        {
            writer.RequireLocksAsync(_cancel).GetAwaiter().GetResult();
            _readsTables = true;
            if (Samples().Any(entry => Wait(ExamineAsync(entry)) is DamageKind.Absent or DamageKind.Unreadable))
                foreach (var step in ComparePages(listing)) yield return step;
        }

        reader.Damages.Rotate(fromNewest: _hasFoundLoss);
        _completedStart = start;
    }

    private IEnumerable<bool> ComparePages(StoreListing listing)
    {
        foreach (var channel in catalog().Channels)
        {
            for (var done = 0UL; catalog().Pages[channel].FirstOrDefault(one => one.Last > done) is { } page; done = page.Last)
            {
                Compare([.. catalog().Find(channel, done + 1, page.Last).Reverse()], listing);
                yield return true;
            }
        }
    }

    /// <summary>Returns the oldest and the newest object of each channel and key that is not known to be lost.</summary>
    private IEnumerable<ColdObject> Samples()
    {
        var current = catalog();
        foreach (var channel in current.Channels)
        {
            foreach (var key in current.Keys)
            {
                var pages = current.Pages[channel].Where(page => page.Keys.Contains(key)).ToList();
                var oldest = pages.SelectMany(page => EntriesOf(page, key).Reverse()).Take(1);
                var newest = Enumerable.Reverse(pages).SelectMany(page => EntriesOf(page, key)).Take(1);
                foreach (var entry in oldest.Union(newest)) yield return entry;
            }
        }

        IEnumerable<ColdObject> EntriesOf(CatalogPage page, string key) => catalog().Find(page.Channel, page.First, page.Last)
            .Where(entry => entry.KeyId == key && Marks.KindOf(entry) is null or DamageKind.Moved);
    }

    private void Compare(List<ColdObject> entries, StoreListing listing)
    {
        foreach (var some in entries.Where(entry => MayHaveChanged(entry, listing)).Chunk(Concurrency))
        {
            var kinds = Wait(Task.WhenAll(some.Select(ExamineAsync)));
            foreach (var (entry, kind) in some.Zip(kinds)) Record(entry, kind);
        }
    }

    private bool MayHaveChanged(ColdObject entry, StoreListing listing)
    {
        var isListed = listing.Has(entry.Name, entry.Length);
        return Marks.KindOf(entry) switch
        {
            null or DamageKind.Moved => !isListed || _readsTables,
            DamageKind.Absent => isListed || listing.IsFull,
            DamageKind.Unreadable => !isListed || reader.Damages.IsBeingRepaired(entry), // Only a download shows that it is intact.
            _ => false,
        };
    }

    /// <summary>Returns how an object is damaged; null if it is not.</summary>
    private async Task<DamageKind?> ExamineAsync(ColdObject entry)
    {
        if (await reader.FindAsync(entry, _cancel) is not { } stored) return DamageKind.Absent;
        if (stored.Length != entry.Length) return DamageKind.Unreadable;
        var known = Marks.KindOf(entry);
        var wasLost = known is DamageKind.Absent or DamageKind.Unreadable;
        if (!wasLost && !_readsTables) return known;
        var depth = !wasLost ? ColdDepth.Table : known == DamageKind.Absent ? ColdDepth.Sample : ColdDepth.Whole;
        if (await writer.FindDamageAsync(entry with { Version = stored.Version }, depth, _now, _cancel) is not null)
            return DamageKind.Unreadable;
        if (!wasLost) return known;
        return stored.Version == entry.Version ? null : DamageKind.Moved;
    }

    private void Record(ColdObject entry, DamageKind? kind)
    {
        var known = Marks.KindOf(entry);
        if (known == kind || known == DamageKind.False) return;
        if (kind is null) reader.Damages.Remove(entry);
        else if (catalog().Overlaps(entry.Channel, entry.Last, entry.Last)) Marks.Set(entry, kind.Value);
        _hasFoundLoss |= known is null;
    }
}
