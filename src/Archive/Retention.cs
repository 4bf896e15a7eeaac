using Massif.Archive.Blocks;
using Massif.Storage;

namespace Massif.Archive;

/// <summary>Decides which files an archive deletes: by age and by size limits, never for free space. Not thread-safe.</summary>
internal sealed class Retention(ArchiveOptions options)
{
    private const long NanosecondsPerDay = 86_400_000_000_000;
    private const int FilesPerAge = 10; // Files are deleted whole. So events may stay a tenth longer than the settings say.
    private const int RoomShares = 10; // Other events keep a tenth of the limit. If holds need it too, intake waits.
    private const int DiskShares = 20; // Other tenants keep a twentieth of the disk above the reserve at which the journal stops.

    private readonly Dictionary<string, ulong> _deleted = [];
    private readonly ExpiryClockFile _clock =
        options.Group?.Clock ?? new(Path.Combine(options.Directory, ExpiryClockFile.Name), options.Time);
    private readonly BlockStart _start = new();
    private volatile ArchiveUsage _usage = new(0, long.MaxValue, options.Days, null, null);
    private IReadOnlyList<HeldPeriod> _holds = [];
    private ulong _deletedOfAll;
    private long _cutoff;

    /// <summary>Gets what the size limits have deleted.</summary>
    public Evictions Evictions { get; } = new(options.Directory);

    /// <summary>Gets the legal holds.</summary>
    public HeldFiles Held { get; } = new();

    /// <summary>Gets the size limit of the last run. For any thread.</summary>
    public long LimitBytes => _usage.LimitBytes;

    /// <summary>Returns the usage of an archive. For any thread.</summary>
    public ArchiveUsage UsageOf(ArchiveView view)
    {
        var (_, time, events, bytes) = Evictions.Current;
        return _usage with
        {
            Bytes = view.Range.Bytes,
            Oldest = view.OldestCold ?? (view.Oldest is { } block ? _start.Of(block) : null),
            Newest = view.Newest,
            EvictedEvents = events,
            EvictedBytes = bytes,
            LastEviction = time,
        };
    }

    /// <summary>Notes the agreed time of the newest events, so that they stay even if the core's clock is far ahead of it.</summary>
    public void NoteNewest(long ordered) => _clock.Note(DateTimeOffset.UnixEpoch.AddTicks(ordered / TimeSpan.NanosecondsPerTick));

    /// <summary>Sets the function that returns the gaps in agreed time, which do not count toward the age of copied history.</summary>
    public void SkipTimeGaps(Func<IReadOnlyList<(long From, long To)>> read) => _clock.ReadGaps = read;

    /// <summary>Returns the time before which events are older than some days. For any thread.</summary>
    public DateTimeOffset Cutoff(DateTimeOffset now, int days) => _clock.Cutoff(now, TimeSpan.FromDays(days));

    /// <summary>Returns false while a new archive has only copied history, and so cannot tell whether its clock is ahead.</summary>
    public bool MayExpire(string channel) => _clock.IsSupportedFor(TimeSpan.FromDays(DaysOf(channel)));

    /// <summary>Returns the space on the core that the files need while they wait for members.</summary>
    public static long MarginOf(ArchiveOptions options) => 4 * options.PackedFileBytes;

    /// <summary>Returns a time in nanoseconds since 1970 UTC.</summary>
    public static long TimeOf(DateTimeOffset time) => (time - DateTimeOffset.UnixEpoch).Ticks * 100;

    /// <summary>Returns the longest time that a packed file of a channel should span, in nanoseconds.</summary>
    public long FileTimeOf(string channel) => DaysOf(channel) * NanosecondsPerDay / FilesPerAge;

    /// <summary>Returns the last position of a channel that it has deleted since the start. Earlier ones are not fetched again.</summary>
    public ulong DeletedUpTo(string channel) => Math.Max(_deletedOfAll, _deleted.GetValueOrDefault(channel));

