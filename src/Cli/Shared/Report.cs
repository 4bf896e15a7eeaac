using System.CommandLine;
using Massif.Admin;
using Massif.Configuration;

namespace Massif.Cli;

/// <summary>Prints the mistakes that a command has found.</summary>
internal static class Report
{
    /// <summary>Prints all mistakes on standard error, one per line.</summary>
    /// <returns>The exit code; null when there is no mistake.</returns>
    public static int? Errors(IReadOnlyList<ConfigError> errors, ParseResult parse)
    {
        if (errors.Count == 0) return null;
        var error = parse.InvocationConfiguration.Error;
        foreach (var mistake in errors) error.WriteLine(Output.Printable(mistake.Explain())); // It may quote what others wrote.
        if (errors.Count > 1) error.WriteLine($"{errors.Sum(one => Math.Max(1, one.Omitted))} errors.");
        return ExitCodes.Usage;
    }
}
