namespace Massif.Storage.Marks;

/// <summary>The highest number of each origin, for a bounded number of origins.</summary>
/// <remarks>
/// A full table forgets the least recently advanced origin of its largest group, so a group with many origins pushes out only its own.
/// A forgotten mark causes duplicates, never loss. Deterministic: a table that is advanced by <see cref="ToArray"/> of another one
/// behaves like that one from then on. Not thread-safe.
/// </remarks>
/// <param name="capacity">The most origins.</param>
public sealed class MarkTable(int capacity = MarkTable.DefaultCapacity)
{
    /// <summary>Enough for the files and agents of an edge, and so few that the encoded table fits into one record of a log.</summary>
    public const int DefaultCapacity = 32_768;

    /// <summary>The most memory of one origin in bytes, if it is alone in its group.</summary>
    public const int BytesPerMark = 384;

    private readonly Dictionary<UInt128, LinkedListNode<Entry>> _entries = [];
    private readonly Dictionary<uint, Group> _groups = [];
    private readonly SortedSet<Group> _ranking = new(Comparer<Group>.Create((one, other) => one.Rank.CompareTo(other.Rank)));
    private long _lastAdvance;

    /// <summary>Gets the number of origins.</summary>
    public int Count => _entries.Count;

    /// <summary>Gets how many origins were forgotten because the table was full.</summary>
    public long Evicted { get; private set; }

    /// <summary>Returns the highest number of an origin; 0 if the table has none.</summary>
    public long NumberOf(UInt128 origin) => _entries.TryGetValue(origin, out var node) ? node.ValueRef.Mark.Number : 0;

    /// <summary>Returns whether the message with this mark is stored already. False for a mark that is not set.</summary>
    public bool Covers(in SourceMark mark) => mark.IsSet && mark.Number <= NumberOf(mark.Origin);

    /// <summary>Raises the number of an origin. Returns false, and changes nothing, if the mark is covered or not set.</summary>
    public bool Advance(in SourceMark mark)
    {
        if (!mark.IsSet) return false;
        if (!_entries.TryGetValue(mark.Origin, out var node))
        {
            Add(mark);
            if (Count > capacity) Evict();
            return true;
        }

        if (mark.Number <= node.ValueRef.Mark.Number) return false;
        node.Value = new(mark, ++_lastAdvance);
        if (node.Next is null) return true;
        var group = node.List!;
        group.Remove(node);
        group.AddLast(node);
        return true;
    }

    /// <summary>Raises the numbers of several origins, in the given order.</summary>
    public void Advance(ReadOnlySpan<SourceMark> marks)
    {
        foreach (ref readonly var mark in marks) Advance(mark);
    }

    /// <summary>Returns all marks, the least recently advanced first.</summary>
    public SourceMark[] ToArray() =>
        [.. _entries.Values.Select(node => node.Value).OrderBy(entry => entry.Advance).Select(entry => entry.Mark)];

    /// <summary>Forgets all marks.</summary>
    public void Clear()
    {
        _entries.Clear();
        _groups.Clear();
        _ranking.Clear();
    }

    private void Add(in SourceMark mark)
    {
        var key = SourceMark.GroupOf(mark.Origin);
        if (!_groups.TryGetValue(key, out var group)) _groups.Add(key, group = new());
        _entries.Add(mark.Origin, group.Entries.AddLast(new Entry(mark, ++_lastAdvance)));
        Rerank(group);
    }

    private void Evict()
    {
        // An advance does not touch the ranking, to stay cheap. It can only have moved its group back.
        while (_ranking.Min!.Rank != _ranking.Min.CurrentRank) Rerank(_ranking.Min);
        var group = _ranking.Min;
        var origin = group.Entries.First!.ValueRef.Mark.Origin;
        group.Entries.RemoveFirst();
        _entries.Remove(origin);
        if (group.Entries.Count == 0) _groups.Remove(SourceMark.GroupOf(origin));
        Rerank(group);
        Evicted++;
    }

    private void Rerank(Group group)
    {
        _ranking.Remove(group);
        if (group.Entries.Count == 0) return;
        group.Rank = group.CurrentRank;
        _ranking.Add(group);
    }

    private readonly record struct Entry(SourceMark Mark, long Advance);

    private sealed class Group
    {
        /// <summary>Gets its origins, the least recently advanced first.</summary>
        public LinkedList<Entry> Entries { get; } = new();

        /// <summary>Gets or sets its place in the ranking, in which the first group loses an origin.</summary>
        public (int NegativeSize, long OldestAdvance) Rank { get; set; }

        public (int NegativeSize, long OldestAdvance) CurrentRank => (-Entries.Count, Entries.First!.ValueRef.Advance);
    }
}
