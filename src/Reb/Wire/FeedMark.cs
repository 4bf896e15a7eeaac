using Massif.Domain;

namespace Massif.Reb.Wire;

/// <summary>How far a replica's feed has got, for one edge or gateway to keep (R17). Only its author verifies its signature.</summary>
/// <param name="Epoch">The epoch.</param>
/// <param name="Keeper">The node that keeps it.</param>
/// <param name="Series">A nonce that lasts as long as the journal. An empty journal is left to R13, and to a restore.</param>
/// <param name="Position">The position in the feed.</param>
public readonly record struct FeedMark(uint Epoch, NodeIndex Keeper, ulong Series, ulong Position)
{
    /// <summary>The length in bytes, without the signature.</summary>
    public const int Length = sizeof(uint) + sizeof(ushort) + (2 * sizeof(ulong));

    /// <summary>The length in bytes, with the signature.</summary>
    public const int SignedLength = Length + StatementSigner.SignatureLength;

    /// <summary>Reads the first <see cref="Length"/> bytes.</summary>
    public static FeedMark Read(ReadOnlySpan<byte> bytes)
    {
        var reader = new WireReader(bytes);
        return new(reader.UInt32(), new(reader.UInt16()), reader.UInt64(), reader.UInt64());
    }

    /// <summary>Returns whether a keeper replaces the signed mark that it has, if any, with one from the same replica.</summary>
    public static bool Replaces(ReadOnlySpan<byte> received, ReadOnlySpan<byte> kept) =>
        kept.IsEmpty || (Read(kept) != Read(received) && !Read(kept).IsAfter(Read(received)));

    /// <summary>Returns whether this is a later mark of the same series.</summary>
    public bool IsAfter(FeedMark other) => Position > other.Position && this with { Position = other.Position } == other;

    /// <summary>Encodes the mark.</summary>
    public byte[] ToBytes()
    {
        var bytes = new byte[Length];
        var writer = new WireWriter(bytes);
        writer.UInt32(Epoch);
        writer.UInt16(Keeper.Value);
        writer.UInt64(Series);
        writer.UInt64(Position);
        return bytes;
    }
}
