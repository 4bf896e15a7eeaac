using System.Collections.Concurrent;
using Massif.Archive.Blocks;
using static System.FormattableString;

namespace Massif.Archive;

/// <summary>Deletes the objects with erased events that no core needs. One thread takes the steps.</summary>
internal sealed class ObsoleteObjects(IColdHost host, ColdReader reader, TimeProvider time)
{
    private const int MaxObjects = 32_768; // About a year of objects, if locks keep them all. Each takes under 1 KiB.
    private const int MaxNamed = 16;

    // A search that began before the replacement, on any core, may still read the object.
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan FirstRetry = TimeSpan.FromSeconds(1), LongestRetry = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan RescanInterval = TimeSpan.FromHours(6); // Only while it has found more than it can list.

    private readonly ConcurrentDictionary<string, Waiting> _waiting = []; // By prefix.
    private (ErasedSet Erased, IEnumerator<ObsoleteObject?> Found)? _scan;
    private volatile ErasedSet _scanned = ErasedSet.Empty;
    private volatile bool _hasOverflowed;
    private long _scanEnded;

    /// <summary>Gets the first position of the objects that are still in the store; the maximum if there are none.</summary>
    public ulong First => _waiting.Min(one => (ulong?)one.Value.Object.Entry.First) ?? ulong.MaxValue;

    private IColdStore Store => reader.Options.Store;

    /// <summary>Has the store scanned again, because an object is about to leave the catalog.</summary>
    public void Restart()
    {
        _scanned = ErasedSet.Empty;
        EndScan();
    }

    /// <summary>Continues the scan, or tries to delete one object. Returns whether there may be more.</summary>
    /// <exception cref="IOException">The store or the catalog does not work.</exception>
    public bool Step(ErasedSet erased, DateTimeOffset now, CancellationToken cancel)
    {
        if (_scanned != erased || _scan is not null || (_hasOverflowed && time.GetElapsedTime(_scanEnded) >= RescanInterval))
        {
            Scan(erased);
            return true;
        }

        var (prefix, due) = _waiting.FirstOrDefault(one => time.GetElapsedTime(one.Value.Checked) >= one.Value.Pause);
        if (due is null) return false;
        if (Check(due, now, cancel) is { } next) _waiting[prefix] = next with { Checked = time.GetTimestamp() };
        else _waiting.TryRemove(prefix, out _);
        return true;
    }

    /// <summary>Returns what the store has of some events outside the catalog.</summary>
    /// <param name="events">The events.</param>
    /// <param name="outage">Why the last step has failed; null if it has not.</param>
    public List<ErasureRemain> FindRemains(ErasedSet events, string? outage)
    {
        var remains = new List<ErasureRemain>();
        var cause = outage is null ? "" : $" ({outage})";
        if (!_scanned.Includes(events))
            remains.Add(new(ErasurePlace.Cold, $"the cold store is not searched for old objects yet{cause}"));
        if (_hasOverflowed)
            remains.Add(new(ErasurePlace.Cold, Invariant($"over {MaxObjects} old cold objects wait for their deletion")));

        var waiting = _waiting.Values.Where(one => events.Overlaps(one.Object.Entry.First, one.Object.Entry.Last))
            .OrderByDescending(one => one.LockedUntil).ThenBy(one => one.Object.Prefix, StringComparer.Ordinal);
        foreach (var alike in waiting.GroupBy(one => one.LockedUntil is null ? ErasurePlace.Cold : ErasurePlace.Locked))
        {
            foreach (var one in alike.Take(MaxNamed))
                Add(alike.Key, $"the cold object {one.Object.Entry.Name} {one.Reason}", one);
            if (alike.ElementAtOrDefault(MaxNamed) is not { } next) continue;
            Add(alike.Key, Invariant($"further such objects: {alike.Count() - MaxNamed}"), next);
        }

        return remains;

        void Add(ErasurePlace place, string reason, Waiting one) =>
            remains.Add(new(place, reason) { LockedUntil = one.LockedUntil });
    }

    private static T Wait<T>(Task<T> task) => task.GetAwaiter().GetResult();

    private static Waiting Retry(Waiting waiting, string reason)
    {
        var pause = TimeSpan.FromTicks(Math.Clamp(2 * waiting.Pause.Ticks, FirstRetry.Ticks, LongestRetry.Ticks));
        return new(waiting.Object) { Reason = reason, Pause = pause };
    }

