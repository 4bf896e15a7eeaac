using System.Buffers.Binary;
using Massif.Domain;
using Massif.Reb.Links;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;

namespace Massif.Reb.Overlay;

/// <summary>The encrypted form that an envelope has on a route with relays (O9). Requires feature level 2.</summary>
/// <remarks>
/// The head stays readable, with <see cref="EnvelopeContent.Sealed"/> as its content. It is followed by the ciphertext of the real content,
/// the hash and the body, then the tag, and with several destinations a wrapped key for each. The nonce is the first MAC and the number.
/// That MAC depends on the body, so a nonce does not recur with other content even if a machine is restored from a snapshot.
/// </remarks>
public static class SealedEnvelope
{
    private const int Overhead = 1 + EnvelopeKeys.TagLength;

    /// <summary>Returns a whole frame. The parameters are those of <see cref="Envelope.Build"/>.</summary>
    public static byte[] Build(
        in EnvelopeAddress address, ReadOnlySpan<NodeIndex> destinations, in Digest bodyHash, ReadOnlySpan<byte> body, PairwiseKeys keys)
    {
        var empty = Envelope.Build(address, destinations, bodyHash, [], keys);
        var (head, wraps) = (empty.Length - Digest.Length, WrappedLength(destinations.Length));
        var frame = GC.AllocateUninitializedArray<byte>(empty.Length + body.Length + Overhead + wraps); // Completely written below.
        var writer = new WireWriter(frame);
        writer.Bytes(empty.AsSpan(0, head));
        writer.Byte((byte)address.Content);
        writer.Digest(bodyHash);
        writer.Bytes(body);
        writer.Next(EnvelopeKeys.TagLength);
        foreach (var destination in wraps > 0 ? destinations : []) writer.Bytes(keys.Envelopes.WrappedFor(destination));
        Frames.WriteHeader(frame, frame.Length, (byte)FrameType.Envelope);
        Envelope.SetContent(frame, EnvelopeContent.Sealed);
        Invariant.Holds(Envelope.TryOpen(empty, out var envelope));
        var nonce = NonceOf(envelope, stackalloc byte[EnvelopeKeys.NonceLength]);
        keys.Envelopes.Encrypt(wraps > 0 ? null : destinations[0], nonce, frame.AsSpan(head..^wraps));
        return frame;
    }

    /// <summary>Returns the frame as <see cref="Envelope.Build"/> makes it; null if it was changed. Its MAC is not checked.</summary>
    /// <param name="envelope">A sealed envelope from a current node of the domain.</param>
    /// <param name="entry">The position of this node among its destinations.</param>
    /// <param name="keys">The keys of this node.</param>
    public static byte[]? Open(in Envelope envelope, int entry, PairwiseKeys keys)
    {
        var frame = envelope.Frame;
        var (head, wraps) = (envelope.BodyOffset - Digest.Length, WrappedLength(envelope.DestinationCount));
        if (envelope.Body.Length < Overhead + wraps) return null;
        var plain = GC.AllocateUninitializedArray<byte>(frame.Length - Overhead - wraps); // Completely written below.
        var wrapped = wraps > 0 ? frame[^wraps..].Slice(entry * EnvelopeKeys.WrappedLength, EnvelopeKeys.WrappedLength) : [];
        var nonce = NonceOf(envelope, stackalloc byte[EnvelopeKeys.NonceLength]);
        if (!keys.Envelopes.TryDecrypt(envelope.Source, wrapped, nonce, frame[head..^wraps], plain.AsSpan(head - 1))) return null;
        var content = (EnvelopeContent)plain[head - 1];
        frame[..head].CopyTo(plain);
        Frames.WriteHeader(plain, plain.Length, (byte)FrameType.Envelope);
        Envelope.SetContent(plain, content);
        return plain;
    }

    private static int WrappedLength(int destinations) => destinations > 1 ? destinations * EnvelopeKeys.WrappedLength : 0;

    private static Span<byte> NonceOf(scoped in Envelope envelope, Span<byte> nonce)
    {
        envelope.MacOf(0).CopyTo(nonce);
        BinaryPrimitives.WriteUInt64LittleEndian(nonce[PairwiseKeys.MacLength..], envelope.Number);
        return nonce;
    }
}
