using System.Collections.Concurrent;
using Massif.Archive.Blocks;
using Massif.Archive.Search;

namespace Massif.Archive;

/// <summary>Moves the blocks of an archive to a cold store, and maintains them there (docs/internals/cold-tier.md).</summary>
/// <remarks>One thread calls <see cref="Step"/>, and any thread the rest. It never waits for the store under the archive's lock.</remarks>
public sealed class ColdTier : IColdHost
{
    /// <summary>Memory for cached parts, read-ahead and the block that is being uploaded or verified, in bytes.</summary>
    public const long MaxBytes =
        PartCache.MaxBytes + (ColdThreads.Count * (ReadMeter.MaxBytes + ISearchTurn.SmallBytes)) + (3 * BlockBuilder.BytesMax)
        + StoreListing.MaxBytes + VerifiedObjects.MaxBytes;

    private const int Concurrency = 16, MaxGroupsPerStep = 8;

    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan KeyInterval = TimeSpan.FromSeconds(1); // A missing key has the key files read each time.

    private readonly EventArchive _archive;
    private readonly ArchiveOptions _options;
    private readonly ArchiveFiles _files;
    private readonly Retention _retention;
    private readonly ColdHistory _history;
    private readonly ColdWriter _writer;
    private readonly CatalogComparison _comparison;
    private readonly FutureObjects _future;
    private readonly Job[] _jobs;
    private readonly ConcurrentDictionary<ColdObject, long> _verified = []; // Read completely at that monotonic time.
    private readonly Queue<(long Search, long Time, BlockFile File)> _dropped = [];
    private IEnumerator<ColdObject>? _scrubbing;
    private volatile string? _keyError; // Names a key that the catalog needs.
    private int _offloads; // Comparisons on request count too. Either makes the failing jobs try again at once.

    internal ColdTier(EventArchive archive, ArchiveOptions options, ArchiveFiles files, Retention retention, ColdHistory history)
    {
        (_archive, _options, _files, _retention, _history) = (archive, options, files, retention, history);
        _writer = new(files.ColdReader, retention.DaysOf);
        _comparison = new(() => archive.View.Cold, files.ColdReader, _writer, options.Time);
        _future = new(options.Directory);
        Signatures = new(options.Directory, () => files.Cold, files.ColdReader, _writer);
        Eraser = new(this, archive.Erasures.Known, archive.Erasures.Blocks, files.ColdReader, _writer, options.Time);
        _jobs =
        [
            new(CheckKeys, KeyInterval), new(Upload), new(Drop), new(_comparison.Step), new(Repair), new(Expire, Minute),
            new(Scrub, options.Cold?.ScrubInterval ?? Minute), new(SaveDamage), new(Signatures.SignEarlier), new(Erase),
            new((now, cancel) => _history.AwaitsHolds && Expire(now, cancel), KeyInterval),
        ];
    }

    /// <summary>Gets its state.</summary>
    public ColdStatus Status
    {
        get
        {
            var (view, (fetched, requests, verified)) = (_archive.View, Reader.Counts);
            var damaged = Damages.Marks.CountOpen(view.WriteOffs, view.Cold);
            var error = _jobs.Select(job => job.Error).FirstOrDefault(text => text is not null);
            if (damaged > 0 || view.WriteOffs.IsEmpty) error = _keyError ?? error;
            if (damaged > 0) error ??= DescribeDamage(view.WriteOffs);
            return new(view.Cold.Objects, view.Cold.Bytes, view.Cold.Events, view.Range.Bytes, view.PendingBytes, damaged, error)
            {
                WrittenOff = Math.Max(0, Damages.Marks.Count - damaged),
                FetchedBytes = fetched,
                Requests = requests,
                VerifiedBytes = verified,
            };
        }
    }

    /// <inheritdoc cref="CatalogComparison.AreLocked"/>
    public bool AreObjectsLocked => _comparison.AreLocked;

    /// <summary>Gets what signs its objects.</summary>
    public ColdSigner Signatures { get; }

    /// <summary>Gets or sets the function that returns the cores that list an object or do not respond; null while unknown.</summary>
    /// <remarks>An object with erased events is deleted only if there are none.</remarks>
    public Func<ColdObject, CancellationToken, IReadOnlyList<string>>? FindUsers { get; set; }

