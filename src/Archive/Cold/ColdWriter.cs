using Massif.Archive.Blocks;
using Massif.Events;

namespace Massif.Archive;

/// <summary>How much of an object a verification reads.</summary>
internal enum ColdDepth
{
    Table,
    Sample,
    Whole,
}

/// <summary>Uploads, verifies, locks and deletes objects. It does not change the catalog. Thread-safe.</summary>
/// <param name="reader">Reads from the store.</param>
/// <param name="daysOf">Returns the retention of a channel.</param>
internal sealed class ColdWriter(ColdReader reader, Func<string, int> daysOf)
{
    internal static readonly TimeSpan LockMargin = TimeSpan.FromHours(1);

    private volatile bool _enforcesLocks;

    /// <summary>Gets whether a test has shown that the store enforces Object Lock.</summary>
    public bool EnforcesLocks => _enforcesLocks;

    /// <summary>Gets what <see cref="SweepAsync"/> has done.</summary>
    public SweepCounts Swept { get; init; } = new();

    /// <summary>Gets what chooses the names of its uploads.</summary>
    public CopyNumbers Copies { get; } = new(reader.RandomBelow(long.MaxValue));

    private IColdStore Store => reader.Options.Store;

    /// <summary>Returns an object with some blocks that has been read back completely. Another core may have uploaded it.</summary>
    public async Task<ColdObject> UploadAsync(IReadOnlyList<ArchiveBlock> blocks, DateTimeOffset now, CancellationToken cancel)
    {
        using var content = new ObjectStream(blocks, reader.Keys[0], reader.Options.Domain);
        var ownTimes = blocks.Aggregate(TimeBounds.None, (all, block) => all.Union(block.ReadOwnTimes()));
        reader.OwnTimes.Add(content.Entry.Hash, content.Entry.Last, ownTimes);
        await RequireLocksAsync(cancel);
        var damage = "";
        foreach (var copy in Copies.For(content.Entry.Stem, now).Select(content.Entry.AsCopy))
        {
            content.Position = 0;
            var stored = await Store.FindAsync(copy.Name, null, cancel)
                ?? await Store.CreateAsync(copy.Name, content, LockOf(copy, now), cancel);
            var entry = copy with { Version = stored.Version };
            if ((damage = await FindDamageAsync(entry, ColdDepth.Whole, now, cancel)) is null) return entry;
        }

        throw new ColdStoreException($"{content.Entry.Describe()} could not be read back after its upload: {damage}");
    }

    /// <summary>Returns the first intact one among an object and its other copies; null if there is none.</summary>
    public async Task<ColdObject?> LocateAsync(ColdObject known, ColdDepth depth, DateTimeOffset now, CancellationToken cancel)
    {
        // A faulty core can take the shared names, and hide a locked version behind another one or a delete marker.
        var usual = Enumerable.Range(0, CopyNumbers.Shared).Select(known.AsCopy).Prepend(known).Distinct()
            .Select(one => (one.Name, one.Version));
        var listed = Store.ListVersionsAsync(known.Stem, cancel)
            .Where(one => ColdObject.ParseName(one.Name) is not null && !ColdSignature.IsName(one.Name));
        await foreach (var (name, version) in usual.ToAsyncEnumerable().Concat(listed))
        {
            if (await Store.FindAsync(name, version, cancel) is not { } stored) continue;
            var entry = known with { Name = name, Version = stored.Version };
            if (await FindDamageAsync(entry, stored, depth, now, cancel) is null) return entry;
        }

        return null;
    }

    /// <summary>Verifies an object, and extends its lock if that is too short. Returns how it is damaged; null if it is intact.</summary>
    /// <exception cref="IOException">The store does not work or ignores the lock, or the key is missing.</exception>
    public async Task<string?> FindDamageAsync(ColdObject entry, ColdDepth depth, DateTimeOffset now, CancellationToken cancel) =>
        await Store.FindAsync(entry.Name, entry.Version, cancel) is { } stored
            ? await FindDamageAsync(entry, stored, depth, now, cancel)
            : $"it is missing from {Store.Url}";

    /// <summary>Verifies an object that has been found. Returns how it is damaged; null if it is intact.</summary>
    /// <exception cref="IOException">The store does not work, or the key is missing.</exception>
    public async Task<string?> VerifyAsync(ColdObject entry, StoredObject stored, ColdDepth depth, CancellationToken cancel)
    {
        if (stored.Length != entry.Length) return $"its length has been altered in {Store.Url}";
        try
        {
            var table = await reader.VerifyAsync(entry, [ObjectFormat.TableOf(entry)], cancel);
            foreach (var row in Choose(ObjectFormat.ReadTable(table[0]), depth))
            {
                var front = await reader.VerifyAsync(entry, [row.Front], cancel);
                if (Choose(ObjectFormat.PartsIn(row, front[0]).Parts, depth) is [_, ..] parts)
                    await reader.VerifyAsync(entry, parts, cancel);
            }
        }
        catch (ColdStoreException lost) when (lost.IsLost)
        {
            return lost.Message;
        }

        if (depth == ColdDepth.Whole) reader.Readable.Forget(entry);
        reader.Verified.Add(entry.Name, stored, isWhole: depth == ColdDepth.Whole);
        return null;
    }

