namespace Massif.Cep;

/// <summary>The cases of a process that share a clock, indexed by key and by when they need attention.</summary>
/// <param name="edge">The edge whose replayed events they have; empty for live events.</param>
internal sealed class CaseTable(string edge)
{
    private static readonly Comparer<ProcessCase> ByDue =
        Comparer<ProcessCase>.Create(static (x, y) => x.Due != y.Due ? x.Due.CompareTo(y.Due) : x.Number.CompareTo(y.Number));

    private readonly Dictionary<byte[], ProcessCase>.AlternateLookup<ReadOnlySpan<byte>> _byKey =
        new Dictionary<byte[], ProcessCase>(new KeyComparer()).GetAlternateLookup<ReadOnlySpan<byte>>();
    private readonly SortedSet<ProcessCase> _byDue = new(ByDue);
    private readonly PriorityQueue<ProcessCase, (long Release, long Number)> _holding = new();

    public string Edge => edge;

    /// <summary>Gets the cases, in the same order on all replicas.</summary>
    public IReadOnlyCollection<ProcessCase> Cases => _byDue;

    public ProcessCase? FirstDue => _byDue.Min;

    /// <summary>Gets the earliest <see cref="ProcessCase.Release"/>; null if no case holds events.</summary>
    public long? FirstRelease => _holding.TryPeek(out _, out var first) ? first.Release : null;

    public ProcessCase? Find(ReadOnlySpan<byte> key) => _byKey.TryGetValue(key, out var one) ? one : null;

    public bool Add(ProcessCase one) => _byKey.Dictionary.TryAdd(one.Key, one) && _byDue.Add(one);

    /// <summary>Removes a case. If it holds events, <see cref="Compact"/> must follow.</summary>
    public void Remove(ProcessCase one)
    {
        _byKey.Dictionary.Remove(one.Key);
        _byDue.Remove(one);
        one.Held = null;
    }

    public void SetDue(ProcessCase one, long due)
    {
        _byDue.Remove(one);
        one.Due = due;
        _byDue.Add(one);
    }

    public void Hold(ProcessCase one, long release)
    {
        one.Release = release;
        _holding.Enqueue(one, (release, one.Number));
    }

    public ProcessCase TakeFirstHolding() => _holding.Dequeue();

    /// <summary>Frees what removed cases have left behind.</summary>
    public void Compact()
    {
        var holding = _holding.UnorderedItems.Where(item => item.Element.Held is not null).ToList();
        _holding.Clear();
        _holding.EnqueueRange(holding);
        _holding.TrimExcess();
        if (_byKey.Dictionary.Capacity > 4 * _byDue.Count) _byKey.Dictionary.TrimExcess();
    }
}
