using System.Buffers;
using System.Buffers.Binary;
using Massif.Archive.Blocks;
using Massif.Events;
using ZstdSharp.Unsafe;

namespace Massif.Archive.Level1;

/// <summary>Packs blocks in the format of feature level 1: one zstd frame around <see cref="ArrangedBatches"/>.</summary>
internal sealed class Level1Packer : IBlockPacker
{
    private const int Level = 3; // On real lines, level 6 saves a tenth more and takes twice the time.

    private const int WindowBits = 23; // The whole block: 8 MiB. By default level 3 looks for repetitions in the last 2 MiB.

    private readonly BatchUnpacker _unpacker = new();
    private readonly ArrayBufferWriter<byte> _body = new();
    private readonly ArrangedBatches _arranged = new();
    private readonly ArrayBufferWriter<byte> _whole = new();
    private readonly Level1Index.Builder _index = new();
    private (long First, long Last) _times = (long.MaxValue, long.MinValue);
    private int _events;

    public bool IsEmpty => _body.WrittenCount == 0;

    public bool IsFull => _events >= BlockBuilder.EventsMax || _body.WrittenCount + _arranged.Length >= BlockBuilder.BytesMax;

    public void Add(in PlacedBatch placed)
    {
        var (packed, length) = placed.Batch;
        var bytes = _unpacker.Unpack(new BatchFormat(AllowsColumns: false).Readable(packed, length).Span, length);
        if (!BatchReader.TryOpen(bytes, out var batch, out _))
        {
            placed.Write(_body); // Of a faulty edge. It has no events, but its place is agreed on.
            return;
        }

        var isArranged = _arranged.TryAdd(bytes, batch);
        (placed with { Batch = new(isArranged ? default : bytes.ToArray(), bytes.Length) }).Write(_body, isArranged);
        _index.AddHeaders(batch);
        for (var events = batch.GetEnumerator(); events.MoveNext(); _events++)
        {
            var view = events.Current;
            _times = (Math.Min(_times.First, view.ArrivalTime), Math.Max(_times.Last, view.ArrivalTime));
            _index.Add(view, events.HeaderNumber);
        }
    }

    public byte[] Build(ulong first, ulong last, long ordered)
    {
        var head = new BlockHead(_events, first, last, ordered, _times.First, _times.Last, 0, 0, 0, 0);
        if (IsEmpty) return head.ToBlock([], []);
        using var packer = new ZstdSharp.Compressor(Level);
        packer.SetParameter(ZSTD_cParameter.ZSTD_c_windowLog, WindowBits);
        BinaryPrimitives.WriteInt32LittleEndian(_whole.GetSpan(4), _body.WrittenCount);
        _whole.Advance(4);
        _whole.Write(_body.WrittenSpan);
        _arranged.Write(_whole);
        var block = (head with { UnpackedLength = _whole.WrittenCount }).ToBlock(_index.Build(packer), packer.Wrap(_whole.WrittenSpan));
        _whole.ResetWrittenCount();
        _body.ResetWrittenCount();
        (_times, _events) = ((long.MaxValue, long.MinValue), 0);
        return block;
    }
}