    /// <summary>Extends the lock of a verified object, if that is too short.</summary>
    /// <exception cref="IOException">The store does not work, or ignores the lock.</exception>
    public async Task LockAsync(ColdObject entry, StoredObject stored, DateTimeOffset now, CancellationToken cancel)
    {
        if (LockOf(entry, now) is not { } until || IsLocked(stored)) return;
        await new SignatureFiles(reader).LockAllAsync(entry, until, cancel);
        var locked = IsLocked(await Store.LockAsync(entry.Name, entry.Version, until, cancel))
            ? stored with { LockedUntil = until - LockMargin }
            : throw new ColdStoreException($"{Store.Url} has ignored the lock on {entry.Name}");
        reader.Verified.Add(entry.Name, locked, isWhole: false);

        bool IsLocked(StoredObject found) => found.Version is not null && found.LockedUntil >= until - LockMargin;
    }

    /// <summary>Returns whether an object needs a lock that the store has not confirmed yet.</summary>
    public bool LacksLock(ColdObject entry, DateTimeOffset now) =>
        LockOf(entry, now) is { } until && !reader.Verified.IsLocked(entry.Name, until - LockMargin);

    /// <summary>Tests once that the store enforces locks, if the settings ask for them.</summary>
    /// <exception cref="IOException">It does not, or does not work.</exception>
    public async Task RequireLocksAsync(CancellationToken cancel)
    {
        if (!reader.Options.ObjectLock || _enforcesLocks) return;
        if (await Store.TestLockAsync(cancel) is { } error) throw new ColdStoreException($"Object Lock does not work: {error}");
        _enforcesLocks = true;
    }

    /// <summary>Deletes the unlocked objects of this domain that no core needs, also those in no catalog. Returns their number.</summary>
    /// <remarks>An object that the store does not delete is counted in <see cref="Swept"/>, and tried again next time.</remarks>
    /// <param name="isNeeded">Gets the tag of an object's channel, and the end of the second of its last batch.</param>
    /// <param name="now">The time.</param>
    /// <param name="cancel">Ends it.</param>
    public async Task<int> SweepAsync(Func<string, DateTimeOffset, bool> isNeeded, DateTimeOffset now, CancellationToken cancel)
    {
        var deleted = 0;
        var undeletable = new UndeletableObjects(0, null);
        foreach (var prefix in reader.Keys.Select(key => ColdObject.PrefixOf(key, reader.Options.Domain)))
        {
            await foreach (var (name, version) in Store.ListVersionsAsync(prefix, cancel))
            {
                if (ColdObject.ParseName(name) is not var (tag, end)) continue;
                if (isNeeded(tag, end)) continue;
                try
                {
                    if (await Store.FindAsync(name, version, cancel) is not { } stored || stored.LockedUntil > now) continue;
                    await Store.DeleteAsync(name, stored.Version, cancel);
                    Swept.CountDeletion();
                    deleted++;
                }
                catch (ColdStoreException failure)
                {
                    // This fails only if the whole store does, which ends the sweep instead of failing for each object in turn.
                    await Store.FindAsync($"{prefix}probe", null, cancel);
                    undeletable = new(undeletable.Count + 1, undeletable.Example ?? $"{name}: {failure.Message}");
                }
            }
        }

        Swept.Undeletable = undeletable;
        return deleted;
    }

    private List<T> Choose<T>(List<T> all, ColdDepth depth) => depth == ColdDepth.Table ? []
        : depth == ColdDepth.Whole || all.Count == 0 ? all : [all[(int)reader.RandomBelow(all.Count)]];

    private async Task<string?> FindDamageAsync(
        ColdObject entry, StoredObject stored, ColdDepth depth, DateTimeOffset now, CancellationToken cancel)
    {
        if (await VerifyAsync(entry, stored, depth, cancel) is { } damage) return damage;
        await RequireLocksAsync(cancel);
        await LockAsync(entry, stored, now, cancel);
        return null;
    }

    // Nobody can shorten a lock, so neither a wrong agreed time nor a wrong clock alone may lengthen it.
    internal DateTimeOffset? LockOf(ColdObject entry, DateTimeOffset now)
    {
        var seconds = Math.Min(ColdObject.TimeOf(entry.Ordered).ToUnixTimeSeconds(), now.ToUnixTimeSeconds()) + 1;
        var end = DateTimeOffset.FromUnixTimeSeconds(seconds).AddDays(daysOf(entry.Channel));
        return reader.Options.ObjectLock && end > now ? end + LockMargin : null;
    }
}
