using System.CommandLine;
using System.Diagnostics;
using System.Globalization;
using Massif.Admin;
using Massif.Benchmarks;
using Massif.Configuration;

namespace Massif.Cli.Bench;

/// <summary>The program massif-bench: measures Massif beside the limits of this machine.</summary>
internal static class BenchProgram
{
    /// <summary>Runs the arguments that follow <c>massif bench</c>, and returns the exit code.</summary>
    public static Task<int> RunAsync(string[] arguments, TextWriter output, TextWriter error) =>
        CommandLine.RunCompanionAsync(BenchCommand.Create(MeasureAsync), arguments, output, error);

    private static Task<int> Main(string[] arguments) => RunAsync(arguments, Console.Out, Console.Error);

    private static async Task<int> MeasureAsync(BenchOptions options, ParseResult parse, CancellationToken cancel)
    {
        var error = parse.InvocationConfiguration.Error;
        var ruleErrors = new ConfigErrors();
        var rules = options.Rules is { } file ? RuleSource.Load(file.FullName, ruleErrors) : null;
        if (Report.Errors(ruleErrors.Items, parse) is { } code) return code;
        var markdown = options.Markdown ? new MarkdownTable(parse.InvocationConfiguration.Output) : null;
        var request = new BenchRequest
        {
            Only = options.Only,
            Peers = options.Peers,
            Seconds = options.Seconds ?? BenchCommand.SecondsDefault,
            SoakSeconds = options.Seconds ?? BenchRequest.SoakSecondsDefault,
            HasArchive = options.HasArchive,
            ArchiveLines = options.ArchiveLines is { } log ? await File.ReadAllLinesAsync(log.FullName, cancel) : null,
            RulesText = rules?.Text ?? ShippedRules.Text,
            Launch = (id, arguments, logFile) => new BenchProcess(id, arguments, logFile),
            Progress = error.WriteLine,
            Measured = rows => markdown?.Write(rows),
        };
        try
        {
            var rows = await Benchmarks.Bench.RunAsync(request, cancel);
            if (options.Json) await parse.InvocationConfiguration.Output.WriteLineAsync(BenchRow.ToJson(rows));
            else if (markdown is null) Print(parse, rows);
            return ExitCodes.Ok;
        }
        catch (BenchException failure)
        {
            await error.WriteLineAsync($"massif bench: {failure.Message}");
            return ExitCodes.Failed;
        }
        catch (OperationCanceledException)
        {
            await error.WriteLineAsync("massif bench: stopped");
            return ExitCodes.Failed;
        }
    }

    private static void Print(ParseResult parse, IReadOnlyList<BenchRow> rows)
    {
        var table = new TextTable(
            "WHAT", "VALUE", "UNIT", "CPU us/event", "WIRE B/event", "DISK B/event", "LIMIT", "RATIO", "LIMITED BY", "MEMORY MiB (most)");
        foreach (var row in rows)
        {
            table.Row(
                row.Name,
                Text(row.Value),
                row.Unit,
                row.CpuMicrosecondsPerEvent is { } cpu ? cpu.ToString("F2", CultureInfo.InvariantCulture) : "",
                row.WireBytesPerEvent is { } wire ? Text(wire) : "",
                row.DiskBytesPerEvent is { } disk ? Text(disk) : "",
                row.Limit is { } limit ? Text(limit) : "",
                row.Ratio is { } ratio ? ratio.ToString("P0", CultureInfo.InvariantCulture) : "",
                row.LimitedBy ?? "",
                string.Join(
                    ' ',
                    row.MemoryMebibytes.Select(node => string.Create(CultureInfo.InvariantCulture, $"{node.Key}={node.Value:F0}"))));
        }

        table.Print(parse);
    }

    private static string Text(double value) => value.ToString(value < 100 ? "0.##" : "N0", CultureInfo.InvariantCulture);

    private sealed class BenchProcess(string id, IReadOnlyList<string> arguments, string logFile)
        : NodeProcess(id, arguments, logFile), INodeProcess
    {
        private readonly Dictionary<string, string> _variables = [];

        public void SetVariable(string name, string value) => _variables[name] = value;

        protected override ProcessStartInfo Describe()
        {
            var start = base.Describe();
            foreach (var (name, value) in _variables) start.Environment[name] = value;
            return start;
        }
    }
}