    /// <summary>Gets or sets the optional action that records the erasures in the store before objects are replaced.</summary>
    public Action<ArchiveOptions, DateTimeOffset, CancellationToken>? RecordErasures { get; set; }

    ColdCatalog IColdHost.Catalog => _archive.View.Cold;

    /// <summary>Gets the eraser that removes erased events from the store.</summary>
    internal ColdEraser Eraser { get; }

    private ColdReader Reader => _files.ColdReader;

    private ColdDamages Damages => Reader.Damages;

    private TimeProvider Time => _options.Time;

    /// <summary>Does a bounded piece of the work that is due. Returns whether there may be more. Errors go to the status.</summary>
    public bool Step(DateTimeOffset now, CancellationToken cancel)
    {
        var (hasWorked, offloads) = (false, Volatile.Read(ref _offloads));
        foreach (var old in _verified.Where(one => Time.GetElapsedTime(one.Value) > Minute)) _verified.TryRemove(old);
        foreach (var job in _jobs)
        {
            var isAwaited = job.Error is not null && job.Offloads != offloads;
            var interval = job.Failures == 0 ? job.Interval : Backoff(job.Failures, Minute);
            if (!isAwaited && job.Ended is { } ended && Time.GetElapsedTime(ended) < interval) continue;
            try
            {
                hasWorked |= job.Run(now, cancel);
                (job.Error, job.Failures) = (null, 0);
            }
            catch (Exception failure) when (!cancel.IsCancellationRequested)
            {
                (job.Error, job.Failures) = (failure.Message, job.Failures + 1);
            }

            (job.Ended, job.Offloads) = (Time.GetTimestamp(), offloads);
        }

        return hasWorked;
    }

    /// <summary>Closes the segments at a position, and has everything up to it moved out. Repeat the call to follow the progress.</summary>
    /// <returns>The size of the local files that are left; null until the archive has reached the position, or if it is busy.</returns>
    /// <exception cref="IOException">The disk cannot be written.</exception>
    public long? Offload(ulong position)
    {
        Interlocked.Increment(ref _offloads);
        if (position > _archive.CutPosition) _verified.Clear();
        return _archive.CutAfter(position);
    }

    /// <summary>Has the next steps compare the catalog with the store. The result is why that has failed, or null.</summary>
    public Task<string?> RequestComparison()
    {
        var result = _comparison.Request();
        Interlocked.Increment(ref _offloads);
        return result;
    }

    /// <summary>Returns a reader for objects in its store that are not in its catalog.</summary>
    public ObjectEvents OpenEvents() => new(new(_options.Cold));

    /// <summary>Returns the objects of a channel that end up to a position, newest first.</summary>
    /// <exception cref="IOException">The catalog cannot be read.</exception>
    public IEnumerable<ColdObject> List(string channel, ulong last) =>
        _archive.View.Cold.Find(channel, 0, last).Where(entry => entry.Last <= last);

    /// <summary>Like <see cref="List"/>, but sets <see cref="ColdObject.IsDamaged"/>.</summary>
    public IEnumerable<ColdObject> ListWithDamage(string channel, ulong last) =>
        List(channel, last).Select(entry => entry with { IsDamaged = Damages.Contains(entry) });

    /// <summary>Returns the agreed time from which this core needs each channel's objects. The empty name stands for the others.</summary>
    public IReadOnlyDictionary<string, DateTimeOffset> Needs(DateTimeOffset now)
    {
        var catalog = _archive.View.Cold;
        return catalog.Channels.Union(_options.Channels.Select(channel => channel.Name).Append(ChannelSplitter.Others)).ToDictionary(
            channel => channel,
            channel => catalog.Pages[channel].Select(page => ColdObject.TimeOf(page.Oldest))
                .Append(_retention.Held.Limit(channel, _retention.Cutoff(now, _retention.DaysOf(channel)))).Min());
    }

    /// <summary>
    /// Returns the periods that this core does not need despite <see cref="Needs"/>: those after the end of a hold.
    /// </summary>
    /// <exception cref="IOException">The catalog cannot be read.</exception>
    public IEnumerable<ColdInterval> ListUnneeded(DateTimeOffset now)
    {
        var view = _archive.View;
        return view.Range.Expired.Channels.SelectMany(channel => HolePeriods.Find(
            view.Cold, view.Range.Expired, channel, _retention.Held.Of(channel, _retention.Held.Current),
            _retention.Cutoff(now, _retention.DaysOf(channel)))).Distinct();
    }

