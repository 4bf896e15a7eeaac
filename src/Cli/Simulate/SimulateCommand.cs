using System.CommandLine;
using System.Reflection;

namespace Massif.Cli;

/// <summary>The values of the options of <c>massif simulate</c>.</summary>
internal sealed record SimulateOptions(string World, int Replicas, long Seeds, ulong From, string? Scenario, bool Trace, bool Json);

/// <summary><c>massif simulate</c>: its options and help. The program massif-simulate runs the simulation.</summary>
internal static class SimulateCommand
{
    private const int ReplicasMin = 4;
    private const int ReplicasMax = 16;
    private const long SeedsMax = 100_000_000;

    /// <summary>Gets the values of <c>--world</c>, the default first.</summary>
    public static IReadOnlyList<string> Worlds { get; } = ["protocol", "domain"];

    /// <summary>Gets the values of <c>--scenario</c>. Cli.csproj takes them from the names of the simulator's files.</summary>
    public static IReadOnlyList<string> Scenarios { get; } =
    [
        .. typeof(SimulateCommand).Assembly.GetCustomAttributes<AssemblyMetadataAttribute>()
            .Where(metadata => metadata.Value == "scenario")
            .Select(metadata => metadata.Key[..^"Scenario".Length])
            .Order(StringComparer.Ordinal),
    ];

    /// <summary>Creates the command as massif has it: it validates the options and starts massif-simulate.</summary>
    public static Command Create() => Create((_, parse, _) => CompanionProgram.Start(parse));

    /// <summary>Creates the command with the function that gets the valid options and returns the exit code.</summary>
    public static Command Create(Func<SimulateOptions, ParseResult, CancellationToken, int> run)
    {
        var world = new Option<string>("--world")
        {
            HelpName = "NAME",
            Description = $"The world to simulate; {string.Join(" and ", Worlds)} are synonyms.",
            DefaultValueFactory = _ => Worlds[0],
        };
        world.CompletionSources.Add([.. Worlds]);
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
        var scenario = new Option<string>("--scenario")
        {
            HelpName = "NAME",
            Description = "The scenario to run. Default: chosen by each seed.",
        };
        scenario.CompletionSources.Add([.. Scenarios.Select(name => name.ToLowerInvariant())]);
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
        command.SetAction((parse, cancel) =>
        {
            var options = new SimulateOptions(
                parse.GetValue(world)!,
                parse.GetValue(replicas),
                parse.GetValue(seeds),
                parse.GetValue(from),
                parse.GetValue(scenario),
                parse.GetValue(trace),
                parse.GetValue(json));
            return Task.FromResult(Validate(options) is { } error
                ? Usage.Reject(command, [error], parse.InvocationConfiguration.Error)
                : run(options, parse, cancel));
        });
        return command.WithExamples(
            "massif simulate --seeds 4000",
            "massif simulate --replicas 10 --seeds 300",
            "massif simulate --replicas 7 --seeds 1 --from 1234 --trace  # trace a single seed");
    }

    private static string? Validate(SimulateOptions options) => options switch
    {
        _ when !Worlds.Contains(options.World) => $"--world is {options.World}; allowed: {string.Join(", ", Worlds)}.",
        { Replicas: < ReplicasMin or > ReplicasMax } => $"--replicas is {options.Replicas}; allowed: {ReplicasMin} to {ReplicasMax}.",
        { Seeds: < 1 or > SeedsMax } => $"--seeds is {options.Seeds}; allowed: 1 to {SeedsMax}.",
        { Scenario: { } name } when !Scenarios.Contains(name, StringComparer.OrdinalIgnoreCase) =>
            $"--scenario is {name}; allowed: {string.Join(", ", Scenarios)}.",
        { Trace: true, Seeds: not 1 } => "--trace needs --seeds 1.",
        _ => null,
    };
}
