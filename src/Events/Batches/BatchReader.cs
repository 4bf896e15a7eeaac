using System.Buffers.Binary;
using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;

namespace Massif.Events;

/// <summary>The events of one batch, in order. The bytes may come from a faulty node, so they are checked when it is opened.</summary>
public readonly ref struct BatchReader
{
    private readonly ReadOnlySpan<byte> _batch; // Possibly without the raw lines.
    private readonly BatchLayout _layout;

    private BatchReader(ReadOnlySpan<byte> batch, BatchLayout layout)
    {
        _batch = batch;
        _layout = layout;
    }

    /// <summary>Gets the number of events.</summary>
    public int Count => _layout.Events;

    /// <summary>Gets the number of different headers.</summary>
    public int HeaderCount => _layout.Headers;

    /// <summary>Gets whether no header names a channel, so that all events are of the default one.</summary>
    public bool HasOnlyDefaultChannel
    {
        get
        {
            for (var i = 0; i < HeaderCount; i++)
                if (!Header(i).IsOfDefaultChannel) return false;
            return true;
        }
    }

    private int TextsAt => TextsAtOf(_batch);

    /// <summary>Gets one event. To read all of them, enumerate: this passes over the earlier ones.</summary>
    public EventView this[int index]
    {
        get
        {
            ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual((uint)index, (uint)Count);
            var events = GetEnumerator();
            while (index-- >= 0) events.MoveNext();
            return events.Current;
        }
    }

    /// <summary>
    /// Checks the whole batch once. If it returns true, all later reads succeed and stay within the bytes of their event. Otherwise
    /// <paramref name="reason"/> has the error. Never throws for any bytes.
    /// </summary>
    public static bool TryOpen(ReadOnlySpan<byte> batch, out BatchReader reader, [NotNullWhen(false)] out string? reason)
    {
        reason = Open(batch, out reader);
        if (reason is null && LengthOf(batch) != batch.Length) reason = "wrong length";
        for (var events = reader.GetEnumerator(); reason is null && events.MoveNext();) reason = events.Current.Validate();
        if (reason is not null) reader = default;
        return reason is null;
    }

    /// <summary>
    /// Opens a batch, or its start before the raw lines, for readers that need few events. <see cref="EventView.IsValid"/> must be
    /// checked before a field of an event is read. Never throws for any bytes.
    /// </summary>
    public static bool TryOpenStart(ReadOnlySpan<byte> start, out BatchReader reader) => Open(start, out reader) is null;

    /// <summary>Returns an event that has only a header: number 0 is that of the first event.</summary>
    public EventView Header(int number) => new(HeaderBytes(number), default, default, 0, 0, 0);

    /// <summary>Returns an enumerator over the events in order.</summary>
    public Enumerator GetEnumerator() => new(this);

    /// <summary>Returns how long the part before the raw lines is, from the first bytes of a batch; 0 if it has another length.</summary>
    internal static int StartLength(ReadOnlySpan<byte> head, int batchLength) =>
        head.Length >= EventFormat.BatchHead && LengthOf(head) == batchLength ? Math.Clamp(TextsAtOf(head), 0, batchLength) : 0;

    /// <summary>Opens a batch that <see cref="TryOpen"/> has accepted, without checking it again.</summary>
    internal static BatchReader Reopen(ReadOnlySpan<byte> batch) => new(batch, LayoutOf(batch));

    /// <summary>Returns one event, given its <see cref="Enumerator.Offsets"/>.</summary>
    internal EventView At(int index, (int Fields, int Text) offsets)
    {
        var header = HeaderBytes(HeaderNumber(index));
        var rawLength = RawLength(header, index);
        return new(
            header,
            _batch.Slice(offsets.Fields, EventFormat.FieldsLength(header)),
            _batch.Slice(offsets.Text, rawLength),
            rawLength,
            TimeAt(_layout.TimesObservedAt, index),
            TimeAt(_layout.TimesAt, index));
    }

    private static BatchLayout LayoutOf(ReadOnlySpan<byte> batch) => new(
        BinaryPrimitives.ReadUInt16LittleEndian(batch[EventFormat.BatchCountAt..]),
        BinaryPrimitives.ReadUInt16LittleEndian(batch[EventFormat.BatchHeadersAt..]));

    private static int LengthOf(ReadOnlySpan<byte> batch) => BinaryPrimitives.ReadInt32LittleEndian(batch[EventFormat.BatchLengthAt..]);

    private static int TextsAtOf(ReadOnlySpan<byte> batch) => BinaryPrimitives.ReadInt32LittleEndian(batch[EventFormat.BatchTextsAt..]);

    /// <summary>Checks everything but the fields of the events: the head, the headers, and that the events fill the batch.</summary>
    private static string? Open(ReadOnlySpan<byte> batch, out BatchReader reader)
    {
        reader = default;
        if (batch.Length < EventFormat.BatchHead) return "shorter than a batch header";
        if (batch[0] != EventFormat.Version) return "unknown format version";
        var layout = LayoutOf(batch);
        if (batch[1] != 0 || BinaryPrimitives.ReadUInt16LittleEndian(batch[(EventFormat.BatchHeadersAt + 2)..]) != 0)
            return "reserved bits are set";
        if (layout.Events > BatchBuilder.EventsMax) return "too many events";
        if (layout.Headers > layout.Events) return "more headers than events";
        var (length, textsAt) = (LengthOf(batch), TextsAtOf(batch));
        if (length > BatchBuilder.BytesMax || (batch.Length != length && batch.Length != textsAt)) return "wrong length";
        if (textsAt < layout.FieldsAt || textsAt > length) return "shorter than its columns";

        var opened = new BatchReader(batch, layout);
        for (var i = 0; i < layout.Headers; i++)
        {
            if (EventFormat.ValidateHeader(opened.HeaderBytes(i)) is { } wrong) return wrong;
        }

        if (!opened.IsFilled(textsAt - layout.FieldsAt, length - textsAt)) return "the events are not as long as the batch";
        reader = opened;
        return null;
    }

    private bool IsFilled(int fieldBytes, int textBytes)
    {
        for (var i = 0; i < Count; i++)
        {
            var number = HeaderNumber(i);
            if (number >= HeaderCount) return false;
            var header = HeaderBytes(number);
            fieldBytes -= EventFormat.FieldsLength(header);
            var raw = RawLength(header, i);
            if (raw < 0 || raw > textBytes) return false; // Each one: a sum can be right although one is below zero.
            textBytes -= raw;
        }

        return fieldBytes == 0 && textBytes == 0;
    }

    private ReadOnlySpan<byte> HeaderBytes(int number) =>
        _batch.Slice(EventFormat.BatchHead + (number * EventFormat.HeaderLength), EventFormat.HeaderLength);

    private int HeaderNumber(int index) => BinaryPrimitives.ReadUInt16LittleEndian(_batch[(_layout.HeaderNumbersAt + (2 * index))..]);

    private int RawLength(ReadOnlySpan<byte> header, int index) =>
        (BinaryPrimitives.ReadUInt16LittleEndian(header[EventFormat.RawLengthHighAt..]) << 16)
        | BinaryPrimitives.ReadUInt16LittleEndian(_batch[(_layout.RawLengthsAt + (2 * index))..]);

    private long TimeAt(int column, int index) => BinaryPrimitives.ReadInt64LittleEndian(_batch[(column + (8 * index))..]);

    /// <summary>Enumerates the events of a batch.</summary>
    public ref struct Enumerator
    {
        private readonly BatchReader _reader;
        private ReadOnlySpan<byte> _header;
        private int _index = -1;
        private int _fieldsAt, _fieldsLength, _textAt, _rawLength;

        internal Enumerator(BatchReader reader)
        {
            _reader = reader;
            if (reader.Count > 0) (_fieldsAt, _textAt) = (reader._layout.FieldsAt, reader.TextsAt);
        }

        /// <summary>Gets the number of the current event's header.</summary>
        public int HeaderNumber { get; private set; }

        /// <summary>Where the fields and the raw line of the current event begin.</summary>
        internal readonly (int Fields, int Text) Offsets => (_fieldsAt, _textAt);

        /// <summary>Gets the current event.</summary>
        public readonly EventView Current => new(
            _header,
            _reader._batch.Slice(_fieldsAt, _fieldsLength),
            _textAt < _reader._batch.Length ? _reader._batch.Slice(_textAt, _rawLength) : default,
            _rawLength,
            _reader.TimeAt(_reader._layout.TimesObservedAt, _index),
            _reader.TimeAt(_reader._layout.TimesAt, _index));

        /// <summary>Moves to the next event; false at the end.</summary>
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        public bool MoveNext()
        {
            if (++_index >= _reader.Count) return false;
            _fieldsAt += _fieldsLength;
            _textAt += _rawLength;
            HeaderNumber = _reader.HeaderNumber(_index);
            _header = _reader.HeaderBytes(HeaderNumber);
            _fieldsLength = EventFormat.FieldsLength(_header);
            _rawLength = _reader.RawLength(_header, _index);
            return true;
        }
    }
}
