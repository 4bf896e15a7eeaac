using System.Globalization;

namespace Massif.Mutation;

/// <summary>The runner's command line.</summary>
internal sealed record Options
{
    public const string Usage = """
        Usage: dotnet Massif.Mutation.dll [OPTIONS] [FILTER]     in the root of the repository, after the solution is built

          FILTER                part of the name of a mutant, or of its file in tests/Mutants
          --restart             also run the mutants that were killed on the same inputs
          --changed-files FILE  run only what the paths in FILE can affect: one per line, relative to the root
          --workers N           mutants that run at the same time (default: one per processor)
          --search-seconds N    processor time for finding a seed when the recorded one does not kill (default: 120)
          --limit-seconds N     time after which one test or seed counts as hanging (default: 300)
        """;

    public string Filter { get; private init; } = "";

    public bool Restart { get; private init; }

    public string? ChangedFiles { get; private init; }

    public int Workers { get; private init; } = Environment.ProcessorCount;

    public TimeSpan SearchBudget { get; private init; } = TimeSpan.FromSeconds(120);

    public TimeSpan TimeLimit { get; private init; } = TimeSpan.FromSeconds(300);

    /// <exception cref="ArgumentException">An argument is wrong.</exception>
    public static Options Parse(IEnumerable<string> arguments)
    {
        var options = new Options();
        var rest = new Queue<string>(arguments);
        while (rest.TryDequeue(out var argument))
        {
            options = argument switch
            {
                "--restart" => options with { Restart = true },
                "--changed-files" => options with { ChangedFiles = TakeValue(argument, rest) },
                "--workers" => options with { Workers = TakeNumber(argument, rest) },
                "--search-seconds" => options with { SearchBudget = TimeSpan.FromSeconds(TakeNumber(argument, rest)) },
                "--limit-seconds" => options with { TimeLimit = TimeSpan.FromSeconds(TakeNumber(argument, rest)) },
                ['-', ..] => throw new ArgumentException($"unknown option {argument}"),
                _ when options.Filter.Length > 0 => throw new ArgumentException($"there is a second filter: {argument}"),
                _ => options with { Filter = argument },
            };
        }

        return options;
    }

    private static string TakeValue(string option, Queue<string> rest) =>
        rest.TryDequeue(out var value) ? value : throw new ArgumentException($"{option} needs a value");

    private static int TakeNumber(string option, Queue<string> rest) =>
        ushort.TryParse(TakeValue(option, rest), CultureInfo.InvariantCulture, out var number) && number > 0
            ? number
            : throw new ArgumentException($"{option} needs a number from 1 to {ushort.MaxValue}");
}
