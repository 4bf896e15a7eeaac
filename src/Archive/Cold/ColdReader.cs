using System.Buffers;
using Massif.Events;

namespace Massif.Archive;

/// <summary>Fetches, decrypts and verifies parts of objects, and remembers which objects have failed that. Thread-safe.</summary>
/// <param name="options">The settings; null if they have been removed although the catalog has objects.</param>
/// <param name="directory">The archive, in which the damage is recorded; null to keep it in memory.</param>
/// <param name="cache">The cache that it shares with other archives; null for one of its own.</param>
internal sealed class ColdReader(ColdOptions? options, string? directory = null, PartCache? cache = null)
{
    private readonly PartCache _cache = cache ?? new();
    private volatile ColdKey[]? _keys;
    private long _fetched, _requests, _verified, _neededFromTicks;

    /// <summary>Gets the settings.</summary>
    /// <exception cref="IOException">There are none.</exception>
    public ColdOptions Options => options ?? throw NotConfigured();

    /// <summary>Gets the keys, the current one first.</summary>
    /// <exception cref="IOException">They cannot be read.</exception>
    public IReadOnlyList<ColdKey> Keys => _keys ?? ReadKeys();

    /// <summary>Gets the lost and altered objects.</summary>
    public ColdDamages Damages { get; } = new(directory);

    /// <summary>Gets how the objects looked when they were verified.</summary>
    public VerifiedObjects Verified { get; init; } =
        new(options is null || directory is null ? null : Path.Combine(directory, VerifiedObjects.FileName));

    /// <summary>Gets the bounds of the events' own times in the objects.</summary>
    public OwnTimesIndex OwnTimes { get; } = new(directory);

    /// <summary>Returns bounds of the event times in an object, as far as they are known without reading.</summary>
    /// <remarks>The bounds that earlier releases have recorded leave out the arrival of events that are stamped in the future.</remarks>
    public TimeBounds EventTimesOf(ColdObject entry)
    {
        var own = OwnTimes.Of(entry.Hash);
        return own with { First = Math.Min(own.First, entry.Earliest) };
    }

    /// <summary>Gets which blocks of altered objects can still be read.</summary>
    public ReadableBlocks Readable { get; } = new();

    /// <summary>Gets or sets the earliest time from which any core needs events. The minimum if unknown.</summary>
    public DateTimeOffset NeededFrom
    {
        get => new(Volatile.Read(ref _neededFromTicks), TimeSpan.Zero);
        set => Volatile.Write(ref _neededFromTicks, value.UtcTicks);
    }

    public (long Fetched, long Requests, long Verified) Counts =>
        (Volatile.Read(ref _fetched), Volatile.Read(ref _requests), Volatile.Read(ref _verified));

    /// <inheritdoc cref="ColdOptions.RandomBelow"/>
    public long RandomBelow(long bound) => options?.RandomBelow(bound) ?? ColdOptions.UnpredictableBelow(bound);

    /// <summary>Returns a key.</summary>
    /// <exception cref="MissingKeyException">It is not configured.</exception>
    public ColdKey KeyOf(string id) => Keys.FirstOrDefault(key => key.Id == id)
        ?? Array.Find(ReadKeys(), key => key.Id == id) ?? throw new MissingKeyException(
        $"the key with the ID {id} is missing: key_file has the key {Keys[0].Id}. Restore that file, or list the key in old_key_files");

    /// <summary>Reads the keys again, because a core can be given further ones while it runs. The current one stays the same.</summary>
    /// <exception cref="IOException">They cannot be read.</exception>
    public ColdKey[] ReadKeys() =>
        _keys = [.. (_keys ?? []).Concat(Options.ReadKeys().Select(key => new ColdKey(key))).DistinctBy(key => key.Id)];

    /// <summary>Returns whether a key is among those that have been read.</summary>
    /// <exception cref="IOException">The keys cannot be read.</exception>
    public bool HasKey(string id) => Keys.Any(key => key.Id == id);

