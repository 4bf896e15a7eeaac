using System.CommandLine;
using System.Globalization;
using System.Runtime.InteropServices;

namespace Massif.Cli;

/// <summary><c>massif demo</c>: a whole domain on this machine, with faults, shown live.</summary>
internal static class DemoCommand
{
    private const int RateMax = 10_000_000;
    private const int EdgesMax = 8;
    private const int HistoryDaysMax = 30;
    private const int SecondsMax = 7 * 24 * 3600;

    /// <summary>Makes the command.</summary>
    public static Command Create(DemoScenes.CommandRunner runner)
    {
        var input = new Option<string[]>("--input")
        {
            Description = "Log file to replay (RFC 3164, RFC 5424, or lines without a header), or - for standard input. Repeatable; " +
                "files are replayed in order. Default: the sample logs, once, at 100 events per second.",
            HelpName = "FILE",
            AllowMultipleArgumentsPerToken = true,
        };
        var rate = new Option<int?>("--rate") { Description = "Events per second. Default: unlimited.", HelpName = "N" };
        var seconds = new Option<int?>("--seconds") { Description = "Stop after sending for this many seconds.", HelpName = "N" };
        var plain = new Option<bool>("--plain")
        {
            Description = "Print plain lines instead of a live table. This is the default when the output is not a terminal.",
        };
        var edges = new Option<int>("--edges")
        {
            Description = "Number of edges, 1 to 8. Lines are distributed round-robin.",
            HelpName = "N",
            DefaultValueFactory = _ => 1,
        };
        var live = new Option<bool>("--live")
        {
            Description = "Send the lines as live events instead of replaying them with their original timestamps.",
        };
        var noFaults = new Option<bool>("--no-faults") { Description = "Do not inject faults." };
        var json = new Option<bool>("--json")
        {
            Description = "Print a JSON summary to standard output at the end, and all other output to standard error.",
        };
        var keep = new Option<bool>("--keep")
        {
            Description = "Keep the directory with the nodes' configuration, data, and logs, and print its path.",
        };
        var place = new Option<string?>("--out")
        {
            Description = "Write events.jsonl, alarms.jsonl and the proof to this directory and keep them. Existing files are renamed.",
            HelpName = "DIR",
        };
        var listenTls = new Option<bool>("--listen-tls")
        {
            Description = "Also accept syslog over TLS on the first edge. The address and certificate are printed at startup.",
        };
        var listenRelp = new Option<bool>("--listen-relp")
        {
            Description = "Also accept RELP, rsyslog's acknowledged protocol, on the first edge.",
        };
        var history = new Option<int?>("--history")
        {
            Description = "Days of generated logs to load first, 0 to 30. Default: 7 if the samples are replayed and the demo runs " +
                "until Ctrl-C, otherwise 0.",
            HelpName = "DAYS",
        };
        var stay = new Option<bool>("--stay") { Description = "Keep the domain and the console running until Ctrl-C." };
        var scenes = new Option<bool>("--scenes")
        {
            Description = "After the checks, show attack paths, a response policy and process prediction. This is the default " +
                "without --input, --seconds, --json, --keep and --out.",
        };
        var noScenes = new Option<bool>("--no-scenes") { Description = "Skip those scenes." };
        var command = new Command(
            "demo",
            "Run a demonstration domain with injected faults. Starts four replicas, two relays, an edge, and a gateway as separate " +
            "processes on this machine, and replays log lines. The demonstration kills the replica that forwards to the gateway, makes " +
            "a relay misbehave, restarts the replica, and verifies that no event is lost, forged, or reordered. The gateway writes each " +
            "event and alarm exactly once, to events.jsonl and alarms.jsonl. At the end, the demonstration writes a proof from the " +
            "ledger and verifies it.\n\n" +
            "Exit status:\n0: All guarantees held.\n1: A guarantee was violated.\n2: Invalid arguments.")
        {
            input, rate, seconds, edges, live, plain, noFaults, listenTls, listenRelp, json, keep, place, history, stay, scenes, noScenes,
        };
        InRange(command, rate, 1, RateMax);
        InRange(command, seconds, 1, SecondsMax);
        InRange(command, edges, 1, EdgesMax);
        InRange(command, history, 0, HistoryDaysMax);
        command.SetAction((parse, cancel) => RunAsync(
            new()
            {
                Inputs = parse.GetValue(input) ?? [],
                Rate = parse.GetValue(rate),
                Seconds = parse.GetValue(seconds),
                Edges = parse.GetValue(edges),
                Live = parse.GetValue(live),
                Plain = parse.GetValue(plain) || Console.IsOutputRedirected,
                NoFaults = parse.GetValue(noFaults),
                ListenTls = parse.GetValue(listenTls),
                ListenRelp = parse.GetValue(listenRelp),
                Json = parse.GetValue(json),
                Keep = parse.GetValue(keep),
                History = parse.GetValue(history),
                Stay = parse.GetValue(stay),
                Scenes = parse.GetValue(noScenes) ? false : parse.GetValue(scenes) ? true : null,
                Runner = runner,
                Out = parse.GetValue(place),
            },
            cancel));
        return command.WithExamples(
            "massif demo  # replay the samples with faults, and run until Ctrl-C",
            "massif demo --input /var/log/auth.log --no-faults  # replay your own log at full speed",
            "massif demo --input auth.log --rate 5000 --json  # print a JSON summary for scripts",
            "massif demo --edges 2 --live  # correlate events across two edges",
            "massif demo --seconds 20 --plain  # run without the live table");
    }

    private static void InRange(Command command, Option option, int min, int max) => command.Validators.Add(result =>
    {
        // The parser reports values that are not numbers.
        if (result.GetResult(option)?.Tokens is [var token, ..]
            && int.TryParse(token.Value, NumberStyles.Integer, CultureInfo.InvariantCulture, out var value)
            && (value < min || value > max))
            result.AddError($"{option.Name} is {value}; allowed: {min} to {max}.");
    });

    private static async Task<int> RunAsync(DemoRequest request, CancellationToken cancel)
    {
        // A closed terminal also ends the demonstration, so that no process is left running.
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        using var hangUp = PosixSignalRegistration.Create(PosixSignal.SIGHUP, context =>
        {
            context.Cancel = true;
            stop.Cancel();
        });
        return await DemoRun.RunAsync(request, stop.Token);
    }
}
