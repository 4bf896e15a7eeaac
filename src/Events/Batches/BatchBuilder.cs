using System.Buffers.Binary;
using System.Numerics;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;

namespace Massif.Events;

/// <summary>Combines events into one batch, the payload of one broadcast. It is reused for all batches; not thread-safe.</summary>
public sealed class BatchBuilder
{
    /// <summary>
    /// Most events in a batch. An edge that receives 400,000 events/s fills it in 5 ms, the time after which a batch is closed.
    /// </summary>
    public const int EventsMax = 2048;

    /// <summary>
    /// Most bytes of a batch before packing: 512 KiB, enough for 2,048 events with lines of 125 bytes. Every single event fits.
    /// </summary>
    public const int BytesMax = 512 * 1024;

    /// <summary>Memory of a builder in bytes: fields and raw lines have a buffer each, and 352 KiB are for the rest.</summary>
    public const int MemoryBytes = (2 * BytesMax) + (352 * 1024);

    private readonly HeaderTable _headers = new();
    private readonly ushort[] _headerNumbers = new ushort[EventsMax];
    private readonly ushort[] _rawLengths = new ushort[EventsMax];
    private readonly long[] _timesObserved = new long[EventsMax];
    private readonly long[] _times = new long[EventsMax];
    private readonly byte[] _fields = new byte[BytesMax];
    private readonly byte[] _texts = new byte[BytesMax];
    private int _fieldsUsed;
    private int _textsUsed;

    /// <summary>Gets the number of events so far.</summary>
    public int Count { get; private set; }

    /// <summary>Gets the length that <see cref="Build"/> would return now, in bytes.</summary>
    public int Bytes => Layout.FieldsAt + _fieldsUsed + _textsUsed;

    private BatchLayout Layout => new(Count, _headers.Count);

    /// <summary>Adds a copy of the draft. False if the batch is full; then build it, reset, and add the draft again.</summary>
    public bool TryAdd(EventDraft draft)
    {
        if (Count == EventsMax || Bytes + draft.EncodedLength > BytesMax) return false;

        Span<byte> header = stackalloc byte[EventFormat.HeaderLength];
        draft.WriteHeader(header);
        _headerNumbers[Count] = _headers.NumberOf(header);
        var raw = draft.Raw;
        _rawLengths[Count] = (ushort)raw.Length;
        (_timesObserved[Count], _times[Count]) = (draft.TimeObserved, draft.Time.GetValueOrDefault());
        draft.WriteFields(_fields.AsSpan(_fieldsUsed, draft.FieldsLength));
        _fieldsUsed += draft.FieldsLength;
        raw.CopyTo(_texts.AsSpan(_textsUsed));
        _textsUsed += raw.Length;
        Count++;
        return true;
    }

    /// <summary>Adds a copy of an event of another batch. False if the batch is full.</summary>
    public bool TryAdd(in EventView view)
    {
        var length = EventFormat.HeaderLength + BatchLayout.ColumnBytes + view.FieldBytes.Length + view.Raw.Length;
        if (Count == EventsMax || Bytes + length > BytesMax) return false;

        _headerNumbers[Count] = _headers.NumberOf(view.HeaderBytes);
        _rawLengths[Count] = (ushort)view.Raw.Length;
        (_timesObserved[Count], _times[Count]) = (view.TimeObserved, view.TimeStored);
        view.FieldBytes.CopyTo(_fields.AsSpan(_fieldsUsed));
        _fieldsUsed += view.FieldBytes.Length;
        view.Raw.CopyTo(_texts.AsSpan(_textsUsed));
        _textsUsed += view.Raw.Length;
        Count++;
        return true;
    }

    /// <summary>Returns the batch. The builder keeps its events until <see cref="Reset"/>.</summary>
    public byte[] Build()
    {
        var batch = GC.AllocateUninitializedArray<byte>(Bytes);
        Write(batch);
        return batch;
    }

