using System.Buffers.Binary;
using System.Numerics;

namespace Massif.Get.Definitions;

/// <summary>A hash table with UTF-8 keys whose lookups do not allocate. If a key is added twice, the first value counts.</summary>
/// <remarks>Only parser files add keys, so the hash need not be hard to guess.</remarks>
internal sealed class ByteMap<T>
    where T : class
{
    private (byte[]? Key, T? Value)[] _slots = new (byte[]?, T?)[4]; // At most half are used, so every search ends.
    private int _count;

    public void Add(byte[] key, T value)
    {
        if (Find(key) is not null) return;
        if (2 * ++_count > _slots.Length)
        {
            var old = _slots;
            _slots = new (byte[]?, T?)[2 * old.Length];
            foreach (var slot in old)
                if (slot.Key is not null) _slots[SlotOf(slot.Key)] = slot;
        }

        _slots[SlotOf(key)] = (key, value);
    }

    public T? Find(ReadOnlySpan<byte> key) => _slots[SlotOf(key)].Value;

    private static uint HashOf(ReadOnlySpan<byte> key)
    {
        var hash = (uint)key.Length;
        if (key.Length < sizeof(uint))
            return key.IsEmpty ? 0 : BitOperations.Crc32C(hash, (uint)(key[0] | (key[key.Length / 2] << 8) | (key[^1] << 16)));
        hash = BitOperations.Crc32C(hash, BinaryPrimitives.ReadUInt32LittleEndian(key));
        hash = BitOperations.Crc32C(hash, BinaryPrimitives.ReadUInt32LittleEndian(key[((key.Length - sizeof(uint)) / 2)..]));
        return BitOperations.Crc32C(hash, BinaryPrimitives.ReadUInt32LittleEndian(key[^sizeof(uint)..]));
    }

    // Returns the slot of a key, or the free one where it belongs.
    private int SlotOf(ReadOnlySpan<byte> key)
    {
        var slots = _slots;
        var at = (int)HashOf(key) & (slots.Length - 1);
        while (slots[at].Key is { } known && !key.SequenceEqual(known)) at = (at + 1) & (slots.Length - 1);
        return at;
    }
}
