using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using Massif.Get.Parsers;

namespace Massif.Get.Recognition;

/// <summary>Finds in one pass over a message which parsers may find one of their <see cref="IMessageParser.Keywords"/> in it.</summary>
/// <remarks>
/// It hashes three bytes at every second position of the message. The table has two overlapping pieces of each keyword, so one of them is
/// hashed wherever the keyword is. Keywords too short for that are searched singly, by the parser itself if it has no others.
/// </remarks>
internal sealed class KeywordFilter
{
    private const int HashBits = 14;
    private const int PieceBytes = 3;

    private readonly uint[] _next = new uint[1 << (HashBits - 2)]; // For four hashes, a bit for the bytes that may follow their pieces.
    private readonly ushort[] _byHash = new ushort[1 << HashBits]; // An index into _pieces.
    private readonly Piece[][] _pieces;
    private readonly List<Piece> _short = [];
    private readonly ParserBits _always;

    /// <summary>Creates a filter.</summary>
    public KeywordFilter(IReadOnlyList<IMessageParser> parsers)
    {
        List<Piece[]> pieces = [[]];
        for (var i = 0; i < parsers.Count; i++)
        {
            if (parsers[i].Keywords.All(keyword => keyword.Length <= PieceBytes))
            {
                _always.Add(i);
                continue;
            }

            _short.AddRange(parsers[i].Keywords.Where(keyword => keyword.Length <= PieceBytes).Select(keyword => new Piece(keyword, 0, i)));
            foreach (var keyword in parsers[i].Keywords.Where(keyword => keyword.Length > PieceBytes))
            {
                var at = RarestPart(keyword);
                Add(new(keyword, at, i), pieces);
                Add(new(keyword, at + 1, i), pieces);
            }
        }

        _pieces = [.. pieces];
    }

    /// <summary>Returns the parsers that are not ruled out.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    public ParserBits BitsOf(ReadOnlySpan<byte> message)
    {
        var (bits, at) = (_always, 0);
        while (Math.Min((message.Length - at - 2) & ~7, 128) is > 0 and var length)
        {
            var hits = HitsIn(message.Slice(at, length + 2));
            at += length;
            for (; hits != 0; hits &= hits - 1) Confirm(message, at - 2 - (2 * BitOperations.TrailingZeroCount(hits)), ref bits);
        }

        for (; at + PieceBytes <= message.Length; at += 2) Confirm(message, at, ref bits);
        foreach (var piece in _short)
            if (message.IndexOf(piece.Keyword) >= 0) bits.Add(piece.Parser);
        return bits;
    }

    /// <summary>Returns a bit for every second position, with the last one lowest. The processor could not predict a branch.</summary>
    /// <param name="text">A multiple of eight bytes, and two more.</param>
    [MethodImpl(MethodImplOptions.NoInlining)] // In its large caller, the loop would be short of registers.
    private ulong HitsIn(ReadOnlySpan<byte> text)
    {
        ref var next = ref _next[0];
        var hits = 0UL;
        for (nint at = 0; at + 10 <= text.Length; at += 8)
        {
            ref var start = ref Unsafe.Add(ref MemoryMarshal.GetReference(text), at);
            hits = (hits * 2) + Hit(ref next, ref start);
            hits = (hits * 2) + Hit(ref next, ref Unsafe.Add(ref start, 2));
            hits = (hits * 2) + Hit(ref next, ref Unsafe.Add(ref start, 4));
            hits = (hits * 2) + Hit(ref next, ref Unsafe.Add(ref start, 6));
        }

        return hits;

        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        static uint Hit(ref uint next, ref byte piece) =>
            (Unsafe.Add(ref next, HashOf(Unsafe.ReadUnaligned<uint>(ref piece)) >> 2) >> Unsafe.Add(ref piece, PieceBytes)) & 1;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void Confirm(ReadOnlySpan<byte> message, int at, ref ParserBits bits)
    {
        foreach (var (keyword, offset, parser) in _pieces[_byHash[HashOf(message[at..])]])
        {
            var start = at - offset;
            if (start < 0 || start + keyword.Length > message.Length) continue;
            var text = message.Slice(start, keyword.Length);
            if (((text[0] ^ keyword[0]) | (text[^1] ^ keyword[^1])) == 0 && text.SequenceEqual(keyword)) bits.Add(parser);
        }
    }

    private static uint HashOf(ReadOnlySpan<byte> piece) => HashOf((uint)(piece[0] | (piece[1] << 8) | (piece[2] << 16)));

    // The factor ends with a zero byte, so the fourth byte does not count.
    private static uint HashOf(uint bytes) => (bytes * 0x9E37_7900) >> (32 - HashBits);

    // Chooses by the two bytes that both pieces have. If possible, another byte follows each.
    private static int RarestPart(byte[] keyword) => Enumerable.Range(0, Math.Max(1, keyword.Length - PieceBytes - 1))
        .MinBy(at => Frequency(keyword[at + 1]) + Frequency(keyword[at + 2]));

    private static int Frequency(byte one) => "wvkbyfghpmucdlnirsoate\" "u8.IndexOf(one);

    private void Add(Piece piece, List<Piece[]> pieces)
    {
        var hash = HashOf(piece.Keyword.AsSpan(piece.Offset));
        _next[hash >> 2] |= piece.Keyword.AsSpan(piece.Offset + PieceBytes) is [var next, ..] ? 1u << next : uint.MaxValue;
        ref var index = ref _byHash[hash];
        if (index == 0)
        {
            index = (ushort)pieces.Count;
            pieces.Add([]);
        }

        pieces[index] = [.. pieces[index], piece];
    }

    private readonly record struct Piece(byte[] Keyword, int Offset, int Parser);
}
