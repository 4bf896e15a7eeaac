namespace Massif.Archive;

/// <summary>Compares the catalog with a listing of the store: at startup, every hour, and on request.</summary>
/// <remarks>
/// One thread calls <see cref="Step"/>. An object is marked only if the store responds that it lacks it, so an outage marks nothing.
/// Objects that have been written since their verification are read again, after the missing ones have been found.
/// </remarks>
/// <param name="catalog">Returns the current catalog.</param>
/// <param name="reader">Has the store and the marks.</param>
/// <param name="writer">Verifies objects.</param>
/// <param name="time">The clock.</param>
internal sealed class CatalogComparison(Func<ColdCatalog> catalog, ColdReader reader, ColdWriter writer, TimeProvider time)
{
    private const int NamesPerStep = 4_096; // Uploads and repairs go on between the steps.
    private const int Concurrency = 16;
    private const int MaxLockFailures = 64; // After so many, the store locks nothing, and further attempts only take time.
    private const string StillReading = "objects that are new or have changed in the store are still being verified; try again later";

    private static readonly TimeSpan Interval = TimeSpan.FromHours(1);

    // Reading a store that has been moved can take days. The next comparison continues with it, after it has looked for losses.
    private static readonly TimeSpan MaxReadingTime = TimeSpan.FromMinutes(30);
    private static readonly TimeSpan MaxStepTime = TimeSpan.FromSeconds(1);

    private readonly Lock _gate = new();
    private TaskCompletionSource<string?>? _requested, _running;
    private IEnumerator<bool>? _steps;
    private CancellationToken _cancel;
    private DateTimeOffset _now;
    private long? _completedStart; // When the last complete comparison began.
    private bool _hasFoundLoss;
    private bool _readsTables; // Of the samples, and of all objects if one of those is unreadable.
    private int _lockFailures;
    private volatile bool _areLocked;

    /// <summary>Gets whether the store enforces locks, and the last comparison found each readable object locked. For any thread.</summary>
    public bool AreLocked => _areLocked && writer.EnforcesLocks;

    private IColdStore Store => reader.Options.Store;

    private DamageMarks Marks => reader.Damages.Marks;

    /// <summary>Requests a comparison that begins after this call. Its result is the error, or null. For any thread.</summary>
    public Task<string?> Request()
    {
        lock (_gate) return (_requested ??= new(TaskCreationOptions.RunContinuationsAsynchronously)).Task;
    }

    /// <summary>Has a new comparison begin with the next step, in place of one that is under way.</summary>
    public void Expedite()
    {
        _completedStart = null;
        if (_steps is not null) End("the comparison was interrupted by a change of the cold keys");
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
            if (!_steps!.MoveNext()) End(_completedStart is null ? StillReading : null);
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
        _areLocked = error is null && _lockFailures == 0;
        _running?.SetResult(error);
        _running = null;
        _steps?.Dispose();
        _steps = null;
    }

    // It follows the current catalog by position, because uploads and expiry replace its pages meanwhile.
    private IEnumerable<bool> Compare()
    {
        var start = time.GetTimestamp();
        var listing = new StoreListing(reader.Verified);
        _hasFoundLoss = false;
        _lockFailures = 0;
        foreach (var key in catalog().Keys)
        {
            var entries = Store.ListLengthsAsync(ColdObject.PrefixOf(key, reader.Options.Domain), _cancel);
            foreach (var some in entries.ToBlockingEnumerable(_cancel).Chunk(NamesPerStep).TakeWhile(_ => !listing.IsFull))
            {
                foreach (var listed in some) listing.Add(listed);
                yield return true;
            }
        }

        _readsTables = false;
        foreach (var step in ExamineAll(entry => MayBeLostOrBack(entry, listing))) yield return step;

        // A backup relies on a requested comparison, and a listing does not show a disabled KMS key.
        if (_running is not null)
        {
            writer.RequireLocksAsync(_cancel).GetAwaiter().GetResult();
            _readsTables = true;
            if (Samples().Any(entry => Wait(ExamineAsync(entry)) is DamageKind.Absent or DamageKind.Unreadable))
                foreach (var step in ExamineAll(entry => MayBeLostOrBack(entry, listing))) yield return step;
        }

        var readingStart = time.GetTimestamp();
        foreach (var step in ExamineAll(entry => LacksVerification(entry, listing)))
        {
            if (time.GetElapsedTime(readingStart) > MaxReadingTime || IsRequestWaiting()) yield break;
            yield return step;
        }

        reader.Damages.Rotate(fromNewest: _hasFoundLoss);
        reader.Verified.Trim(catalog().Objects, ListNames());
        _completedStart = start;
    }

