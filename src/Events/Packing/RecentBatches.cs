namespace Massif.Events;

/// <summary>Unpacks batches and keeps the last few, so that a second reader need not unpack them again. Not thread-safe.</summary>
public sealed class RecentBatches
{
    /// <summary>The memory for unpacked batches in bytes.</summary>
    public const int MemoryBytes = 12 * BatchBuilder.BytesMax;

    private const int BatchesMax = 64;

    private readonly BatchUnpacker _unpacker = new();
    private readonly List<(PackedBatch Packed, ReadOnlyMemory<byte> Unpacked)> _kept = [];
    private byte[] _buffer = [];
    private int _used;

    /// <summary>Returns what <see cref="BatchUnpacker.Unpack"/> does, valid until the next call. Its input must not change later.</summary>
    public ReadOnlyMemory<byte> Unpack(PackedBatch packed)
    {
        var batch = _unpacker.Unpack(packed.Bytes.Span, packed.UnpackedLength);
        if (_kept.Count == 0) _used = 0;
        var mayKeep = _kept.Count < BatchesMax && _used + batch.Length <= MemoryBytes;
        if (!mayKeep)
        {
            _kept.Clear();
            _used = 0;
        }

        if (_used + batch.Length > _buffer.Length) _buffer = new byte[Math.Min(MemoryBytes, 2 * (_used + batch.Length))];
        var copy = _buffer.AsMemory(_used, batch.Length);
        batch.CopyTo(copy.Span);
        // A reader of only the start of an LZ4 block accepts more than a full unpacking does.
        if (batch.IsEmpty || !PackedBatch.IsColumnar(packed.Bytes.Span, packed.UnpackedLength)) return copy;
        _kept.Add((packed, copy));
        _used += batch.Length;
        return copy;
    }

    /// <summary>Returns the unpacked bytes of a batch if they are kept, valid until the next call; otherwise the packed ones.</summary>
    public ReadOnlyMemory<byte> Take(PackedBatch packed)
    {
        var index = _kept.FindIndex(one => one.Packed == packed);
        if (index < 0) return packed.Bytes;
        var unpacked = _kept[index].Unpacked;
        _kept.RemoveAt(index);
        return unpacked;
    }
}