    /// <summary>Describes an object in the store; null if it is missing. A copy of a bucket has other version IDs.</summary>
    public async Task<StoredObject?> FindAsync(ColdObject entry, CancellationToken cancel) =>
        await Options.Store.FindAsync(entry.Name, entry.Version, cancel)
        ?? (entry.Version is null ? null : await Options.Store.FindAsync(entry.Name, null, cancel));

    /// <summary>Reads one part through the cache. Readers share the request, so none of them can cancel it.</summary>
    public Task<byte[][]> ReadCachedAsync(ColdObject entry, ColdPart part) =>
        ReadCachedAsync(part.Hash, part.Length, () => ReadAsync(entry, [part], CancellationToken.None));

    /// <summary>Returns the cached bytes with a key, or fetches them.</summary>
    public Task<byte[][]> ReadCachedAsync(string key, int length, Func<Task<byte[][]>> fetch) =>
        _cache.ReadAsync((directory, key), length, fetch);

    /// <summary>Empties the cache, which may have parts with erased events.</summary>
    public void ForgetCached() => _cache.Clear();

    /// <summary>Counts a request of a search, proof or copy.</summary>
    public void CountRequest(long bytes)
    {
        Interlocked.Increment(ref _requests);
        Interlocked.Add(ref _fetched, bytes);
    }

    /// <summary>Reads consecutive parts with one request.</summary>
    public async Task<byte[][]> ReadAsync(ColdObject entry, IReadOnlyList<ColdPart> parts, CancellationToken cancel)
    {
        try
        {
            CountRequest(parts[^1].End - parts[0].Offset);
            return await FetchAnyVersionAsync(entry, parts, cancel);
        }
        catch (ColdStoreException lost) when (lost.IsLost)
        {
            Readable.Forget(entry);
            Damages.Add(entry, lost.Message, DamageKind.Absent);
            if (lost.IsAltered) Damages.Marks.Set(entry, DamageKind.Unreadable);
            throw;
        }
    }

    /// <summary>Reads consecutive parts to verify an object.</summary>
    public Task<byte[][]> VerifyAsync(ColdObject entry, IReadOnlyList<ColdPart> parts, CancellationToken cancel)
    {
        Interlocked.Add(ref _verified, parts[^1].End - parts[0].Offset);
        return FetchAsync(entry, parts, cancel);
    }

    private static IOException NotConfigured() =>
        new("part of the history is in a cold tier, but core.archive.cold is not configured. Restore that setting");

    private async Task<byte[][]> FetchAnyVersionAsync(ColdObject entry, IReadOnlyList<ColdPart> parts, CancellationToken cancel)
    {
        try
        {
            return await FetchAsync(entry, parts, cancel);
        }
        catch (ColdStoreException lost) when (lost.IsLost && entry.Version is not null)
        {
            var plain = await FetchAsync(entry with { Version = null }, parts, cancel); // A copy of a bucket has other version IDs.
            Damages.Add(entry, lost.Message, DamageKind.Moved);
            return plain;
        }
    }

    private async Task<byte[][]> FetchAsync(ColdObject entry, IReadOnlyList<ColdPart> parts, CancellationToken cancel)
    {
        var (key, start, length) = (KeyOf(entry.KeyId), parts[0].Offset, (int)(parts[^1].End - parts[0].Offset));
        var stored = ArrayPool<byte>.Shared.Rent(length);
        await Options.Store.ReadAsync(entry.Name, entry.Version, start, stored.AsMemory(0, length), cancel);
        byte[][] plain = [.. parts.Select(Decrypt)];
        ArrayPool<byte>.Shared.Return(stored); // Not after a failure, when the store may still write to it.
        return plain;

        byte[] Decrypt(ColdPart part) => key.Decrypt(stored.AsSpan((int)(part.Offset - start), part.Length + ColdKey.Overhead), part.Hash)
            ?? throw new ColdStoreException($"it has been altered in {Options.Store.Url}") { IsLost = true, IsAltered = true };
    }
}

/// <summary>A core has cold keys, but not that of an object.</summary>
internal sealed class MissingKeyException(string message) : IOException(message);
