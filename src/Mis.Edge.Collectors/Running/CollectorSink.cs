using Massif.Configuration;
using Massif.Get.Parsers;
using Massif.Get.Records;
using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Settings;
using Massif.Storage.Marks;
using Microsoft.Extensions.Logging;

namespace Massif.Mis.Edge.Collectors;

/// <summary>Passes the records of a collector to the edge, and saves its position only after they are durable.</summary>
internal sealed partial class CollectorSink(CollectorOptions options, InputContext context) : ICollectorSink
{
    private readonly PositionFile _file = new(context.StateDirectory, context);
    private readonly long[] _skipped = new long[Enum.GetValues<SkipReason>().Length];
    private long _pending;
    private long _cut;
    private long _stored;

    public bool IsTrial => false;

    public bool HasLostPosition => _file.IsLost;

    /// <summary>Gets how many records are durable. Thread-safe.</summary>
    public long Stored => Interlocked.Read(ref _stored);

    /// <summary>Gets how many objects were left out. Thread-safe.</summary>
    public IEnumerable<InputCounter> Skipped => Enum.GetValues<SkipReason>().Select(reason =>
        new InputCounter("massif_collector_skipped_objects_total", Interlocked.Read(ref _skipped[(int)reason]), YamlMap.Word(reason)));

    public byte[]? ReadPosition() => _file.Read();

    public async ValueTask AddAsync(ReadOnlyMemory<byte> record, SourceMark mark, MessageFacts facts, CancellationToken cancel)
    {
        cancel.ThrowIfCancellationRequested();
        if (record.Length > options.Messages.BytesMax) _cut++;
        var (text, known) = new SentRecord(record, facts).CutTo(options.Messages.BytesMax);
        await context.Sink.MarkedMessage(context.Number, text.ToArray(), _file.InReading(mark), known);
        _pending++;
    }

    public async Task CommitAsync(byte[]? position, CancellationToken cancel)
    {
        if (_pending > 0) await context.Sink.MessagesDurable(context.Number).WaitAsync(cancel);
        if (_cut > 0) ReportGap($"{_cut} records were cut at {options.Messages.BytesMax} bytes, so rules may not see their fields");
        Interlocked.Add(ref _stored, _pending);
        (_pending, _cut) = (0, 0);
        if (position is not null) _file.Write(position);
    }

    public void ReportGap(string text)
    {
        text = CollectorException.Printable(text);
        LogGap(context.Logger, options.Name, text);
        context.Gaps.Add(new(text, MessageLabel.Of("collector", options.Name)));
    }

    public void Warn(string text) => LogGap(context.Logger, options.Name, CollectorException.Printable(text));

    public void CountSkipped(SkipReason reason) => Interlocked.Increment(ref _skipped[(int)reason]);

    [LoggerMessage(Level = LogLevel.Warning, Message = "collector {Collector}: {Gap}")]
    private static partial void LogGap(ILogger logger, string collector, string gap);
}
