using System.CommandLine;
using System.Globalization;

namespace Massif.Cli;

/// <summary>The values of the options of <c>massif bench</c>. <paramref name="Seconds"/> is null unless it was given.</summary>
internal sealed record BenchOptions(
    string[] Only, string[] Peers, int? Seconds, bool HasArchive, FileInfo? ArchiveLines, FileInfo? Rules, bool Json, bool Markdown);

/// <summary><c>massif bench</c>: its options and help. The program massif-bench runs the benchmarks.</summary>
internal static class BenchCommand
{
    /// <summary>The default of <c>--seconds</c>.</summary>
    public const int SecondsDefault = 8;

    private const int SecondsMin = 1;
    private const int SecondsMax = 600;

    /// <summary>Gets the values of <c>--only</c>. A test compares them, and the peers, with what massif-bench can run.</summary>
    public static IReadOnlyList<string> Names { get; } =
    [
        "sustained", "parse", "parsers", "ingest", "ingest-tls", "ingest-relp", "ingest-udp", "shippers", "sources",
        "broadcast-4", "broadcast-7", "whole-way", "whole-way-3-paths", "delivered", "delivered-zstd", "faults", "relay-faults",
        "paths", "coder", "urgent", "forwarding", "broker", "everyday", "archive", "intel", "dashboard", "race",
        "exposure", "evidence", "backfill", "restore", "ledger", "correlate", "patterns", "processes", "members",
        "members-edge", "scale-edges", "scale-cores", "scale-connections", "scale-keys", "scale-archive", "scale-late", "scale-domains",
        "soak", "aged", "growth", "queries", "slices", "history", "processors", "tenants", "scale",
    ];

    /// <summary>Gets the values of <c>--peer</c>.</summary>
    public static IReadOnlyList<string> Peers { get; } = ["rsyslog", "opensearch"];

    /// <summary>Creates the command as massif has it: it validates the options and starts massif-bench.</summary>
    public static Command Create() => Create((_, parse, _) => Task.FromResult(CompanionProgram.Start(parse)));

