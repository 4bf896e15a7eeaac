using Massif.Domain;

namespace Massif.Simulation;

/// <summary>The keys of all nodes in one epoch. They depend on who is a member since when, and are the same in every run.</summary>
internal sealed class EpochKeys
{
    private readonly DomainDescription _domain;
    private readonly NodeKeys?[] _private;
    private readonly PairwiseKeys?[] _pairwise;
    private readonly Dictionary<string, byte[]> _signatures = new(StringComparer.Ordinal);

    public EpochKeys(DomainDescription domain, Func<DomainNode, NodeKeys> keysOf)
    {
        _domain = domain;
        _private = [.. domain.Nodes.Select(node => node.Role == NodeRole.Retired ? null : keysOf(node))];
        _pairwise = new PairwiseKeys?[domain.Nodes.Count];
        Verifier = new RememberingVerifier(domain);
    }

    public StatementVerifier Verifier { get; }

    /// <summary>Gets about how many keys are in memory: of each node a secret and two MAC keys per neighbour.</summary>
    public int Count => _pairwise.Count(keys => keys is not null) * _pairwise.Length * 3;

    public PairwiseKeys Of(int node) => _pairwise[node] ??= new(_domain, new((ushort)node), _private[node]!.Agreement);

    /// <summary>Wipes the keys of the pairs, which are made again when a run needs them. What was signed stays known.</summary>
    public void Forget()
    {
        foreach (ref var keys in _pairwise.AsSpan())
        {
            keys?.Dispose();
            keys = null;
        }
    }

    public StatementSigner SignerOf(int node) => new RememberingSigner(_domain, new((ushort)node), _private[node]!.Signature, _signatures);
}

/// <summary>One epoch of a run as a node knows it.</summary>
/// <param name="Domain">Its description.</param>
/// <param name="Keys">The keys of its nodes.</param>
internal sealed record RunEpoch(DomainDescription Domain, EpochKeys Keys)
{
    /// <summary>Returns since when the present keys of a node count; 0 if it does not belong to the domain.</summary>
    public uint SinceOf(int node) =>
        node < Domain.Nodes.Count && Domain.Nodes[node] is { Role: not NodeRole.Retired } known ? known.Since : 0;
}
