using System.Buffers;
using System.Diagnostics;
using Massif.Domain;
using Massif.Events;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.Replicated.Detection;

namespace Massif.Benchmarks;

/// <summary>What a pass took.</summary>
/// <param name="PerSecond">Events correlated per second.</param>
/// <param name="Cpu">CPU time of each process per event, in microseconds.</param>
/// <param name="Found">Part of the batches in which members found the matches, in percent.</param>
internal readonly record struct PassResult(double PerSecond, IReadOnlyDictionary<string, double> Cpu, double Found);

/// <summary>Gives the same batches to correlation, in cuts, as the order of a core does, and as fast as it takes them.</summary>
internal sealed class CorrelationPass
{
    private const double WarmUpShare = 0.25; // At the start, nothing is due.
    private static readonly TimeSpan CutEvery = TimeSpan.FromMilliseconds(10);

    private readonly HelpedCore _core;
    private readonly Correlation _correlation;
    private readonly List<(BatchHeader Header, byte[] Payload)> _batches;
    private readonly byte[] _empty;

    /// <summary>Makes it.</summary>
    public CorrelationPass(HelpedCore core, DomainDescription domain, Correlation correlation, IEnumerable<byte[]> batches)
    {
        var empty = new ArrayBufferWriter<byte>();
        correlation.Snapshot(empty);
        var stream = new StreamId((ushort)domain.Edges[0].Index.Value, StreamClass.Bulk);
        (_core, _correlation, _empty) = (core, correlation, empty.WrittenSpan.ToArray());
        _batches = [.. batches.Select((batch, i) => Pack(new(1, stream, 1, (ulong)i + 1), batch))];
    }

    /// <summary>Gets or sets how many batches may wait. With too few, correlation has pauses; with many, members have more time.</summary>
    public int WaitingMost { get; set; } = 256;

    /// <summary>Runs once, on a thread of its own, as the host of a core has one.</summary>
    public Task<PassResult> RunAsync(CancellationToken cancel) =>
        Task.Factory.StartNew(() => Run(cancel), cancel, TaskCreationOptions.LongRunning, TaskScheduler.Default);

    private PassResult Run(CancellationToken cancel)
    {
        var (next, first, found, start) = (0, (int)(_batches.Count * WarmUpShare), _core.Found, default(Moment));
        while (next < _batches.Count)
        {
            cancel.ThrowIfCancellationRequested();
            var cut = Stopwatch.GetTimestamp();
            var end = Math.Min(_batches.Count, next + Math.Min(WaitingMost - _correlation.Waiting, Math.Max(1, WaitingMost / 16)));
            Cut(Now, next, end);
            next = end;
            if (start.Cpu is null && next >= first) start = Look();
            if (CutEvery - Stopwatch.GetElapsedTime(cut) is { Ticks: > 0 } rest) Thread.Sleep(rest);
        }

        var last = Look();
        var events = last.Events - start.Events;
        var result = new PassResult(
            events / Stopwatch.GetElapsedTime(start.Time, last.Time).TotalSeconds,
            last.Cpu.ToDictionary(node => node.Key, node => (node.Value - start.Cpu![node.Key]).TotalMicroseconds / events),
            100.0 * (_core.Found - found) / _batches.Count);
        Cut(Now + 1_000_000_000, next, next); // Hands on what still waits.
        _correlation.Restore(_empty);
        return result;
    }

    private void Cut(long now, int next, int end)
    {
        _correlation.BeginCut(now);
        for (; next < end; next++) _correlation.Apply(_batches[next].Header with { WallNanoseconds = now }, _batches[next].Payload);
        _correlation.EndCut();
    }

    private static long Now => (DateTime.UtcNow - DateTime.UnixEpoch).Ticks * 100;

    private Moment Look() => new(Stopwatch.GetTimestamp(), _correlation.EventsApplied, _core.Cpu());

    private static (BatchHeader Header, byte[] Payload) Pack(InstanceId instance, byte[] batch)
    {
        var payload = new BatchPacker().Pack(batch, allowsColumns: true).ToArray();
        return (new(instance, 0, payload.Length, batch.Length, Digest.Of(payload), 0, 0, Guid.Empty), payload);
    }

    private readonly record struct Moment(long Time, long Events, IReadOnlyDictionary<string, TimeSpan> Cpu);
}
