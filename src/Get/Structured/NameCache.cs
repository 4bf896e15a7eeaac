using System.Buffers.Binary;
using System.Runtime.CompilerServices;
using Massif.Get.Parsers;
using Massif.Get.Records;

namespace Massif.Get.Structured;

/// <summary>What the name of a field means.</summary>
/// <param name="Fact">Its entry in <see cref="FactNames"/>.</param>
/// <param name="Schema">Its entry in <see cref="SchemaNames"/>; null if it has none.</param>
/// <param name="IsReserved">Whether only the edge may set a label with this name.</param>
internal readonly record struct NameMeaning(FactName Fact, SchemaName? Schema, bool IsReserved);

/// <summary>The meanings of recent names, which every line of a program repeats. Not thread-safe.</summary>
internal sealed class NameCache
{
    private const int SlotBits = 10, EndBytes = sizeof(ulong), MiddleBytesMax = 48;

    private readonly (ulong First, ulong Last, int Length, NameMeaning Meaning)[] _slots =
        new (ulong, ulong, int, NameMeaning)[1 << SlotBits];

    private readonly byte[] _middles = new byte[MiddleBytesMax << SlotBits]; // For each slot, what is between the ends of its name.

    /// <summary>Returns the meaning of a name, which must not be empty. It is valid until the next call.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public ref readonly NameMeaning Find(ReadOnlySpan<byte> name)
    {
        (ulong First, ulong Last) key = name.Length switch
        {
            >= 8 => (BinaryPrimitives.ReadUInt64LittleEndian(name), BinaryPrimitives.ReadUInt64LittleEndian(name[^8..])),
            >= 4 => (BinaryPrimitives.ReadUInt32LittleEndian(name), BinaryPrimitives.ReadUInt32LittleEndian(name[^4..])),
            _ => (name[0] | ((ulong)name[name.Length / 2] << 8), name[^1]),
        };
        var number = (int)(((key.First + (key.Last * 30) + (uint)name.Length) * 0x9E37_79B9_7F4A_7C15) >> (64 - SlotBits));
        ref var slot = ref _slots[number];
        // With its length, the two ends of a short name are all of it.
        if ((name.Length > 2 * EndBytes && ReplaceMiddle(number, name[EndBytes..^EndBytes]))
            || slot.First != key.First || slot.Last != key.Last || slot.Length != name.Length)
        {
            slot = (key.First, key.Last, name.Length, Resolve(name));
        }

        return ref slot.Meaning;
    }

    /// <summary>Stores the middle of a name in a slot, if it fits. False if the slot had it already.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private bool ReplaceMiddle(int slot, ReadOnlySpan<byte> middle)
    {
        var stored = _middles.AsSpan(slot * MiddleBytesMax, MiddleBytesMax);
        if (stored.StartsWith(middle)) return false;
        _ = middle.TryCopyTo(stored);
        return true;
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static NameMeaning Resolve(ReadOnlySpan<byte> name) =>
        new(FactNames.Of(name), SchemaNames.Of(name), MessageLabel.IsReserved(name));
}