    private void EndScan()
    {
        _scan?.Found.Dispose();
        _scan = null;
    }

    private void Scan(ErasedSet erased)
    {
        if (_scan?.Erased != erased)
        {
            EndScan();
            _hasOverflowed &= _waiting.Count == MaxObjects;
            _scan = (erased, new ObsoleteScan(host, reader, erased).Run(_waiting.ContainsKey).GetEnumerator());
        }

        var (scan, found) = (_scan, _scan!.Value.Found);
        _scan = null; // An enumerator that has thrown would look complete.
        if (!found.MoveNext())
        {
            _scanned = erased;
            _scanEnded = time.GetTimestamp();
            return;
        }

        _scan = scan;
        if (found.Current is not { } obsolete) return;
        if (_waiting.Count < MaxObjects) _waiting.TryAdd(obsolete.Prefix, new(obsolete) { Checked = time.GetTimestamp() });
        else _hasOverflowed = true;
    }

    /// <summary>Deletes an object if that is safe. Returns why it stays; null if it is gone, or no longer obsolete.</summary>
    private Waiting? Check(Waiting waiting, DateTimeOffset now, CancellationToken cancel)
    {
        var entry = waiting.Object.Entry;
        if (host.Catalog.Find(entry.Channel, entry.Last, entry.Last).Any(own => own.Stem == entry.Stem)) return null;
        var versions = ListVersions(waiting.Object, cancel);
        if (versions.Count == 0) return null;
        if (host.FindUsers(entry, cancel) is [_, ..] users)
            return Retry(waiting, $"may still be needed by {string.Join(", ", users)}");
        if (!IsReplaced(entry)) return Retry(waiting, "has no replacement for its other events, and is deleted once they expire");
        if (!waiting.IsUnneeded) return new(waiting.Object) { IsUnneeded = true, Pause = Grace };

        var lockedUntil = default(DateTimeOffset?);
        foreach (var (name, version) in versions)
        {
            if (Wait(Store.FindAsync(name, version, cancel)) is not { } stored) continue;
            var end = new[] { stored.LockedUntil, stored.GovernedUntil }.Max();
            if (end > now) lockedUntil = new[] { lockedUntil, end }.Max();
            else if (TryDelete(name, stored, cancel) is { } error) return Retry(waiting, $"cannot be deleted: {error}");
        }

        return lockedUntil is not { } until ? null : waiting with
        {
            Reason = Invariant($"is locked until {until.UtcDateTime:s}Z, and is deleted then"),
            LockedUntil = until,
            Pause = until - now,
        };
    }

    // The signatures come first. Without their object, no scan would find them.
    private List<(string Name, string? Version)> ListVersions(ObsoleteObject obsolete, CancellationToken cancel) =>
    [
        .. Store.ListVersionsAsync(obsolete.Prefix, cancel).ToBlockingEnumerable(cancel)
            .Where(one => obsolete.IsUnreadable ? one.Name == obsolete.Prefix : ColdObject.ParseName(one.Name) is not null)
            .OrderByDescending(one => ColdSignature.IsName(one.Name)),
    ];

    /// <summary>Returns whether intact objects of the catalog have the other events of an object.</summary>
    private bool IsReplaced(ColdObject entry)
    {
        var catalog = host.Catalog;
        var channel = catalog.Channels.Contains(entry.Channel) ? entry.Channel : ChannelSplitter.Others;
        var endsBeforeRecovery = host.TimeBefore(entry.Last) > entry.Ordered;
        return !endsBeforeRecovery && catalog.RunUpTo(channel, entry.First).Last >= entry.Last
            && !catalog.Find(channel, entry.First, entry.Last).Any(reader.Damages.Contains);
    }

    private string? TryDelete(string name, StoredObject stored, CancellationToken cancel)
    {
        try
        {
            Store.DeleteAsync(name, stored.Version, cancel).GetAwaiter().GetResult();
            return null;
        }
        catch (ColdStoreException failure)
        {
            return failure.Message;
        }
    }

    /// <summary>An object, why it is still in the store, and when it is checked next.</summary>
    private sealed record Waiting(ObsoleteObject Object)
    {
        public string Reason { get; init; } = "is about to be deleted";

        public DateTimeOffset? LockedUntil { get; init; }

        public bool IsUnneeded { get; init; }

        public long Checked { get; init; }

        public TimeSpan Pause { get; init; }
    }
}