    /// <summary>Leaves holes in place of those objects of a backup that have expired since, and that the store lacks.</summary>
    /// <exception cref="IOException">The store does not work, or a key is missing.</exception>
    public async Task SkipExpiredAsync(IEnumerable<ColdObject> entries, DateTimeOffset now, CancellationToken cancel)
    {
        var expired = entries.Where(entry => _retention.Held.SinceOf(entry.Channel) is not null)
            .Where(entry => _history.HasExpired(entry, now)).ToList();
        var intact = await FindIntactAsync(expired, now, cancel);
        foreach (var entry in expired.ExceptBy(intact.Select(one => one.Hash), one => one.Hash))
        {
            _archive.Change(() =>
            {
                if (_history.CanAdopt(entry, _archive.View)) _history.SkipExpired(entry);
            });
        }
    }

    /// <summary>Gets the counters of the sweeps.</summary>
    public SweepCounts Swept => _writer.Swept;

    /// <summary>Deletes the objects that no core needs, given the <see cref="Needs"/> of all other cores. Returns their number.</summary>
    /// <exception cref="IOException">The store does not work.</exception>
    public Task<int> SweepAsync(
        IEnumerable<IReadOnlyDictionary<string, DateTimeOffset>> others, DateTimeOffset now, CancellationToken cancel) =>
        SweepAsync(others, unneeded: [[]], now, cancel);

    /// <summary>The same, also given <see cref="ListUnneeded"/> of all other cores.</summary>
    /// <exception cref="IOException">The store does not work.</exception>
    public async Task<int> SweepAsync(
        IEnumerable<IReadOnlyDictionary<string, DateTimeOffset>> others, IEnumerable<IEnumerable<ColdInterval>> unneeded,
        DateTimeOffset now, CancellationToken cancel)
    {
        var needs = others.Append(Needs(now)).ToList();
        Reader.NeededFrom = needs.Min(core => core.Values.Append(core.GetValueOrDefault(ChannelSplitter.Others)).Min());
        var deleted = await _writer.SweepAsync(new StoreNeeds(needs, unneeded.Append(ListUnneeded(now))).Include, now, cancel);
        return deleted + await _future.SweepAsync(Reader.Options.Store, needs, now, cancel);
    }

    /// <summary>Returns those of some objects whose tables the store has.</summary>
    /// <exception cref="IOException">The store does not work, or a key is missing.</exception>
    public async Task<List<ColdObject>> FindIntactAsync(IEnumerable<ColdObject> entries, DateTimeOffset now, CancellationToken cancel)
    {
        var located = new List<ColdObject?>();
        foreach (var chunk in entries.Chunk(Concurrency))
            located.AddRange(await Task.WhenAll(chunk.Select(entry => _writer.LocateAsync(entry, ColdDepth.Table, now, cancel))));
        return [.. located.OfType<ColdObject>()];
    }

