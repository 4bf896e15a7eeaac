using System.Diagnostics;
using System.Globalization;
using System.Net;

namespace Massif.Benchmarks;

/// <summary>What became of the datagrams that were sent for some time.</summary>
/// <param name="SentPerSecond">How many were sent per second.</param>
/// <param name="ReceivedPerSecond">How many the program took per second.</param>
/// <param name="Lost">The part that was lost, from 0 to 1.</param>
/// <param name="LostInKernel">The part that was lost because the kernel's buffer was full, from 0 to 1.</param>
/// <param name="Cpu">CPU time of the program per received datagram, in microseconds.</param>
internal readonly record struct DatagramResult(
    double SentPerSecond, double ReceivedPerSecond, double Lost, double LostInKernel, double Cpu);

/// <summary>A program that takes datagrams.</summary>
/// <param name="listener">Its address.</param>
/// <param name="work">How many it has taken, and what it has used for that.</param>
internal sealed class DatagramReceiver(IPEndPoint listener, Workload work) : IDisposable
{
    private const string Sockets = "/proc/net/udp";
    private static readonly TimeSpan SettleTime = TimeSpan.FromMilliseconds(500);

    private readonly DatagramSender _sender = new(listener);

    /// <summary>Returns whether a socket has this address.</summary>
    public static bool Listens(IPEndPoint listener) => SocketOf(listener) is not null;

    /// <summary>Sends as fast as possible until the program is warm.</summary>
    public Task WarmUpAsync(BenchRun run, CancellationToken cancel) => Load.DuringAsync(
        stop => _sender.SendAsync(double.PositiveInfinity, stop),
        async () =>
        {
            await Measurement.WarmUpAsync(run, work.Compiling, cancel);
            return true;
        },
        cancel);

    /// <summary>Sends at a rate for some time, and waits until the program has taken what it can.</summary>
    /// <exception cref="BenchException">It took nothing.</exception>
    public async Task<DatagramResult> TakeAsync(double perSecond, TimeSpan time, CancellationToken cancel)
    {
        var (before, used, drops, sent) = (await SettledAsync(cancel), await work.Used(), KernelDrops(), _sender.Sent);
        var watch = Stopwatch.StartNew();
        await Load.DuringAsync(
            stop => _sender.SendAsync(perSecond, stop),
            async () =>
            {
                await Task.Delay(time, cancel);
                return true;
            },
            cancel);
        var seconds = watch.Elapsed.TotalSeconds;
        var taken = Math.Round(await SettledAsync(cancel) - before);
        if (taken <= 0) throw new BenchException("no datagram was received");
        double all = _sender.Sent - sent;
        var cpu = (await work.Used()).Cpu.Sum(node => (node.Value - used.Cpu[node.Key]).TotalMicroseconds);
        return new(all / seconds, taken / seconds, (all - taken) / all, (KernelDrops() - drops) / all, cpu / taken);
    }

    /// <inheritdoc />
    public void Dispose() => _sender.Dispose();

    /// <summary>Returns how many datagrams it has taken, when the number no longer changes.</summary>
    private async Task<double> SettledAsync(CancellationToken cancel)
    {
        while (true)
        {
            var before = await work.Done();
            await Task.Delay(SettleTime, cancel);
            if (await work.Done() is var now && now == before) return now;
        }
    }

    /// <summary>Returns how many datagrams the kernel has dropped at this socket.</summary>
    private long KernelDrops() => SocketOf(listener) is { } socket
        ? long.Parse(socket[^1], CultureInfo.InvariantCulture)
        : throw new BenchException($"nothing listens on {listener} any more");

    /// <summary>Returns the columns of a socket in the table of the kernel (proc(5)); the last one is "drops".</summary>
    private static string[]? SocketOf(IPEndPoint listener)
    {
        var port = listener.Port.ToString("X4", CultureInfo.InvariantCulture);
        return File.ReadLines(Sockets).Skip(1)
            .Select(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries))
            .FirstOrDefault(columns => columns[1].EndsWith($":{port}", StringComparison.Ordinal));
    }
}
