using System.Runtime.CompilerServices;
using System.Security.Cryptography;
using static System.FormattableString;

namespace Massif.Archive;

/// <summary>The signed descriptions that a core has.</summary>
/// <param name="Epoch">Its current epoch.</param>
/// <param name="After">Returns the description that follows an epoch; null if the core lacks it.</param>
public sealed record LocalChain(uint Epoch, Func<uint, ReadOnlyMemory<byte>?> After);

/// <summary>The copies of a domain's descriptions in a store, which name the keys that sign its objects. Thread-safe.</summary>
/// <remarks>Nothing is verified here. The methods throw <see cref="IOException"/> if the store does not work.</remarks>
/// <param name="options">The store, its keys and the domain.</param>
public sealed class StoredDescriptions(ColdOptions options)
{
    /// <summary>The most files that are read for one epoch and key. Correct cores write one for each set of end signatures.</summary>
    public const int MaxFiles = 1_024;

    private const int MaxBytes = 512 * 1024; // That of a signed text.
    private const string Mark = "epoch.";

    // These are written even if the store has files for them, which may be garbage or lack end signatures.
    private const uint Recent = 8;

    // After an upgrade or an outage, the uploads wait while so many are written.
    private const uint MaxMissed = 1_024;

    private readonly ColdReader _reader = new(options);

    private SmallFiles Files => new(_reader, MaxBytes);

    /// <summary>Returns the files that claim to follow an epoch.</summary>
    public async IAsyncEnumerable<byte[]> ReadAfterAsync(uint epoch, [EnumeratorCancellation] CancellationToken cancel)
    {
        foreach (var key in _reader.Keys)
        {
            await foreach (var (name, version) in options.Store.ListVersionsAsync(PrefixAfter(key, epoch), cancel).Take(MaxFiles))
            {
                if (await Files.ReadAsync(name, version, cancel) is { } file) yield return file;
            }
        }
    }

    /// <summary>Returns whether a name in a store is that of a description.</summary>
    internal static bool IsName(string name) => name.Split('/') is [_, var file] && file.StartsWith(Mark, StringComparison.Ordinal);

    /// <summary>Stores the recent descriptions of a core, and the earlier ones back to the first that the store has.</summary>
    public async Task WriteAsync(
        LocalChain chain, CopyNumbers copies, DateTimeOffset now, DateTimeOffset? lockUntil, CancellationToken cancel)
    {
        var key = _reader.Keys[0];
        var first = chain.Epoch > Recent ? chain.Epoch - Recent : 1;
        while (first > 1 && chain.Epoch - first < MaxMissed && chain.After(first - 1) is not null
            && !await options.Store.ListAsync(PrefixAfter(key, first - 1), cancel).AnyAsync(cancel))
        {
            first--;
        }

        // Oldest first, so that an interruption leaves no hole behind a stored one.
        for (var epoch = first; epoch < chain.Epoch; epoch++)
        {
            if (chain.After(epoch) is not { } file) continue;
            var stem = PrefixAfter(key, epoch) + key.DigestOf(Convert.ToHexString(SHA256.HashData(file.Span)));
            var names = copies.For(stem, now).Select(copy => Invariant($"{stem}.{copy}"));
            if (!await Files.TryWriteAsync(names, file, lockUntil, cancel))
                throw new ColdStoreException(Invariant($"the description {epoch + 1} could not be read back from {options.Store.Url}"));
        }
    }

    // A prefix of their own keeps them out of the listings of the objects.
    private string PrefixAfter(ColdKey key, uint epoch) =>
        Invariant($"{ColdObject.PrefixOf(key, $"{options.Domain}/descriptions")}{Mark}{epoch + 1}.");
}
