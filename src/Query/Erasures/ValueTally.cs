namespace Massif.Query.Erasures;

/// <summary>Counts in how many events each of some values occurs.</summary>
public sealed class ValueTally
{
    /// <summary>The most distinct values that it keeps.</summary>
    public const int MaxValues = 10_000;

    private readonly Dictionary<string, int> _events = new(StringComparer.Ordinal);

    /// <summary>Gets the values.</summary>
    public IReadOnlyCollection<string> Values => _events.Keys;

    /// <summary>Gets whether there were further values.</summary>
    public bool IsCut { get; private set; }

    /// <summary>Counts the values of one event.</summary>
    public void Add(IEnumerable<string> values)
    {
        foreach (var value in values.Distinct())
        {
            if (_events.Count < MaxValues || _events.ContainsKey(value)) _events[value] = _events.GetValueOrDefault(value) + 1;
            else IsCut = true;
        }
    }

    /// <summary>Returns the values with their numbers of events, most frequent first.</summary>
    public IReadOnlyList<(string Value, int Events)> Rank() =>
        [.. _events.OrderByDescending(one => one.Value).ThenBy(one => one.Key, StringComparer.Ordinal).Select(one => (one.Key, one.Value))];
}
