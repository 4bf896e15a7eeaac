using System.Collections;
using Massif.Ledger;

namespace Massif.Mis.Core.Healing;

/// <summary>The positions of one or more consecutive seals.</summary>
/// <param name="First">The first position.</param>
/// <param name="Last">The last position.</param>
/// <param name="Batches">Their batches, at least those of the tenant that has asked; null if the seal's body is missing.</param>
internal readonly record struct SealedRange(ulong First, ulong Last, IReadOnlyList<SealedBatch>? Batches);

/// <summary>Lets the copies of all tenants be verified with one reading of the seals. Not thread-safe.</summary>
/// <remarks>
/// It keeps the batches that it has read first, because each tenant goes through the same positions, and would evict what the next
/// one needs. Of the other seals it remembers the tenants, so that only those with batches there read them again.
/// </remarks>
/// <param name="maxBatches">The most batches that it keeps.</param>
internal sealed class SealCache(int maxBatches = SealCache.DefaultBatches)
{
    /// <summary>Its most memory with the default number of batches, in bytes.</summary>
    public const long MaxBytes = (DefaultBatches * 1024L) + (MaxRuns * 512L);

    private const int DefaultBatches = 32_768;
    private const int SealsPerRun = 256; // As many as one request returns.
    private const int MaxRuns = 16_384; // Three months of a busy domain.

    private static readonly Comparer<Run> ByFirst = Comparer<Run>.Create((one, other) => one.First.CompareTo(other.First));

    private readonly List<Run> _runs = [];
    private readonly Dictionary<string, int> _bits = []; // Of each tenant in a run.
    private string? _origin;
    private int _batches;

    public void Clear()
    {
        _runs.Clear();
        _batches = 0;
    }

    /// <summary>Returns the seals from the one that covers a position on, with the batches of a tenant.</summary>
    /// <param name="origin">The origin of the ledger. Under another one, the positions may have other batches.</param>
    /// <param name="position">The position.</param>
    /// <param name="tenant">The tenant.</param>
    /// <param name="read">Reads the seals from a position on, with the batches of all tenants.</param>
    public IEnumerable<SealedRange> Read(string origin, ulong position, string tenant, Func<ulong, IEnumerable<SealedRange>> read)
    {
        if (origin != _origin) Clear();
        _origin = origin;
        do
        {
            while (Recall(position, tenant) is { } known)
            {
                yield return known;
                position = known.Last + 1;
            }

            foreach (var seal in read(position))
            {
                Remember(seal);
                yield return seal;
                position = seal.Last + 1;
                if (Recall(position, tenant) is not null) break;
            }
        }
        while (Recall(position, tenant) is not null);
    }

    private SealedRange? Recall(ulong position, string tenant)
    {
        if (Find(position) is not { } run) return null;
        var hasBatches = _bits.TryGetValue(tenant, out var bit) && bit < run.Tenants.Length && run.Tenants[bit];
        if (!hasBatches) return new(run.First, run.Last, []);
        return run.Batches is null ? null : new(run.First, run.Last, run.Batches);
    }

    private void Remember(SealedRange seal)
    {
        if (seal.Batches is not { } batches || seal.First > seal.Last || Find(seal.First) is not null) return;
        if (Find(seal.First - 1) is not { Seals: < SealsPerRun } run)
        {
            if (_runs.Count == MaxRuns) return;
            run = new(seal.First);
            _runs.Insert(~_runs.BinarySearch(run, ByFirst), run);
        }

        run.Last = seal.Last;
        run.Seals++;
        foreach (var batch in batches)
        {
            _bits.TryAdd(batch.Tenant, _bits.Count);
            if (run.Tenants.Length < _bits.Count) run.Tenants.Length = _bits.Count;
            run.Tenants[_bits[batch.Tenant]] = true;
        }

        if (run.Batches is null) return;
        run.Batches.AddRange(batches);
        _batches += batches.Count;
        if (_batches <= maxBatches) return;
        _batches -= run.Batches.Count;
        run.Batches = null;
    }

    private Run? Find(ulong position)
    {
        var index = _runs.BinarySearch(new(position), ByFirst);
        var run = _runs.ElementAtOrDefault(index >= 0 ? index : ~index - 1);
        return position <= run?.Last ? run : null;
    }

    /// <summary>Consecutive seals that all have their bodies.</summary>
    private sealed class Run(ulong first)
    {
        public ulong First => first;

        public ulong Last { get; set; }

        public int Seals { get; set; }

        public BitArray Tenants { get; } = new(0);

        /// <summary>Gets or sets their batches; null if there was no room for them.</summary>
        public List<SealedBatch>? Batches { get; set; } = [];
    }
}
