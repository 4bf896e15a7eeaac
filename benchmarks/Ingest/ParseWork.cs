using Massif.Events;
using Massif.Get.Framing;
using Massif.Get.Parsers;
using Massif.Get.Recognition;

namespace Massif.Benchmarks;

/// <summary>What an edge does with lines before its disk: framing, translation, encoding and packing.</summary>
/// <param name="translator">The translator with its parsers.</param>
/// <param name="blocks">The lines of one pass.</param>
internal sealed class ParseWork(EventTranslator translator, IReadOnlyList<LineBlock> blocks)
{
    private readonly SyslogFraming _framing = new(8192, overTls: false);
    private readonly EventDraft _draft = new();
    private readonly BatchBuilder _batch = new();
    private readonly byte[] _bytes = new byte[BatchBuilder.BytesMax];
    private readonly BatchPacker _packer = new();

    /// <summary>Gets the number of events until now.</summary>
    public long Events { get; private set; }

    /// <summary>Processes all lines once.</summary>
    public void Pass()
    {
        foreach (var block in blocks)
        {
            var context = new ReceiveContext { ReceivedWallNanoseconds = (DateTime.UtcNow - DateTime.UnixEpoch).Ticks * 100 };
            _framing.Push(block.Bytes.Span);
            while (_framing.TryRead(out var frame))
            {
                translator.Translate(frame.Bytes, context, _draft, frame.Flags);
                if (!_batch.TryAdd(_draft)) CloseBatch();
                Events++;
            }
        }
    }

    private void CloseBatch()
    {
        _batch.Write(_bytes);
        _packer.Pack(_bytes.AsSpan(0, _batch.Bytes), allowsColumns: true, allowsShapes: true);
        _batch.Reset();
        _batch.TryAdd(_draft);
    }
}
