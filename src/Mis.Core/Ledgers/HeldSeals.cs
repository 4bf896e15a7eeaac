using Massif.Contracts;
using Massif.Ledger;

namespace Massif.Mis.Core.Ledgers;

/// <summary>Measures the seals that only legal holds keep, so that they take the room of the tenant that has the hold.</summary>
/// <remarks>A seal lists the batches of all tenants, and cannot be split. One caller measures, and any thread may read.</remarks>
/// <param name="files">The copy of the ledger.</param>
internal sealed class HeldSeals(LedgerFiles files)
{
    private const int IntervalMilliseconds = 60_000; // A hold of a year has 60,000 files.

    private volatile Sizes? _sizes;
    private long _firstBundle = long.MaxValue; // The seals of a lifted hold stay until the next pass over the ledger.
    private long _due;

    /// <summary>Gets the size of the expired seals that the default tenant does not hold; null until it is known.</summary>
    public long? TotalBytes => _sizes?.Total;

    /// <summary>Returns the periods of the bundles that have the seals of some runs.</summary>
    /// <exception cref="LedgerGapException">A tile is not available.</exception>
    public static async Task<List<ObjectPeriod>> FindPeriodsAsync(
        TileTree tree, IEnumerable<HeldRun> runs, CancellationToken cancel)
    {
        var reader = new LedgerReader(tree, new([]));
        var periods = new List<ObjectPeriod>();
        foreach (var run in runs)
        {
            var (first, last) = await FindBundlesAsync(reader, run, cancel);
            var oldest = await reader.ReadLeafAsync(first * Tile.FullWidth, cancel);
            var newest = await reader.ReadLeafAsync(Math.Min(tree.Head.Size, (last + 1) * Tile.FullWidth) - 1, cancel);
            periods.Add(new("", oldest.When, newest.When));
        }

        return periods;
    }

    /// <summary>Returns the size of those that a tenant holds.</summary>
    public long BytesOf(ushort tenant) => _sizes?.ByTenant.GetValueOrDefault(tenant) ?? 0;

    /// <summary>Measures them, unless that was done recently.</summary>
    /// <exception cref="LedgerGapException">A tile is not available.</exception>
    public async Task MeasureIfDueAsync(TileTree tree, SealRetention retention, CancellationToken cancel)
    {
        if (retention.FirstArchived is null || Environment.TickCount64 < _due) return;
        if (tree.Head.Size == 0 || (_firstBundle == long.MaxValue && retention.Held.All(run => run.Tenant == 0)))
        {
            _sizes = new(0, []);
            return;
        }

        var reader = new LedgerReader(tree, new([]));
        var end = await reader.FindFirstAsync(retention.IsCurrent, cancel) / Tile.FullWidth;
        var spans = new List<(ushort Tenant, long First, long Last)>();
        foreach (var run in retention.Held)
        {
            var (first, last) = await FindBundlesAsync(reader, run, cancel);
            spans.Add((run.Tenant, first, Math.Min(last, end - 1)));
        }

        var oldest = spans.Select(span => span.First).Append(_firstBundle).Min();
        var lengths = Bundles(oldest, end - 1).ToDictionary(bundle => bundle, LengthOf);
        var byTenant = spans.GroupBy(span => span.Tenant).ToDictionary(
            own => own.Key,
            own => own.SelectMany(span => Bundles(span.First, span.Last)).Distinct().Sum(bundle => lengths[bundle]));
        byTenant.Remove(0, out var ofProvider);
        _sizes = new(lengths.Values.Sum() - ofProvider, byTenant);
        _firstBundle = lengths.Where(one => one.Value > 0).Select(one => one.Key).Append(long.MaxValue).Min();
        _due = Environment.TickCount64 + IntervalMilliseconds;
    }

    private static async Task<(long First, long Last)> FindBundlesAsync(
        LedgerReader reader, HeldRun run, CancellationToken cancel)
    {
        var newest = reader.Tree.Head.Size - 1;
        var first = await reader.FindFirstAsync(leaf => leaf.Position >= run.First, cancel);
        var reached = await reader.FindFirstAsync(leaf => leaf.Position >= run.Last, cancel);
        var last = await reader.ReadLeavesAsync(reached, cancel).Where(one => one.Leaf.Kind == LeafKind.Seal)
            .Select(one => one.Index).FirstOrDefaultAsync(newest, cancel);
        return (Math.Min(first, newest) / Tile.FullWidth, last / Tile.FullWidth);
    }

    private static IEnumerable<long> Bundles(long first, long last)
    {
        for (var bundle = first; bundle <= last; bundle++) yield return bundle;
    }

    private long LengthOf(long bundle) =>
        new FileInfo(files.PathOf(LedgerFiles.NameOf(bundle, ofSeals: true))) is { Exists: true } file ? file.Length : 0;

    private sealed record Sizes(long Total, Dictionary<ushort, long> ByTenant);
}
