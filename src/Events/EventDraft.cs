using System.Buffers.Binary;
using System.Numerics;

namespace Massif.Events;

/// <summary>
/// An event that is being created. A thread reuses one draft for all lines, so that no allocation is needed. Text that occurs in the
/// raw line is stored as a slice of it; other text is appended.
/// </summary>
/// <remarks>Parsers read <see cref="Raw"/>. If they set a field to a span of it, the field becomes a slice. Not thread-safe.</remarks>
public sealed partial class EventDraft
{
    /// <summary>Longest raw line, in bytes; a longer one is cut and flagged. This keeps every event below the limit of a batch.</summary>
    public const int RawBytesMax = 128 * 1024;

    /// <summary>Most text in addition to the raw line, in bytes. A text that does not fit is cut, and the event is flagged.</summary>
    public const int ExtraBytesMax = 28 * 1024;

    /// <summary>Most bytes of an event in addition to its raw line.</summary>
    internal const int ValueBytesMax = ExtraBytesMax + EventChannel.NameBytesMax + AllAttributeBytesMax;

    private const int TextBytesMax = ExtraBytesMax - 128; // The rest is for addresses and times, which cannot be cut.
    private const int TextBytesSpare = 4 * 1024;

    private readonly uint[] _first = new uint[64];
    private readonly uint[] _second = new uint[64];
    private byte[] _area = new byte[ExtraBytesMax + 4096];
    private byte[] _attributes = new byte[512];
    private int _rawLength;
    private int _areaLength;
    private int _attributesLength;
    private int _fieldBytes; // Of all fields together, numbers left out.
    private ulong _mask;
    private ReadOnlyMemory<byte> _channel;

    /// <summary>Gets the raw line of this event.</summary>
    public ReadOnlySpan<byte> Raw => _area.AsSpan(0, _rawLength);

    /// <summary>Gets or sets the trusted time, nanoseconds since 1970 UTC.</summary>
    public long TimeObserved { get; set; }

    /// <summary>Gets or sets the quality of the trusted time.</summary>
    public TimeQuality Quality { get; set; }

    /// <summary>Gets or sets the largest error of the trusted time in microseconds; null if it has no limit.</summary>
    public uint? ErrorMicros { get; set; }

    /// <summary>Gets or sets the time in the line, nanoseconds since 1970 UTC; null if it is missing or invalid.</summary>
    public long? Time { get; set; }

    /// <summary>Gets or sets the offset of the time in the line from UTC in minutes; null if the line has none.</summary>
    public short? TimeOffsetMinutes { get; set; }

    /// <summary>Gets or sets the syslog facility, 0..23.</summary>
    public int Facility { get; set; }

    /// <summary>Gets or sets the syslog severity, 0..7.</summary>
    public int Severity { get; set; }

    /// <summary>Gets or sets how many events this one represents, at least 1.</summary>
    public uint Count { get; set; }

    /// <summary>Gets or sets the flags.</summary>
    public EventFlags Flags { get; set; }

    /// <summary>Gets or sets the category.</summary>
    public EventCategory Category { get; set; }

    /// <summary>Gets or sets the action; null if it is unknown.</summary>
    public EventWord? Action { get; set; }

    /// <summary>Gets or sets the outcome.</summary>
    public EventOutcome Outcome { get; set; }

    /// <summary>Gets or sets the recognised kind of source.</summary>
    public EventWord Dataset { get; set; } = Datasets.Generic;

    /// <summary>Gets or sets the name of the parser that read the message; null if none did.</summary>
    public EventWord? ParserName { get; set; }

    /// <summary>Gets or sets the parser of the header.</summary>
    public EventParser Parser { get; set; }

    /// <summary>Gets or sets the version of the message parser; if no parser recognised the message, that of the header parser.</summary>
    public byte ParserVersion { get; set; }

    /// <summary>Gets or sets the confidence of the recognition, in percent.</summary>
    public byte ConfidencePercent { get; set; }

    /// <summary>Gets or sets how the event reached the edge.</summary>
    public EventTransport Transport { get; set; }

    /// <summary>Gets or sets the channel, as <see cref="EventChannel.Encode"/> returns it; empty for the default one.</summary>
    /// <remarks>It is not among the fields that are left out at a limit: whoever writes long lines must not choose their channel.</remarks>
    public ReadOnlyMemory<byte> Channel
    {
        get => _channel;
        set
        {
            _fieldBytes += value.Length - _channel.Length;
            _channel = value;
        }
    }

    /// <summary>Gets how many bytes the event adds to a batch at most, because its header may already be there.</summary>
    public int EncodedLength => EventFormat.HeaderLength + BatchLayout.ColumnBytes + FieldsLength + _rawLength;

