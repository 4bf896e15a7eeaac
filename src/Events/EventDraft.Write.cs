using System.Buffers.Binary;
using System.Numerics;
using System.Runtime.InteropServices;

namespace Massif.Events;

/// <content>The binary form of the event (<see cref="EventFormat"/>).</content>
public sealed partial class EventDraft
{
    /// <summary>Gets the length of what <see cref="WriteFields"/> writes.</summary>
    internal int FieldsLength => (BitOperations.PopCount(WholeMask) * (IsWide ? 8 : 4)) + ValuesLength;

    private int ValuesLength => AreaLength - _rawLength;

    private bool IsWide => AreaLength > ushort.MaxValue;

    /// <summary>Writes what other events may have too.</summary>
    internal void WriteHeader(Span<byte> destination)
    {
        var header = destination[..EventFormat.HeaderLength]; // With a constant length, the places below need no checks.
        var shape = (IsWide ? EventFormat.Wide : 0) | (Time.HasValue ? EventFormat.HasTime : 0)
            | (ErrorMicros.HasValue ? EventFormat.HasError : 0) | (TimeOffsetMinutes.HasValue ? EventFormat.HasOffset : 0);
        BinaryPrimitives.WriteUInt64LittleEndian(header[EventFormat.FlagsAt..], (ulong)Flags);
        BinaryPrimitives.WriteUInt64LittleEndian(header[EventFormat.MaskAt..], WholeMask);
        BinaryPrimitives.WriteUInt32LittleEndian(header[EventFormat.ErrorAt..], ErrorMicros.GetValueOrDefault());
        BinaryPrimitives.WriteUInt32LittleEndian(header[EventFormat.CountAt..], Math.Max(1, Count));
        BinaryPrimitives.WriteUInt16LittleEndian(header[EventFormat.ValuesLengthAt..], (ushort)ValuesLength);
        BinaryPrimitives.WriteUInt16LittleEndian(header[EventFormat.RawLengthHighAt..], (ushort)(_rawLength >> 16));
        BinaryPrimitives.WriteInt16LittleEndian(header[EventFormat.OffsetMinutesAt..], TimeOffsetMinutes.GetValueOrDefault());
        header[EventFormat.PriAt] = (byte)Math.Clamp((Facility * 8) + Severity, 0, EventFormat.PriMax);
        header[EventFormat.ShapeAt] = (byte)shape;
        header[EventFormat.QualityAt] = (byte)((byte)Quality | ((byte)Transport << 4));
        header[EventFormat.CategoryAt] = (byte)Category;
        header[EventFormat.OutcomeAt] = (byte)Outcome;
        header[EventFormat.ParserAt] = (byte)Parser;
        header[EventFormat.ParserVersionAt] = ParserVersion;
        header[EventFormat.ConfidenceAt] = Math.Min((byte)100, ConfidencePercent);
        BinaryPrimitives.WriteUInt16LittleEndian(header[EventFormat.ReservedAt..], 0);
        MemoryMarshal.Write(header[EventFormat.ActionAt..], Action?.Padded ?? default);
        MemoryMarshal.Write(header[EventFormat.DatasetAt..], Dataset.Padded);
        MemoryMarshal.Write(header[EventFormat.ParserNameAt..], ParserName?.Padded ?? default);
    }

    /// <summary>Writes the table of the fields and the values, exactly <see cref="FieldsLength"/> bytes.</summary>
    internal void WriteFields(Span<byte> destination)
    {
        var values = destination[(IsWide ? WriteTable<ulong>(destination) : WriteTable<uint>(destination))..];
        var extra = _area.AsSpan(_rawLength, _areaLength - _rawLength);
        extra.CopyTo(values);
        if (_tagsLength > 0) Tags.CopyTo(values[extra.Length..]);
        var channelAt = extra.Length + _tagsLength;
        if (!_channel.IsEmpty) _channel.Span.CopyTo(values[channelAt..]);
        if (_attributesLength > 0) _attributes.AsSpan(0, _attributesLength).CopyTo(values[(channelAt + _channel.Length)..]);
    }

    /// <summary>Writes the table with entries of this size, and returns its length in bytes.</summary>
    private int WriteTable<TEntry>(Span<byte> destination)
        where TEntry : unmanaged, IBinaryInteger<TEntry>
    {
        var table = MemoryMarshal.Cast<byte, TEntry>(destination); // Processors that run .NET are little-endian, as the format is.
        var (count, raw, values) = (0, (uint)_rawLength, (uint)ValuesLength);
        for (var rest = _mask; rest != 0; rest &= rest - 1)
        {
            var field = BitOperations.TrailingZeroCount(rest) & 63;
            var first = _first[field];
            // Here the values follow the raw line; in the binary form they come first, so that their places do not depend on its length.
            // The masks replace branches, which the processor could not predict.
            var isValue = (uint)((int)(raw - 1 - first) >> 31);
            var isBytes = ((uint)(EventFormat.NumberFields >> field) & 1) - 1;
            table[count++] = Entry(first + ((values - ((values + raw) & isValue)) & isBytes), _second[field]);
        }

        // Tags, channel and attributes have the highest bits of the mask, so their entries are the last ones, as their values are.
        var channelAt = (uint)(_areaLength - _rawLength + _tagsLength);
        if (_tagsLength > 0) table[count++] = Entry(channelAt - (uint)_tagsLength, (uint)_tagsLength);
        if (!_channel.IsEmpty) table[count++] = Entry(channelAt, (uint)_channel.Length);
        if (_attributesLength > 0) table[count++] = Entry(channelAt + (uint)_channel.Length, (uint)_attributesLength);
        return count * TEntry.Zero.GetByteCount();

        static TEntry Entry(uint first, uint second) =>
            TEntry.CreateTruncating(first) | (TEntry.CreateTruncating(second) << (4 * TEntry.Zero.GetByteCount()));
    }
}
