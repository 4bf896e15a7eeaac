using System.Buffers.Binary;
using System.Runtime.CompilerServices;
using Massif.Get.Parsers;

namespace Massif.Get.Recognition;

/// <summary>Finds in one pass over a message which parsers may find one of their <see cref="IMessageParser.Keywords"/> in it.</summary>
/// <remarks>
/// It hashes three bytes at every second position of the message. The table has two overlapping pieces of each keyword, so one of them is
/// hashed wherever the keyword is. A parser with a keyword too short for that searches for itself.
/// </remarks>
internal sealed class KeywordFilter
{
    private const int HashBits = 14;
    private const int PieceBytes = 3;

    private readonly ushort[] _byHash = new ushort[1 << HashBits]; // An index into _pieces, which keeps the table small.
    private readonly Piece[][] _pieces;
    private readonly ulong _always;

    /// <summary>Creates a filter. Parser i has bit i; beyond 64 parsers, some share a bit and are filtered less.</summary>
    public KeywordFilter(IReadOnlyList<IMessageParser> parsers)
    {
        List<Piece[]> pieces = [[]];
        for (var i = 0; i < parsers.Count; i++)
        {
            if (parsers[i].Keywords.Count == 0 || parsers[i].Keywords.Any(keyword => keyword.Length <= PieceBytes))
            {
                _always |= 1UL << i;
                continue;
            }

            foreach (var keyword in parsers[i].Keywords)
            {
                var at = RarestPart(keyword);
                Add(new(keyword, at, 1UL << i), pieces);
                Add(new(keyword, at + 1, 1UL << i), pieces);
            }
        }

        _pieces = [.. pieces];
    }

    /// <summary>Returns the bits of the parsers that are not ruled out.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)] // In its large caller, the loop would be short of registers.
    public ulong BitsOf(ReadOnlySpan<byte> message)
    {
        var (bits, at) = (_always, 0);
        var byHash = _byHash.AsSpan(0, 1 << HashBits);
        for (; at + sizeof(ulong) <= message.Length; at += 6)
        {
            var bytes = BinaryPrimitives.ReadUInt64LittleEndian(message.Slice(at, sizeof(ulong)));
            if (byHash[HashOf((uint)bytes)] != 0) bits |= Confirm(message, at);
            if (byHash[HashOf((uint)(bytes >> 16))] != 0) bits |= Confirm(message, at + 2);
            if (byHash[HashOf((uint)(bytes >> 32))] != 0) bits |= Confirm(message, at + 4);
        }

        for (; at + PieceBytes <= message.Length; at += 2) bits |= Confirm(message, at);
        return bits;
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private ulong Confirm(ReadOnlySpan<byte> message, int at)
    {
        var bits = 0UL;
        foreach (var (keyword, offset, bit) in _pieces[_byHash[HashOf(message[at..])]])
            if (at >= offset && message[at - offset] == keyword[0] && message[(at - offset)..].StartsWith(keyword)) bits |= bit;
        return bits;
    }

    private static int HashOf(ReadOnlySpan<byte> piece) => HashOf((uint)(piece[0] | (piece[1] << 8) | (piece[2] << 16)));

    // The factor ends with a zero byte, so the fourth byte does not count.
    private static int HashOf(uint bytes) => (int)((bytes * 0x9E37_7900) >> (32 - HashBits));

    // Chooses by the two bytes that both pieces have.
    private static int RarestPart(byte[] keyword) =>
        Enumerable.Range(0, keyword.Length - PieceBytes).MinBy(at => Frequency(keyword[at + 1]) + Frequency(keyword[at + 2]));

    private static int Frequency(byte one) => "wvkbyfghpmucdlnirsoate\" "u8.IndexOf(one);

    private void Add(Piece piece, List<Piece[]> pieces)
    {
        ref var index = ref _byHash[HashOf(piece.Keyword.AsSpan(piece.Offset))];
        if (index == 0)
        {
            index = (ushort)pieces.Count;
            pieces.Add([]);
        }

        pieces[index] = [.. pieces[index], piece];
    }

    private readonly record struct Piece(byte[] Keyword, int Offset, ulong Bit);
}
