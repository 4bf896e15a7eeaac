using System.Buffers.Binary;
using System.Runtime.CompilerServices;
using Massif.Get.Parsers;
using Massif.Get.Records;

namespace Massif.Get.Structured;

/// <summary>What the name of a field means.</summary>
/// <param name="Fact">Its entry in <see cref="FactNames"/>.</param>
/// <param name="IsOfSchema">Whether it is one of <see cref="SchemaNames"/>.</param>
/// <param name="IsReserved">Whether only the edge may set a label with this name.</param>
internal readonly record struct NameMeaning(FactName Fact, bool IsOfSchema, bool IsReserved);

/// <summary>The meanings of recent short names, which every line of a program repeats. Not thread-safe.</summary>
internal sealed class NameCache
{
    private const int SlotBits = 10;

    private readonly (ulong First, ulong Last, int Length, NameMeaning Meaning)[] _slots =
        new (ulong, ulong, int, NameMeaning)[1 << SlotBits];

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
        ref var slot = ref _slots[(int)(((key.First + (key.Last * 30)) * 0x9E37_79B9_7F4A_7C15) >> (64 - SlotBits))];
        // With its length, the two ends of a short name are all of it.
        if (name.Length > 2 * sizeof(ulong) || slot.First != key.First || slot.Last != key.Last || slot.Length != name.Length)
            slot = (key.First, key.Last, name.Length, Resolve(name));
        return ref slot.Meaning;
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static NameMeaning Resolve(ReadOnlySpan<byte> name) =>
        new(FactNames.Of(name), SchemaNames.Of(name) is not null, MessageLabel.IsReserved(name));
}
