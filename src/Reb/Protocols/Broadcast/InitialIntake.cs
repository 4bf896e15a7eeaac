using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Reb.Overlay;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.Telemetry;

namespace Massif.Reb.Protocols.Broadcast;

/// <summary>An INITIAL whose payload matches the hash in its header.</summary>
/// <param name="Header">The header.</param>
/// <param name="Digest">d = H(header).</param>
/// <param name="Batch">Header and payload as received.</param>
/// <param name="Authentic">Whether the MAC entry for this replica is valid (R12).</param>
internal readonly record struct AcceptedInitial(BatchHeader Header, Digest Digest, EncodedBatch Batch, bool Authentic);

/// <summary>Does the cryptographic checks of an INITIAL before the core gets it (R1, R2).</summary>
internal sealed class InitialIntake(IKernel kernel, PayloadStore payloads, BatchGatherer<AcceptedInitial> gathered)
{
    private readonly DomainDescription _domain = kernel.Parts.Domain;
    private readonly Counters.Counter _copies = kernel.Parts.Counters.Of("massif_initial_copies_total");
    private readonly Counters.Counter _notEntitled = kernel.Parts.Counters.Of("massif_initial_refused_total{reason=\"not_entitled\"}");
    private readonly Counters.Counter _busy = kernel.Parts.Counters.Of("massif_initial_refused_total{reason=\"journal_behind\"}");

    /// <summary>
    /// Checks the body of an envelope. False if it was changed on its way; <paramref name="accepted"/> is null if the core need not
    /// see it.
    /// </summary>
    public bool TryTake(in Envelope envelope, ReadOnlyMemory<byte> frame, out AcceptedInitial? accepted)
    {
        accepted = null;
        if (!InitialMessage.TryRead(envelope.Body, out var message) || Digest.Of(message.Prefix) != envelope.BodyHash) return false;
        if (!IsEntitled(envelope.Source, message.Header))
        {
            _notEntitled.Add();
            return true;
        }

        if (kernel.Journal.IsBehind)
        {
            _busy.Add();
            return true;
        }

        var digest = Digest.Of(message.HeaderBytes);
        if (payloads.TryGetHeld(message.Header.Instance, digest, out var held))
        {
            // For copies from other paths, a comparison with the first one is cheaper than another hash, and detects every change.
            if (!held.Span.SequenceEqual(message.Payload)) return false;
            _copies.Add();
            return true;
        }

        if (Digest.Of(message.Payload) != message.Header.PayloadHash) return false;
        if (gathered.Has(digest))
        {
            _copies.Add();
            return true;
        }

        var body = frame[envelope.BodyOffset..];
        var batch = new EncodedBatch(body[..BatchHeader.Length], body[message.PayloadOffset..]);
        accepted = new AcceptedInitial(message.Header, digest, batch, HasMyMac(envelope.Source, message, digest));
        return true;
    }

    private bool IsEntitled(NodeIndex source, in BatchHeader header) =>
        header.Instance.Stream.Source == source.Value
        && _domain[source].Role == NodeRole.Edge
        && (header.Tenant == 0 || _domain.Has(Feature.Tenants)) // The order rejects a wrong tenant. Here it would block the stream.
        && header.Channel < _domain.Channels.Count
        && _domain.Channels[header.Channel].Class == header.Instance.Stream.Class;

    private bool HasMyMac(NodeIndex source, in InitialMessage message, in Digest digest)
    {
        var mac = message.MacFor(kernel.Self);
        if (mac.IsEmpty) return false;
        Span<byte> bytes = stackalloc byte[Digest.Length];
        digest.Write(bytes);
        return kernel.Parts.Keys.Verify(source, MacPurpose.Initial, bytes, mac);
    }
}
