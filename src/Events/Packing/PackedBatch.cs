using System.Buffers.Binary;
using K4os.Compression.LZ4;
using Massif.Events.Columns;
using Massif.Events.Shaped;
using Massif.Events.Zstandard;

namespace Massif.Events;

/// <summary>A batch in the form in which it is sent, agreed on, stored and served.</summary>
/// <remarks>
/// The bytes are one LZ4 block; or the batch itself, if both lengths are equal; or, from feature level 2, a columnar encoding. They come
/// from an edge that may be faulty, so no method here throws, and memory is bounded by a multiple of
/// <see cref="BatchBuilder.BytesMax"/>, whatever length is claimed.
/// </remarks>
/// <param name="Bytes">The packed bytes.</param>
/// <param name="UnpackedLength">Length of the unpacked batch in bytes, as claimed by its edge.</param>
public readonly record struct PackedBatch(ReadOnlyMemory<byte> Bytes, int UnpackedLength)
{
    [ThreadStatic]
    private static FrameCheck? _frames;

    /// <summary>Packs a batch and returns the packed length, which is never above the length of the batch.</summary>
    /// <param name="batch">The batch in its binary form.</param>
    /// <param name="destination">At least as long as the batch.</param>
    public static int Pack(ReadOnlySpan<byte> batch, Span<byte> destination)
    {
        if (batch.IsEmpty) return 0;
        var packed = LZ4Codec.Encode(batch, destination[..(batch.Length - 1)]);
        if (packed > 0) return packed;
        batch.CopyTo(destination);
        return batch.Length;
    }

    /// <summary>Returns whether packed bytes claim a columnar encoding, shaped or not.</summary>
    public static bool IsColumnar(ReadOnlySpan<byte> packed, int unpackedLength) =>
        packed.Length < unpackedLength && packed.Length >= ColumnFormat.HeadBytes
        && packed[0] is ColumnFormat.Marker or ShapedFormat.Marker;

    /// <summary>Returns whether packed bytes claim shaped columns. If those unpack at all, every event is valid.</summary>
    public static bool IsShaped(ReadOnlySpan<byte> packed, int unpackedLength) =>
        IsColumnar(packed, unpackedLength) && packed[0] == ShapedFormat.Marker;

    /// <summary>Returns whether packed bytes have a zstd frame that is not certain to decode alike in every version of zstd.</summary>
    internal static bool HasInvalidFrame(ReadOnlySpan<byte> packed, int unpackedLength)
    {
        if (!IsColumnar(packed, unpackedLength) || unpackedLength > BatchBuilder.BytesMax) return false;
        for (var section = ColumnSection.Shapes; section <= ColumnSection.Numbers; section++)
        {
            if (!ColumnFormat.TryFind(packed, section, unpackedLength, out var frame, out var length)) return true;
            if (frame.Length < length && !(_frames ??= new()).IsValid(frame, length)) return true;
        }

        return false;
    }

    /// <summary>
    /// Gets the number of events as the batch claims it, at most <see cref="BatchBuilder.EventsMax"/>; 0 if it has no head.
    /// </summary>
    public int Count
    {
        get
        {
            if (IsColumnar(Bytes.Span, UnpackedLength))
                return Math.Min(ColumnFormat.U16(Bytes.Span, ColumnFormat.EventsAt), BatchBuilder.EventsMax);
            Span<byte> head = stackalloc byte[EventFormat.BatchHead];
            if (UnpackedLength < head.Length) return 0;
            if (Bytes.Length == UnpackedLength) Bytes.Span[..head.Length].CopyTo(head);
            else if (!PackedBlock.TryUnpackStart(Bytes.Span, head)) return 0;
            return Math.Min((int)BinaryPrimitives.ReadUInt16LittleEndian(head[EventFormat.BatchCountAt..]), BatchBuilder.EventsMax);
        }
    }

    /// <summary>Returns the same batch unpacked; an empty one if the bytes do not unpack to the claimed length.</summary>
    public PackedBatch Unpack()
    {
        if (Bytes.Length == UnpackedLength) return this;
        var batch = new BatchUnpacker().Unpack(Bytes.Span, UnpackedLength).ToArray();
        return new(batch, batch.Length);
    }

    /// <summary>Returns the same batch in an encoding of feature level 1. An unreadable batch is returned as it is.</summary>
    public PackedBatch WithoutColumns()
    {
        var batch = IsColumnar(Bytes.Span, UnpackedLength) ? new BatchUnpacker().Unpack(Bytes.Span, UnpackedLength) : default;
        if (batch.IsEmpty) return this;
        var packed = new byte[batch.Length];
        return new(packed.AsMemory(0, Pack(batch, packed)), batch.Length);
    }
}

/// <summary>Unpacks batches one after another into the same memory; not thread-safe.</summary>
public sealed class BatchUnpacker
{
    private byte[] _buffer = [];
    private ColumnReader? _columns;
    private ColumnTable? _table;

