using static System.FormattableString;

namespace Massif.Ledger;

/// <summary>A reason why records may be missing from a result.</summary>
/// <param name="Kind"><c>erased</c>, <c>unavailable</c>, <c>invalid</c> or <c>gap</c>.</param>
/// <param name="Count">How many entries or records it affects.</param>
/// <param name="Text">A description.</param>
public sealed record RecordProblem(string Kind, long Count, string Text);

/// <summary>Counts the entries that cannot be used, by channel and reason.</summary>
internal sealed class RecordProblems
{
    private readonly Dictionary<(string Kind, string Place, string Reason), (long Count, long First, long Last)> _all = [];

    /// <summary>Gets the problems, in the order of their first entries.</summary>
    public IEnumerable<RecordProblem> All => _all.OrderBy(one => one.Value.First).Select(one => new RecordProblem(
        one.Key.Kind,
        one.Value.Count,
        (one.Value.Count == 1
            ? Invariant($"entry {one.Value.First}")
            : Invariant($"{one.Value.Count} entries from {one.Value.First} to {one.Value.Last}"))
        + $" ({one.Key.Place}): {one.Key.Reason}"));

    /// <summary>Counts an entry. The reason must be one of a few constant texts.</summary>
    public void Add(string kind, LedgerEntry entry, string reason)
    {
        var key = (kind, entry.Leaf.Channel is { } channel ? $"channel {channel}" : entry.Leaf.Kind, reason);
        _all[key] = _all.TryGetValue(key, out var known) ? (known.Count + 1, known.First, entry.Index) : (1, entry.Index, entry.Index);
    }
}
