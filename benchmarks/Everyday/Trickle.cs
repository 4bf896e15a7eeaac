using System.Diagnostics;
using System.Net;
using System.Net.Sockets;

namespace Massif.Benchmarks;

/// <summary>Sends varied lines one by one, at random times, as many independent programs do.</summary>
internal static class Trickle
{
    /// <summary>Sends each line to a random one of the listeners, until it is cancelled.</summary>
    /// <exception cref="BenchException">A connection failed.</exception>
    public static Task RunAsync(IReadOnlyList<IPEndPoint> listeners, int perSecond, CancellationToken cancel) => perSecond == 0
        ? Task.Delay(Timeout.Infinite, cancel)
        : Task.Factory.StartNew(() => Run(listeners, perSecond, cancel), cancel, TaskCreationOptions.LongRunning, TaskScheduler.Default);

    // A thread of its own sleeps to the millisecond. The steps of the runtime's timers would bunch the lines.
    private static void Run(IReadOnlyList<IPEndPoint> listeners, int perSecond, CancellationToken cancel)
    {
        try
        {
            using var connections = new Connections(listeners);
            foreach (var socket in connections.Sockets) socket.NoDelay = true;
            var (random, next, watch) = (new Random(perSecond), new VariedLines(seed: perSecond).Live(lines: 1), Stopwatch.StartNew());
            for (var due = TimeSpan.Zero; ; due += TimeSpan.FromSeconds(-Math.Log(1 - random.NextDouble()) / perSecond))
            {
                if (due - watch.Elapsed is { Ticks: > 0 } left) Thread.Sleep((int)Math.Ceiling(left.TotalMilliseconds));
                cancel.ThrowIfCancellationRequested();
                connections.Sockets[random.Next(listeners.Count)].Send(next().Bytes.Span);
            }
        }
        catch (SocketException failure)
        {
            throw new BenchException($"a connection to the receiver failed: {failure.Message}");
        }
    }
}
