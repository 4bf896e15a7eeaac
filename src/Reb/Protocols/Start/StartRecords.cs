using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;

namespace Massif.Reb.Protocols.Start;

/// <summary>Kinds of journal records that belong to the start: 32 to 46. <see cref="RollbackProtocol"/> has 47.</summary>
internal enum StartRecord : byte
{
    /// <summary>A start of this replica that is not settled yet.</summary>
    Open = 32,

    /// <summary>A start of this replica is settled.</summary>
    Settled = 33,

    /// <summary>A start of a peer, with the one before it.</summary>
    Peer = 34,

    /// <summary>This replica sends no more ECHO in this epoch.</summary>
    EchoForbidden = 35,

    /// <summary>The counters of this replica's journal mark (R16).</summary>
    Mark = 36,

    /// <summary>The index of a peer, and its signed journal mark.</summary>
    PeerMark = 37,
}

/// <summary>Encodes and decodes the records of the start.</summary>
internal static class StartRecords
{
    public static byte[] Start(StartMark mark) =>
        RecordFormat.Encode(16, mark, static (ref WireWriter writer, in StartMark m) => WriteMark(ref writer, m));

    public static byte[] PeerStart(
        ReplicaId peer, StartMark mark, ReadOnlySpan<byte> signature, StartMark earlier, ReadOnlySpan<byte> earlierSignature)
    {
        var bytes = new byte[1 + 32 + (2 * StatementSigner.SignatureLength)];
        var writer = new WireWriter(bytes);
        writer.Byte(peer.Index);
        WriteMark(ref writer, mark);
        WriteMark(ref writer, earlier);
        signature.CopyTo(writer.Next(StatementSigner.SignatureLength));
        earlierSignature.CopyTo(writer.Next(StatementSigner.SignatureLength));
        return bytes;
    }

    public static StartMark ReadStart(ReadOnlySpan<byte> body)
    {
        var reader = new WireReader(body);
        var mark = ReadMark(ref reader);
        return RecordFormat.Checked(reader, mark);
    }

    /// <summary>Reads a start of a peer and the previous one, each with its signature.</summary>
    public static (ReplicaId Peer, SignedStart Start, SignedStart Earlier) ReadPeerStart(ReadOnlySpan<byte> body)
    {
        var reader = new WireReader(body);
        var peer = new ReplicaId(reader.Byte());
        var (mark, earlier) = (ReadMark(ref reader), ReadMark(ref reader));
        var signature = reader.Bytes(StatementSigner.SignatureLength).ToArray();
        var earlierSignature = reader.Bytes(StatementSigner.SignatureLength).ToArray();
        return RecordFormat.Checked(reader, (peer, new SignedStart(mark, signature), new SignedStart(earlier, earlierSignature)));
    }

    private static void WriteMark(ref WireWriter writer, StartMark mark)
    {
        writer.UInt64(mark.Counter);
        writer.UInt64(mark.Nonce);
    }

    private static StartMark ReadMark(ref WireReader reader) => new(reader.UInt64(), reader.UInt64());
}

/// <summary>A start with its signature.</summary>
/// <param name="Mark">The start.</param>
/// <param name="Signature">The signature of the replica that started.</param>
internal readonly record struct SignedStart(StartMark Mark, byte[] Signature);
