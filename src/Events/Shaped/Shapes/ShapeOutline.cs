using System.Numerics;
using Massif.Events.Columns;

namespace Massif.Events.Shaped;

/// <summary>The header and the label names in the bytes of a <see cref="Template"/>, which is far costlier to build.</summary>
internal readonly struct ShapeOutline
{
    private readonly ByteReader _labels;
    private readonly int _labelCount;

    /// <summary>Passes over a template. It checks only the lengths.</summary>
    /// <exception cref="FormatException">It is malformed.</exception>
    public ShapeOutline(ref ByteReader reader, out int columns)
    {
        At = reader.Skip(EventFormat.HeaderLength);
        var mask = ColumnFormat.MaskOf(reader.Bytes.AsSpan(At, EventFormat.HeaderLength));
        var (tokens, values, labels) = (reader.U16(), reader.U16(), reader.U16());
        for (var gap = 0; gap <= tokens; gap++) reader.Skip(reader.U16());
        for (var value = 0; value < values; value++) NameOfSlot(ref reader);
        (_labels, _labelCount) = (reader, labels);
        for (var label = 0; label < labels; label++) NameOfSlot(ref reader);
        reader.Skip(4 * sizeof(ushort) * BitOperations.PopCount(mask & ~(EventFormat.NumberFields | EventFormat.AttributeFields)));
        columns = Template.FirstToken + tokens;
        for (var left = values + labels + BitOperations.PopCount(mask & EventFormat.NumberFields); left > 0; left--)
            if (reader.U16() == columns) columns++;
    }

    /// <summary>Gets the offset of the template.</summary>
    public int At { get; }

    /// <summary>Gets an event that has only the header.</summary>
    public EventView Header => new(_labels.Bytes.AsSpan(At, EventFormat.HeaderLength), default, default, 0, 0, 0);

    /// <summary>Returns whether the name of a label passes a test.</summary>
    public bool HasLabel(Func<ReadOnlySpan<byte>, bool> isWanted)
    {
        var reader = _labels;
        for (var left = _labelCount; left > 0; left--)
            if (isWanted(NameOfSlot(ref reader))) return true;
        return false;
    }

    private static ReadOnlySpan<byte> NameOfSlot(ref ByteReader reader)
    {
        var length = ColumnFormat.U16(reader.Bytes, reader.Skip(1 + sizeof(ushort)) + 1);
        return reader.Bytes.AsSpan(reader.Skip(length), length);
    }
}
