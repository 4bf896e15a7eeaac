using Massif.Get.Recognition;

namespace Massif.Benchmarks;

/// <summary>Framing, parsing, encoding and packing of sshd lines on one core: the work of an edge per event before its disk.</summary>
internal static class ParseBenchmark
{
    /// <summary>Measures. The value of this row is events per second of CPU time.</summary>
    public static Task<IReadOnlyList<BenchRow>> RunAsync(BenchRun run, CancellationToken cancel)
    {
        run.Request.Progress("parse: framing, translation, encoding and compression on one core");
        var work = new ParseWork(EventTranslator.Standard, SyslogLines.Blocks);
        var end = Environment.TickCount64 + (long)run.WarmUp.TotalMilliseconds;
        while (Environment.TickCount64 < end) work.Pass();
        var costs = new List<double>();
        for (var slice = 0; slice < run.Slices; slice++)
        {
            cancel.ThrowIfCancellationRequested();
            var (events, cpu) = (work.Events, Environment.CpuUsage.TotalTime);
            end = Environment.TickCount64 + 1000;
            while (Environment.TickCount64 < end) work.Pass();
            costs.Add((Environment.CpuUsage.TotalTime - cpu).TotalMicroseconds / (work.Events - events));
        }

        var cost = Measurement.Median(costs);
        var row = BenchRow.OfEvents("parse", 1e6 / cost, cost, run.Machine.MemoryCopy / SyslogLines.LineBytes, "memory copy of the lines");
        return Task.FromResult<IReadOnlyList<BenchRow>>([row]);
    }
}
