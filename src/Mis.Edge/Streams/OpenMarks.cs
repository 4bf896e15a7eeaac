using Massif.Storage.Marks;

namespace Massif.Mis.Edge;

/// <summary>The marks that the events of an open batch advance. It has at most one for each event and tenant.</summary>
internal sealed class OpenMarks
{
    private readonly OrderedDictionary<UInt128, long> _numbers = [];

    /// <summary>Notes the mark of an event that the batch has taken.</summary>
    public void Add(in SourceMark mark)
    {
        if (!_numbers.TryAdd(mark.Origin, mark.Number, out var index))
            _numbers.SetAt(index, Math.Max(mark.Number, _numbers.GetAt(index).Value));
    }

    /// <summary>Returns the highest mark of each origin, and begins the next batch.</summary>
    public SourceMark[] Take()
    {
        if (_numbers.Count == 0) return [];
        SourceMark[] marks = [.. _numbers.Select(one => new SourceMark(one.Key, one.Value))];
        _numbers.Clear();
        return marks;
    }
}
