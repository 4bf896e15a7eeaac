using Massif.Get.Parsers;
using Massif.Get.Records;
using Massif.Mis.Edge.Settings;
using Massif.Storage.Marks;

namespace Massif.Mis.Edge.Collectors;

/// <summary>Runs a collector until its first record, to try its settings and credentials. Nothing is stored.</summary>
public static class CollectorTrial
{
    private const int RoundsMax = 20; // A service can return empty pages for a long time.

    private static readonly TimeSpan History = TimeSpan.FromDays(3); // A small company is quiet over a weekend.

    /// <summary>Returns the first record; null if the service accepts the credentials but has none.</summary>
    /// <param name="options">The collector. Each of its feeds is tried, because each can need another permission.</param>
    /// <param name="warn">Gets the problems despite which the collector works.</param>
    /// <param name="cancel">Ends the trial.</param>
    /// <exception cref="CollectorException">The service cannot be used.</exception>
    public static async Task<SentRecord?> RunAsync(CollectorOptions options, Action<string> warn, CancellationToken cancel)
    {
        if (options is not PollerOptions poller) return await FindFirstAsync(options, warn, cancel);
        SentRecord? first = null;
        foreach (var feed in poller.Feeds)
        {
            var record = await FindFirstAsync(poller with { Feeds = [feed], History = History }, warn, cancel);
            first ??= record;
        }

        return first;
    }

    private static async Task<SentRecord?> FindFirstAsync(CollectorOptions options, Action<string> warn, CancellationToken cancel)
    {
        using var collector = CollectorFactories.Create(options, TimeProvider.System);
        var sink = new FirstRecordSink(warn);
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

    private sealed class FirstRecordSink(Action<string> warn) : ICollectorSink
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

        public void ReportGap(string text) => Warn(text);

        public void Warn(string text) => warn(CollectorException.Printable(text));

        public void CountSkipped(SkipReason reason)
        {
        }
    }
}