    /// <summary>Notes that a channel is deleted up to a position.</summary>
    public void NoteDeleted(string channel, ulong last) => _deleted[channel] = Math.Max(last, DeletedUpTo(channel));

    /// <summary>Returns whether a file of new blocks spans so long a time that later events belong in another one.</summary>
    public bool IsLongFresh(ArchiveFile file, long time) =>
        IsLong(file, time, options.Channels.Select(channel => channel.Days).Append(options.Days).Min());

    /// <summary>Returns the same for a packed file.</summary>
    public bool IsLongPacked(ArchiveFile file, long time) => IsLong(file, time, DaysOf(file.Channel));

    /// <summary>
    /// Returns the files to delete before and after the start of any hold, and records those that a limit evicts.
    /// </summary>
    /// <param name="packed">The packed files, oldest first.</param>
    /// <param name="fresh">The files of new blocks, oldest first.</param>
    /// <param name="now">The reading of the wall clock.</param>
    /// <param name="limitBytes">How large all files may be.</param>
    /// <param name="evicts">Whether size limits delete events. With a cold tier, they only drop copies.</param>
    public (List<ArchiveFile> Oldest, List<ArchiveFile> Later) Expired(
        IReadOnlyList<ArchiveFile> packed, IReadOnlyList<ArchiveFile> fresh, DateTimeOffset now, long limitBytes, bool evicts)
    {
        var cutoffs = options.Channels.Select(channel => channel.Days).Append(options.Days).Distinct()
            .ToDictionary(days => days, days => TimeOf(Cutoff(now, days)));
        var lag = TimeSpan.FromTicks((TimeOf(now) - cutoffs[options.Days]) / TimeSpan.NanosecondsPerTick) - TimeSpan.FromDays(options.Days);
        _usage = _usage with { LimitBytes = limitBytes, ExpiryLag = lag };
        var holds = Held.Current;
        RetryIfNew(holds);
        if (cutoffs[options.Days] < _cutoff - NanosecondsPerDay) _deleted.Clear(); // The clock was wrong, so back-fill may try again.
        _cutoff = cutoffs[options.Days];

        // A file with a wrong time is no newer than those after it, which were stamped after a reset of agreed time.
        var lastOld = packed.Where(file => file.Ordered < cutoffs[DaysOf(file.Channel)]).GroupBy(file => file.Channel)
            .Where(files => MayExpire(files.Key))
            .ToDictionary(files => files.Key, files => files.Max(file => file.Last));
        var isOld = packed.ToLookup(file => lastOld.TryGetValue(file.Channel, out var last) && file.Last <= last);
        var (held, later, evicted) = Choose(packed, fresh, isOld, holds, evicts ? limitBytes : null);
        _usage = _usage with
        {
            HeldBytes = isOld[true].Concat(evicted).Where(held.Contains).Sum(file => file.Length),
            IsFull = evicts && (options.HoldsTakeRoom
                ? BytesOf(held) > limitBytes - (limitBytes / RoomShares)
                : FillsDisk(held, packed.Concat(fresh).Except(isOld[true].Concat(evicted).Except(held)), limitBytes)),
        };

        // A file of new blocks has all channels, so its deletion would take all earlier files with it.
        evicted.RemoveAll(file => held.Contains(file) || (holds.Count > 0 && file is BlockFile { IsPacked: false }));
        List<ArchiveFile> expired = [.. isOld[true].Where(file => !held.Contains(file)), .. evicted];
        var isConfirmed = expired.Count == 0 || Held.Confirm(holds);
        _usage = _usage with { AwaitsHolds = !isConfirmed };
        if (!isConfirmed) return ([], []);
        foreach (var file in evicted)
        {
            var others = file is BlockFile { IsPacked: false } ? options.Channels.Select(channel => channel.Name) : [];
            Evictions.Add(file, others.Append(file.Channel), now);
        }

        Evictions.Save();
        var oldest = expired.FindAll(file => !later.Contains(file));
        foreach (var file in oldest)
        {
            if (file is BlockFile { IsPacked: false }) _deletedOfAll = file.Last;
            else NoteDeleted(file.Channel, file.Last);
        }

        return (oldest, expired.FindAll(later.Contains));
    }