    /// <summary>Creates the command with the function that gets the valid options and returns the exit code.</summary>
    public static Command Create(Func<BenchOptions, ParseResult, CancellationToken, Task<int>> run)
    {
        var only = new Option<string[]>("--only")
        {
            Description = $"Run only this benchmark: {string.Join(", ", Names)}. Repeatable. scale selects all scale-* " +
                "benchmarks; they, soak, aged, growth, queries, slices, history, processors and tenants run only when selected.",
            HelpName = "NAME",
            AllowMultipleArgumentsPerToken = true,
        };
        var names = new Argument<string[]>("NAME") { Description = "The same as --only NAME.", Arity = ArgumentArity.ZeroOrMore };
        names.Validators.Add(result =>
        {
            foreach (var token in result.Tokens.Where(token => !Names.Contains(token.Value)))
                result.AddError($"Unknown benchmark {token.Value}; allowed: {string.Join(", ", Names)}.");
        });
        var peer = new Option<string[]>("--peer")
        {
            Description = $"Also benchmark an installed program with the same input: {string.Join(", ", Peers)}. Repeatable. " +
                "everyday and race include VictoriaLogs whenever it is on the PATH.",
            HelpName = "PROGRAM",
            AllowMultipleArgumentsPerToken = true,
        };
        var seconds = new Option<int>("--seconds")
        {
            Description = "Duration of each measurement in seconds, after a warm-up. sustained sends 500,000 events for each second. " +
                "soak runs for this time, or for 30 minutes without this option. aged writes 10 GiB of journal and 10 million " +
                "ledger entries, and history a billion events; both an eighth of that for each halving below the default.",
            HelpName = "N",
            DefaultValueFactory = _ => SecondsDefault,
        };
        var json = new Option<bool>("--json")
        {
            Description = "Print a JSON array of objects with the fields name, value, unit, cpu_us_per_event, limit, limited_by, ratio, " +
                "memory_mib, cpu_us_per_event_by_node, wire_bytes_per_event, and disk_bytes_per_event.",
        };
        var markdown = new Option<bool>("--markdown")
        {
            Description = "Print a Markdown table, with the rows of each benchmark as soon as it has ended.",
        };
        var noArchive = new Option<bool>("--no-archive")
        {
            Description = "Disable the cores' search archive. In a benchmark all cores share one disk, which is slower than one disk " +
                "per core. Does not apply to sustained, relay-faults, paths, urgent, forwarding, broker, scale, soak, aged, growth, " +
                "processors, everyday, and the benchmarks of searches.",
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
            foreach (var token in result.Tokens.Where(token => !Names.Contains(token.Value)))
                result.AddError($"--only is {token.Value}; allowed: {string.Join(", ", Names)}.");
        });
        peer.Validators.Add(result =>
        {
            foreach (var token in result.Tokens.Where(token => !Peers.Contains(token.Value)))
                result.AddError($"--peer is {token.Value}; allowed: {string.Join(", ", Peers)}.");
        });
        seconds.Validators.Add(result =>
        {
            // The parser reports values that are not numbers.
            if (result.Tokens is [var token] && int.TryParse(token.Value, NumberStyles.Integer, CultureInfo.InvariantCulture, out var value)
                && value is < SecondsMin or > SecondsMax)
                result.AddError($"--seconds is {token.Value}; allowed: {SecondsMin} to {SecondsMax}.");
        });
        only.CompletionSources.Add([.. Names]);
        peer.CompletionSources.Add([.. Peers]);
        var command = new Command(
            "bench",
            "Benchmark Massif on this machine. Nodes run as real processes on loopback ports. For comparison, the same run measures " +
            "memory copy, SHA-256, loopback TCP, and TLS 1.3. All files are removed afterward.")
        {
            names, only, peer, seconds, noArchive, archiveLines, rules, json, markdown, DetectionCommand.Create(),
        };
        command.Validators.Add(result =>
        {
            string[] Values(Option option) => [.. result.GetResult(option)?.Tokens.Select(token => token.Value) ?? []];
            var named = result.GetResult(names)?.Tokens.Select(token => token.Value) ?? [];
            if (CheckPeers([.. named, .. Values(only)], Values(peer)) is { } error) result.AddError(error);
            if (result.GetResult(json) is { Implicit: false } && result.GetResult(markdown) is { Implicit: false })
                result.AddError("--json and --markdown cannot be combined.");
        });
        command.SetAction((parse, cancel) =>
        {
            var options = new BenchOptions(
                [.. parse.GetValue(names) ?? [], .. parse.GetValue(only) ?? []],
                parse.GetValue(peer) ?? [],
                parse.GetResult(seconds) is { Implicit: false } ? parse.GetValue(seconds) : null,
                !parse.GetValue(noArchive),
                parse.GetValue(archiveLines),
                parse.GetValue(rules),
                parse.GetValue(json),
                parse.GetValue(markdown));
            return run(options, parse, cancel);
        });
        return command.WithExamples(
            "massif bench  # run all but the long benchmarks (about 25 minutes)",
            "massif bench --only sustained --peer rsyslog --peer opensearch  # the default domain compared with installed programs",
            "massif bench everyday race --seconds 1  # a short run of the everyday cost, and of intake and searches",
            "massif bench --only parse --only ingest  # measure only the edge",
            "massif bench --only ingest --peer rsyslog  # compare the edge with an installed rsyslog",
            "massif bench broker  # the MQTT broker, compared with mosquitto and nats-server if they are installed",
            "massif bench --only whole-way --seconds 30 --json",
            "massif bench --only scale-edges  # measure 1, 10, and 50 edges",
            "massif bench --only faults  # measure the stall when a replica fails",
            "massif bench --only paths  # compare the uplink bytes of each setting of paths");
    }

    /// <summary>Returns why a selection of benchmarks cannot measure the given peers; null if it can.</summary>
    private static string? CheckPeers(string[] only, string[] peers) =>
        peers.Contains("opensearch") && only.Length > 0 && !only.Contains("sustained")
            ? "--peer opensearch is only compared with sustained; add --only sustained."
            : null;
}
