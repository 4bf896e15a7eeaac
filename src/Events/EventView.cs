using System.Buffers.Binary;
using System.Globalization;
using System.Numerics;

namespace Massif.Events;

/// <summary>One event of a checked batch. Each property decodes only its own bytes.</summary>
public readonly ref struct EventView
{
    private readonly ReadOnlySpan<byte> _header;
    private readonly ReadOnlySpan<byte> _fields;
    private readonly int _rawLength;
    private readonly long _time;

    internal EventView(
        ReadOnlySpan<byte> header, ReadOnlySpan<byte> fields, ReadOnlySpan<byte> raw, int rawLength, long timeObserved, long time)
    {
        (_rawLength, _time, TimeObserved) = (rawLength, time, timeObserved);
        _header = header;
        _fields = fields;
        Raw = raw;
    }

    /// <summary>Gets whether everything in the event can be read; always true after <see cref="BatchReader.TryOpen"/>.</summary>
    public bool IsValid => Validate() is null;

    /// <summary>Gets the trusted time of the edge, nanoseconds since 1970 UTC.</summary>
    public long TimeObserved { get; }

    /// <summary>Gets the cutoff of its batch (see <see cref="Lateness"/>). Only readers of ordered batches set it.</summary>
    public long Cutoff { get; init; }

    /// <summary>Whether it is in its place. Only an output that sorts by time sets it.</summary>
    public EventPlacement Placement { get; init; }

    /// <summary>Gets the quality of the trusted time.</summary>
    public TimeQuality Quality => (TimeQuality)(_header[EventFormat.QualityAt] & 0xF);

    /// <summary>Gets the largest error of the trusted time in microseconds; null if it has no limit.</summary>
    public uint? ErrorMicros => HasShape(EventFormat.HasError)
        ? BinaryPrimitives.ReadUInt32LittleEndian(_header[EventFormat.ErrorAt..])
        : null;

    /// <summary>Gets the time in the line, nanoseconds since 1970 UTC; null if it is missing or invalid.</summary>
    public long? Time => HasShape(EventFormat.HasTime) ? _time : null;

    /// <summary>Gets the offset of the time in the line from UTC in minutes; null if the line has none.</summary>
    public short? TimeOffsetMinutes => HasShape(EventFormat.HasOffset)
        ? BinaryPrimitives.ReadInt16LittleEndian(_header[EventFormat.OffsetMinutesAt..])
        : null;

    /// <summary>Gets when it happened, as <see cref="EventTimes.Of"/> defines it.</summary>
    public long EventTime => EventTimes.Of(OwnTime, TimeObserved);

    /// <summary>Gets its time on the arrival clock: the trusted time, or for a replayed event the time in the line.</summary>
    public long ArrivalTime => (Flags & EventFlags.Replayed) != 0 ? Time ?? TimeObserved : TimeObserved;

    /// <summary>Gets <c>@timestamp</c> as its JSON has it: the time in the line, or else the trusted time.</summary>
    public long OwnTime => Time ?? TimeObserved;

    /// <summary>Gets <see cref="ArrivalTime"/> as it was before <see cref="FutureTime"/> limited it.</summary>
    public long WindowTime => (Flags & EventFlags.Replayed) == 0 ? TimeObserved
        : (Flags & EventFlags.Future) == 0 ? ArrivalTime
        : unchecked(ArrivalTime + FutureTime.AheadOf(Attributes));

    /// <summary>Gets the syslog facility, 0..23.</summary>
    public int Facility => _header[EventFormat.PriAt] >> 3;

    /// <summary>Gets the syslog severity, 0..7.</summary>
    public int Severity => _header[EventFormat.PriAt] & 7;

    /// <summary>Gets how many events this one represents, at least 1.</summary>
    public uint Count => BinaryPrimitives.ReadUInt32LittleEndian(_header[EventFormat.CountAt..]);

    /// <summary>Gets the time of the first event of an aggregated event.</summary>
    public long? TimeFirst => Has(EventField.TimeFirst) ? Long(EventField.TimeFirst) : null;

    /// <summary>Gets the time of the last event of an aggregated event.</summary>
    public long? TimeLast => Has(EventField.TimeLast) ? Long(EventField.TimeLast) : null;

    /// <summary>Gets the flags.</summary>
    public EventFlags Flags => (EventFlags)BinaryPrimitives.ReadUInt64LittleEndian(_header[EventFormat.FlagsAt..]);

    /// <summary>Gets whether a pipeline has added words to <c>tags</c>.</summary>
    public bool HasTags => (Mask & EventFormat.TagFields) != 0;

    /// <summary>Gets these words as <see cref="EventTags"/> stores them; empty if there are none.</summary>
    public ReadOnlySpan<byte> Tags => Stored((EventField)EventFormat.TagsBit);

    /// <summary>Gets the category.</summary>
    public EventCategory Category => (EventCategory)_header[EventFormat.CategoryAt];

    /// <summary>Gets the action; empty if it is unknown.</summary>
    public ReadOnlySpan<byte> Action => EventWord.In(EventFormat.WordAt(_header, EventFormat.ActionAt));

    /// <summary>Gets the outcome.</summary>
    public EventOutcome Outcome => (EventOutcome)_header[EventFormat.OutcomeAt];

    /// <summary>Gets the recognised kind of source.</summary>
    public ReadOnlySpan<byte> Dataset => EventWord.In(EventFormat.WordAt(_header, EventFormat.DatasetAt));

    /// <summary>Gets the name of the parser that read the message; empty if none did.</summary>
    public ReadOnlySpan<byte> ParserName => EventWord.In(EventFormat.WordAt(_header, EventFormat.ParserNameAt));

    /// <summary>Gets the parser of the header.</summary>
    public EventParser Parser => (EventParser)_header[EventFormat.ParserAt];

    /// <summary>Gets the version of that parser.</summary>
    public byte ParserVersion => _header[EventFormat.ParserVersionAt];

    /// <summary>Gets the confidence of the recognition, in percent.</summary>
    public byte ConfidencePercent => _header[EventFormat.ConfidenceAt];

    /// <summary>Gets the name of the channel.</summary>
    public ReadOnlySpan<byte> Channel => IsOfDefaultChannel ? EventChannel.Default : BytesAt(EntryOf(EventField.Channel));

    /// <summary>Gets whether the event is in the default channel, which it does not store.</summary>
    internal bool IsOfDefaultChannel => (Mask & EventFormat.ChannelFields) == 0;

    /// <summary>Gets how the event reached the edge.</summary>
    public EventTransport Transport => (EventTransport)(_header[EventFormat.QualityAt] >> 4);

    /// <summary>Gets the bytes as received; empty if the batch was opened without its raw lines.</summary>
    public ReadOnlySpan<byte> Raw { get; }

    /// <summary>Gets the bytes of all values that do not occur in the raw line, one after another.</summary>
    public ReadOnlySpan<byte> Values => _fields[^EventFormat.ValuesLength(_header)..];

    /// <summary>Gets the attributes; empty when there are none.</summary>
    public AttributeReader Attributes => new(AttributeBytes);

    /// <summary>Gets the encoded header.</summary>
    public ReadOnlySpan<byte> HeaderBytes => _header;

    /// <summary>Copies <see cref="HeaderBytes"/> with zeros for the event's count and lengths, so that similar events are equal.</summary>
    public void CopyHeaderWithoutSizes(Span<byte> destination)
    {
        _header.CopyTo(destination);
        destination[EventFormat.CountAt..EventFormat.OffsetMinutesAt].Clear();
    }

    /// <summary>
    /// Gets a number that differs between events if a word of a closed list differs, or if only one of them has a value of its time.
    /// </summary>
    public ulong HeaderWords => BinaryPrimitives.ReadUInt64LittleEndian(_header[EventFormat.PriAt..]);

    /// <summary>Gets the encoded fields.</summary>
    internal ReadOnlySpan<byte> FieldBytes => _fields;

    /// <summary>Gets the length of the raw line, also if the batch was opened without it.</summary>
    internal int RawLength => _rawLength;

    /// <summary>Gets the length of its line and its values in bytes, also if the line was not unpacked. No text field is longer.</summary>
    public int Length => _rawLength + EventFormat.ValuesLength(_header);

    /// <summary>Gets the column of the time in the line.</summary>
    internal long TimeStored => _time;

    /// <summary>Gets the encoded attributes.</summary>
    internal ReadOnlySpan<byte> AttributeBytes => Stored(EventField.Attributes);

    /// <summary>Gets the fields that have an entry in the table, with one bit for each.</summary>
    public ulong Mask => BinaryPrimitives.ReadUInt64LittleEndian(_header[EventFormat.MaskAt..]);

    /// <summary>Returns whether the event has this field.</summary>
    public bool Has(EventField field) => field switch
    {
        EventField.Time => HasShape(EventFormat.HasTime),
        EventField.TimeError => HasShape(EventFormat.HasError),
        EventField.TimeOffset => HasShape(EventFormat.HasOffset),
        EventField.Category => Category != EventCategory.None,
        EventField.Action => _header[EventFormat.ActionAt] != 0,
        EventField.ParserName => _header[EventFormat.ParserNameAt] != 0,
        EventField.Outcome => Outcome != EventOutcome.None,
        EventField.Transport => Transport != EventTransport.None,
        EventField.Channel => true,
        EventField.Late => Lateness.MillisecondsOf(this) > 0,
        _ => (int)field >= 64 || (Mask & (1UL << (int)field)) != 0,
    };

    /// <summary>
    /// Returns the bytes of a text field, which need not be valid UTF-8, or the word of a closed list. Empty if the field is absent
    /// or has another kind.
    /// </summary>
    public ReadOnlySpan<byte> Text(EventField field) => field switch
    {
        EventField.Category => EventWords.Of(Category),
        EventField.Action => Action,
        EventField.Outcome => EventWords.Of(Outcome),
        EventField.Dataset => Dataset,
        EventField.ParserName => ParserName,
        EventField.Channel => Channel,
        EventField.Parser => EventWords.Of(Parser),
        EventField.TimeQuality => EventWords.Of(Quality),
        EventField.Transport => EventWords.Of(Transport),
        EventField.Level => EventWords.OfSeverity(Severity),
        EventField.Original => Raw,
        _ => FieldNames.KindOf(field) == FieldKind.Text ? Stored(field) : [],
    };

    /// <summary>Returns the bytes of a field of the table that is no number; empty if the event does not store it.</summary>
    public ReadOnlySpan<byte> Stored(EventField field) =>
        (int)field < 64 && (Mask & (1UL << (int)field)) != 0 ? BytesAt(EntryOf(field)) : [];

    /// <summary>Returns the number of a word in its closed list, which has fewer than 64; 0 for none. Reads only the header.</summary>
    public int WordNumber(EventField field) => field switch
    {
        EventField.Category => (int)Category,
        EventField.Outcome => (int)Outcome,
        EventField.Parser => (int)Parser,
        EventField.TimeQuality => (int)Quality,
        EventField.Transport => (int)Transport,
        EventField.Level => Severity,
        _ => throw new ArgumentOutOfRangeException(nameof(field), field, "This field has no list of words."),
    };

    /// <summary>Reads an address field; false when absent.</summary>
    public bool TryGetAddress(EventField field, out IpAddress address)
    {
        address = default;
        return FieldNames.KindOf(field) == FieldKind.Address && IpAddress.TryRead(Stored(field), out address);
    }

    /// <summary>Returns its time on a clock.</summary>
    public long TimeOn(EventClock clock) => clock == EventClock.Event ? EventTime : clock == EventClock.Own ? OwnTime : ArrivalTime;

    /// <summary>Reads a number or time field; false when absent.</summary>
    public bool TryGetNumber(EventField field, out long number)
    {
        number = 0;
        if (FieldNames.KindOf(field) is not (FieldKind.Number or FieldKind.Time) || !Has(field)) return false;

        number = field switch
        {
            EventField.Time => Time.GetValueOrDefault(),
            EventField.TimeObserved => TimeObserved,
            EventField.TimeError => ErrorMicros.GetValueOrDefault(),
            EventField.TimeOffset => TimeOffsetMinutes.GetValueOrDefault(),
            EventField.Facility => Facility,
            EventField.Severity => Severity,
            EventField.ParserVersion => ParserVersion,
            EventField.Confidence => ConfidencePercent,
            EventField.Count => Count,
            EventField.Late => Lateness.MillisecondsOf(this),
            EventField.TimeFirst or EventField.TimeLast => Long(field),
            _ => NumberAt(EntryOf(field)),
        };
        return true;
    }

    /// <summary>
    /// Writes any single-valued field as text, in the form used by rules, keys and output: text unchanged, addresses and numbers in
    /// their usual form, times as nanoseconds. An absent field writes nothing. False if the text does not fit.
    /// </summary>
    public bool TryFormat(EventField field, Span<byte> destination, out int written)
    {
        written = 0;
        if (TryGetAddress(field, out var address)) return address.TryFormat(destination, out written);
        if (TryGetNumber(field, out var number))
            return number.TryFormat(destination, out written, default, CultureInfo.InvariantCulture);

        var text = Text(field);
        if (!text.TryCopyTo(destination)) return false;
        written = text.Length;
        return true;
    }

    /// <summary>Checks the fields. Returns null if all reads are within bounds, otherwise the error.</summary>
    internal string? Validate() => EventFormat.ValidateFields(_header, _fields, _rawLength);

    private bool HasShape(byte bit) => (_header[EventFormat.ShapeAt] & bit) != 0;

    private long Long(EventField field) => BinaryPrimitives.ReadInt64LittleEndian(Stored(field));

    /// <summary>Returns the number of a field's entry in the table, which is the same for all events with equal masks.</summary>
    internal int EntryOf(EventField field) => BitOperations.PopCount(Mask & ((1UL << (int)field) - 1));

    /// <summary>Returns an entry as it is stored.</summary>
    internal (uint First, uint Second) Entry(int entry) => EventFormat.Entry(_fields, _header[EventFormat.ShapeAt], entry);

    /// <summary>Returns the number in an entry.</summary>
    internal long NumberAt(int entry)
    {
        var (low, high) = EventFormat.Entry(_fields, _header[EventFormat.ShapeAt], entry);
        return low | (high << 16);
    }

    /// <summary>Returns the bytes that an entry names.</summary>
    internal ReadOnlySpan<byte> BytesAt(int entry)
    {
        var (offset, length) = EventFormat.Entry(_fields, _header[EventFormat.ShapeAt], entry);
        var values = Values;
        if (offset + length <= values.Length) return values.Slice((int)offset, (int)length);
        return Raw.IsEmpty ? [] : Raw.Slice((int)offset - values.Length, (int)length);
    }
}
