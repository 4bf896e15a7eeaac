using System.CommandLine;
using System.Globalization;
using Massif.Admin;
using Massif.Benchmarks;

namespace Massif.Cli;

/// <summary><c>massif bench</c>: measures Massif beside the limits of this machine.</summary>
internal static class BenchCommand
{
    /// <summary>Makes the command.</summary>
    public static Command Create()
    {
        var only = new Option<string[]>("--only")
        {
            Description = $"Run only this benchmark: {string.Join(", ", Bench.Names)}. Repeatable. scale selects all scale-* " +
                "benchmarks; they, soak, aged, growth, queries, slices and history run only when selected.",
            HelpName = "NAME",
            AllowMultipleArgumentsPerToken = true,
        };
        var names = new Argument<string[]>("NAME") { Description = "The same as --only NAME.", Arity = ArgumentArity.ZeroOrMore };
        names.Validators.Add(result =>
        {
            foreach (var token in result.Tokens.Where(token => !Bench.Names.Contains(token.Value)))
                result.AddError($"Unknown benchmark {token.Value}; allowed: {string.Join(", ", Bench.Names)}.");
        });
        var peer = new Option<string[]>("--peer")
        {
            Description = $"Also benchmark an installed program with the same input: {string.Join(", ", Bench.Peers)}. Repeatable. " +
                "victorialogs selects logs-mixed and logs-json, and fails if a search has different results.",
            HelpName = "PROGRAM",
            AllowMultipleArgumentsPerToken = true,
        };
        var seconds = new Option<int>("--seconds")
        {
            Description = "Duration of each measurement in seconds, after a warm-up. sustained sends 500,000 events for each second. " +
                "soak runs for this time, or for 30 minutes without this option. aged writes 10 GiB of journal and 10 million " +
                "ledger entries, and history a billion events; both an eighth of that for each halving below the default.",
            HelpName = "N",
            DefaultValueFactory = _ => BenchRequest.SecondsDefault,
        };
        var json = new Option<bool>("--json")
        {
            Description = "Print a JSON array of objects with the fields name, value, unit, cpu_us_per_event, limit, limited_by, ratio, " +
                "memory_mib, cpu_us_per_event_by_node, wire_bytes_per_event, and disk_bytes_per_event.",
        };
        var noArchive = new Option<bool>("--no-archive")
        {
            Description = "Disable the cores' search archive. In a benchmark all cores share one disk, which is slower than one disk " +
                "per core. Does not apply to sustained, relay-faults, paths, urgent, forwarding, broker, scale, soak, aged, growth, " +
                "and the benchmarks of searches.",
        };
        var archiveLines = new Option<FileInfo>("--archive-lines")
        {
            Description = "Log file for the archive and correlate benchmarks. Default: built-in lines of several formats.",
            HelpName = "FILE",
        }.AcceptExistingOnly();
        var rules = new Option<FileInfo>("--rules")
        {
            Description = "Rule file for the correlate benchmark and the replicas. Default: the built-in rules.",
            HelpName = "FILE",
        }.AcceptExistingOnly();
        only.Validators.Add(result =>
        {
            foreach (var token in result.Tokens.Where(token => !Bench.Names.Contains(token.Value)))
                result.AddError($"--only is {token.Value}; allowed: {string.Join(", ", Bench.Names)}.");
        });
        peer.Validators.Add(result =>
        {
            foreach (var token in result.Tokens.Where(token => !Bench.Peers.Contains(token.Value)))
                result.AddError($"--peer is {token.Value}; allowed: {string.Join(", ", Bench.Peers)}.");
        });
        seconds.Validators.Add(result =>
        {
            // The parser reports values that are not numbers.
            if (result.Tokens is [var token] && int.TryParse(token.Value, NumberStyles.Integer, CultureInfo.InvariantCulture, out var value)
                && value is < BenchRequest.SecondsMin or > BenchRequest.SecondsMax)
                result.AddError($"--seconds is {token.Value}; allowed: {BenchRequest.SecondsMin} to {BenchRequest.SecondsMax}.");
        });
        only.CompletionSources.Add([.. Bench.Names]);
        peer.CompletionSources.Add([.. Bench.Peers]);
        var command = new Command(
            "bench",
            "Benchmark Massif on this machine. Nodes run as real processes on loopback ports. For comparison, the same run measures " +
            "memory copy, SHA-256, loopback TCP, and TLS 1.3. All files are removed afterward.")
        {
            names, only, peer, seconds, noArchive, archiveLines, rules, json,
        };
        command.Validators.Add(result =>
        {
            string[] Values(Option option) => [.. result.GetResult(option)?.Tokens.Select(token => token.Value) ?? []];
            var named = result.GetResult(names)?.Tokens.Select(token => token.Value) ?? [];
            if (Bench.CheckPeers([.. named, .. Values(only)], Values(peer)) is { } error) result.AddError(error);
        });
        command.SetAction((parse, cancel) =>
        {
            var errors = new Configuration.ConfigErrors();
            var own = parse.GetValue(rules) is { } file ? RuleSource.Load(file.FullName, errors) : null;
            if (Report.Errors(errors.Items, parse) is { } code) return Task.FromResult(code);
            var request = new BenchRequest
            {
                Only = [.. parse.GetValue(names) ?? [], .. parse.GetValue(only) ?? []],
                Peers = parse.GetValue(peer) ?? [],
                Seconds = parse.GetValue(seconds),
                SoakSeconds = parse.GetResult(seconds) is { Implicit: false } ? parse.GetValue(seconds) : BenchRequest.SoakSecondsDefault,
                HasArchive = !parse.GetValue(noArchive),
                ArchiveLines = parse.GetValue(archiveLines) is { } log ? File.ReadAllLines(log.FullName) : null,
                RulesText = own?.Text ?? ShippedRules.Text,
                Launch = (id, arguments, logFile) => new BenchProcess(id, arguments, logFile),
                Progress = parse.InvocationConfiguration.Error.WriteLine,
            };
            return RunAsync(parse, request, parse.GetValue(json), cancel);
        });
        return command.WithExamples(
            "massif bench  # run all but the long benchmarks (about 25 minutes)",
            "massif bench --only sustained --peer rsyslog --peer opensearch  # the default domain compared with installed programs",
            "massif bench --peer victorialogs  # compare intake, size and searches",
            "massif bench --only parse --only ingest  # measure only the edge",
            "massif bench --only ingest --peer rsyslog  # compare the edge with an installed rsyslog",
            "massif bench broker  # the MQTT broker, compared with mosquitto and nats-server if they are installed",
            "massif bench --only whole-way --seconds 30 --json",
            "massif bench --only scale-edges  # measure 1, 10, and 50 edges",
            "massif bench --only faults  # measure the stall when a replica fails",
            "massif bench --only paths  # compare the uplink bytes of each setting of paths");
    }

    private static async Task<int> RunAsync(ParseResult parse, BenchRequest request, bool json, CancellationToken cancel)
    {
        var error = parse.InvocationConfiguration.Error;
        try
        {
            var rows = await Bench.RunAsync(request, cancel);
            if (json) await parse.InvocationConfiguration.Output.WriteLineAsync(BenchRow.ToJson(rows));
            else Print(parse, rows);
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
}
