using System.Buffers.Binary;
using System.Runtime.CompilerServices;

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
    internal const int ValueBytesMax = ExtraBytesMax + EventTags.BytesMax + EventChannel.NameBytesMax + AllAttributeBytesMax;

    private const int TextBytesMax = ExtraBytesMax - 128; // The rest is for addresses and times, which cannot be cut.
    private const int TextBytesSpare = 4 * 1024;

    private ByField _first;
    private ByField _second;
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
        _mask | (_channel.IsEmpty ? 0 : EventFormat.ChannelFields) | (_attributesLength > 0 ? EventFormat.AttributeFields : 0)
        | (_tagsLength > 0 ? EventFormat.TagFields : 0);

    private int AreaLength => _areaLength + _tagsLength + _channel.Length + _attributesLength;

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
        (ConfidencePercent, Transport, _channel, _tagsLength) = (0, EventTransport.None, default, 0);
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
        if (!IsIn(EventFormat.TextFields, field)) RefuseField(field, "a text field");
        if (text.IsEmpty) SetBytes(field, 0, 0);
        else if (Raw.Overlaps(text, out var offset) && MayShare(field, text.Length)) SetBytes(field, offset, text.Length);
        else AppendText(field, text);
    }

    /// <summary>Returns where the text of a field is stored, for <see cref="Restore"/>.</summary>
    public Range RangeOf(EventField field) => Has(field) ? (int)_first[(int)field]..(int)(_first[(int)field] + _second[(int)field]) : ..0;

    /// <summary>Resets a text field to an earlier value, which needs no space; removes it if that was empty.</summary>
    public void Restore(EventField field, Range earlier)
    {
        SetBytes(field, earlier.Start.Value, earlier.End.Value - earlier.Start.Value);
        if (Text(field).IsEmpty) Remove(field);
        KeepFieldLimit();
    }

    /// <summary>Removes the category, the action, the outcome or a field of the table.</summary>
    public void Remove(EventField field)
    {
        if (field == EventField.Category) Category = EventCategory.None;
        if (field == EventField.Action) Action = null;
        if (field == EventField.Outcome) Outcome = EventOutcome.None;
        if (!Has(field)) return;
        if (!IsIn(EventFormat.NumberFields, field)) SetBytes(field, 0, 0);
        _mask &= ~(1UL << (int)field);
    }

    /// <summary>Gets the attributes; valid until the next change.</summary>
    public AttributeReader Attributes => new(_attributes.AsSpan(0, _attributesLength));

    /// <summary>Returns a number field of the table; null if it was not set.</summary>
    public uint? NumberOf(EventField field) =>
        Has(field) && FieldNames.KindOf(field) == FieldKind.Number ? _first[(int)field] | (_second[(int)field] << 16) : null;

    /// <summary>Sets an address field.</summary>
    public void SetAddress(EventField field, IpAddress address)
    {
        if (!IsIn(EventFormat.AddressFields, field)) RefuseField(field, "an address field");
        Span<byte> bytes = stackalloc byte[16];
        Append(field, bytes[..address.Write(bytes)]);
    }

    /// <summary>Sets a number field of the table, such as a port.</summary>
    public void SetNumber(EventField field, uint number)
    {
        if (!IsIn(EventFormat.NumberFields, field)) RefuseField(field, "a number field of the table");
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

    /// <summary>
    /// Makes room for a raw line and all text that may be appended. If the buffer grew later, the spans of parsers would not be parts of
    /// the raw line any more, and an event would depend on the lines that this draft had before.
    /// </summary>
    private void MakeRoom(int rawLength)
    {
        if (_area.Length < rawLength + ExtraBytesMax) _area = GC.AllocateUninitializedArray<byte>(rawLength + ExtraBytesMax + 4096);
    }

    private static bool IsIn(ulong fields, EventField field) => (uint)field < 64 && ((fields >> (int)field) & 1) != 0;

    // Apart, because every call of a method that builds a message has to clear the room for it.
    private static void RefuseField(EventField field, string what) => throw new ArgumentException($"{field} is not {what}.", nameof(field));

    // The first comparison is enough for nearly all events, and cheaper.
    private bool MayShare(EventField field, int length) =>
        _fieldBytes + length <= 2 * _rawLength || FieldBytesWith(field, length) <= EventFormat.FieldBytesMax(AreaLength);

    private int FieldBytesWith(EventField field, int length) =>
        _fieldBytes + length - (Has(field) ? (int)_second[(int)field] : 0);

    internal void SetBytes(EventField field, int offset, int length)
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

    internal void Append(EventField field, ReadOnlySpan<byte> bytes)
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

    /// <summary>One half of the entry of each field of the table.</summary>
    [InlineArray(64)]
    private struct ByField
    {
        private uint _half;
    }
}
