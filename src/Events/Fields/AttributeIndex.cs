using System.Buffers.Binary;
using System.Runtime.CompilerServices;

namespace Massif.Events;

/// <summary>Finds a name among the attributes of a draft. A sender can choose thousands, so they are not all compared each time.</summary>
internal struct AttributeIndex
{
    private const int ScannedBytesMax = 512, LongScansMax = 8;
    private const int Slots = 8_192; // Twice the number of the shortest attributes that fit into an event.

    private InlineArray8<ulong> _seen; // One bit for each name. It shows that most names are new.
    private int _longScans; // A few are cheaper than filling the slots.
    private ushort[]? _slots; // The places of the attributes plus one, by the hashes of their names.
    private int _indexed; // The attributes before this place are in the slots.

    /// <summary>Returns the place of the attribute with this name; -1 if there is none. Call it before a name is added.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public int Find(ReadOnlySpan<byte> attributes, ReadOnlySpan<byte> name)
    {
        if (attributes.IsEmpty) (_seen, _indexed, _longScans) = (default, 0, 0);
        var bit = (int)((uint)(name[0] | (name[name.Length >> 1] << 8) | (name[^1] << 16) | (name.Length << 24)) * 0x9E37_79B1 >> 23);
        ref var seen = ref _seen[bit >> 6];
        var isNew = (seen & (1UL << bit)) == 0;
        seen |= 1UL << bit;
        return isNew ? -1 : Search(attributes, name);
    }

    /// <summary>The attributes have moved, or have names that were not looked for.</summary>
    public void Forget()
    {
        ((Span<ulong>)_seen).Fill(ulong.MaxValue);
        (_indexed, _longScans) = (0, 0);
    }

    /// <summary>Returns the bytes of the attribute at a place, with its head.</summary>
    public static int LengthAt(ReadOnlySpan<byte> attributes, int at) =>
        AttributeReader.HeadLength + attributes[at + 1] + BinaryPrimitives.ReadUInt16LittleEndian(attributes[(at + 2)..]);

    private static ReadOnlySpan<byte> NameAt(ReadOnlySpan<byte> attributes, int at) =>
        attributes.Slice(at + AttributeReader.HeadLength, attributes[at + 1]);

    private int Search(ReadOnlySpan<byte> attributes, ReadOnlySpan<byte> name)
    {
        if (attributes.Length > ScannedBytesMax && ++_longScans > LongScansMax) return Look(attributes, name);
        for (var at = 0; at < attributes.Length; at += LengthAt(attributes, at))
            if (attributes[at + 1] == name.Length && NameAt(attributes, at).SequenceEqual(name)) return at;
        return -1;
    }

    private int Look(ReadOnlySpan<byte> attributes, ReadOnlySpan<byte> name)
    {
        _slots ??= new ushort[Slots];
        if (_indexed == 0) Array.Clear(_slots);
        for (; _indexed < attributes.Length; _indexed += LengthAt(attributes, _indexed))
            _slots[SlotOf(attributes, NameAt(attributes, _indexed))] = (ushort)(_indexed + 1);
        return _slots[SlotOf(attributes, name)] - 1;
    }

    /// <summary>Returns the slot with this name, or the free one for it.</summary>
    private readonly int SlotOf(ReadOnlySpan<byte> attributes, ReadOnlySpan<byte> name)
    {
        var hash = default(HashCode); // Its seed is random, so a sender cannot choose names with one slot. No result depends on it.
        hash.AddBytes(name);
        var slot = hash.ToHashCode() & (Slots - 1);
        while (_slots![slot] != 0 && !NameAt(attributes, _slots[slot] - 1).SequenceEqual(name)) slot = (slot + 1) & (Slots - 1);
        return slot;
    }
}
