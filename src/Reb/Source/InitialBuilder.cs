using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;

namespace Massif.Reb.Source;

/// <summary>Builds the INITIAL messages of one stream, with the header and the MACs of one epoch.</summary>
internal sealed class InitialBuilder(SourceParts parts)
{
    /// <summary>Reads an INITIAL from the spool, which has checked it.</summary>
    public static InitialMessage Read(ReadOnlySpan<byte> stored)
    {
        var isWhole = InitialMessage.TryRead(stored, out var message);
        Invariant.Holds(isWhole);
        return message;
    }

    public byte[] Build(
        StreamIncarnation incarnation, ulong seq, ReadOnlySpan<byte> payload, int unpackedLength, in ClockReading now,
        ushort tenant)
    {
        var header = HeaderOf(incarnation, seq, payload, unpackedLength, now, parts.BootId) with { Tenant = tenant };
        return InitialMessage.Build(header, parts.Domain.Replicas.Count, payload, MacFor);
    }

    /// <summary>Returns the INITIAL of an empty batch. It has the same bytes each time, also after a restart (R0).</summary>
    public byte[] Empty(StreamIncarnation incarnation, ulong seq)
    {
        var payload = parts.EmptyPayload.Span;
        var header = HeaderOf(incarnation, seq, payload, payload.Length, default, Guid.Empty);
        return InitialMessage.Build(header, parts.Domain.Replicas.Count, payload, MacFor);
    }

    /// <summary>Gives a batch from an earlier epoch a new header and new MACs; its payload stays.</summary>
    public ReadOnlyMemory<byte> OfThisEpoch(ReadOnlyMemory<byte> stored)
    {
        var message = Read(stored.Span);
        var instance = message.Header.Instance with { Epoch = parts.Domain.Epoch };
        if (message.Header.Instance == instance) return stored;
        var header = message.Header with { Channel = parts.Channel, Instance = instance };
        return InitialMessage.Build(header, parts.Domain.Replicas.Count, message.Payload, MacFor);
    }

    private BatchHeader HeaderOf(
        StreamIncarnation incarnation, ulong seq, ReadOnlySpan<byte> payload, int unpackedLength, in ClockReading now, Guid boot) => new(
        new(parts.Domain.Epoch, incarnation.Stream, incarnation.Number, seq), parts.Channel, payload.Length, unpackedLength,
        Digest.Of(payload), now.WallNanoseconds, now.Now.Nanoseconds, boot);

    private void MacFor(ReplicaId replica, in Digest digest, Span<byte> mac)
    {
        Span<byte> bytes = stackalloc byte[Digest.Length];
        digest.Write(bytes);
        parts.Keys.Mac(parts.Domain.NodeOf(replica), MacPurpose.Initial, bytes, mac);
    }
}
