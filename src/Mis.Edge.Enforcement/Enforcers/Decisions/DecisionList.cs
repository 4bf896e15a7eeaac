using Massif.Contracts;

namespace Massif.Mis.Edge.Enforcement.Enforcers.Decisions;

/// <summary>
/// The blocks in force and those that ended lately, at one moment. It never changes, so answers can be written from it slowly.
/// </summary>
/// <param name="Version">Grows with each change.</param>
/// <param name="InForce">The blocks in force by their addresses.</param>
/// <param name="Ended">Those that ended, the last one at the end.</param>
internal sealed record DecisionState(
    long Version, IReadOnlyDictionary<AddressRange, Decision> InForce, IReadOnlyList<EndedDecision> Ended)
{
    public static DecisionState Empty { get; } = new(0, new Dictionary<AddressRange, Decision>(), []);

    /// <summary>Gets when the next block ends.</summary>
    public DateTimeOffset NextEnd { get; } = InForce.Values.Select(one => one.Block.Until).DefaultIfEmpty(DateTimeOffset.MaxValue).Min();

    /// <summary>Returns the blocks that a component does not have yet.</summary>
    /// <param name="known">The version of its last answer; null if it needs everything.</param>
    public IEnumerable<Decision> NewSince(long? known) => InForce.Values.Where(one => known is null || one.Since > known);

    /// <summary>Returns the blocks that ended since the last answer to a component.</summary>
    /// <param name="known">The version of its last answer; null if it is unknown what the component has.</param>
    public IEnumerable<Decision> EndedSince(long? known) => Ended
        .Where(one => known is null || (one.Version > known && one.Decision.Since <= known))
        .Select(one => one.Decision);
}

/// <summary>The list for remediation components. It has no clock: the time is an argument.</summary>
internal sealed class DecisionList(DecisionState? saved = null)
{
    /// <summary>
    /// Most addresses in force: an IPv4 network counts with all its addresses, an IPv6 network as one. It limits the length of an answer.
    /// </summary>
    public const int EntriesMax = 65_536;

    /// <summary>How long a block is remembered after its end, for components that were away.</summary>
    public static readonly TimeSpan EndedKept = TimeSpan.FromDays(1);

    private long _lastId = saved is null
        ? 0
        : saved.InForce.Values.Concat(saved.Ended.Select(one => one.Decision)).Select(one => one.Id).DefaultIfEmpty(0).Max();

    /// <summary>Gets the present state.</summary>
    public DecisionState State { get; private set; } = saved ?? DecisionState.Empty;

    /// <summary>Replaces all blocks.</summary>
    /// <returns>The commands with blocks for which there is no room.</returns>
    public IReadOnlyList<EnforcerFailure> Replace(IReadOnlyList<Block> blocks, DateTimeOffset now)
    {
        Expire(now);
        var (old, version, room) = (State.InForce, State.Version + 1, (long)EntriesMax);
        var (next, refused) = (new Dictionary<AddressRange, Decision>(blocks.Count), new List<EnforcerFailure>());
        // Those in force come first: a new block must not end an older one.
        foreach (var block in blocks.Where(one => one.Until > now).OrderBy(one => old.ContainsKey(one.Range) ? 0 : 1))
        {
            var entries = Decision.EntriesOf(block.Range);
            if (entries > room)
            {
                refused.Add(new(block.Command, $"{block.Range} would exceed the block list's limit of {EntriesMax} addresses"));
                continue;
            }

            room -= entries;
            var isKnown = old.TryGetValue(block.Range, out var known) && known.Block == block;
            next[block.Range] = isKnown ? known! : new(++_lastId, block, version);
        }

        var ended = old.Values.Where(one => next.GetValueOrDefault(one.Block.Range) != one).ToList();
        if (ended.Count > 0 || next.Count > old.Count)
            State = new(version, next, Remembered([.. State.Ended, .. ended.Select(one => new EndedDecision(one, now, version))], now));
        return refused;
    }

    /// <summary>Ends the blocks whose time is over.</summary>
    public void Expire(DateTimeOffset now)
    {
        if (State.NextEnd > now) return;
        var version = State.Version + 1;
        var over = State.InForce.Values.Where(one => one.Block.Until <= now).OrderBy(one => one.Block.Until);
        State = new(
            version,
            State.InForce.Where(one => one.Value.Block.Until > now).ToDictionary(),
            Remembered([.. State.Ended, .. over.Select(one => new EndedDecision(one, one.Block.Until, version))], now));
    }

    private static List<EndedDecision> Remembered(List<EndedDecision> ended, DateTimeOffset now)
    {
        var (first, room) = (ended.Count, (long)EntriesMax);
        while (first > 0 && (room -= ended[first - 1].Decision.Entries) >= 0) first--;
        return [.. ended.Skip(first).Where(one => one.At > now - EndedKept)];
    }
}
