using System.Diagnostics;
using System.Globalization;

namespace Massif.Benchmarks;

/// <summary>The resources that processes have used since their start.</summary>
/// <param name="Cpu">CPU time of each.</param>
/// <param name="WireBytes">Bytes of frames received over links by all of them; null if they were not counted.</param>
/// <param name="DiskBytes">Bytes written to files by all of them; null if the system does not report them.</param>
internal readonly record struct Usage(IReadOnlyDictionary<string, TimeSpan> Cpu, double? WireBytes = null, double? DiskBytes = null)
{
    /// <summary>
    /// Returns how many bytes a process has written to files; null if the system does not report it (proc(5), /proc/PID/io).
    /// </summary>
    public static double? WrittenBytes(int processId)
    {
        const string Field = "write_bytes: ";
        var file = $"/proc/{processId}/io";
        if (!File.Exists(file)) return null;
        var line = File.ReadLines(file).First(line => line.StartsWith(Field, StringComparison.Ordinal));
        return double.Parse(line.AsSpan(Field.Length), CultureInfo.InvariantCulture);
    }
}

/// <summary>Work that is measured while it runs.</summary>
/// <param name="Done">Returns the amount of work since the start.</param>
/// <param name="Used">Returns the resources that the processes have used.</param>
/// <param name="Compiling">Returns the working time of each process's JIT compiler; null if there is none.</param>
internal sealed record Workload(
    Func<Task<double>> Done, Func<Task<Usage>> Used, Func<Task<IReadOnlyDictionary<string, TimeSpan>>>? Compiling = null);

