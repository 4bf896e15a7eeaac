using Massif.Domain;
using Massif.Reb.Protocol;

namespace Massif.Reb.Wire;

/// <summary>The whole command state of an edge with the signatures of cores, as the edge relays it to its agents (K12).</summary>
/// <param name="Offer">The state.</param>
/// <param name="Signatures">The signatures over <see cref="CommandStatement"/>. Nobody has verified them yet.</param>
public sealed record CommandCertificate(CommandOffer Offer, IReadOnlyList<(ReplicaId Core, ReadOnlyMemory<byte> Signature)> Signatures)
{
    private const int EntryLength = 1 + StatementSigner.SignatureLength;

    /// <summary>Returns its bytes.</summary>
    public byte[] ToBytes()
    {
        var state = new CommandMessage(0, 0, Offer, new byte[StatementSigner.SignatureLength]).ToBytes();
        var body = new byte[1 + (Signatures.Count * EntryLength) + state.Length];
        var writer = new WireWriter(body);
        writer.Byte((byte)Signatures.Count);
        foreach (var (core, signature) in Signatures)
        {
            writer.Byte(core.Index);
            writer.Bytes(signature.Span);
        }

        writer.Bytes(state);
        return body;
    }

    /// <summary>Reads the bytes; null if they are malformed.</summary>
    public static CommandCertificate? Read(ReadOnlySpan<byte> body)
    {
        var reader = new WireReader(body);
        var count = reader.Byte();
        if (count > ReplicaSet.Capacity) return null;
        var signatures = new List<(ReplicaId, ReadOnlyMemory<byte>)>();
        for (var i = 0; i < count; i++) signatures.Add((new(reader.Byte()), reader.Bytes(StatementSigner.SignatureLength).ToArray()));
        return reader.Ok && CommandMessage.Read(reader.Rest) is { Offer.Change.IsWhole: true } state ? new(state.Offer, signatures) : null;
    }
}
