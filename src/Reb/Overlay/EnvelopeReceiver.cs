using Massif.Domain;
using Massif.Reb.Protocol;
using Massif.Telemetry;

namespace Massif.Reb.Overlay;

/// <summary>Opens envelopes at their destination. Checks sender, integrity and replay, and counts errors against the path.</summary>
public sealed class EnvelopeReceiver
{
    private readonly DomainDescription _domain;
    private readonly NodeIndex _self;
    private readonly PairwiseKeys _keys;
    private readonly ReplayGuard[] _guards;
    private readonly Counters _counters;
    private readonly Dictionary<(NodeIndex Neighbour, PathFault Fault), Counters.Counter> _blame = [];

    /// <summary>Makes a receiver for one node.</summary>
    public EnvelopeReceiver(DomainDescription domain, NodeIndex self, PairwiseKeys keys, Counters counters)
    {
        (_domain, _self, _keys, _counters) = (domain, self, keys, counters);
        _guards = [.. domain.Nodes.Select(_ => new ReplayGuard())];
    }

    /// <summary>Gets the callback for faults of a path, with the neighbour that delivered the frame; for internal events.</summary>
    public Action<NodeIndex, PathFault>? Blamed { get; init; }

    /// <summary>Gets the source that the latest envelope names, which is not authenticated; null if it is malformed.</summary>
    public NodeIndex? StatedSource { get; private set; }

    /// <summary>
    /// Checks an envelope except its body. If it returns false, the envelope must be dropped. The fault is counted against the
    /// neighbour that delivered it, because it is the end of the path. The receiver cannot know whether this relay or an earlier one
    /// changed the envelope.
    /// </summary>
    /// <param name="from">The neighbour.</param>
    /// <param name="frame">The frame.</param>
    /// <param name="envelope">The envelope, decrypted if it was sealed.</param>
    /// <param name="decrypted">The frame that the envelope then refers to; otherwise null.</param>
    public bool TryOpen(NodeIndex from, ReadOnlySpan<byte> frame, out Envelope envelope, out byte[]? decrypted)
    {
        (decrypted, StatedSource) = (null, null);
        if (!Envelope.TryOpen(frame, out envelope)) return Blame(from, PathFault.Malformed);
        var (hops, source, entry) = (envelope.RouteLength, envelope.Source, envelope.EntryOf(_self));
        StatedSource = source;
        var last = hops == 0 ? source : envelope.Relay(hops - 1);
        if (envelope.Hop != hops || last != from || source.Value >= _domain.Nodes.Count || source == _self)
            return Blame(from, PathFault.Misrouted);
        if (entry < 0 || _domain[source].Role == NodeRole.Retired) return Blame(from, PathFault.Misrouted);
        if (envelope.Content == EnvelopeContent.Sealed && _domain.Has(Feature.SealedEnvelopes))
        {
            decrypted = SealedEnvelope.Open(envelope, entry, _keys);
            if (decrypted is null || !Envelope.TryOpen(decrypted, out envelope)) return Blame(from, PathFault.BadBody);
        }

        if (!envelope.IsAuthentic(_keys, _self)) return Blame(from, PathFault.BadMac);
        if (_guards[envelope.Source.Value].Record(envelope.Session, envelope.Path, envelope.Number) == Freshness.Replayed)
            return Blame(from, PathFault.Replayed);
        return true;
    }

    /// <summary>Counts a fault against the neighbour at the end of the path, and returns false.</summary>
    public bool Blame(NodeIndex neighbour, PathFault fault)
    {
        if (!_blame.TryGetValue((neighbour, fault), out var counter))
        {
            var reason = NameOf(fault);
            counter = _counters.Of($"massif_path_faults_total{{neighbour=\"{_domain[neighbour].Id}\",reason=\"{reason}\"}}");
            _blame.Add((neighbour, fault), counter);
        }

        counter.Add();
        Blamed?.Invoke(neighbour, fault);
        return false;
    }

    /// <summary>Returns the name of a fault in metrics and events.</summary>
    internal static string NameOf(PathFault fault) => fault switch
    {
        PathFault.Malformed => "malformed",
        PathFault.Misrouted => "misrouted",
        PathFault.BadMac => "bad_mac",
        PathFault.Replayed => "replayed",
        PathFault.BadBody => "bad_body",
        _ => throw new InvariantViolationException($"No name for {fault}."),
    };
}

/// <summary>The errors of a frame that came over a path.</summary>
public enum PathFault : byte
{
    /// <summary>Its lengths are inconsistent.</summary>
    Malformed,

    /// <summary>It is not for this node, or did not come by the route that it contains.</summary>
    Misrouted,

    /// <summary>The MAC of the source is wrong.</summary>
    BadMac,

    /// <summary>It already came over this path.</summary>
    Replayed,

    /// <summary>The body does not match its hash.</summary>
    BadBody,
}