    /// <summary>Gets which fields of the table the event has, with one bit for each.</summary>
    public ulong WholeMask =>
        _mask | (_channel.IsEmpty ? 0 : EventFormat.ChannelFields) | (_attributesLength > 0 ? EventFormat.AttributeFields : 0);

    /// <summary>Gets the length of what <see cref="WriteFields"/> writes.</summary>
    internal int FieldsLength =>
        (BitOperations.PopCount(WholeMask) * (IsWide ? 8 : 4)) + ValuesLength;

    private int ValuesLength => AreaLength - _rawLength;

    private int AreaLength => _areaLength + _channel.Length + _attributesLength;

    private bool IsWide => AreaLength > ushort.MaxValue;

    /// <summary>Clears the draft and copies the bytes of the next event into it.</summary>
    public void Reset(ReadOnlySpan<byte> raw)
    {
        Flags = EventFlags.None;
        if (raw.Length > RawBytesMax)
        {
            raw = raw[..RawBytesMax];
            Flags = EventFlags.Truncated;
        }

        MakeRoom(raw.Length);
        raw.CopyTo(_area);
        (_rawLength, _areaLength, _attributesLength, _fieldBytes, _mask) = (raw.Length, raw.Length, 0, 0, 0);
        (TimeObserved, Quality, ErrorMicros, Time, TimeOffsetMinutes) = (0, TimeQuality.Unsync, null, null, null);
        (Facility, Severity, Count) = (1, 5, 1);
        (Category, Action, Outcome) = (EventCategory.None, null, EventOutcome.None);
        (Dataset, ParserName, Parser, ParserVersion) = (Datasets.Generic, null, EventParser.Raw, 0);
        (ConfidencePercent, Transport, _channel) = (0, EventTransport.None, default);
    }

    /// <summary>Returns whether a field of the table was set. Fields of the fixed header are not in the table.</summary>
    public bool Has(EventField field) => (int)field < 64 && (_mask & (1UL << (int)field)) != 0;

    /// <summary>Returns the text of a text field; empty if it was not set.</summary>
    public ReadOnlySpan<byte> Text(EventField field) =>
        Has(field) ? _area.AsSpan((int)_first[(int)field], (int)_second[(int)field]) : [];

    /// <summary>
    /// Sets a text field. A span of <see cref="Raw"/> is copied only when the fields would share too many bytes of it. A copy that
    /// is too long is cut and flagged.
    /// </summary>
    public void SetText(EventField field, ReadOnlySpan<byte> text)
    {
        if (FieldNames.KindOf(field) != FieldKind.Text || (int)field >= (int)EventField.Channel)
            throw new ArgumentException($"{field} is not a text field.", nameof(field));

        if (text.IsEmpty) SetBytes(field, 0, 0);
        else if (!Raw.Overlaps(text, out var offset)) AppendText(field, text);
        else if (FieldBytesWith(field, text.Length) <= EventFormat.FieldBytesMax(AreaLength)) SetBytes(field, offset, text.Length);
        else AppendText(field, text);
    }

    /// <summary>Gets the attributes; valid until the next change.</summary>
    public AttributeReader Attributes => new(_attributes.AsSpan(0, _attributesLength));

    /// <summary>Returns a number field of the table; null if it was not set.</summary>
    public uint? NumberOf(EventField field) =>
        Has(field) && FieldNames.KindOf(field) == FieldKind.Number ? _first[(int)field] | (_second[(int)field] << 16) : null;

    /// <summary>Sets an address field.</summary>
    public void SetAddress(EventField field, IpAddress address)
    {
        if (FieldNames.KindOf(field) != FieldKind.Address)
            throw new ArgumentException($"{field} is not an address field.", nameof(field));

        Span<byte> bytes = stackalloc byte[16];
        Append(field, bytes[..address.Write(bytes)]);
    }

    /// <summary>Sets a number field of the table, such as a port.</summary>
    public void SetNumber(EventField field, uint number)
    {
        if (FieldNames.KindOf(field) != FieldKind.Number || (int)field >= 64)
            throw new ArgumentException($"{field} is not a number field of the table.", nameof(field));

        SetEntry(field, number & 0xFFFF, number >> 16);
    }

    /// <summary>Sets the first and last time of an aggregated event, nanoseconds since 1970 UTC.</summary>
    public void SetSpan(long first, long last)
    {
        Span<byte> bytes = stackalloc byte[8];
        BinaryPrimitives.WriteInt64LittleEndian(bytes, first);
        Append(EventField.TimeFirst, bytes);
        BinaryPrimitives.WriteInt64LittleEndian(bytes, last);
        Append(EventField.TimeLast, bytes);
    }