    /// <summary>Adds trusted objects that fill gaps, unless this core has another store. It reads only their tables.</summary>
    /// <remarks>A lost object among intact ones is added as damaged, because a gap would hide all history before it.</remarks>
    /// <param name="entries">Objects of one channel, newest first.</param>
    /// <param name="now">The time.</param>
    /// <param name="cancel">Ends it.</param>
    /// <returns>How many it has added, and the first that the store lacks.</returns>
    /// <exception cref="IOException">The store does not work, or a key is missing.</exception>
    public async Task<(int Adopted, ColdObject? Missing)> AdoptAsync(
        IReadOnlyList<ColdObject> entries, DateTimeOffset now, CancellationToken cancel)
    {
        entries = [.. entries.Select(entry => entry with { IsDamaged = false })];
        var (wanted, found) = (_archive.Locked(() => entries.Where(CanAdopt).ToList()), new List<(ColdObject Entry, bool IsThere)>());
        if (wanted.Zip(wanted.Skip(1)).Any(two => two.Second.Last >= two.First.First || two.Second.Channel != two.First.Channel))
            throw new InvalidDataException("the objects overlap, or have different channels");
        foreach (var chunk in wanted.Chunk(Concurrency))
        {
            var located = await Task.WhenAll(chunk.Select(LocateAsync));
            if (found.Count == 0 && located.All(entry => entry is null) && await LocateAsync(wanted[^1]) is null) return (0, chunk[0]);
            found.AddRange(chunk.Zip(located, (entry, own) => (own ?? entry, own is not null)));
        }

        _archive.Change(() =>
        {
            found.RemoveAll(one => !CanAdopt(one.Entry));
            if (found.Count > 0) _history.Adopt(found.ConvertAll(one => one.Entry), _archive.View.Shared);
        });
        var lost = found.Where(one => !one.IsThere).Select(one => one.Entry).ToList();
        foreach (var entry in lost) Damages.Add(entry, $"it is missing from {Reader.Options.Store.Url}, or altered");
        return (found.Count, lost.FirstOrDefault());

        Task<ColdObject?> LocateAsync(ColdObject entry) => _archive.View.WriteOffs.Covers(entry) && !Reader.HasKey(entry.KeyId)
            ? Task.FromResult<ColdObject?>(null)
            : _writer.LocateAsync(entry, ColdDepth.Table, now, cancel);

        bool CanAdopt(ColdObject entry) => _history.CanAdopt(entry, _archive.View);
    }

    /// <summary>Puts a trusted object in place of a damaged one with the same positions. Returns whether it has.</summary>
    /// <remarks>A repair can cut the same events differently, and leaves the earlier object in the store.</remarks>
    /// <exception cref="IOException">The store does not work, or a key is missing.</exception>
    public async Task<bool> SubstituteAsync(ColdObject entry, DateTimeOffset now, CancellationToken cancel)
    {
        var damaged = _archive.View.Cold.Find(entry.Channel, entry.Last, entry.Last).FirstOrDefault(Damages.Contains);
        if (damaged is null || damaged.Hash == entry.Hash || ContentsOf(damaged) != ContentsOf(entry)) return false;
        if (await _writer.LocateAsync(entry, ColdDepth.Table, now, cancel) is not { } intact) return false;
        _archive.Change(() => _history.Replace(damaged, intact));
        return _archive.View.HasObject(intact);

        static (ulong, ulong, long, string, bool) ContentsOf(ColdObject one) => (one.First, one.Last, one.Events, one.Except, one.IsMixed);
    }

    List<ArchiveBlock>? IColdHost.FindLocal(ColdObject entry)
    {
        var blocks = _archive.Locked(() => _files.PackedAt(entry.Channel, entry.First, entry.Last).ToList());
        return blocks.Count == entry.Blocks && !blocks.Exists(block => block.File.IsDamaged)
            ? [.. blocks.OrderBy(block => block.Head.First)]
            : null;
    }

    void IColdHost.Replace(ColdObject entry, ColdObject replacement, DateTimeOffset now, CancellationToken cancel)
    {
        Signatures.Store(replacement, now, cancel);
        _archive.Change(() => _history.Replace(entry, replacement));
    }

    long? IColdHost.TimeBefore(ulong position) => _archive.View.TimeBefore(position);

    IReadOnlyList<string> IColdHost.FindUsers(ColdObject entry, CancellationToken cancel) =>
        FindUsers?.Invoke(entry, cancel) ?? ["another core"];

    /// <summary>Returns whether a file stays local because a part of it, or of an object with its blocks, is written off.</summary>
    internal bool IsHeldByWriteOff(ArchiveFile file) => _archive.View is { WriteOffs.IsEmpty: false } view
        && (file.DamagedBlocks.Any(view.WriteOffs.Covers)
            || DamagedObjectsOf(file).Any(entry => view.WriteOffs.Covers(entry) && view.LocalCopyOf(entry) is null));

    private static TimeSpan Backoff(int failures, TimeSpan longest) =>
        TimeSpan.FromSeconds(Math.Min(longest.TotalSeconds, Math.Pow(2, failures - 1)));

    private static T Wait<T>(Task<T> task) => task.GetAwaiter().GetResult();

    private string DescribeDamage(WriteOffSet writeOffs) =>
        Damages.Repairs.Where(one => !writeOffs.Covers(one.Key)).Select(one => $"{one.Key.Describe()}: {one.Value.Cause}").FirstOrDefault()
        ?? "cold objects are lost or altered";

