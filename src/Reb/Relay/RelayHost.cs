using System.Runtime.InteropServices;
using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Reb.Links;
using Massif.Reb.Overlay;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.Telemetry;

namespace Massif.Reb.Relay;

/// <summary>A relay of the overlay. It forwards envelopes along the route in them. Other nodes do not need to trust it.</summary>
/// <remarks>
/// It does not read bodies and has no keys of other nodes. It receives one copy, and every destination behind it gets the same bytes
/// (docs/internals/protocols/paths.md). Envelopes that cannot be forwarded are dropped and counted; the source uses another path.
/// </remarks>
public sealed class RelayHost(NodeIndex self, int nodes, ILinks links, Counters counters)
{
    private readonly Counters.Counter _forwarded = counters.Of("massif_relay_forwarded_frames_total");
    private readonly Counters.Counter _forwardedBytes = counters.Of("massif_relay_forwarded_bytes_total");
    private readonly Counters.Counter _malformed = counters.Of("massif_relay_dropped_frames_total{reason=\"malformed\"}");
    private readonly Counters.Counter _notMine = counters.Of("massif_relay_dropped_frames_total{reason=\"not_on_route\"}");
    private readonly Counters.Counter _unreachable = counters.Of("massif_relay_dropped_frames_total{reason=\"link_down_or_full\"}");
    private readonly Dictionary<NodeIndex, RecentTraffic> _traffic = []; // By destination.

    /// <summary>Continues in the next epoch, which has so many nodes.</summary>
    public void ChangeDomain(int count) => nodes = count;

    /// <summary>Processes one input.</summary>
    public void Step(in HostInput input)
    {
        switch (input.Kind)
        {
            case HostInputKind.Frame: Forward(input.Node, input.Frame); break;
            case HostInputKind.Request: input.Request!.Answer(this); break;
            case HostInputKind.LinkUp or HostInputKind.LinkDown or HostInputKind.DiskSynced: break;
            default: throw new InvariantViolationException($"No rule for input {input.Kind}.");
        }
    }

    private void Forward(NodeIndex from, ReadOnlyMemory<byte> frame)
    {
        // Only envelopes are forwarded. For any other type, the destination would count a fault of this relay.
        if ((FrameType)Frames.TypeOf(frame.Span) != FrameType.Envelope || !Envelope.TryOpen(frame.Span, out var envelope))
        {
            _malformed.Add();
            links.Close(from, "malformed envelope");
            return;
        }

        var hop = envelope.Hop;
        var expectedFrom = hop == 0 ? envelope.Source : hop <= envelope.RouteLength ? envelope.Relay(hop - 1) : self;
        if (hop >= envelope.RouteLength || envelope.Relay(hop) != self || expectedFrom != from)
        {
            _notMine.Add();
            return;
        }

        // The host owns the bytes of a received frame. The hop count is the only change that a relay makes.
        Envelope.CountHop(MemoryMarshal.AsMemory(frame).Span);
        if (hop + 1 < envelope.RouteLength)
        {
            SendTo(envelope.Relay(hop + 1), from, frame);
            return;
        }

        for (var i = 0; i < envelope.DestinationCount; i++) SendTo(envelope.Destination(i), from, frame);
    }

    // The last quarter of a queue is for neighbors that send little, so that one that floods cannot close the path for all.
    private bool TryQueue(NodeIndex to, NodeIndex from, ReadOnlyMemory<byte> frame)
    {
        if (!_traffic.TryGetValue(to, out var traffic)) _traffic.Add(to, traffic = new());
        if (links.IsNearlyFull(to) && traffic.IsHeavy(from)) return false;
        if (!links.TrySend(to, frame)) return false;
        traffic.Add(from, frame.Length);
        return true;
    }

    private void SendTo(NodeIndex to, NodeIndex from, ReadOnlyMemory<byte> frame)
    {
        if (to.Value < nodes && to != self && TryQueue(to, from, frame))
        {
            _forwarded.Add();
            _forwardedBytes.Add(frame.Length);
        }
        else
        {
            _unreachable.Add();
        }
    }
}
