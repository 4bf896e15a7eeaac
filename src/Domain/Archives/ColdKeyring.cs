using Massif.Storage;

namespace Massif.Domain;

/// <summary>The file with the cold keys that a core was given by an administrator or its peers. Only its owner can read it.</summary>
/// <param name="Path">Its full path.</param>
public sealed record ColdKeyring(string Path)
{
    /// <summary>The largest number of keys: all that a description can name, and nearly three times as many that it does not.</summary>
    public const int MaxKeys = 4 * ColdKeys.MaxOld;

    private static readonly Lock Writing = new();

    /// <summary>Returns the file of a core. It is in the data directory, because systemd and Kubernetes let it write only there.</summary>
    public static ColdKeyring In(string dataDirectory) => new(System.IO.Path.Combine(dataDirectory, "cold-keys"));

    /// <summary>Returns the keys, those given last first. A damaged line counts as a missing key, which the core fetches again.</summary>
    /// <exception cref="IOException">The file cannot be read.</exception>
    public IReadOnlyList<byte[]> Read()
    {
        try
        {
            return File.Exists(Path) ? [.. File.ReadLines(Path).Select(ColdKeys.Parse).OfType<byte[]>().Take(MaxKeys)] : [];
        }
        catch (UnauthorizedAccessException failure)
        {
            throw new IOException(failure.Message, failure);
        }
    }

    /// <summary>Stores keys durably. Beyond <see cref="MaxKeys"/>, it drops the oldest ones that the domain does not name.</summary>
    /// <returns>How many keys it has dropped.</returns>
    /// <exception cref="IOException">The file cannot be written.</exception>
    public int Add(IEnumerable<byte[]> keys, DomainColdStore? domain)
    {
        using var scope = Writing.EnterScope();
        var named = domain?.AllKeys().ToHashSet() ?? [];
        var all = keys.Concat(Read()).DistinctBy(ColdKeys.FingerprintOf).ToList();
        var excess = Math.Max(0, all.Count - MaxKeys);
        var dropped = all.Where(key => !named.Contains(ColdKeys.FingerprintOf(key))).TakeLast(excess);
        try
        {
            AtomicFile.Write(Path, string.Concat(all.Except(dropped).Select(key => Convert.ToHexStringLower(key) + "\n")), isPrivate: true);
            return excess;
        }
        catch (UnauthorizedAccessException failure)
        {
            throw new IOException(failure.Message, failure);
        }
    }
}