    private static bool IsLong(ArchiveFile file, long time, int days) =>
        Math.Abs(time - file.Blocks[0].Head.Ordered) > days * NanosecondsPerDay / FilesPerAge;

    // Only the files that would be deleted are searched for own times. One that stays can make a limit evict another.
    private (HashSet<ArchiveFile> Held, HashSet<ArchiveFile> Later, List<ArchiveFile> Evicted) Choose(
        IReadOnlyList<ArchiveFile> packed, IReadOnlyList<ArchiveFile> fresh, ILookup<bool, ArchiveFile> isOld,
        IReadOnlyList<HeldPeriod> holds, long? limitBytes)
    {
        var dated = new List<ArchiveFile>();
        while (true)
        {
            var (held, later) = Held.Among(packed, fresh, holds, dated);
            var evicted = limitBytes is { } limit ? OverLimits([.. isOld[false]], fresh, limit, held) : [];
            var found = Held.FindDated(isOld[true].Concat(evicted).Except(held), holds);
            if (found.Count == 0) return (held, later, evicted);
            dated.AddRange(found);
        }
    }

    // Other cores may still have what this one has deleted shortly before a hold.
    private void RetryIfNew(IReadOnlyList<HeldPeriod> holds)
    {
        if (holds.Except(_holds).Any())
        {
            _deleted.Clear();
            _deletedOfAll = 0;
        }

        _holds = holds;
    }

    private long BytesOf(HashSet<ArchiveFile> held) => held.Count == 0 ? 0 : held.Sum(file => file.Length) + Held.SealBytes;

    private bool FillsDisk(HashSet<ArchiveFile> held, IEnumerable<ArchiveFile> staying, long limitBytes) =>
        held.Count > 0 && staying.Sum(file => file.Length) > limitBytes
        && options.Space() is var space && space.Room < space.TotalBytes / DiskShares;

    private List<ArchiveFile> OverLimits(
        List<ArchiveFile> packed, IReadOnlyList<ArchiveFile> fresh, long limitBytes, HashSet<ArchiveFile> held)
    {
        if (!options.HoldsTakeRoom || held.Count == 0) return OverLimits(packed, fresh, limitBytes);
        var room = Math.Max(limitBytes - BytesOf(held), limitBytes / RoomShares);
        return OverLimits([.. packed.Except(held)], [.. fresh.Except(held)], room);
    }

    /// <summary>Returns the oldest files that exceed the limit of their channel, or that of the archive.</summary>
    private List<ArchiveFile> OverLimits(List<ArchiveFile> packed, IReadOnlyList<ArchiveFile> fresh, long limitBytes)
    {
        var (evicted, kept) = (new List<ArchiveFile>(), new List<ArchiveFile>());
        var excess = options.Channels.Where(channel => channel.LimitBytes is not null).ToDictionary(
            channel => channel.Name,
            channel => packed.Where(file => file.Channel == channel.Name).Sum(file => file.Length) - channel.LimitBytes!.Value);
        foreach (var file in packed)
        {
            var isOver = excess.GetValueOrDefault(file.Channel) > 0;
            (isOver ? evicted : kept).Add(file);
            if (isOver) excess[file.Channel] -= file.Length;
        }

        // A channel does not lose room of its own to others.
        var bytes = kept.Concat(fresh).Sum(file => file.Length);
        foreach (var file in kept.OrderBy(file => excess.ContainsKey(file.Channel)).Concat(fresh))
        {
            if (bytes <= limitBytes) break;
            evicted.Add(file);
            bytes -= file.Length;
        }

        return evicted;
    }

    /// <summary>Returns the retention of a channel. For any thread.</summary>
    public int DaysOf(string channel)
    {
        for (var i = 0; i < options.Channels.Count; i++)
            if (options.Channels[i].Name == channel) return options.Channels[i].Days;
        return options.Days;
    }
}
