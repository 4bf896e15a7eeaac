using Confluent.Kafka;
using Massif.Get.Parsers;
using Massif.Get.Records;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Inputs.Kafka;

/// <summary>Consumes Kafka topics as a member of a consumer group.</summary>
internal sealed class KafkaInput(KafkaOptions options, InputContext context) : IInput
{
    private readonly KafkaErrors _errors = new(options.Name, context);
    private readonly Dictionary<string, MessageFacts> _facts = options.Topics.ToDictionary(topic => topic, FactsOf);
    private readonly PartitionMarks _marks = new(options, context);
    private GroupConsumer? _consumer;
    private long _stored;

    public IReadOnlyList<InputCounter> Counters =>
        [new("massif_listener_acknowledged_messages_total", Interlocked.Read(ref _stored)), .. _errors.Counters];

    public void Open()
    {
        Dispose();
        _consumer = new(options, _errors, _marks, context.Time);
    }

    public async Task RunAsync(CancellationToken cancel)
    {
        var consumer = _consumer!;
        _consumer = null;
        try
        {
            // The library's calls block.
            await Task.Factory.StartNew(
                () => consumer.Run(StoreAsync, cancel), CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
        }
        finally
        {
            await consumer.CloseAsync();
        }
    }

    public void Dispose()
    {
        _consumer?.Dispose();
        _consumer = null;
    }

    private static MessageFacts FactsOf(string topic)
    {
        var label = MessageLabel.Of("topic", topic);
        return new() { MayHaveHeader = true, Origin = label.Value, Labels = [label] };
    }

    /// <summary>JSON is read as over HTTP. Any other value is one message, even if it has several lines.</summary>
    private static IEnumerable<SentRecord> RecordsOf(ReadOnlyMemory<byte> value, MessageFacts facts)
    {
        if (value.Span.StartsWith("\uFEFF"u8)) value = value[3..];
        var start = value.TrimStart(" \t\r\n"u8);
        if (start.IsEmpty) return [];
        var first = start.Span.StartsWith("["u8) ? start.Span[1..].TrimStart(" \t\r\n"u8) : start.Span;
        return first.StartsWith("{"u8) ? SentLines.Read(start, facts) : [new(value.TrimEnd("\r\n"u8), facts)];
    }

    private async Task StoreAsync(IReadOnlyList<ConsumeResult<Ignore, byte[]>> batch, CancellationToken cancel)
    {
        foreach (var message in batch)
        {
            if (!context.Sink.ReadsToTheEnd) cancel.ThrowIfCancellationRequested(); // Otherwise a stop finishes the batch.
            var first = _marks.Of(message);
            foreach (var (index, record) in RecordsOf(message.Message.Value, _facts[message.Topic]).Index())
            {
                // A copy, so that a message in the host's queue does not keep a large value in memory.
                var (text, facts) = record.CutTo(options.Messages.BytesMax);
                await context.Sink.MarkedMessage(context.Number, text.ToArray(), PartitionMarks.OfRecord(first, index), facts);
            }
        }

        await context.Sink.MessagesDurable(context.Number);
        Interlocked.Add(ref _stored, batch.Count);
    }
}
