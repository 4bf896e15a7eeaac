using System.Buffers.Binary;
using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Reb.Overlay;
using Massif.Reb.Protocol;
using Massif.Reb.Protocols.Order;

namespace Massif.Reb.Protocols.Presence;

/// <summary>Feeds <see cref="PresenceWatch"/> with links and probe responses, and passes its statements to the total order (T16).</summary>
/// <remarks>Requires feature level 2. Add it after the order, so that it sees the cuts of the same turn.</remarks>
/// <param name="kernel">The kernel.</param>
/// <param name="order">The total order.</param>
/// <param name="phaseOf">Returns the agreed phase of a node.</param>
public sealed class PresenceProtocol(IKernel kernel, OrderProtocol order, Func<ushort, NodePhase> phaseOf) : IProtocol
{
    private PresenceWatch? _watch;
    private (ulong Height, int Waiting) _evaluated; // The position of the order at the last evaluation.

    /// <inheritdoc />
    public string Name => "presence";

    /// <inheritdoc />
    public IReadOnlyCollection<EnvelopeContent> Contents => [EnvelopeContent.ProbeResponse];

    /// <inheritdoc />
    public Instant? NextDeadline => order.LacksStart ? null : _watch?.NextDeadline;

    /// <inheritdoc />
    public void Start(in ClockReading now)
    {
        var domain = kernel.Parts.Domain;
        var others = domain.Members.Where(node => node.Index != kernel.Parts.Self).ToList();
        _watch = new(others.Select(node => (node.Index.Value, node.Role == NodeRole.Edge && domain.Relays.Count > 0)), now.Now);
    }

    /// <inheritdoc />
    /// <remarks>A paired edge has two links, and is reachable while either is up.</remarks>
    public void OnLink(NodeIndex node, bool isUp, in ClockReading now) =>
        _watch!.OnLink(node.Value, isUp || kernel.Parts.Links.IsUp(node), now.Now);

    /// <inheritdoc />
    public bool OnEnvelope(in Envelope envelope, ReadOnlyMemory<byte> frame, in ClockReading now)
    {
        if (envelope.Body.Length != sizeof(ulong) || Digest.Of(envelope.Body) != envelope.BodyHash) return false;
        _watch!.OnProbeResponse(envelope.Source.Value, BinaryPrimitives.ReadUInt64LittleEndian(envelope.Body), now.Now);
        return true;
    }

    /// <inheritdoc />
    public void EndTurn(in ClockReading now)
    {
        var position = (order.Core.Agreed.Height, order.Core.WaitingCuts);
        var isDue = _watch!.NextDeadline <= now.Now || position != _evaluated;
        if (!isDue || order.LacksStart) return; // Without the state of the epoch, the phases are unknown.
        _evaluated = position;
        order.Core.SetStatements(_watch.Evaluate(now.Now, phaseOf, Probe), now.Now);
    }

    /// <summary>Probes over every path, because all but one may be faulty.</summary>
    private ulong Probe(ushort edge)
    {
        var nonce = kernel.Parts.NextNonce();
        Span<byte> body = stackalloc byte[sizeof(ulong)];
        BinaryPrimitives.WriteUInt64LittleEndian(body, nonce);
        var paths = Math.Min((2 * kernel.Parts.Domain.PathFaults) + 1, ReplayGuard.MaxPaths);
        for (uint path = 0; path < paths; path++) kernel.SendToEdge(new(edge), EnvelopeContent.Probe, body, path);
        return nonce;
    }
}
