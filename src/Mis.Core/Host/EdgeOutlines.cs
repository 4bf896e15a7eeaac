using Massif.Domain;
using Massif.Reb.Protocol;
using Massif.Replicated;
using Massif.Replicated.Detection;

namespace Massif.Mis.Core;

/// <summary>The outline of the rules for each edge: that of its owner, and none that hides a match of a tenant that it serves.</summary>
/// <param name="state">The state of the default tenant.</param>
/// <param name="lacksState">Returns whether the rules are still unknown.</param>
internal sealed class EdgeOutlines(ReplicatedState state, Func<bool> lacksState)
{
    private readonly Correlation _provider = state.Correlation;
    private readonly Dictionary<NodeIndex, (long Version, EdgeOutline Outline)> _ofTenantsEdges = [];
    private EdgeOutline _ofProvider;
    private long _setupChanges;

    /// <summary>Gets a number that rises whenever the outline of an edge may have changed.</summary>
    public long Version { get; private set; }

    /// <summary>Follows the changes of rules and lists. Returns false while the rules are unknown.</summary>
    public bool TryUpdate()
    {
        if (lacksState()) return false;
        var before = (_ofProvider.Digest, _setupChanges);
        _ofProvider = _ofProvider.With(_provider.Outline);
        _setupChanges = state.ScratchOfTenants!.SetupChanges;
        if (before != (_ofProvider.Digest, _setupChanges)) Version++;
        return !_ofProvider.Bytes.IsEmpty;
    }

    /// <summary>Returns the outline of an edge; the default if it must hold no events.</summary>
    /// <param name="edge">The edge.</param>
    /// <param name="isRequested">Whether it asks for it. A tenant's outline is computed only after one of its edges has.</param>
    public EdgeOutline Of(DomainNode edge, bool isRequested)
    {
        if (edge is { Tenant: DomainTenant.DefaultName, Serves.Count: 0 }) return _ofProvider;
        if (!_ofTenantsEdges.TryGetValue(edge.Index, out var known) && !isRequested) return default;
        if (known.Version != Version) _ofTenantsEdges[edge.Index] = known = (Version, Find(edge, known.Outline));
        return known.Outline;
    }

    private EdgeOutline Find(DomainNode edge, EdgeOutline earlier)
    {
        if (edge.Serves.Count == 0) return state.Of(edge.Tenant) is { } owner ? earlier.With(owner.Correlation.Outline) : default;
        var served = state.AllTenants.Where(tenant => edge.MayServe(tenant.Domain.Tenant.Name)).Select(tenant => tenant.Correlation);
        return served.All(MatchesLikeProvider) ? _ofProvider : default;
    }

    private bool MatchesLikeProvider(Correlation tenant) =>
        tenant.Prepared.Setup.Lists.IsEmpty && tenant.Rules.Digest.AsSpan().SequenceEqual(_provider.Rules.Digest.AsSpan());
}

/// <summary>An outline of rules with its digest.</summary>
internal readonly record struct EdgeOutline(ReadOnlyMemory<byte> Bytes, Digest Digest)
{
    /// <summary>Returns an outline with some bytes, which are hashed only if they are in other memory than these.</summary>
    public EdgeOutline With(ReadOnlyMemory<byte> bytes) => bytes.Equals(Bytes) ? this : new(bytes, Digest.Of(bytes.Span));
}
