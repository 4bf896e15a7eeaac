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
        return errors.Count == 0 ? null : Print(Failure.Of(errors), parse);
    }

    /// <summary>Prints a failure, and returns its exit code. With <paramref name="isJson"/>, nothing goes to standard output.</summary>
    public static int Print(OperationException failure, ParseResult parse, bool isJson = false)
    {
        var terminal = new CommandTerminal(parse);
        foreach (var (index, line) in failure.Lines.Index())
        {
            terminal.Say(line);
            if (index > 0 || failure.Proposal is not { } file) continue;
            if (isJson) terminal.Say($"Proposal: {file}");
            else terminal.Show($"Proposal: {file}");
        }

        return failure.Kind switch
        {
            FailureKind.Invalid => ExitCodes.Usage,
            FailureKind.NeedsApproval => ExitCodes.Proposed,
            _ => ExitCodes.Failed,
        };
    }

    /// <summary>Runs a step that succeeds unless it throws. Prints its failure, and returns its exit code.</summary>
    public static Task<int> StepAsync(ParseResult parse, Func<Task> run, bool isJson = false) => StepAsync(
        parse,
        async () =>
        {
            await run();
            return ExitCodes.Ok;
        },
        isJson);

    /// <summary>Runs one of several steps that do not depend on each other. Prints its failure, and returns its exit code.</summary>
    public static async Task<int> StepAsync(ParseResult parse, Func<Task<int>> run, bool isJson = false)
    {
        try
        {
            return await run();
        }
        catch (OperationException failure)
        {
            return Print(failure, parse, isJson);
        }
    }
}
