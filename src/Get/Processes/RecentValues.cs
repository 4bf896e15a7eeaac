namespace Massif.Get.Processes;

/// <summary>The last values by their names. When it is full, the one that was added longest ago goes.</summary>
/// <param name="most">Most values.</param>
internal sealed class RecentValues<T>(int most)
    where T : class
{
    private readonly Dictionary<string, (T Value, long Number)> _values = new(StringComparer.Ordinal);
    private readonly Queue<(string Name, long Number)> _order = new();
    private long _added;

    /// <summary>Returns a value; null if it is not known.</summary>
    public T? Find(string name) => _values.GetValueOrDefault(name).Value;

    public void Clear()
    {
        _values.Clear();
        _order.Clear();
    }

    /// <summary>Adds or replaces a value. One that is added again stays as long as a new one.</summary>
    public void Add(string name, T value)
    {
        _values[name] = (value, ++_added);
        _order.Enqueue((name, _added));
        if (_order.Count <= most) return;
        var (oldest, number) = _order.Dequeue();
        if (_values.TryGetValue(oldest, out var known) && known.Number == number) _values.Remove(oldest);
    }
}
