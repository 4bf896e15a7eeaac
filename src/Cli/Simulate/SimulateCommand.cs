using System.CommandLine;
using System.Diagnostics;
using System.Globalization;
using System.Text.Json;
using Massif.Simulation;

namespace Massif.Cli;

/// <summary>`massif simulate`: runs a whole domain under a seeded scheduler and checks every promise.</summary>
internal static class SimulateCommand
{
    private const int ReplicasMin = 4;
    private const int ReplicasMax = 16;
    private const long SeedsMax = 100_000_000;

    /// <summary>Makes the command.</summary>
    public static Command Create()
    {
        var world = new Option<string>("--world")
        {
            HelpName = "NAME",
            Description = $"The world to simulate; {string.Join(" and ", Worlds.Names)} are synonyms.",
            DefaultValueFactory = _ => Worlds.Names[0],
        };
        world.CompletionSources.Add([.. Worlds.Names]);
        var replicas = new Option<int>("--replicas")
        {
            HelpName = "N",
            Description = $"Number of replicas, {ReplicasMin} to {ReplicasMax}.",
            DefaultValueFactory = _ => 4,
        };
        var seeds = new Option<long>("--seeds")
        {
            HelpName = "N",
            Description = "Number of seeds to run.",
            DefaultValueFactory = _ => 1_000,
        };
        var from = new Option<ulong>("--from") { HelpName = "SEED", Description = "The first seed.", DefaultValueFactory = _ => 0 };
        var scenario = new Option<Scenario?>("--scenario")
        {
            HelpName = "NAME",
            Description = "The scenario to run. Default: chosen by each seed.",
        };
        var trace = new Option<bool>("--trace") { Description = "Print every simulation step to standard error. Requires --seeds 1." };
        var json = new Option<bool>("--json") { Description = "Print one JSON object." };
        var command = new Command(
            "simulate",
            "Test the protocols in a deterministic simulation. Runs a whole domain in virtual time and checks every invariant. The seed " +
            "determines the faults and the Byzantine nodes.\n\n" +
            "Exit status:\n0: All invariants held.\n1: An invariant was violated; the command to reproduce it is printed.\n2: Invalid " +
            "arguments.")
        {
            world, replicas, seeds, from, scenario, trace, json,
        };
        command.SetAction((parse, cancel) => Task.FromResult(Run(
            new(
                parse.GetValue(world)!,
                parse.GetValue(replicas),
                parse.GetValue(seeds),
                parse.GetValue(from),
                parse.GetValue(scenario),
                parse.GetValue(trace),
                parse.GetValue(json)),
            cancel)));
        return command.WithExamples(
            "massif simulate --seeds 4000",
            "massif simulate --replicas 10 --seeds 300",
            "massif simulate --replicas 7 --seeds 1 --from 1234 --trace  # trace a single seed");
    }

    private static int Run(Request request, CancellationToken cancel)
    {
        if (request.Error() is { } error)
        {
            Console.Error.WriteLine(error);
            Console.Error.WriteLine("Try: massif simulate --help");
            return ExitCodes.Usage;
        }

        var watch = Stopwatch.StartNew();
        var run = Worlds.Find(request.World, request.Replicas, request.Trace ? Console.Error.WriteLine : null, request.Scenario);
        try
        {
            var outcome = SeedRunner.Run(run, request.From, request.Seeds, new Progress(request.Seeds, watch).Report, cancel: cancel);
            Print(request, outcome, watch.Elapsed);
            return outcome.Failure is null ? ExitCodes.Ok : ExitCodes.Failed;
        }
        catch (OperationCanceledException)
        {
            Console.Error.WriteLine("Stopped before the end. No invariant was violated up to that point.");
            return ExitCodes.Failed;
        }
    }

    private static void Print(Request request, RangeOutcome outcome, TimeSpan elapsed)
    {
        var replay = outcome.Failure is { } failed
            ? Worlds.ReplayLine(request.World, request.Replicas, failed.Seed, request.Scenario)
            : null;
        if (request.Json)
        {
            var result = new
            {
                world = request.World,
                replicas = request.Replicas,
                from = request.From,
                seeds = outcome.Seeds,
                events = outcome.Events,
                delivered = outcome.Delivered,
                seconds = Math.Round(elapsed.TotalSeconds, 3),
                hash = outcome.Hash.ToString(),
                failure = outcome.Failure is { } f ? new { seed = f.Seed, invariant = f.Property, detail = f.Detail, replay } : null,
            };
            Console.Out.WriteLine(JsonSerializer.Serialize(result, Output.Relaxed));
            return;
        }

        var culture = CultureInfo.InvariantCulture;
        if (outcome.Failure is { } failure)
        {
            Console.Out.WriteLine(string.Create(culture, $"Broken: {failure.Property} at seed {failure.Seed}. {failure.Detail}"));
            Console.Out.WriteLine($"Replay: {replay}");
        }

        Console.Out.WriteLine(string.Create(
            culture,
            $"{outcome.Seeds:N0} seeds of world {request.World} with {request.Replicas} replicas in {elapsed.TotalSeconds:F1} s, " +
            $"{outcome.Events:N0} events, {outcome.Delivered:N0} deliveries, " +
            $"{(outcome.Failure is null ? "every invariant held" : "one violated")}."));
        Console.Out.WriteLine($"Trace hash {outcome.Hash}");
    }

    private sealed record Request(string World, int Replicas, long Seeds, ulong From, Scenario? Scenario, bool Trace, bool Json)
    {
        public string? Error() =>
            !Worlds.Names.Contains(World) ? $"--world is {World}; allowed: {string.Join(", ", Worlds.Names)}."
            : Replicas is < ReplicasMin or > ReplicasMax ? $"--replicas is {Replicas}; allowed: {ReplicasMin} to {ReplicasMax}."
            : Seeds is < 1 or > SeedsMax ? $"--seeds is {Seeds}; allowed: 1 to {SeedsMax}."
            : Trace && Seeds != 1 ? "--trace needs --seeds 1."
            : null;
    }

    /// <summary>Prints the progress, first after three seconds and then every two seconds.</summary>
    private sealed class Progress(long seeds, Stopwatch watch)
    {
        private const long EveryMilliseconds = 2_000;
        private long _next = EveryMilliseconds;

        public void Report(long done)
        {
            var (now, next) = (watch.ElapsedMilliseconds, Interlocked.Read(ref _next));
            if (now < next || Interlocked.CompareExchange(ref _next, now + EveryMilliseconds, next) != next) return;
            Console.Error.WriteLine(string.Create(
                CultureInfo.InvariantCulture, $"{done:N0} of {seeds:N0} seeds, {done * 1000.0 / now:N0} per second"));
        }
    }
}