    /// <summary>Writes what other events may have too.</summary>
    internal void WriteHeader(Span<byte> header)
    {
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
        header.Slice(EventFormat.ReservedAt, 2).Clear();
        WriteWord(header[EventFormat.ActionAt..], Action);
        WriteWord(header[EventFormat.DatasetAt..], Dataset);
        WriteWord(header[EventFormat.ParserNameAt..], ParserName);
    }

    /// <summary>Writes the table of the fields and the values, exactly <see cref="FieldsLength"/> bytes.</summary>
    internal void WriteFields(Span<byte> destination)
    {
        var wide = IsWide;
        var at = 0;
        for (var rest = _mask; rest != 0; rest &= rest - 1)
        {
            var field = BitOperations.TrailingZeroCount(rest);
            var isNumber = (rest & (~rest + 1) & EventFormat.NumberFields) != 0;
            WriteEntry(destination, ref at, wide, isNumber ? _first[field] : Encoded(_first[field]), _second[field]);
        }

        // The channel and the attributes have the highest bits of the mask, so their entries are the last ones, as their values are.
        var attributesAt = _areaLength + _channel.Length;
        if (!_channel.IsEmpty) WriteEntry(destination, ref at, wide, Encoded((uint)_areaLength), (uint)_channel.Length);
        if (_attributesLength > 0) WriteEntry(destination, ref at, wide, Encoded((uint)attributesAt), (uint)_attributesLength);
        _area.AsSpan(_rawLength, _areaLength - _rawLength).CopyTo(destination[at..]);
        _channel.Span.CopyTo(destination[(at + _areaLength - _rawLength)..]);
        _attributes.AsSpan(0, _attributesLength).CopyTo(destination[(at + attributesAt - _rawLength)..]);
    }

    private static void WriteWord(Span<byte> header, EventWord? word)
    {
        if (word is null) header[..EventWord.LengthMax].Clear();
        else word.Padded.CopyTo(header);
    }

    // Here the values follow the raw line; in the binary form they come first, so that their places do not depend on its length.
    private uint Encoded(uint offset) => offset >= _rawLength ? offset - (uint)_rawLength : offset + (uint)ValuesLength;

    private static void WriteEntry(Span<byte> destination, ref int at, bool wide, uint first, uint second)
    {
        if (wide)
        {
            BinaryPrimitives.WriteUInt32LittleEndian(destination[at..], first);
            BinaryPrimitives.WriteUInt32LittleEndian(destination[(at + 4)..], second);
            at += 8;
            return;
        }

        BinaryPrimitives.WriteUInt32LittleEndian(destination[at..], first | (second << 16));
        at += 4;
    }

    /// <summary>
    /// Makes room for a raw line and all text that may be appended. If the buffer grew later, the spans of parsers would not be parts of
    /// the raw line any more, and an event would depend on the lines that this draft had before.
    /// </summary>
    private void MakeRoom(int rawLength)
    {
        if (_area.Length < rawLength + ExtraBytesMax) _area = GC.AllocateUninitializedArray<byte>(rawLength + ExtraBytesMax + 4096);
    }

    private int FieldBytesWith(EventField field, int length) =>
        _fieldBytes + length - (Has(field) ? (int)_second[(int)field] : 0);

    private void SetBytes(EventField field, int offset, int length)
    {
        _fieldBytes = FieldBytesWith(field, length);
        SetEntry(field, (uint)offset, (uint)length);
    }

    private void SetEntry(EventField field, uint first, uint second)
    {
        (_first[(int)field], _second[(int)field]) = (first, second);
        _mask |= 1UL << (int)field;
    }

    /// <summary>Returns how many of the bytes that are left one value may take. Long values leave room for short ones.</summary>
    private static int ShareOf(int left, int spare) => left < 0 ? left : Math.Max(left - spare, left / 4);

    private void AppendText(EventField field, ReadOnlySpan<byte> text)
    {
        var most = ShareOf(TextBytesMax - (_areaLength - _rawLength), TextBytesSpare);
        if (text.Length > most)
        {
            Flags |= EventFlags.FieldOverLimit;
            // The message that is already there has all of this one.
            if (most <= CutText.Mark.Length || (field == EventField.Message && Has(field))) return;
            text = CutText.Of(text, most);
        }

        Append(field, text);
    }

    private void Append(EventField field, ReadOnlySpan<byte> bytes)
    {
        if (_areaLength - _rawLength + bytes.Length > ExtraBytesMax)
        {
            Flags |= EventFlags.FieldOverLimit;
            return;
        }

        bytes.CopyTo(_area.AsSpan(_areaLength));
        SetBytes(field, _areaLength, bytes.Length); // Always within the limit of all fields, because the area grows too.
        _areaLength += bytes.Length;
    }
}
