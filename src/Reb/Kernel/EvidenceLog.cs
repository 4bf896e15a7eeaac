using Massif.Domain;
using Massif.Reb.Protocol;
using Massif.Telemetry;

namespace Massif.Reb.Kernel;

/// <summary>One record of evidence: a node made two contradicting claims.</summary>
/// <param name="Number">Number of the record since the start of this replica, from 1.</param>
/// <param name="Kind">The kind of fault.</param>
/// <param name="Against">Id of the node.</param>
/// <param name="Instance">The instance concerned.</param>
/// <param name="First">The digest that was claimed first or decided.</param>
/// <param name="Second">The other digest.</param>
public readonly record struct EvidenceRecord(
    long Number, string Kind, string Against, InstanceId Instance, Digest First, Digest Second);

/// <summary>
/// The latest evidence (guarantee G8), with a limit per node, so that a faulty node can push out only records about itself.
/// </summary>
/// <remarks>
/// <c>massif_evidence_total</c> also counts older records. The records are statements of this replica, not proofs for third parties.
/// </remarks>
public sealed class EvidenceLog
{
    /// <summary>Most records per node, about 120 bytes each.</summary>
    public const int PerNode = 32;

    private readonly DomainDescription _domain;
    private readonly Counters _counters;
    private readonly SortedDictionary<string, Queue<EvidenceRecord>> _byNode = new(StringComparer.Ordinal);
    private readonly Dictionary<string, Counters.Counter> _byKind = [];

    internal EvidenceLog(DomainDescription domain, Counters counters) => (_domain, _counters) = (domain, counters);

    /// <summary>Gets the number of records since the start.</summary>
    public long Count { get; private set; }

    /// <summary>Returns the latest records, oldest first.</summary>
    public IReadOnlyList<EvidenceRecord> Latest() => [.. _byNode.Values.SelectMany(pieces => pieces).OrderBy(piece => piece.Number)];

    /// <summary>Returns whether there is a record against a node.</summary>
    public bool IsAgainst(string node) => _byNode.ContainsKey(node);

    /// <summary>Creates the counters for kinds of evidence, so that metrics show them with the value 0.</summary>
    public void Declare(params IEnumerable<string> kinds)
    {
        foreach (var kind in kinds) _byKind[kind] = _counters.Of($"massif_evidence_total{{kind=\"{SnakeCase.Of(kind)}\"}}");
    }

    /// <summary>Adds a record.</summary>
    /// <param name="kind">The kind of fault; it must have been declared.</param>
    /// <param name="who">The replica that did it; empty for the source of the stream.</param>
    /// <param name="instance">The instance concerned.</param>
    /// <param name="first">The digest that was claimed first or decided.</param>
    /// <param name="second">The other digest.</param>
    public void Add(string kind, ReplicaSet who, in InstanceId instance, in Digest first, in Digest second)
    {
        _byKind[kind].Add();
        var against = Accused(who, instance);
        if (!_byNode.TryGetValue(against, out var pieces)) _byNode.Add(against, pieces = new(PerNode));
        if (pieces.Count == PerNode) pieces.Dequeue();
        pieces.Enqueue(new(++Count, kind, against, instance, first, second));
    }

    private string Accused(ReplicaSet who, in InstanceId instance)
    {
        foreach (var replica in who) return _domain.Replicas[replica.Index].Id;
        return _domain.Nodes[instance.Stream.Source].Id;
    }
}
