using System.Security.Cryptography;
using System.Text;
using Massif.Storage;

namespace Massif.Archive;

/// <summary>Consecutive positions.</summary>
internal readonly record struct ColdRun(ulong First, ulong Last)
{
    /// <summary>Joins ascending runs that touch.</summary>
    public static List<ColdRun> Merge(IEnumerable<ColdRun> runs)
    {
        var merged = new List<ColdRun>();
        foreach (var run in runs)
        {
            if (merged is [.., var before] && before.Last + 1 == run.First) merged[^1] = before with { Last = run.Last };
            else merged.Add(run);
        }

        return merged;
    }
}

/// <summary>The summary of an immutable file with consecutive entries of one channel, which is named after its SHA-256.</summary>
internal sealed record CatalogPage(
    string Hash, string Channel, List<ColdRun> Runs, long Oldest, long Newest, long FirstTime, long LastTime, int Objects, long Events,
    long Bytes, List<string> Keys)
{
    public const int MaxObjects = 512;
    public const string Extension = ".page";

    private readonly WeakReference<ColdObject[]?> _cached = new(null);
    private volatile ColdObject[]? _pinned;

    internal ulong First => Runs[0].First;

    /// <summary>Gets about when its first batch was ordered. An object spans at most a quarter of an hour.</summary>
    internal long Began => Math.Clamp(FirstTime, Oldest - Math.Max(0, Oldest % 900_000_000_000), Oldest);

    internal ulong Last => Runs[^1].Last;

    public static string HashOf(string text) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)));

    public static IOException Damaged(string directory) => new($"the catalog in {directory} is damaged. To adopt the history from the "
        + $"other cores again, stop this core and delete {Path.GetDirectoryName(directory)}");

    public static CatalogPage Write(string directory, ColdObject[] all)
    {
        var text = string.Join('\n', all.Select(entry => entry.ToLine()));
        var page = new CatalogPage(
            HashOf(text), all[0].Channel, ColdRun.Merge(all.Select(one => new ColdRun(one.First, one.Last))), all.Min(one => one.Ordered),
            all.Max(one => one.Ordered), all.Min(one => one.FirstTime), all.Max(one => one.LastTime), all.Length,
            all.Sum(one => one.Events), all.Sum(one => one.Length), [.. all.Select(one => one.KeyId).Distinct()]);
        AtomicFile.Write(Path.Combine(directory, page.Hash + Extension), text);
        return page;
    }

    /// <summary>Returns its entries by position. They stay in memory only until the garbage collector needs it.</summary>
    /// <exception cref="IOException">The file cannot be read, or is damaged.</exception>
    public ColdObject[] Read(string directory)
    {
        if (_cached.TryGetTarget(out var entries)) return entries;
        try
        {
            var text = File.ReadAllText(Path.Combine(directory, Hash + Extension));
            if (HashOf(text) != Hash) throw Damaged(directory);
            _cached.SetTarget(entries = [.. text.Split('\n').Select(line => ColdObject.Parse(line) ?? throw Damaged(directory))]);
            return entries;
        }
        catch (FileNotFoundException) when (_pinned is { } pinned)
        {
            return pinned;
        }
    }

    /// <summary>Returns its entries, and retains them for the searches that still use this page after its file is replaced.</summary>
    public ColdObject[] Pin(string directory) => _pinned = Read(directory);
}