    private bool CheckKeys(DateTimeOffset now, CancellationToken cancel)
    {
        if (_options.Cold is not null) _ = Reader.Keys;
        var error = string.Join("; ", _archive.View.Cold.Keys.Select(DescribeMissingKey).OfType<string>());
        if (_keyError is not null && _keyError != error) _comparison.Expedite();
        _keyError = error.Length == 0 ? null : error;
        return false;
    }

    private string? DescribeMissingKey(string id)
    {
        try
        {
            Reader.KeyOf(id);
            return null;
        }
        catch (MissingKeyException missing)
        {
            return missing.Message;
        }
    }

    private bool Upload(DateTimeOffset now, CancellationToken cancel)
    {
        if (_options.Cold is null) return false;
        var (plan, unreadable) = (_archive.PlanUploads(), default(IOException));
        var known = _archive.Erasures.Known; // Once uploaded, erased events might be locked for years.
        var ready = plan.Groups()
            .Where(group => IsIntact(group.Blocks) && !group.Blocks.Exists(one => known.MayHave(known.Current, one)));
        foreach (var (first, blocks) in ready.Take(MaxGroupsPerStep))
        {
            try
            {
                var entry = plan.Describe(Wait(_writer.UploadAsync(blocks, now, cancel)), first);
                Signatures.Store(entry, now, cancel);
                _archive.Change(() => _history.Add(entry, blocks));
                _verified[entry] = Time.GetTimestamp();
                return true;
            }
            catch (IOException failure) when (failure is not ColdStoreException)
            {
                unreadable ??= failure; // A damaged block or an absent member must not hold up the other groups.
            }
        }

        return unreadable is null ? false : throw unreadable;

        bool IsIntact(List<ArchiveBlock> blocks)
        {
            if (blocks.Find(block => block.IsDamaged) is not { } damaged) return true;
            unreadable ??= new($"{damaged.File.Path} is damaged, and is uploaded only after its repair");
            return false;
        }
    }

    // The upload may have been days ago, so the objects are read again before the last other copy goes.
    private bool Drop(DateTimeOffset now, CancellationToken cancel)
    {
        // An open file still takes its space. Copies and proofs are not tracked like searches, but they are short.
        while (_dropped.TryPeek(out var old) && old.Search <= _archive.Searches.Oldest && Time.GetElapsedTime(old.Time) > Minute)
            _dropped.Dequeue().File.Dispose();
        if (_archive.Locked(FindDroppable) is not { Blocks: var blocks } file) return false;
        var catalog = _archive.View.Cold;
        foreach (var entry in catalog.Find(file.Channel, file.First, file.Last).Where(entry => !_verified.ContainsKey(entry)))
        {
            if (Wait(_writer.FindDamageAsync(entry, ColdDepth.Whole, now, cancel)) is { } damage)
            {
                Damages.Add(entry, damage);
                return true;
            }

            _verified[entry] = Time.GetTimestamp();
        }

        _archive.Change(() =>
        {
            if (!file.IsRemoved && file.Blocks == blocks && _files.Cold == catalog && IsSafe(file)) _files.Remove([file]);
        });
        if (file is BlockFile { IsRemoved: true } local) _dropped.Enqueue((_archive.Searches.Next, Time.GetTimestamp(), local));
        return true;
    }

    private bool IsSafe(ArchiveFile file) => !_files.Cold.Uncovered(file.Blocks).Any() && !DamagedObjectsOf(file).Any();

    private IEnumerable<ColdObject> DamagedObjectsOf(ArchiveFile file) =>
        Damages.Marks.Count == 0 ? [] : _files.Cold.Find(file.Channel, file.First, file.Last).Where(Damages.Contains);

    private ArchiveFile? FindDroppable()
    {
        var isOver = _archive.Range.Bytes > _retention.LimitBytes || _options.Space().Room < Retention.MarginOf(_options);
        var channels = _options.Channels
            .Where(channel => _files.Packed.Where(file => file.Channel == channel.Name).Sum(file => file.Length) > channel.LimitBytes)
            .Select(channel => channel.Name).ToHashSet();
        return _files.Packed.FirstOrDefault(
            file => (isOver || channels.Contains(file.Channel) || file.First <= _files.Cut || file.IsDamaged) && IsSafe(file));
    }