/// <summary>A rate over slices of time, with its costs.</summary>
/// <param name="PerSecond">Median of the slices.</param>
/// <param name="CpuByNode">CPU time of each process per unit of work over all slices, in microseconds.</param>
/// <param name="WireBytes">Bytes received over links per unit of work; null if they were not counted.</param>
/// <param name="DiskBytes">Bytes written to files per unit of work; null if the system does not report them.</param>
internal readonly record struct Measurement(
    double PerSecond, IReadOnlyDictionary<string, double> CpuByNode, double? WireBytes, double? DiskBytes)
{
    private static readonly TimeSpan Slice = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan StandstillMax = TimeSpan.FromSeconds(30);

    /// <summary>The JIT compiler counts as idle if it used at most this time per second in every process: 2 % of a core.</summary>
    private static readonly TimeSpan QuietMax = TimeSpan.FromMilliseconds(20);

    /// <summary>Warms up, then measures slice by slice.</summary>
    /// <param name="run">The benchmark run with its times.</param>
    /// <param name="work">The work to measure.</param>
    /// <param name="cancel">Ends the measurement.</param>
    /// <exception cref="BenchException">There was no progress for half a minute.</exception>
    public static async Task<Measurement> TakeAsync(BenchRun run, Workload work, CancellationToken cancel)
    {
        await WaitForWorkAsync(work.Done, cancel);
        await WarmUpAsync(run, work.Compiling, cancel);
        var watch = Stopwatch.StartNew();
        var rates = new List<double>();
        var (first, before) = (await work.Done(), await work.Used());
        var (last, at) = (first, watch.Elapsed);
        for (var slice = 0; slice < run.Slices; slice++)
        {
            await Task.Delay(Slice, cancel);
            var (now, time) = (await work.Done(), watch.Elapsed);
            rates.Add((now - last) / (time - at).TotalSeconds);
            (last, at) = (now, time);
        }

        if (last <= first) throw new BenchException("there was no progress during the measurement");
        return Between(before, await work.Used(), last - first, Median(rates));
    }

    /// <summary>Returns a rate with the costs of the work that was done between two readings.</summary>
    public static Measurement Between(Usage before, Usage after, double done, double perSecond)
    {
        var byNode = after.Cpu.ToDictionary(node => node.Key, node => (node.Value - before.Cpu[node.Key]).TotalMicroseconds / done);
        return new(perSecond, byNode, (after.WireBytes - before.WireBytes) / done, (after.DiskBytes - before.DiskBytes) / done);
    }

    /// <summary>Adds the CPU time between two later readings, and as much time as it takes on all processors.</summary>
    public Measurement WithDeferred(IReadOnlyDictionary<string, TimeSpan> before, IReadOnlyDictionary<string, TimeSpan> after, double done)
    {
        var deferred = Between(new(before), new(after), done, perSecond: 0).CpuByNode;
        return this with
        {
            PerSecond = 1 / ((1 / PerSecond) + (deferred.Values.Sum() / 1e6 / Environment.ProcessorCount)),
            CpuByNode = CpuByNode.ToDictionary(node => node.Key, node => node.Value + deferred[node.Key]),
        };
    }

    /// <summary>Polls a counter, and returns the longest time in which it did not advance.</summary>
    /// <param name="value">Reads the counter.</param>
    /// <param name="step">The smallest increase that counts.</param>
    /// <param name="interval">The pause between readings.</param>
    /// <param name="time">How long to poll.</param>
    /// <param name="cancel">Ends the measurement.</param>
    public static async Task<TimeSpan> LongestPauseAsync(
        Func<Task<double>> value, double step, TimeSpan interval, TimeSpan time, CancellationToken cancel)
    {
        var last = await value(); // The first reading of a file may take seconds.
        var (watch, since, longest) = (Stopwatch.StartNew(), TimeSpan.Zero, TimeSpan.Zero);
        while (watch.Elapsed < time)
        {
            await Task.Delay(interval, cancel);
            var now = await value();
            if (watch.Elapsed - since > longest) longest = watch.Elapsed - since;
            if (now - last >= step) (last, since) = (now, watch.Elapsed);
        }

        return longest;
    }

    /// <summary>Returns the CPU time of a short call in seconds: the median of slices of 100 ms, after a second of warm-up.</summary>
    public static double CpuSecondsOf(BenchRun run, Action call, CancellationToken cancel)
    {
        const int WarmUpSlices = 10, CallsPerLook = 16;
        var costs = new List<double>();
        for (var slice = 0; slice < WarmUpSlices + run.Slices; slice++)
        {
            cancel.ThrowIfCancellationRequested();
            var (calls, cpu, end) = (0L, Environment.CpuUsage.TotalTime, Environment.TickCount64 + 100);
            do
            {
                for (var i = 0; i < CallsPerLook; i++) call();
                calls += CallsPerLook;
            }
            while (Environment.TickCount64 < end);
            costs.Add((Environment.CpuUsage.TotalTime - cpu).TotalSeconds / calls);
        }

        return Median(costs.Skip(WarmUpSlices));
    }

    /// <summary>Returns the median; for an even number of values, the lower one of the middle.</summary>
    public static double Median(IEnumerable<double> values) => Quantile(values, 0.5);

    /// <summary>Returns the quantile for a share from 0 to 1.</summary>
    public static double Quantile(IEnumerable<double> values, double share)
    {
        var sorted = values.Order().ToArray();
        return sorted[(int)Math.Ceiling(share * sorted.Length) - 1];
    }

    /// <summary>
    /// Waits until the JIT compiler is idle, or until the longest warm-up, because it may never be idle on a busy machine.
    /// </summary>
    /// <param name="run">The benchmark run with its times.</param>
    /// <param name="compiling">Returns the working time of each process's JIT compiler; null if there is none.</param>
    /// <param name="cancel">Ends the wait.</param>
    public static async Task WarmUpAsync(
        BenchRun run, Func<Task<IReadOnlyDictionary<string, TimeSpan>>>? compiling, CancellationToken cancel)
    {
        var watch = Stopwatch.StartNew();
        await Task.Delay(run.WarmUp, cancel);
        if (compiling is null) return;
        var (before, isQuiet) = (await compiling(), false);
        while (!isQuiet && watch.Elapsed < run.WarmUpMax)
        {
            await Task.Delay(Slice, cancel);
            var now = await compiling();
            isQuiet = now.All(node => node.Value - before[node.Key] <= QuietMax);
            before = now;
        }

        var worked = before.Values.Sum(time => time.TotalSeconds);
        var state = isQuiet ? "" : " and is not idle yet";
        run.Request.Progress(string.Create(
            CultureInfo.InvariantCulture,
            $"  warmed up for {watch.Elapsed.TotalSeconds:F0} s; the JIT worked for {worked:F1} s{state}"));
    }

    private static async Task WaitForWorkAsync(Func<Task<double>> done, CancellationToken cancel)
    {
        for (var watch = Stopwatch.StartNew(); await done() <= 0; await Task.Delay(50, cancel))
        {
            if (watch.Elapsed > StandstillMax) throw new BenchException("no progress for 30 s");
        }
    }
}
