using System.CommandLine;
using System.Text.RegularExpressions;

namespace Massif.Cli;

/// <summary>Reports errors in a command line.</summary>
internal static partial class Usage
{
    /// <summary>Returns the parser's error messages, without .NET type names.</summary>
    public static IEnumerable<string> ErrorsOf(ParseResult parse) => parse.Errors
        .Select(error => NotANumber().Replace(error.Message, "$2 is '$1', not a whole number in its range."))
        .Select(message => NotAChoice().Replace(message, ListChoices))
        .Select(message => SecondDomain().Replace(message, "This command works in one domain, so it takes --domain only once."));

    /// <summary>Prints errors and a pointer to the help of the command, instead of the whole help. Returns the exit code.</summary>
    public static int Reject(Command command, IEnumerable<string> errors, TextWriter output)
    {
        foreach (var line in errors) output.WriteLine(line);
        output.WriteLine($"Try: {CommandPage.PathOf(command)} --help");
        return ExitCodes.Usage;
    }

    private static string ListChoices(Match error)
    {
        var (word, choices) = (error.Groups["word"].Value, error.Groups["choice"].Captures.Select(choice => choice.Value).ToList());
        return $"Argument '{word}' not recognized. Must be one of: {string.Join(", ", choices)}.{UnknownArguments.Hint(word, choices)}";
    }

    [GeneratedRegex(@"^Argument '(?<word>.*)' not recognized\. Must be one of:(?:\s+'(?<choice>[^']*)')+\s*")]
    private static partial Regex NotAChoice();

    [GeneratedRegex(@"^Option '--domain' expects a single argument but \d+ were provided\.$")]
    private static partial Regex SecondDomain();

    // Every option that is not a text is a number, and a user does not need to know the .NET type.
    [GeneratedRegex("Cannot parse argument '([^']*)' for option '([^']*)' as expected type '[^']*'\\.")]
    private static partial Regex NotANumber();
}
