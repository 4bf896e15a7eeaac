namespace Massif.Analysis.Nftables;

/// <summary>Records what became of each rule, so that none is left out unreported.</summary>
internal sealed class ImportNotes
{
    private readonly Dictionary<string, SortedSet<string>> _used = [];
    private readonly HashSet<string> _visited = [];

    public void Visit(string label) => _visited.Add(label);

    /// <summary>Records that a rule decides some connections, and how its translation differs from it.</summary>
    public void Use(string label, string? difference)
    {
        _used.TryAdd(label, new(StringComparer.Ordinal));
        if (difference is not null) _used[label].Add(difference);
    }

    /// <summary>Returns the notes on a rule; none if it was translated exactly.</summary>
    /// <param name="label">The rule.</param>
    /// <param name="chainSkipped">Why its chain was skipped, if it was.</param>
    public IEnumerable<string> Of(string label, string? chainSkipped)
    {
        if (_used.TryGetValue(label, out var differences)) return differences.Select(one => $"{label}: {one}");
        return _visited.Contains(label)
            ? [$"{label}: not needed: it decides no new connection between hosts"]
            : [$"{label}: skipped: {chainSkipped ?? "no imported rule leads to its chain"}"];
    }
}
