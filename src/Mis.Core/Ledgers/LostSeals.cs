using System.Globalization;
using Massif.Archive;
using Massif.Contracts;
using Massif.Ledger;
using Massif.Storage;

namespace Massif.Mis.Core.Ledgers;

/// <summary>The durable set of the ledger's bundles whose cold seals are lost or altered. Thread-safe.</summary>
internal sealed class LostSeals
{
    /// <summary>The name of the file in the data directory, which has a bundle on each line.</summary>
    public const string FileName = "lost-seals";

    /// <summary>The most ranges in a report. Each takes two reads of the ledger.</summary>
    public const int MaxRanges = 64;

    private readonly Lock _gate = new();
    private readonly SortedSet<long> _bundles = [];
    private readonly string? _path;
    private (long Version, List<long>? Bundles) _open;
    private bool _isSaved = true;

    /// <summary>Reads the file. Without a path, the set stays in memory.</summary>
    /// <remarks>Invalid lines are ignored, because the comparison at startup finds the missing objects again.</remarks>
    public LostSeals(string? path)
    {
        _path = path;
        foreach (var line in File.Exists(path) ? File.ReadLines(path) : [])
            if (long.TryParse(line, NumberStyles.None, CultureInfo.InvariantCulture, out var bundle)) _bundles.Add(bundle);
    }

    public List<long> All
    {
        get
        {
            lock (_gate) return [.. _bundles];
        }
    }

    /// <summary>Returns the indexes of a bundle's entries in the ledger.</summary>
    public static LostSpan EntriesOf(long bundle) =>
        new(HistoryLoss.Seals, (ulong)(bundle * Tile.FullWidth), (ulong)(((bundle + 1) * Tile.FullWidth) - 1));

    public bool Contains(long bundle)
    {
        lock (_gate) return _bundles.Contains(bundle);
    }

    /// <summary>Returns whether a bundle with one of some entries is lost, even if it is written off.</summary>
    public bool Overlaps(ulong first, ulong last)
    {
        lock (_gate) return _bundles.Any(bundle => EntriesOf(bundle).First <= last && EntriesOf(bundle).Last >= first);
    }

    public void Add(long bundle) => Change(() => _bundles.Add(bundle));

    public void Remove(long bundle) => Change(() => _bundles.Remove(bundle));

    /// <summary>Returns the bundles that are not written off, in ascending order.</summary>
    public IReadOnlyList<long> Open(WriteOffsResponse writeOffs)
    {
        lock (_gate)
        {
            if (_open.Bundles is { } known && _open.Version == writeOffs.Version) return known;
            var ofSeals = writeOffs with { WriteOffs = [.. writeOffs.WriteOffs.Where(one => one.Loss.Concerns(HistoryLoss.Seals))] };
            var open = _bundles.Where(bundle => !ofSeals.Covers(HistoryLoss.Seals, EntriesOf(bundle).First, EntriesOf(bundle).Last));
            _open = (writeOffs.Version, [.. open]);
            return _open.Bundles;
        }
    }

    /// <summary>Writes the file, if the set has changed. One caller at a time.</summary>
    public void Save()
    {
        if (_path is null || Interlocked.Exchange(ref _isSaved, true)) return;
        try
        {
            AtomicFile.Write(_path, string.Join('\n', All.Select(bundle => bundle.ToString(CultureInfo.InvariantCulture))));
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            Volatile.Write(ref _isSaved, false); // The next call tries again. The journal reports the disk.
        }
    }

    private void Change(Func<bool> change)
    {
        lock (_gate)
        {
            if (!change()) return;
            _open = default;
            Volatile.Write(ref _isSaved, false);
        }
    }
}
