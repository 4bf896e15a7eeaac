using System.CommandLine;

namespace Massif.Cli;

/// <summary>Writes the files and messages of the ledger commands, which may run without a domain.</summary>
internal static class LedgerOutput
{
    /// <summary>The error for an option that needs holders.</summary>
    public const string NoHolders = "The domain has no holder. Add one: massif domain add operator NAME --role holder";

    /// <summary>Creates the option <c>--out</c>.</summary>
    public static Option<string?> CreateOption(string what) =>
        new("--out") { Description = $"File to write the {what} to. Default: standard output.", HelpName = "FILE" };

    /// <summary>Prints a line on standard error.</summary>
    public static void Say(ParseResult parse, string line) => parse.InvocationConfiguration.Error.WriteLine(Output.Printable(line));

    /// <summary>Prints an error, and returns the exit code for invalid arguments.</summary>
    public static int Reject(ParseResult parse, string error)
    {
        Say(parse, error);
        return ExitCodes.Usage;
    }

    /// <summary>Writes a text to a file or to standard output, and returns the exit code.</summary>
    public static async Task<int> WriteAsync(ParseResult parse, string? file, string text, CancellationToken cancel)
    {
        try
        {
            if (file is null or "-") await parse.InvocationConfiguration.Output.WriteAsync(text);
            else await File.WriteAllTextAsync(file, text, cancel);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or ArgumentException)
        {
            return Reject(parse, $"Cannot write {file}: {error.Message}");
        }

        if (file is not (null or "-")) Say(parse, $"Wrote {file}.");
        return ExitCodes.Ok;
    }
}