    /// <summary>Writes the batch into at least <see cref="Bytes"/> bytes, for hosts that reuse their buffers.</summary>
    public void Write(Span<byte> destination)
    {
        var batch = destination[..Bytes];
        var layout = Layout;
        batch[..EventFormat.BatchHead].Clear();
        batch[0] = EventFormat.Version;
        BinaryPrimitives.WriteUInt16LittleEndian(batch[EventFormat.BatchCountAt..], (ushort)Count);
        BinaryPrimitives.WriteInt32LittleEndian(batch[EventFormat.BatchLengthAt..], batch.Length);
        BinaryPrimitives.WriteUInt16LittleEndian(batch[EventFormat.BatchHeadersAt..], (ushort)layout.Headers);
        BinaryPrimitives.WriteInt32LittleEndian(batch[EventFormat.BatchTextsAt..], layout.FieldsAt + _fieldsUsed);

        _headers.Bytes.CopyTo(batch[EventFormat.BatchHead..]);
        WriteColumn(_headerNumbers, batch[layout.HeaderNumbersAt..]);
        WriteColumn(_rawLengths, batch[layout.RawLengthsAt..]);
        WriteColumn(_timesObserved, batch[layout.TimesObservedAt..]);
        WriteColumn(_times, batch[layout.TimesAt..]);
        _fields.AsSpan(0, _fieldsUsed).CopyTo(batch[layout.FieldsAt..]);
        _texts.AsSpan(0, _textsUsed).CopyTo(batch[(layout.FieldsAt + _fieldsUsed)..]);
    }

    /// <summary>Removes the events and keeps the buffers.</summary>
    public void Reset()
    {
        _headers.Clear();
        (Count, _fieldsUsed, _textsUsed) = (0, 0, 0);
    }

    // Processors that run .NET are little-endian, as the format is.
    private void WriteColumn<T>(T[] column, Span<byte> destination)
        where T : struct => MemoryMarshal.AsBytes(column.AsSpan(0, Count)).CopyTo(destination);
}

/// <summary>The different headers of a batch, in the order of their first event.</summary>
internal sealed class HeaderTable
{
    private const int Places = 2 * BatchBuilder.EventsMax;

    private readonly byte[] _bytes = new byte[BatchBuilder.EventsMax * EventFormat.HeaderLength];
    private readonly ushort[] _places = new ushort[Places]; // Number of a header + 1, at its hash or in the next free place.

    public int Count { get; private set; }

    public ReadOnlySpan<byte> Bytes => _bytes.AsSpan(0, Count * EventFormat.HeaderLength);

    /// <summary>Returns the number of a header, and adds it if it is new.</summary>
    public ushort NumberOf(ReadOnlySpan<byte> header)
    {
        var place = PlaceOf(header);
        for (; _places[place] != 0; place = (place + 1) & (Places - 1))
        {
            var number = _places[place] - 1;
            if (header.SequenceEqual(_bytes.AsSpan(number * EventFormat.HeaderLength, EventFormat.HeaderLength))) return (ushort)number;
        }

        header.CopyTo(_bytes.AsSpan(Count * EventFormat.HeaderLength));
        _places[place] = (ushort)++Count;
        return (ushort)(Count - 1);
    }

    public void Clear()
    {
        Array.Clear(_places);
        Count = 0;
    }

    private static int PlaceOf(ReadOnlySpan<byte> header)
    {
        // Eight parts of four bytes are multiplied at once, each by an odd factor of its own. The golden ratio mixes their sum (Knuth).
        var factors = Vector256.CreateSequence(0x9E37_79B1u, 0x85EB_CA76);
        var sum = Vector256<uint>.Zero;
        for (var at = sizeof(ulong); at < EventFormat.HeaderLength; at += Vector256<byte>.Count)
            sum = (sum ^ (sum >>> 15) ^ Vector256.Create(header[at..]).AsUInt32()) * factors;
        var hash = (BinaryPrimitives.ReadUInt64LittleEndian(header) + Vector256.Sum(sum ^ (sum >>> 15))) * 0x9E37_79B9_7F4A_7C15;
        return (int)(hash >> (64 - BitOperations.Log2(Places)));
    }
}
