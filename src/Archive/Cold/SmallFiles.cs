namespace Massif.Archive;

/// <summary>Writes, reads and locks files of one encrypted piece, whose names begin with the ID of their key. Thread-safe.</summary>
/// <remarks>All methods throw <see cref="IOException"/> if the store does not work or the key is missing.</remarks>
/// <param name="reader">Has the store and the keys.</param>
/// <param name="maxBytes">The length beyond which a file is garbage.</param>
internal sealed class SmallFiles(ColdReader reader, int maxBytes)
{
    private IColdStore Store => reader.Options.Store;

    /// <summary>Stores a file under the first name that has it or is free, and reads it back. Returns false if none does.</summary>
    public async Task<bool> TryWriteAsync(
        IEnumerable<string> names, ReadOnlyMemory<byte> plain, DateTimeOffset? lockUntil, CancellationToken cancel)
    {
        var bytes = new byte[plain.Length + ColdKey.Overhead];
        foreach (var name in names)
        {
            KeyOf(name).Encrypt(plain.Span, bytes);
            using var content = new MemoryStream(bytes);
            var stored = await Store.FindAsync(name, null, cancel) ?? await Store.CreateAsync(name, content, lockUntil, cancel);
            if (await ReadAsync(name, stored, cancel) is not { } read || !plain.Span.SequenceEqual(read)) continue;
            if (lockUntil is { } until) await LockAsync(name, stored, until, cancel);
            return true;
        }

        return false;
    }

    /// <summary>Returns a file; null if it is missing or garbage.</summary>
    public async Task<byte[]?> ReadAsync(string name, string? version, CancellationToken cancel) =>
        await Store.FindAsync(name, version, cancel) is { } stored ? await ReadAsync(name, stored, cancel) : null;

    /// <summary>Extends the lock of a file, if that is too short.</summary>
    public async Task LockAsync(string name, StoredObject stored, DateTimeOffset until, CancellationToken cancel)
    {
        if (stored.LockedUntil >= until - ColdWriter.LockMargin) return;
        var locked = await Store.LockAsync(name, stored.Version, until, cancel);
        if (locked.LockedUntil is not { } end || end < until - ColdWriter.LockMargin)
            throw new ColdStoreException($"{Store.Url} has ignored the lock on {name}");
    }

    private ColdKey KeyOf(string name) => reader.KeyOf(name[..ColdKey.IdDigits]);

    private async Task<byte[]?> ReadAsync(string name, StoredObject stored, CancellationToken cancel)
    {
        if (stored.Length < ColdKey.Overhead || stored.Length > maxBytes + ColdKey.Overhead) return null;
        var bytes = new byte[stored.Length];
        try
        {
            await Store.ReadAsync(name, stored.Version, 0, bytes, cancel);
        }
        catch (ColdStoreException lost) when (lost.IsLost)
        {
            return null;
        }

        return KeyOf(name).Decrypt(bytes, hash: null);
    }
}
