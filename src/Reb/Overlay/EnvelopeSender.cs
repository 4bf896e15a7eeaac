using Massif.Domain;
using Massif.Reb.Protocol;
using Massif.Telemetry;

namespace Massif.Reb.Overlay;

/// <summary>Puts bodies into envelopes and sends them over paths. One frame serves all destinations with the same route.</summary>
public sealed class EnvelopeSender
{
    private readonly NodeIndex _self;
    private readonly ulong _session;
    private readonly OverlayPaths _paths;
    private readonly PairwiseKeys _keys;
    private readonly ulong[] _numbers;
    private readonly Counters.Counter[] _sent;
    private readonly Counters.Counter[] _unsent;
    private readonly NodeIndex[] _group;
    private readonly bool[] _done;
    private readonly ulong[] _lastNumbers;

    /// <summary>Creates a sender. No earlier start of this node may have used the same session number.</summary>
    public EnvelopeSender(NodeIndex self, ulong session, OverlayPaths paths, PairwiseKeys keys, int nodes, Counters counters)
    {
        (_self, _session, _paths, _keys) = (self, session, paths, keys);
        _numbers = new ulong[paths.Count];
        _sent = [.. paths.Names.Select(name => counters.Of($"massif_path_sent_envelopes_total{{path=\"{name}\"}}"))];
        _unsent = [.. paths.Names.Select(name => counters.Of($"massif_path_unsent_envelopes_total{{path=\"{name}\"}}"))];
        _group = new NodeIndex[nodes];
        _done = new bool[nodes];
        _lastNumbers = new ulong[nodes];
    }

    /// <summary>Gets the paths.</summary>
    public OverlayPaths Paths => _paths;

    /// <summary>Returns the number of the last envelope for a destination.</summary>
    public ulong LastNumberFor(NodeIndex destination) => _lastNumbers[destination.Value];

    /// <summary>Sends a body over one path. Returns whether the first link of every destination accepted it.</summary>
    /// <param name="content">The kind of the body.</param>
    /// <param name="bodyHash">Hash of the body.</param>
    /// <param name="body">The body.</param>
    /// <param name="destinations">The destinations.</param>
    /// <param name="path">Number of the path.</param>
    /// <param name="output">Receives the frames.</param>
    public bool Send(
        EnvelopeContent content,
        in Digest bodyHash,
        ReadOnlySpan<byte> body,
        ReadOnlySpan<NodeIndex> destinations,
        int path,
        IFrameOutput output)
    {
        var all = true;
        foreach (var destination in destinations) _done[destination.Value] = false;
        foreach (var first in destinations)
        {
            if (_done[first.Value]) continue;
            if (_paths.Route(path, first) is not { } route)
            {
                all = false;
                continue;
            }

            var group = GroupOf(route, path, destinations);
            var address = new EnvelopeAddress(_self, _session, ++_numbers[path], content, (byte)path, route);
            var frame = _paths.AreEncrypted && !route.IsEmpty // A direct link has TLS from end to end.
                ? SealedEnvelope.Build(address, group, bodyHash, body, _keys)
                : Envelope.Build(address, group, bodyHash, body, _keys);
            foreach (var destination in group) _lastNumbers[destination.Value] = address.Number;
            all &= Post(route, group, frame, path, output);
        }

        return all;
    }

    private Span<NodeIndex> GroupOf(ReadOnlyMemory<NodeIndex> route, int path, ReadOnlySpan<NodeIndex> destinations)
    {
        var count = 0;
        foreach (var destination in destinations)
        {
            if (_done[destination.Value]) continue;
            if (_paths.Route(path, destination) is not { } other || !other.Span.SequenceEqual(route.Span)) continue;
            _done[destination.Value] = true;
            _group[count++] = destination;
        }

        return _group.AsSpan(0, count);
    }

    private bool Post(ReadOnlyMemory<NodeIndex> route, ReadOnlySpan<NodeIndex> group, byte[] frame, int path, IFrameOutput output)
    {
        var all = true;
        if (!route.IsEmpty) return Count(output.TrySend(route.Span[0], frame), path);
        foreach (var destination in group) all &= Count(output.TrySend(destination, frame), path);
        return all;
    }

    private bool Count(bool taken, int path)
    {
        (taken ? _sent : _unsent)[path].Add();
        return taken;
    }
}

/// <summary>Receives frames to send: the links themselves, or an outbox that first waits for the disk.</summary>
public interface IFrameOutput
{
    /// <summary>Accepts one whole frame for a neighbour; false if it cannot be sent now.</summary>
    bool TrySend(NodeIndex to, ReadOnlyMemory<byte> frame);
}
