using System.Globalization;
using System.Text;
using Massif.Get.Recognition;
using Massif.Mis.Edge.Processing.Parsers;

namespace Massif.Benchmarks;

/// <summary>What many parsers cost beside a few, with the same lines, on one core.</summary>
internal static class ParsersBenchmark
{
    /// <summary>The parsers that a server with sshd needs: they know all programs in <c>samples/</c>.</summary>
    private static readonly string[] Few = ["sshd", "pam", "su", "shadow", "sudo"];

    private static readonly TimeSpan Turn = TimeSpan.FromMilliseconds(100); // Short, so that all of them see the same machine.

    /// <summary>Measures lines of sshd, and the same texts from a program that no parser names, so that more parsers are tried.</summary>
    public static Task<IReadOnlyList<BenchRow>> RunAsync(BenchRun run, CancellationToken cancel)
    {
        var all = ParserSet.Standard;
        var list = ParserList.Standard;
        var parsers = list.Messages.Concat(all.Files.Select(file => file.Parser)).ToList();
        var few = parsers.Where(parser => Few.Contains(parser.Name!.Text)).ToList();
        var (manyRead, fewRead) = (all.Translator, new EventTranslator(list with { Messages = few }));
        var others = SyslogLines.Cut(Encoding.UTF8.GetBytes(
            string.Concat(SyslogLines.All.Select(line => line.Replace(" sshd ", " shop ", StringComparison.Ordinal) + "\n"))));
        (string Name, ParseWork Work)[] cases =
        [
            (Text($"parsers: {few.Count} loaded, lines of sshd"), new(fewRead, SyslogLines.Blocks)),
            (Text($"parsers: {parsers.Count} loaded, lines of sshd"), new(manyRead, SyslogLines.Blocks)),
            (Text($"parsers: {few.Count} loaded, lines of an unknown program"), new(fewRead, others)),
            (Text($"parsers: {parsers.Count} loaded, lines of an unknown program"), new(manyRead, others)),
        ];
        run.Request.Progress(Text($"parsers: {few.Count} and {parsers.Count} loaded, in turns on one core"));
        var costs = Measure(run, [.. cases.Select(one => one.Work)], cancel);
        var limit = run.Machine.MemoryCopy / SyslogLines.LineBytes;
        return Task.FromResult<IReadOnlyList<BenchRow>>(
            [.. cases.Select((one, i) => BenchRow.OfEvents(one.Name, 1e6 / costs[i], costs[i], limit, "memory copy of the lines"))]);
    }

    /// <summary>Returns the CPU time of each per event, in microseconds.</summary>
    private static double[] Measure(BenchRun run, ParseWork[] works, CancellationToken cancel)
    {
        var costs = works.Select(_ => new List<double>()).ToArray();
        var warm = Environment.TickCount64 + (long)(run.WarmUp.TotalMilliseconds * works.Length);
        var end = warm + (run.Slices * 1000L * works.Length);
        while (Environment.TickCount64 < end || costs[0].Count == 0)
        {
            cancel.ThrowIfCancellationRequested();
            var isWarm = Environment.TickCount64 >= warm;
            for (var i = 0; i < works.Length; i++)
            {
                var until = Environment.TickCount64 + (long)Turn.TotalMilliseconds;
                var (events, cpu) = (works[i].Events, Environment.CpuUsage.TotalTime);
                do works[i].Pass();
                while (Environment.TickCount64 < until);
                var cost = (Environment.CpuUsage.TotalTime - cpu).TotalMicroseconds / (works[i].Events - events);
                if (isWarm) costs[i].Add(cost);
            }
        }

        return [.. costs.Select(Measurement.Median)];
    }

    private static string Text(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);
}
