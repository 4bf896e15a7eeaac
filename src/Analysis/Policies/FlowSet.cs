using Massif.Contracts;

namespace Massif.Analysis.Policies;

/// <summary>All connections from some addresses to some ports of other addresses, within one address family.</summary>
internal sealed record FlowSet(IntervalSet From, IntervalSet To, IntervalSet Ports)
{
    /// <summary>Gets the work of one operation on it, for <see cref="WorkBudget"/>.</summary>
    public int Cost => From.Count + To.Count + Ports.Count;

    private bool IsEmpty => From.IsEmpty || To.IsEmpty || Ports.IsEmpty;

    /// <summary>Returns one set for each address family that both ends have.</summary>
    public static List<FlowSet> Between(IntervalSet from, IntervalSet to, IntervalSet ports) =>
    [
        .. AddressSets.Families.Select(family => new FlowSet(from.Intersect(family), to.Intersect(family), ports))
            .Where(set => !set.IsEmpty),
    ];

    /// <summary>Returns the common connections; null if there are none.</summary>
    public FlowSet? Intersect(FlowSet other) =>
        Ports.Intersect(other.Ports) is { IsEmpty: false } ports && From.Intersect(other.From) is { IsEmpty: false } from
        && To.Intersect(other.To) is { IsEmpty: false } to
            ? new(from, to, ports)
            : null;

    /// <summary>Returns the difference as up to three disjoint sets.</summary>
    public IEnumerable<FlowSet> Except(FlowSet other)
    {
        if (Intersect(other) is not { } common) return [this];
        FlowSet[] parts =
        [
            this with { From = From.Except(common.From) },
            new(common.From, To.Except(common.To), Ports),
            common with { Ports = Ports.Except(common.Ports) },
        ];
        return parts.Where(part => !part.IsEmpty);
    }

    /// <summary>Enumerates its flows lazily.</summary>
    public IEnumerable<Flow> ToFlows() =>
        from source in AddressSets.RangesOf(From)
        from destination in AddressSets.RangesOf(To)
        from ports in PortSets.RangesOf(Ports)
        select new Flow(source, destination, ports);

    /// <summary>Returns one of its connections.</summary>
    public Flow Sample() => new(AddressSets.Sample(From), AddressSets.Sample(To), PortSets.RangesOf(Ports.Sample()).First());
}
