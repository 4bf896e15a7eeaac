using System.CommandLine;
using System.Diagnostics;
using System.Globalization;
using System.Text.Json;
using Massif.Simulation;

namespace Massif.Cli.Simulate;

/// <summary>The program massif-simulate: runs a whole domain under a seeded scheduler and checks every invariant.</summary>
internal static class SimulateProgram
{
    /// <summary>Runs the arguments that follow <c>massif simulate</c>, and returns the exit code.</summary>
    public static Task<int> RunAsync(string[] arguments, TextWriter output, TextWriter error) =>
        CommandLine.RunCompanionAsync(SimulateCommand.Create(Run), arguments, output, error);

    private static Task<int> Main(string[] arguments) => RunAsync(arguments, Console.Out, Console.Error);

    private static int Run(SimulateOptions options, ParseResult parse, CancellationToken cancel)
    {
        var error = parse.InvocationConfiguration.Error;
        var scenario = options.Scenario is { } name ? Scenario.Find(name) : null;
        var watch = Stopwatch.StartNew();
        var progress = new Progress(options.Seeds, watch, error);
        var run = Worlds.Find(options.World, options.Replicas, options.Trace ? error.WriteLine : null, scenario);
        try
        {
            var outcome = SeedRunner.Run(run, options.From, options.Seeds, progress.Report, cancel: cancel);
            Print(options, scenario, outcome, watch.Elapsed, parse.InvocationConfiguration.Output);
            return outcome.Failure is null ? ExitCodes.Ok : ExitCodes.Failed;
        }
        catch (OperationCanceledException)
        {
            error.WriteLine("Stopped before the end. No invariant was violated up to that point.");
            return ExitCodes.Failed;
        }
    }

    private static void Print(SimulateOptions options, Scenario? scenario, RangeOutcome outcome, TimeSpan elapsed, TextWriter output)
    {
        var replay = outcome.Failure is { } failed
            ? Worlds.ReplayLine(options.World, options.Replicas, failed.Seed, scenario)
            : null;
        if (options.Json)
        {
            var result = new
            {
                world = options.World,
                replicas = options.Replicas,
                from = options.From,
                seeds = outcome.Seeds,
                events = outcome.Events,
                delivered = outcome.Delivered,
                seconds = Math.Round(elapsed.TotalSeconds, 3),
                hash = outcome.Hash.ToString(),
                failure = outcome.Failure is { } f ? new { seed = f.Seed, invariant = f.Property, detail = f.Detail, replay } : null,
            };
            output.WriteLine(JsonSerializer.Serialize(result, Output.Relaxed));
            return;
        }

        var culture = CultureInfo.InvariantCulture;
        if (outcome.Failure is { } failure)
        {
            output.WriteLine(string.Create(culture, $"Broken: {failure.Property} at seed {failure.Seed}. {failure.Detail}"));
            output.WriteLine($"Replay: {replay}");
        }

        output.WriteLine(string.Create(
            culture,
            $"{outcome.Seeds:N0} seeds of world {options.World} with {options.Replicas} replicas in {elapsed.TotalSeconds:F1} s, " +
            $"{outcome.Events:N0} events, {outcome.Delivered:N0} deliveries, " +
            $"{(outcome.Failure is null ? "every invariant held" : "one violated")}."));
        output.WriteLine($"Trace hash {outcome.Hash}");
    }

    /// <summary>Prints the progress, first after three seconds and then every two seconds.</summary>
    private sealed class Progress(long seeds, Stopwatch watch, TextWriter error)
    {
        private const long EveryMilliseconds = 2_000;
        private long _next = EveryMilliseconds;

        public void Report(long done)
        {
            var (now, next) = (watch.ElapsedMilliseconds, Interlocked.Read(ref _next));
            if (now < next || Interlocked.CompareExchange(ref _next, now + EveryMilliseconds, next) != next) return;
            error.WriteLine(string.Create(
                CultureInfo.InvariantCulture, $"{done:N0} of {seeds:N0} seeds, {done * 1000.0 / now:N0} per second"));
        }
    }
}
