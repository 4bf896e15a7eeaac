using System.Text;

namespace Massif.Archive;

/// <summary>Writes, reads and locks the signatures in a store. Each is one encrypted piece. Thread-safe.</summary>
/// <remarks>
/// A signature is named like a further copy of its object, so the sweep deletes both together. All methods throw
/// <see cref="IOException"/> if the store does not work or the key is missing.
/// </remarks>
internal sealed class SignatureFiles(ColdReader reader)
{
    // A name is taken only if the store has damaged an earlier upload, or a faulty core has read the signature in another store.
    private const int MaxAttempts = 4;

    private IColdStore Store => reader.Options.Store;

    /// <summary>Stores a signature unless it is there, and reads it back.</summary>
    public async Task WriteAsync(ColdSignature signature, DateTimeOffset? lockUntil, CancellationToken cancel)
    {
        var plain = Encoding.UTF8.GetBytes(signature.ToLine());
        var bytes = new byte[plain.Length + ColdKey.Overhead];
        reader.KeyOf(signature.Entry.KeyId).Encrypt(plain, bytes);
        for (var attempt = 0; attempt < MaxAttempts; attempt++)
        {
            var name = signature.NameAt(attempt);
            using var content = new MemoryStream(bytes);
            var stored = await Store.FindAsync(name, null, cancel) ?? await Store.CreateAsync(name, content, lockUntil, cancel);
            if (await ReadAsync(name, stored, cancel) != signature) continue;
            if (lockUntil is { } until) await LockAsync(name, stored, until, cancel);
            return;
        }

        throw new ColdStoreException($"the signature of {signature.Entry.Describe()} could not be read back from {Store.Url}");
    }

    /// <summary>Returns a signature; null if it is missing or garbage.</summary>
    public async Task<ColdSignature?> ReadAsync(string name, string? version, CancellationToken cancel) =>
        await Store.FindAsync(name, version, cancel) is { } stored ? await ReadAsync(name, stored, cancel) : null;

    /// <summary>Extends the locks of all signatures of an object.</summary>
    public async Task LockAllAsync(ColdObject entry, DateTimeOffset until, CancellationToken cancel)
    {
        await foreach (var (name, version) in Store.ListVersionsAsync(entry.Stem, cancel))
        {
            if (ColdSignature.IsName(name) && await Store.FindAsync(name, version, cancel) is { } stored)
                await LockAsync(name, stored, until, cancel);
        }
    }

    private async Task LockAsync(string name, StoredObject stored, DateTimeOffset until, CancellationToken cancel)
    {
        if (stored.LockedUntil >= until - ColdWriter.LockMargin) return;
        var locked = await Store.LockAsync(name, stored.Version, until, cancel);
        if (locked.LockedUntil is not { } end || end < until - ColdWriter.LockMargin)
            throw new ColdStoreException($"{Store.Url} has ignored the lock on {name}");
    }

    private async Task<ColdSignature?> ReadAsync(string name, StoredObject stored, CancellationToken cancel)
    {
        if (stored.Length is < ColdKey.Overhead or > ColdSignature.MaxBytes + ColdKey.Overhead) return null;
        var bytes = new byte[stored.Length];
        try
        {
            await Store.ReadAsync(name, stored.Version, 0, bytes, cancel);
        }
        catch (ColdStoreException lost) when (lost.IsLost)
        {
            return null;
        }

        var plain = reader.KeyOf(name[..ColdKey.IdDigits]).Decrypt(bytes, hash: null);
        return plain is null ? null : ColdSignature.Parse(Encoding.UTF8.GetString(plain));
    }
}