    // What fails here is left to the repair of the archive, which asks the other cores.
    private bool Repair(DateTimeOffset now, CancellationToken cancel)
    {
        Damages.Refill(() => _archive.View.Cold);
        var (entry, damage) = Damages.Repairs.Find(one =>
            one.Value.Attempts == 0 || Time.GetElapsedTime(one.Value.Attempted) >= Backoff(one.Value.Attempts, 60 * Minute));
        if (entry is null) return false;
        _verified.TryRemove(entry, out _);
        Damages.NoteAttempt(entry, Time.GetTimestamp());
        var isUnusable = damage.IsFalse || !Reader.HasKey(entry.KeyId);
        var intact = !_archive.View.Cold.Contains(entry) ? entry
            : isUnusable ? null
            : Wait(_writer.LocateAsync(entry, ColdDepth.Whole, now, cancel));
        if (intact is null && !damage.IsFalse && _archive.View.LocalCopyOf(entry) is { } blocks)
        {
            var uploaded = Wait(_writer.UploadAsync(blocks, now, cancel));
            intact = uploaded with { First = entry.First, Except = entry.Except, IsMixed = entry.IsMixed };
            Signatures.Store(intact, now, cancel);
        }

        if (intact is not null) _archive.Change(() => _history.Replace(entry, intact));
        else if (!isUnusable) Classify(entry, cancel);
        return true;
    }

    // Searches try a written-off object only if it is absent, and a comparison needs no download to see that such a one is back.
    private void Classify(ColdObject entry, CancellationToken cancel)
    {
        var kind = Wait(Reader.FindAsync(entry, cancel)) is null ? DamageKind.Absent : DamageKind.Unreadable;
        _archive.Change(() =>
        {
            if (_files.Cold.Contains(entry)) Damages.Marks.Set(entry, kind);
        });
    }

    private bool Erase(DateTimeOffset now, CancellationToken cancel)
    {
        RecordErasures?.Invoke(_options, now, cancel);
        return Eraser.Step(now, cancel);
    }

    private bool SaveDamage(DateTimeOffset now, CancellationToken cancel)
    {
        Damages.Marks.Save();
        Reader.Verified.Save();
        Reader.OwnTimes.Save(_archive.View.Cold.First ?? 0);
        return false;
    }

    private bool Expire(DateTimeOffset now, CancellationToken cancel)
    {
        _history.Examine(_archive.View.Cold, now, cancel);
        _archive.Change(() => _history.Expire(now, _future));
        return false;
    }

    // The first pass starts at a random position, so that a core that often restarts still reaches all objects.
    private bool Scrub(DateTimeOffset now, CancellationToken cancel)
    {
        _scrubbing ??= ScrubOrder().GetEnumerator();
        if (!_scrubbing.MoveNext()) _scrubbing = null;
        else if (!Reader.HasKey(_scrubbing.Current.KeyId)) return false;
        else if (Wait(_writer.FindDamageAsync(_scrubbing.Current, ColdDepth.Sample, now, cancel)) is { } damage)
            Damages.Add(_scrubbing.Current, damage);
        return false;
    }

    private IEnumerable<ColdObject> ScrubOrder()
    {
        if (_archive.View.Cold is not { First: { } first, Last: var last }) yield break;
        var start = last - (ulong)Reader.RandomBelow((long)(last - first + 1));
        for (; _archive.View.Cold.Objects > 0; start = ulong.MaxValue)
        {
            string[] channels = [.. _archive.View.Cold.Channels.OrderBy(_ => Reader.RandomBelow(long.MaxValue))];
            foreach (var channel in channels)
                for (var next = start; List(channel, next).FirstOrDefault() is { } entry; next = entry.First - 1) yield return entry;
        }
    }

    /// <summary>A task that is repeated at an interval, and with a backoff while it fails.</summary>
    private sealed record Job(Func<DateTimeOffset, CancellationToken, bool> Run, TimeSpan Interval = default)
    {
        public string? Error { get; set; }

        public int Failures { get; set; }

        public long? Ended { get; set; }

        public int Offloads { get; set; }
    }
}
