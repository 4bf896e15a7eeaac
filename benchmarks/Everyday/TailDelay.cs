using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Text;
using Massif.Client;

namespace Massif.Benchmarks;

/// <summary>The time from sending a line until a client that follows the events has it from f + 1 cores.</summary>
internal static class TailDelay
{
    private const string Program = "stopwatch";

    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(2);

    /// <summary>Sends marked lines one at a time, and returns their times in milliseconds.</summary>
    /// <exception cref="BenchException">A line did not arrive.</exception>
    public static async Task<List<double>> MeasureAsync(BenchDomain domain, IPEndPoint listener, int count, CancellationToken cancel)
    {
        using var client = new OperatorClient(domain);
        using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        await socket.ConnectAsync(listener, cancel);
        var tail = client.Voting.OpenTail(new(TailKind.Events) { Where = $"process.name == {Program}" });
        await using var entries = tail.RunAsync(limit.Token).Where(entry => entry.Json is not null).GetAsyncEnumerator(limit.Token);
        try
        {
            // The tail shows only what follows its start, so untimed lines are sent until one arrives.
            limit.CancelAfter(Timeout);
            var first = entries.MoveNextAsync().AsTask();
            while (await Task.WhenAny(first, Task.Delay(1_000, CancellationToken.None)) != first) await SendAsync("start");
            await first;
            var (random, times) = (new Random(1), new List<double>());
            while (times.Count < count)
            {
                await Task.Delay(random.Next(300, 500), cancel); // It varies, so that the lines do not lock on to a timer of the nodes.
                limit.CancelAfter(Timeout);
                var (mark, watch) = ($"lap {times.Count};", Stopwatch.StartNew());
                await SendAsync(mark);
                do
                {
                    if (!await entries.MoveNextAsync()) throw new BenchException("the tail ended");
                }
                while (!entries.Current.Json!.Contains(mark, StringComparison.Ordinal));
                times.Add(watch.Elapsed.TotalMilliseconds);
            }

            return times;
        }
        catch (OperationCanceledException) when (!cancel.IsCancellationRequested)
        {
            throw new BenchException($"a line did not reach the tail within {Timeout.TotalSeconds} s");
        }

        ValueTask<int> SendAsync(string text) =>
            socket.SendAsync(Encoding.ASCII.GetBytes($"<14>1 - bench {Program} - - - {text}\n"), CancellationToken.None);
    }
}
