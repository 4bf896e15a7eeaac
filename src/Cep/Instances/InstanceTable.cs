using System.Runtime.InteropServices;

namespace Massif.Cep;

/// <summary>The cases of a process that share a clock, indexed by key and by when they need attention.</summary>
/// <param name="edge">The edge whose replayed events they have; empty for live events.</param>
internal sealed class InstanceTable(string edge)
{
    private static readonly Comparer<ProcessInstance> ByDue =
        Comparer<ProcessInstance>.Create(static (x, y) => x.Due != y.Due ? x.Due.CompareTo(y.Due) : x.Number.CompareTo(y.Number));

    private readonly SortedSet<ProcessInstance> _byDue = new(ByDue);
    private readonly SortedList<long, List<ProcessInstance>> _holding = []; // By release, which the events of one cut share.

    public string Edge => edge;

    /// <summary>Gets the cases, in the same order on all replicas.</summary>
    public IReadOnlyCollection<ProcessInstance> Instances => _byDue;

    public ProcessInstance? FirstDue => _byDue.Min;

    /// <summary>Gets the earliest <see cref="ProcessInstance.Release"/>; null if no case holds events.</summary>
    public long? FirstRelease => _holding.Count > 0 ? _holding.GetKeyAtIndex(0) : null;

    public InstanceIndex ByKey { get; } = new();

    public void Add(ProcessInstance one)
    {
        ByKey.Add(one);
        _byDue.Add(one);
    }

    /// <summary>Removes a case. If it holds events, <see cref="Compact"/> must follow.</summary>
    public void Remove(ProcessInstance one)
    {
        ByKey.Remove(one);
        _byDue.Remove(one);
        one.Held = null;
    }

    public void SetDue(ProcessInstance one, long due)
    {
        _byDue.Remove(one);
        one.Due = due;
        _byDue.Add(one);
    }

    public void Hold(ProcessInstance one, long release)
    {
        one.Release = release;
        if (!_holding.TryGetValue(release, out var cases)) _holding.Add(release, cases = []);
        cases.Add(one);
    }

    /// <summary>Removes the cases with the earliest release, and returns them in an order that a restore does not change.</summary>
    public List<ProcessInstance> TakeFirstHolding()
    {
        var cases = _holding.GetValueAtIndex(0);
        _holding.RemoveAt(0);
        CollectionsMarshal.AsSpan(cases.ConvertAll(static one => one.Number)).Sort(CollectionsMarshal.AsSpan(cases));
        return cases;
    }

    /// <summary>Frees what removed cases have left behind.</summary>
    public void Compact()
    {
        var holding = _holding.Values.SelectMany(cases => cases).Where(one => one.Held is not null).ToList();
        _holding.Clear();
        foreach (var one in holding) Hold(one, one.Release);
    }
}
