using System.Text;

namespace Massif.Get.Parsers;

/// <summary>A fixed map from names in UTF-8, fast enough for every field of a line. Senders add no names, so the hash is simple.</summary>
internal sealed class NameTable<T>
{
    private const int Slots = 2048;

    private readonly (byte[] Name, T Value)[]?[] _slots = new (byte[], T)[]?[Slots];

    public NameTable(IEnumerable<(string Name, T Value)> entries)
    {
        foreach (var (name, value) in entries)
        {
            var bytes = Encoding.UTF8.GetBytes(name);
            ref var slot = ref _slots[SlotOf(bytes)];
            slot = [.. slot ?? [], (bytes, value)];
        }
    }

    /// <summary>Returns the value of a name; the default if it has none.</summary>
    public T? Find(ReadOnlySpan<byte> name)
    {
        if (name.IsEmpty || _slots[SlotOf(name)] is not { } slot) return default;
        foreach (var entry in slot)
            if (name.SequenceEqual(entry.Name)) return entry.Value;
        return default;
    }

    private static int SlotOf(ReadOnlySpan<byte> name) => ((name.Length * 131) + (name[0] * 31) + name[^1]) & (Slots - 1);
}