    private bool IsRequestWaiting()
    {
        lock (_gate) return _requested is not null && _running is null;
    }

    private IEnumerable<string> ListNames()
    {
        var current = catalog();
        return current.Channels.SelectMany(channel => current.Find(channel, 0, ulong.MaxValue)).Select(entry => entry.Name);
    }

    private IEnumerable<bool> ExamineAll(Func<ColdObject, bool> isDue)
    {
        foreach (var channel in catalog().Channels)
        {
            for (var done = 0UL; catalog().Pages[channel].FirstOrDefault(one => one.Last > done) is { } page; done = page.Last)
            {
                var stepStart = time.GetTimestamp();
                var due = catalog().Find(channel, done + 1, page.Last).Reverse().Where(isDue).ToList();
                foreach (var some in due.Chunk(Concurrency))
                {
                    var kinds = Wait(Task.WhenAll(some.Select(ExamineAsync)));
                    foreach (var (entry, kind) in some.Zip(kinds)) Record(entry, kind);
                    if (time.GetElapsedTime(stepStart) < MaxStepTime) continue;
                    yield return true;
                    stepStart = time.GetTimestamp();
                }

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
            foreach (var key in current.Keys.Where(reader.HasKey))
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

    private bool MayBeLostOrBack(ColdObject entry, StoreListing listing)
    {
        var known = Marks.KindOf(entry);
        if (!reader.HasKey(entry.KeyId)) return known is null or DamageKind.Moved;
        var isListed = listing.Has(entry.Name, entry.Length);
        return known switch
        {
            null or DamageKind.Moved => !isListed || _readsTables,
            DamageKind.Absent => isListed || listing.IsFull,
            DamageKind.Unreadable => !isListed || reader.Damages.IsBeingRepaired(entry), // Only a download shows that it is intact.
            DamageKind.Keyless => true,
            _ => false,
        };
    }

    // What the listing lacks has been examined already.
    private bool LacksVerification(ColdObject entry, StoreListing listing) =>
        Marks.KindOf(entry) is null or DamageKind.Moved && listing.Has(entry.Name, entry.Length)
        && (!listing.HasVerified(entry.Name, entry.Length) || (_lockFailures < MaxLockFailures && writer.LacksLock(entry, _now)));

    /// <summary>Returns how an object is damaged; null if it is not.</summary>
    private async Task<DamageKind?> ExamineAsync(ColdObject entry)
    {
        if (!reader.HasKey(entry.KeyId)) return DamageKind.Keyless;
        if (await reader.FindAsync(entry, _cancel) is not { } stored) return DamageKind.Absent;
        if (stored.Length != entry.Length) return DamageKind.Unreadable;
        var known = Marks.KindOf(entry);
        if (ChooseDepth(entry, stored, known) is { } depth)
        {
            var found = entry with { Version = stored.Version };
            if (await writer.VerifyAsync(found, stored, depth, _cancel) is not null) return DamageKind.Unreadable;
            await TryLockAsync(found, stored);
        }

        if (known is DamageKind.Absent or DamageKind.Unreadable) return stored.Version == entry.Version ? null : DamageKind.Moved;
        return known == DamageKind.Moved ? known : null;
    }

    /// <summary>Returns how much of an object must be read; null for nothing.</summary>
    private ColdDepth? ChooseDepth(ColdObject entry, StoredObject stored, DamageKind? known)
    {
        var isNew = reader.Verified.IsNew(entry.Name);
        var isReplaced = isNew && entry.Version is not null && stored.Version != entry.Version;
        if (known == DamageKind.Unreadable || isReplaced || reader.Verified.HasChanged(entry.Name, stored.Version, stored.Stamp))
            return ColdDepth.Whole;
        if (known == DamageKind.Absent) return ColdDepth.Sample;
        return isNew || _readsTables || stored.IsArchived || writer.LacksLock(entry, _now) ? ColdDepth.Table : null;
    }

    // An object that cannot be locked must not end the search for losses.
    private async Task TryLockAsync(ColdObject entry, StoredObject stored)
    {
        try
        {
            await writer.LockAsync(entry, stored, _now, _cancel);
        }
        catch (ColdStoreException)
        {
            Interlocked.Increment(ref _lockFailures); // The scrub reports the cause.
        }
    }

    private void Record(ColdObject entry, DamageKind? kind)
    {
        var known = Marks.KindOf(entry);
        if (known == kind || known == DamageKind.False) return;
        if (kind is null) reader.Damages.Remove(entry);
        else if (catalog().Contains(entry)) Marks.Set(entry, kind.Value);
        _hasFoundLoss |= known is null;
    }
}
