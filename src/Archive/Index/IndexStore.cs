using System.Globalization;
using System.Security.Cryptography;

namespace Massif.Archive;

/// <summary>Returns some bytes of <see cref="StoredPages"/>.</summary>
/// <exception cref="IOException">The store does not work, or has lost them.</exception>
internal delegate ReadOnlyMemory<byte> PageFetch(long offset, int length);

/// <summary>Creates, reads and deletes the objects of a core's index in its cold store. Thread-safe.</summary>
/// <remarks>An object is named <c>KEY-DOMAIN/index.CORE.SECONDS.RANDOM.NUMBER</c>. The methods fail like the store.</remarks>
internal sealed class IndexStore(ColdReader reader)
{
    private const string Mark = "index.";
    private const int RandomDigits = 16;
    private const int ReadAheadBytes = 1024 * 1024; // For each input of a merge, which has about 16.

    private long _requests;

    /// <summary>Gets the number of requests that searches have made for pages.</summary>
    public long Requests => Volatile.Read(ref _requests);

    private IColdStore Store => reader.Options.Store;

    private string OwnTag => ColdObject.TagOf(reader.Options.Core);

    /// <summary>Returns whether a name in a store belongs to an index.</summary>
    public static bool IsName(string name) => name.Split('/') is [_, var file] && file.StartsWith(Mark, StringComparison.Ordinal);

    /// <summary>Begins the pages of a file whose blocks were all ordered up to a time.</summary>
    public PageUpload BeginUpload(DateTimeOffset newest, CancellationToken cancel)
    {
        var seconds = Math.Max(0, newest.ToUnixTimeSeconds());
        var random = RandomNumberGenerator.GetHexString(RandomDigits, lowercase: true);
        var stem = FormattableString.Invariant($"{PrefixOf(reader.Keys[0])}{OwnTag}.{seconds}.{random}.");
        return new(Store, new(stem, RandomNumberGenerator.GetBytes(StoredPages.KeyBytes)), cancel);
    }

    /// <summary>Reads a page through the cache, because each slice of a search needs the same ones.</summary>
    public Task<byte[][]> ReadCachedAsync(StoredPages pages, long offset, int length) =>
        reader.ReadCachedAsync(FormattableString.Invariant($"{pages.Stem}{offset}+{length}"), length, async () =>
        {
            Interlocked.Increment(ref _requests);
            reader.CountRequest(length);
            return [await ReadAsync(pages, offset, length, CancellationToken.None)];
        });

    /// <summary>Returns a function that reads pages in ascending order, many with each request.</summary>
    public PageFetch ReadInOrder(StoredPages pages, CancellationToken cancel)
    {
        var (start, bytes) = (0L, Array.Empty<byte>());
        return (offset, length) =>
        {
            if (offset < start || offset + length > start + bytes.Length)
            {
                var wanted = (int)Math.Max(length, Math.Min(ReadAheadBytes, pages.Length - offset));
                bytes = ReadAsync(pages, offset, wanted, cancel).GetAwaiter().GetResult();
                start = offset;
            }

            return bytes.AsMemory((int)(offset - start), length);
        };
    }

    /// <summary>Deletes this core's objects that no file uses, and those of other cores whose events no core needs.</summary>
    /// <param name="stems">The stems that are in use. No upload may be in progress.</param>
    /// <param name="cutoff">The time before which the events of every channel have expired on this core.</param>
    /// <param name="now">The time.</param>
    /// <param name="cancel">Ends it.</param>
    public Task SweepAsync(IReadOnlySet<string> stems, DateTimeOffset cutoff, DateTimeOffset now, CancellationToken cancel)
    {
        var needed = Math.Min(cutoff.ToUnixTimeSeconds(), reader.NeededFrom.ToUnixTimeSeconds());
        return DeleteAsync(reader.Keys.Select(PrefixOf), IsUnused, now, cancel);

        bool IsUnused(string name)
        {
            if (!IsName(name) || name.Split('.') is not [_, var core, var time, _, _]) return false;
            if (core == OwnTag) return !stems.Contains(name[..(name.LastIndexOf('.') + 1)]);
            return long.TryParse(time, CultureInfo.InvariantCulture, out var seconds) && seconds < needed;
        }
    }

    /// <summary>Deletes the objects of some stems.</summary>
    public Task DeleteAsync(IEnumerable<string> stems, DateTimeOffset now, CancellationToken cancel) =>
        DeleteAsync(stems, IsName, now, cancel);

    private async Task DeleteAsync(
        IEnumerable<string> prefixes, Func<string, bool> isUnused, DateTimeOffset now, CancellationToken cancel)
    {
        var refusal = default(ColdStoreException);
        foreach (var prefix in prefixes)
        {
            await foreach (var (name, version) in Store.ListVersionsAsync(prefix, cancel).Where(listed => isUnused(listed.Name)))
            {
                if (await Store.FindAsync(name, version, cancel) is not { } stored) continue;
                if (stored.LockedUntil > now || stored.GovernedUntil > now) continue; // By the bucket's default retention.
                try
                {
                    await Store.DeleteAsync(name, stored.Version, cancel);
                }
                catch (ColdStoreException failure)
                {
                    refusal ??= failure; // One object with a hold must not keep the others.
                }
            }
        }

        if (refusal is not null) throw refusal;
    }

    private string PrefixOf(ColdKey key) => ColdObject.PrefixOf(key, $"{reader.Options.Domain}/index") + Mark;

    private async Task<byte[]> ReadAsync(StoredPages pages, long offset, int length, CancellationToken cancel)
    {
        var bytes = new byte[length];
        for (var done = 0; done < length;)
        {
            var inObject = (int)((offset + done) % StoredPages.ObjectBytes);
            var count = Math.Min(length - done, StoredPages.ObjectBytes - inObject);
            await Store.ReadAsync(pages.NameAt(offset + done), version: null, inObject, bytes.AsMemory(done, count), cancel);
            done += count;
        }

        return bytes;
    }
}
