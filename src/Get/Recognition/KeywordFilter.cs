using System.Buffers.Binary;
using Massif.Get.Parsers;

namespace Massif.Get.Recognition;

/// <summary>Finds in one pass over a message which parsers may find one of their <see cref="IMessageParser.Keywords"/> in it.</summary>
/// <remarks>
/// It hashes four bytes at every second position of the message. The table has two overlapping pieces of each keyword, so one of them is
/// hashed wherever the keyword is. A collision only lets a parser search for itself.
/// </remarks>
internal sealed class KeywordFilter
{
    private const int HashBits = 14;
    private const int Piece = sizeof(uint);

    private readonly byte[] _byHash = new byte[1 << HashBits]; // An index into _parsers, which keeps the table small.
    private readonly ulong[] _parsers = new ulong[256];
    private readonly ulong _always;

    /// <summary>Creates a filter. Parser i has bit i; beyond 64 parsers, some share a bit and are filtered less.</summary>
    public KeywordFilter(IReadOnlyList<IMessageParser> parsers)
    {
        List<ulong> sets = [0];
        for (var i = 0; i < parsers.Count; i++)
        {
            if (parsers[i].Keywords.Count == 0) _always |= 1UL << i;
            foreach (var keyword in parsers[i].Keywords)
            {
                var middle = (keyword.Length - Piece - 1) / 2;
                if (keyword.Length <= Piece || !TryAdd(keyword, middle, 1UL << i, sets) || !TryAdd(keyword, middle + 1, 1UL << i, sets))
                    _always |= 1UL << i;
            }
        }

        sets.CopyTo(_parsers);
    }

    /// <summary>Returns the bits of the parsers that are not ruled out.</summary>
    public ulong BitsOf(ReadOnlySpan<byte> message)
    {
        var (bits, byHash, parsers) = (_always, _byHash, _parsers);
        for (; message.Length >= Piece; message = message[2..]) bits |= parsers[byHash[HashOf(message)]];
        return bits;
    }

    private static uint HashOf(ReadOnlySpan<byte> text) => (BinaryPrimitives.ReadUInt32LittleEndian(text) * 0x9E3779B1) >> (32 - HashBits);

    private bool TryAdd(ReadOnlySpan<byte> keyword, int at, ulong bit, List<ulong> sets)
    {
        ref var index = ref _byHash[HashOf(keyword[at..])];
        var set = sets[index] | bit;
        if (!sets.Contains(set))
        {
            if (sets.Count == _parsers.Length) return false;
            sets.Add(set);
        }

        index = (byte)sets.IndexOf(set);
        return true;
    }
}
