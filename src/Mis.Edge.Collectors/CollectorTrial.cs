using Massif.Get.Parsers;
using Massif.Get.Records;
using Massif.Mis.Edge.Settings;
using Massif.Storage.Marks;

namespace Massif.Mis.Edge.Collectors;

/// <summary>Runs a collector until its first record, to try its settings and credentials. Nothing is stored.</summary>
public static class CollectorTrial
{
    private const int RoundsMax = 20; // A service can return empty pages for a long time.

    /// <summary>Returns the first record; null if the service accepts the credentials but has none.</summary>
    /// <exception cref="CollectorException">The service cannot be used.</exception>
    public static async Task<SentRecord?> RunAsync(CollectorOptions options, CancellationToken cancel)
    {
        using var collector = CollectorFactories.Create(options, TimeProvider.System);
        var sink = new FirstRecordSink();
        try
        {
            for (var round = 0; round < RoundsMax; round++)
                if (await collector.CollectAsync(sink, cancel)) break;
        }
        catch (OperationCanceledException) when (sink.First is not null)
        {
            // The sink has ended the round.
        }

        return sink.First;
    }

    private sealed class FirstRecordSink : ICollectorSink
    {
        private byte[]? _position;

        public SentRecord? First { get; private set; }

        public bool IsTrial => true;

        public byte[]? ReadPosition() => _position;

        public ValueTask AddAsync(ReadOnlyMemory<byte> record, SourceMark mark, MessageFacts facts, CancellationToken cancel)
        {
            First = new(record.ToArray(), facts);
            throw new OperationCanceledException();
        }

        public Task CommitAsync(byte[]? position, CancellationToken cancel)
        {
            _position = position ?? _position;
            return Task.CompletedTask;
        }

        public void ReportGap(string text)
        {
        }
    }
}
