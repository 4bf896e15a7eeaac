using System.Security.Cryptography;

namespace Massif.Archive;

/// <summary>A file on a <see cref="ColdShelf"/>.</summary>
/// <param name="Name">The name of its object.</param>
/// <param name="Version">Its version ID; null for the current version.</param>
/// <param name="Length">The length of the object.</param>
/// <param name="Hash">The SHA-256 of the plaintext in hex.</param>
public sealed record ShelvedFile(string Name, string? Version, long Length, string Hash);

/// <summary>Stores whole files in a cold store, named, encrypted, locked and deleted like the objects of events. Thread-safe.</summary>
/// <remarks>All methods throw <see cref="IOException"/> if the store does not work or a key is missing.</remarks>
/// <param name="options">The settings. Their domain must differ from the archive's, so that each deletes only its own objects.</param>
/// <param name="days">For how long a file is locked.</param>
/// <param name="verifiedFile">The file that records how the objects looked when they were verified; null to keep that in memory.</param>
public sealed class ColdShelf(ColdOptions options, int days, string? verifiedFile = null)
{
    /// <summary>The largest file in bytes.</summary>
    public const int MaxBytes = 32 * 1024 * 1024;

    private static readonly TimeSpan LockMargin = TimeSpan.FromHours(1);

    private readonly ColdReader _reader = new(options) { Verified = new(verifiedFile) };
    private readonly CopyNumbers _copies = new(ColdOptions.UnpredictableBelow(long.MaxValue));
    private volatile bool _enforcesLocks;

    /// <summary>Gets the counters of the sweeps.</summary>
    public SweepCounts Swept { get; } = new();

    private IColdStore Store => options.Store;

    /// <summary>Returns a locked object that has been read back. Another core may have uploaded it.</summary>
    /// <param name="id">A hash in hex and an agreed time, from which all cores derive the same name.</param>
    /// <param name="content">The file.</param>
    /// <param name="isValid">Verifies what the store has.</param>
    /// <param name="now">The time.</param>
    /// <param name="cancel">Ends it.</param>
    public async Task<ShelvedFile> PutAsync(
        (string Hash, long Time) id, ReadOnlyMemory<byte> content, Func<byte[], bool> isValid, DateTimeOffset now, CancellationToken cancel)
    {
        var (key, bytes) = (_reader.Keys[0], new byte[content.Length + ColdKey.Overhead]);
        key.Encrypt(content.Span, bytes);
        if (options.ObjectLock && !_enforcesLocks && await Store.TestLockAsync(cancel) is { } error)
            throw new ColdStoreException($"Object Lock does not work: {error}");
        _enforcesLocks = true;
        foreach (var copy in _copies.For(id.Hash, now))
        {
            using var stream = new MemoryStream(bytes);
            var name = NameOf(key, id, copy);
            var stored = await Store.CreateAsync(name, stream, LockOf(name, now), cancel);
            if (await VerifyAsync(name, stored, isValid, now, cancel) is { } file) return file;
        }

        throw new ColdStoreException($"{NameOf(key, id, 0)} could not be read back from {Store.Url} after its upload");
    }

    /// <summary>Downloads the objects that <see cref="PutAsync"/> may have created, and returns the first valid one, if any.</summary>
    public async Task<ShelvedFile?> FindAsync(
        (string Hash, long Time) id, Func<byte[], bool> isValid, DateTimeOffset now, CancellationToken cancel)
    {
        foreach (var key in _reader.Keys)
        {
            await foreach (var (name, version) in Store.ListVersionsAsync(NameOf(key, id, 0)[..^1], cancel))
            {
                if (ColdObject.ParseName(name) is null || await Store.FindAsync(name, version, cancel) is not { } stored) continue;
                if (await VerifyAsync(name, stored, isValid, now, cancel) is { } file) return file;
            }
        }

        return null;
    }

    /// <summary>Returns whether an object exists with its length, and extends its lock if that is too short.</summary>
    public async Task<bool> HasAsync(ShelvedFile file, DateTimeOffset now, CancellationToken cancel)
    {
        _reader.KeyOf(file.Name[..ColdKey.IdDigits]);
        if (await LocateAsync(file, cancel) is not { } stored) return false;
        if (LockOf(file.Name, now) is { } until && !IsLocked(stored, until))
        {
            stored = await Store.LockAsync(file.Name, stored.Version, until, cancel);
            if (!IsLocked(stored, until)) throw new ColdStoreException($"{Store.Url} has ignored the lock on {file.Name}");
        }

        _reader.Verified.Add(file.Name, stored, isWhole: false);
        return true;
    }

    /// <summary>Returns whether the key of a file is available.</summary>
    public bool HasKey(ShelvedFile file) => _reader.HasKey(file.Name[..ColdKey.IdDigits]);

