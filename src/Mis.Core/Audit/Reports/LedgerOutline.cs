using Massif.Ledger;

namespace Massif.Mis.Core.Audit.Reports;

/// <summary>The result of a first pass over the ledger, without bodies: resets of agreed time, restarts, and outages of nodes.</summary>
/// <remarks>A leaf that is dated after a later reset has a wrong date, and counts at the time of that reset (T18).</remarks>
internal sealed class LedgerOutline
{
    private static readonly string[] Kinds = [LeafKind.Epoch, LeafKind.Restart, LeafKind.Outage];

    private readonly LedgerReader _reader;
    private readonly CancellationToken _cancel;
    private readonly long _first;

    private LedgerOutline(LedgerReader reader, long first, long end, CancellationToken cancel) =>
        (_reader, _first, End, _cancel) = (reader, first, end, cancel);

    /// <summary>Gets the index after the last leaf that it covers.</summary>
    public long End { get; }

    public List<LedgerTimeReset> Resets { get; } = [];

    /// <summary>Gets the indexes of the leaves with which the ledger continued after a restore or a recovery.</summary>
    public List<long> Restarts { get; } = [];

    /// <summary>Reads the leaves from an index up to another, and passes on those about outages.</summary>
    public static async Task<LedgerOutline> ReadAsync(
        LedgerReader reader, (long First, long End) range, Action<long, Leaf> onOutage, Action pace, CancellationToken cancel)
    {
        var outline = new LedgerOutline(reader, range.First, range.End, cancel);
        for (var bundle = range.First / Tile.FullWidth; bundle * Tile.FullWidth < range.End; bundle++)
        {
            pace();
            foreach (var (index, leaf) in await reader.ReadLeavesAsync(bundle, Kinds, cancel))
            {
                if (index < range.First || index >= range.End) continue;
                if (leaf.Kind == LeafKind.Restart) outline.Restarts.Add(index);
                if (leaf.Kind == LeafKind.Outage) onOutage(index, leaf);
                else await outline.AddIfResetAsync(index, leaf);
            }
        }

        return outline;
    }

    /// <summary>Returns the time at which a leaf counts. It never decreases from leaf to leaf.</summary>
    public DateTimeOffset TimeOf(long index, Leaf leaf)
    {
        var time = leaf.When;
        foreach (var reset in Resets)
            if (index < reset.Index && time > reset.To) time = reset.To;
        return time;
    }

    public async Task<DateTimeOffset> TimeOfAsync(long index) => TimeOf(index, await LeafAtAsync(index));

    /// <summary>Returns the index of the first leaf that counts at a time or later; <see cref="End"/> if there is none.</summary>
    public Task<long> FindAsync(DateTimeOffset time) => BisectAsync(_first, End, (index, leaf) => TimeOf(index, leaf) >= time);

    /// <summary>Returns the last position of the feed that was ordered before a leaf.</summary>
    public async Task<ulong> PositionBeforeAsync(long index) => index == 0 ? 0 : (await LeafAtAsync(index - 1)).Position;

    // Agreed time goes back only in the first cut of an epoch.
    private async Task AddIfResetAsync(long index, Leaf start)
    {
        if (index == 0 || (await LeafAtAsync(index - 1)).When <= start.When) return;
        var risingFrom = Resets.Count > 0 ? Resets[^1].Index : _first;
        var firstWrong = await BisectAsync(risingFrom, index, (_, leaf) => leaf.When > start.When);
        var lastRight = firstWrong == 0 ? DateTimeOffset.MinValue : (await LeafAtAsync(firstWrong - 1)).When;
        Resets.Add(new(index, lastRight, start.When));
    }

    private async Task<long> BisectAsync(long low, long high, Func<long, Leaf, bool> hasReached)
    {
        while (low < high)
        {
            var middle = (low + high) / 2;
            if (hasReached(middle, await LeafAtAsync(middle))) high = middle;
            else low = middle + 1;
        }

        return low;
    }

    private Task<Leaf> LeafAtAsync(long index) => _reader.ReadLeafAsync(index, _cancel);
}

/// <summary>A reset of agreed time.</summary>
/// <param name="Index">The first leaf after it.</param>
/// <param name="LastRight">The time of the last leaf before those that are dated after the reset.</param>
/// <param name="To">The time that it set.</param>
internal readonly record struct LedgerTimeReset(long Index, DateTimeOffset LastRight, DateTimeOffset To);
