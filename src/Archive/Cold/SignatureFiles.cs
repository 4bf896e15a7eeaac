using System.Text;

namespace Massif.Archive;

/// <summary>Writes, reads and locks the signatures in a store. Each is one encrypted piece. Thread-safe.</summary>
/// <remarks>
/// A signature is named like a further copy of its object, so the sweep deletes both together. All methods throw
/// <see cref="IOException"/> if the store does not work or the key is missing.
/// </remarks>
internal sealed class SignatureFiles(ColdReader reader)
{
    private readonly SmallFiles _files = new(reader, ColdSignature.MaxBytes);

    private IColdStore Store => reader.Options.Store;

    /// <summary>Stores a signature unless it is there, and reads it back.</summary>
    /// <param name="signature">The signature.</param>
    /// <param name="attempts">Yield its names. The store may have damaged an earlier upload, and a faulty core may have read it.</param>
    /// <param name="lockUntil">The end of its lock; null for none.</param>
    /// <param name="cancel">Ends it.</param>
    public async Task WriteAsync(ColdSignature signature, IEnumerable<int> attempts, DateTimeOffset? lockUntil, CancellationToken cancel)
    {
        if (!await _files.TryWriteAsync(attempts.Select(signature.NameAt), Encoding.UTF8.GetBytes(signature.ToLine()), lockUntil, cancel))
            throw new ColdStoreException($"the signature of {signature.Entry.Describe()} could not be read back from {Store.Url}");
    }

    /// <summary>Returns a signature; null if it is missing or garbage.</summary>
    public async Task<ColdSignature?> ReadAsync(string name, string? version, CancellationToken cancel) =>
        await _files.ReadAsync(name, version, cancel) is { } plain ? ColdSignature.Parse(Encoding.UTF8.GetString(plain)) : null;

    /// <summary>Extends the locks of all signatures of an object.</summary>
    public async Task LockAllAsync(ColdObject entry, DateTimeOffset until, CancellationToken cancel)
    {
        await foreach (var (name, version) in Store.ListVersionsAsync(entry.Stem, cancel))
        {
            if (ColdSignature.IsName(name) && await Store.FindAsync(name, version, cancel) is { } stored)
                await _files.LockAsync(name, stored, until, cancel);
        }
    }
}
