using System.Collections;

namespace Massif.Events.Shaped;

/// <summary>The shapes of a table. Those of a segment are built when they are first needed, as senders choose how many there are.</summary>
/// <param name="build">Builds a shape of a segment from its outline and its number of rows.</param>
internal sealed class ShapeList(Func<ShapeOutline, int, ShapeRows> build) : IReadOnlyList<ShapeRows>
{
    private readonly List<Entry> _entries = [];

    public int Count => _entries.Count;

    public ShapeRows this[int index] => _entries[index] is var entry && entry.Built is { } built
        ? built
        : entry.Built = build(entry.Outline!.Value, entry.Rows);

    public void Add(ShapeRows shape) => _entries.Add(new(null, shape.Count) { Built = shape });

    public void Add(in ShapeOutline outline, int rows) => _entries.Add(new(outline, rows));

    public int RowsOf(int index) => _entries[index].Rows;

    /// <summary>Returns the outline of a shape of a segment; null in a batch.</summary>
    public ShapeOutline? OutlineOf(int index) => _entries[index].Outline;

    /// <summary>Drops the objects of a shape if it can be built again.</summary>
    public void Release(int index)
    {
        if (_entries[index].Outline is not null) _entries[index].Built = null;
    }

    public void Clear() => _entries.Clear();

    public IEnumerator<ShapeRows> GetEnumerator()
    {
        for (var index = 0; index < Count; index++) yield return this[index];
    }

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    private sealed record Entry(ShapeOutline? Outline, int Rows)
    {
        public ShapeRows? Built { get; set; }
    }
}