    /// <summary>
    /// Returns the batch in its binary form, valid until the next call. Empty if the bytes cannot be unpacked to exactly the claimed
    /// length. The result depends only on the arguments, so it is the same at every replica.
    /// </summary>
    public ReadOnlySpan<byte> Unpack(ReadOnlySpan<byte> packed, int unpackedLength)
    {
        if (packed.Length == unpackedLength) return packed;
        if (PackedBatch.IsShaped(packed, unpackedLength))
            return (_table ??= new()).TryLoad(packed, unpackedLength) ? _table.ReadBatch(0) : default;
        if (PackedBatch.IsColumnar(packed, unpackedLength))
            return (_columns ??= new()).TryLoadBatch(packed, unpackedLength) ? _columns.ReadBatch(0) : default;
        if (!HasRoomFor(packed, unpackedLength)) return default;
        var batch = _buffer.AsSpan(0, unpackedLength);
        return PackedBlock.TryUnpack(packed, batch) ? batch : default;
    }

    /// <summary>
    /// Returns the start of the batch before the raw lines, for <see cref="BatchReader.TryOpenStart"/>. Otherwise like
    /// <see cref="Unpack"/>, except that errors behind the start are not found. A columnar batch is returned whole.
    /// </summary>
    public ReadOnlySpan<byte> UnpackStart(ReadOnlySpan<byte> packed, int unpackedLength)
    {
        if (packed.Length == unpackedLength || PackedBatch.IsColumnar(packed, unpackedLength)) return Unpack(packed, unpackedLength);
        if (unpackedLength < EventFormat.BatchHead || !HasRoomFor(packed, unpackedLength)) return default;
        var head = _buffer.AsSpan(0, EventFormat.BatchHead);
        if (!PackedBlock.TryUnpackStart(packed, head)) return default;
        var start = _buffer.AsSpan(0, BatchReader.StartLength(head, unpackedLength));
        return PackedBlock.TryUnpackStart(packed, start) ? start : default;
    }

    /// <summary>
    /// Returns whether a batch has events that an edge made about itself. Only the headers are unpacked, a small part, and nothing else is
    /// checked.
    /// </summary>
    public bool HasInternalEvents(ReadOnlySpan<byte> packed, int unpackedLength)
    {
        if (PackedBatch.IsColumnar(packed, unpackedLength)) return packed[ColumnFormat.HasInternalAt] != 0;
        var head = UnpackStart(packed, unpackedLength, EventFormat.BatchHead);
        if (head.IsEmpty) return false;
        var count = BinaryPrimitives.ReadUInt16LittleEndian(head[EventFormat.BatchHeadersAt..]);
        var headers = UnpackStart(packed, unpackedLength, EventFormat.BatchHead + (count * EventFormat.HeaderLength));
        for (var at = EventFormat.BatchHead; at < headers.Length; at += EventFormat.HeaderLength)
        {
            var header = new EventView(headers.Slice(at, EventFormat.HeaderLength), default, default, 0, 0, 0);
            if (header.Parser == EventParser.Internal) return true;
        }

        return false;
    }

    /// <summary>
    /// Returns how many events of a batch are late. A columnar batch is unpacked only if its head shows that just some of them are. A
    /// faulty edge can therefore falsify its own count, but not the marks on its events.
    /// </summary>
    public int CountLate(ReadOnlySpan<byte> packed, int unpackedLength, long cutoff)
    {
        if (cutoff == Lateness.NoCutoff) return 0;
        if (PackedBatch.IsColumnar(packed, unpackedLength))
        {
            if (BinaryPrimitives.ReadInt64LittleEndian(packed[ColumnFormat.EarliestAt..]) >= cutoff) return 0;
            if (BinaryPrimitives.ReadInt64LittleEndian(packed[ColumnFormat.LatestAt..]) < cutoff)
                return Math.Min(ColumnFormat.U16(packed, ColumnFormat.EventsAt), BatchBuilder.EventsMax);
        }

        if (!BatchReader.TryOpenStart(UnpackStart(packed, unpackedLength), out var events)) return 0;
        var late = 0;
        foreach (var view in events)
            if (Lateness.MillisecondsOf(view with { Cutoff = cutoff }) > 0) late++;
        return late;
    }

    /// <summary>Returns so many bytes of a batch; empty if it is shorter, or damaged before their end.</summary>
    private ReadOnlySpan<byte> UnpackStart(ReadOnlySpan<byte> packed, int unpackedLength, int length)
    {
        if (length > unpackedLength || !HasRoomFor(packed, unpackedLength)) return default;
        if (packed.Length == unpackedLength) return packed[..length];
        var start = _buffer.AsSpan(0, length);
        return PackedBlock.TryUnpackStart(packed, start) ? start : default;
    }

    private bool HasRoomFor(ReadOnlySpan<byte> packed, int unpackedLength)
    {
        if (packed.Length > unpackedLength || unpackedLength > BatchBuilder.BytesMax) return false;
        if (_buffer.Length < unpackedLength) _buffer = new byte[BatchBuilder.BytesMax];
        return true;
    }
}
