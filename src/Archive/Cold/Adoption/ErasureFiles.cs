using System.Globalization;
using System.Security.Cryptography;
using static System.FormattableString;

namespace Massif.Archive;

/// <summary>The files in a store that record erasures, for the restore of an earlier backup. Thread-safe.</summary>
/// <remarks>Nothing is verified here. The methods throw <see cref="IOException"/> if the store does not work.</remarks>
/// <param name="options">The store, its keys and the domain.</param>
public sealed class ErasureFiles(ColdOptions options)
{
    private const string Mark = "erasure.";
    private const int MaxBytes = 2 * 1024 * 1024; // A leaf has less than a decision, which has at most a quarter of this.
    private const int PageFiles = 256, PageBytes = 1024 * 1024;

    private readonly ColdReader _reader = new(options);

    private SmallFiles Files => new(_reader, MaxBytes);

    /// <summary>Stores a file unless it is there, and reads it back.</summary>
    /// <param name="time">The agreed time of the erasure.</param>
    /// <param name="file">The file. It has a signature, so a faulty core cannot take its name in advance.</param>
    /// <param name="lockUntil">The end of its lock, if the settings ask for locks.</param>
    /// <param name="cancel">Ends it.</param>
    public async Task WriteAsync(
        DateTimeOffset time, ReadOnlyMemory<byte> file, DateTimeOffset lockUntil, CancellationToken cancel)
    {
        var key = _reader.Keys[0];
        var digest = key.DigestOf(Convert.ToHexString(SHA256.HashData(file.Span)));
        var names = Enumerable.Range(0, CopyNumbers.Shared)
            .Select(copy => Invariant($"{PrefixOf(key)}{time.ToUnixTimeSeconds()}.{digest}.{copy}"));
        if (!await Files.TryWriteAsync(names, file, options.ObjectLock ? lockUntil : null, cancel))
            throw new ColdStoreException($"the record of an erasure could not be read back from {options.Store.Url}");
    }

    /// <summary>Returns the next files, and where to continue; null at the end.</summary>
    /// <param name="since">The agreed time before which erasures are skipped, in seconds since 1970 UTC.</param>
    /// <param name="after">Where the previous page has ended; null for the first.</param>
    /// <param name="cancel">Ends it.</param>
    public async Task<(List<byte[]> Files, string? Next)> ReadAsync(long since, string? after, CancellationToken cancel)
    {
        // No store promises an order, so the listing keeps the names that come next.
        var window = new SortedDictionary<string, (string Name, string? Version)>(StringComparer.Ordinal);
        foreach (var key in _reader.Keys)
        {
            await foreach (var (name, version) in options.Store.ListVersionsAsync(PrefixOf(key), cancel))
            {
                var cursor = $"{name} {version}";
                if (SecondsOf(name) >= since && string.CompareOrdinal(cursor, after) > 0) window[cursor] = (name, version);
                if (window.Count > PageFiles) window.Remove(window.Keys.Last());
            }
        }

        var files = new List<byte[]>();
        foreach (var (cursor, (name, version)) in window)
        {
            if (await Files.ReadAsync(name, version, cancel) is { } file) files.Add(file);
            if (files.Sum(one => one.Length) >= PageBytes) return (files, cursor);
        }

        return (files, window.Count == PageFiles ? window.Keys.Last() : null);
    }

    /// <summary>Returns whether a name in a store is that of such a file.</summary>
    internal static bool IsName(string name) =>
        name.Split('/') is [_, var file] && file.StartsWith(Mark, StringComparison.Ordinal);

    private static long SecondsOf(string name) =>
        name.Split('.') is [_, var text, _, _] && long.TryParse(text, CultureInfo.InvariantCulture, out var seconds)
            ? seconds
            : -1;

    // A prefix of their own keeps them out of the listings of the objects.
    private string PrefixOf(ColdKey key) => ColdObject.PrefixOf(key, $"{options.Domain}/erasures") + Mark;
}