    /// <summary>Returns whether an object exists with its length. It is read if it is archived, or has been written again.</summary>
    public async Task<bool> IsUnalteredAsync(ShelvedFile file, CancellationToken cancel)
    {
        if (await LocateAsync(file, cancel) is not { } stored) return false;
        var isSuspect = stored.IsArchived || _reader.Verified.HasChanged(file.Name, stored.Version, stored.Stamp);
        if (isSuspect && await DownloadAsync(file.Name, stored, file.Hash, cancel) is null) return false;
        _reader.Verified.Add(file.Name, stored, isWhole: isSuspect);
        return true;
    }

    /// <summary>Extends the lock of an object unless it is known to last. Returns false if the store does not do that.</summary>
    public async Task<bool> TryLockAsync(ShelvedFile file, DateTimeOffset now, CancellationToken cancel)
    {
        if (LockOf(file.Name, now) is not { } until || _reader.Verified.IsLocked(file.Name, until - LockMargin)) return true;
        try
        {
            return await HasAsync(file, now, cancel);
        }
        catch (ColdStoreException)
        {
            return false; // The scrub reports the cause.
        }
    }

    /// <summary>Saves how the objects looked when they were verified. One caller at a time.</summary>
    /// <param name="count">The number of the objects that are still needed.</param>
    /// <param name="names">Their names.</param>
    public void SaveVerified(long count, IEnumerable<string> names)
    {
        _reader.Verified.Trim(count, names);
        _reader.Verified.Save();
    }

    /// <summary>Lists the files of all keys, including those that the core has been given meanwhile.</summary>
    public async Task<StoreListing> ListAsync(CancellationToken cancel)
    {
        var listing = new StoreListing(_reader.Verified);
        foreach (var key in _reader.ReadKeys())
        {
            var entries = Store.ListLengthsAsync(ColdObject.PrefixOf(key, options.Domain), cancel);
            await foreach (var listed in entries.TakeWhile(_ => !listing.IsFull)) listing.Add(listed);
        }

        return listing;
    }

    /// <summary>Returns a file; null if the store works, but has lost or altered it.</summary>
    public async Task<byte[]?> ReadAsync(ShelvedFile file, CancellationToken cancel) =>
        await LocateAsync(file, cancel) is { } stored ? await DownloadAsync(file.Name, stored, file.Hash, cancel) : null;

    /// <summary>Deletes the unlocked files from before an agreed time, and returns their number.</summary>
    public Task<int> SweepAsync(DateTimeOffset needed, DateTimeOffset now, CancellationToken cancel) =>
        SweepAsync(end => end > needed, now, cancel);

    /// <summary>The same, for a test that gets the end of the second after which a file is named.</summary>
    public Task<int> SweepAsync(Func<DateTimeOffset, bool> isNeeded, DateTimeOffset now, CancellationToken cancel) =>
        new ColdWriter(_reader, _ => days) { Swept = Swept }.SweepAsync((_, end) => isNeeded(end), now, cancel);

    private static bool IsLocked(StoredObject stored, DateTimeOffset until) =>
        stored.Version is not null && stored.LockedUntil >= until - LockMargin;

    private string NameOf(ColdKey key, (string Hash, long Time) id, int copy) =>
        FormattableString.Invariant($"{ColdObject.NameOf(key, options.Domain, "", id.Time, id.Hash)[..^1]}{copy}");

    // A store that has been moved has other version IDs.
    private async Task<StoredObject?> LocateAsync(ShelvedFile file, CancellationToken cancel) =>
        (await Store.FindAsync(file.Name, file.Version, cancel) ?? await Store.FindAsync(file.Name, null, cancel)) is { } stored
        && stored.Length == file.Length ? stored : null;

    private async Task<ShelvedFile?> VerifyAsync(
        string name, StoredObject stored, Func<byte[], bool> isValid, DateTimeOffset now, CancellationToken cancel)
    {
        if (await DownloadAsync(name, stored, null, cancel) is not { } plain || !isValid(plain)) return null;
        var file = new ShelvedFile(name, stored.Version, stored.Length, Convert.ToHexStringLower(SHA256.HashData(plain)));
        _reader.Verified.Add(name, stored, isWhole: true);
        return await HasAsync(file, now, cancel) ? file : null;
    }

    private async Task<byte[]?> DownloadAsync(string name, StoredObject stored, string? hash, CancellationToken cancel)
    {
        if (stored.Length is < ColdKey.Overhead or > MaxBytes + ColdKey.Overhead) return null;
        var (key, bytes) = (_reader.KeyOf(name[..ColdKey.IdDigits]), new byte[stored.Length]);
        try
        {
            await Store.ReadAsync(name, stored.Version, 0, bytes, cancel);
            return key.Decrypt(bytes, hash);
        }
        catch (ColdStoreException lost) when (lost.IsLost)
        {
            return null;
        }
    }

    // Nobody can shorten a lock, so neither a wrong agreed time nor a wrong clock alone may lengthen it.
    private DateTimeOffset? LockOf(string name, DateTimeOffset now)
    {
        var end = (ColdObject.ParseName(name)?.End is { } time && time < now ? time : now).AddDays(days);
        return options.ObjectLock && end > now ? end + LockMargin : null;
    }
}
