using System.Buffers;
using System.Buffers.Binary;
using System.Text;

namespace Massif.Analysis.Inventory;

/// <summary>Writes the fields of a <see cref="ScanRecord"/>: LEB128 numbers, texts with their length, and 8-byte references.</summary>
internal sealed class FieldWriter
{
    private readonly ArrayBufferWriter<byte> _bytes = new();

    public FieldWriter Number(long value)
    {
        for (; value >= 0x80; value >>= 7) _bytes.Write([(byte)((value & 0x7F) | 0x80)]);
        _bytes.Write([checked((byte)value)]);
        return this;
    }

    public FieldWriter Text(string text) => Block(Encoding.UTF8.GetBytes(text));

    public FieldWriter Reference(ulong hash)
    {
        BinaryPrimitives.WriteUInt64LittleEndian(_bytes.GetSpan(sizeof(ulong)), hash);
        _bytes.Advance(sizeof(ulong));
        return this;
    }

    public FieldWriter List<T>(IReadOnlyCollection<T> items, Action<FieldWriter, T> write)
    {
        Number(items.Count);
        foreach (var item in items) write(this, item);
        return this;
    }

    public ScanRecord ToRecord(ScanKind kind) =>
        new(new FieldWriter().Number((int)kind).Block(_bytes.WrittenSpan)._bytes.WrittenSpan.ToArray());

    private FieldWriter Block(ReadOnlySpan<byte> block)
    {
        Number(block.Length)._bytes.Write(block);
        return this;
    }
}

/// <summary>Reads what <see cref="FieldWriter"/> wrote. Throws <see cref="FormatException"/> for anything else.</summary>
internal sealed class FieldReader(ReadOnlyMemory<byte> bytes)
{
    public int Offset { get; private set; }

    public int Remaining => bytes.Length - Offset;

    public static FormatException Malformed() => new("a record of the scan inventory is malformed");

    public long Number(long max)
    {
        var value = 0L;
        for (var shift = 0; shift < 56; shift += 7)
        {
            var next = Take(1).Span[0];
            value |= (long)(next & 0x7F) << shift;
            if (next < 0x80) return value <= max ? value : throw Malformed();
        }

        throw Malformed();
    }

    public ReadOnlyMemory<byte> Block() => Take((int)Number(Remaining));

    public string Text() => Encoding.UTF8.GetString(Block().Span);

    public string Name() => Text() is { Length: > 0 } name ? name : throw Malformed();

    public ulong Reference() => BinaryPrimitives.ReadUInt64LittleEndian(Take(sizeof(ulong)).Span);

    public DateTimeOffset Time() => DateTimeOffset.FromUnixTimeSeconds(Number(uint.MaxValue));

    public T[] List<T>(Func<T> read)
    {
        var items = new T[Number(Remaining)];
        for (var i = 0; i < items.Length; i++) items[i] = read();
        return items;
    }

    private ReadOnlyMemory<byte> Take(int length)
    {
        if (length > Remaining) throw Malformed();
        Offset += length;
        return bytes.Slice(Offset - length, length);
    }
}
