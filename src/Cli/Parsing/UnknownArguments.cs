using System.CommandLine;
using System.CommandLine.Parsing;
using Massif.Configuration;
using Massif.Events;

namespace Massif.Cli;

/// <summary>Detects misspelled commands and options, including those that the parser would accept as a value.</summary>
internal static class UnknownArguments
{
    /// <summary>Returns the error for the first unknown command or option; null if there is none.</summary>
    /// <param name="parse">The parsed command line.</param>
    /// <param name="typed">The arguments as typed, to tell <c>--input=--x</c> from <c>--input --x</c>.</param>
    public static string? Find(ParseResult parse, IReadOnlyList<string> typed)
    {
        var command = parse.RootCommandResult.Command;
        Option? pending = null;
        foreach (var token in parse.Tokens.TakeWhile(token => token.Type != TokenType.DoubleDash))
        {
            var (text, owner) = (token.Value, pending);
            pending = token.Type == TokenType.Option ? command.Options.FirstOrDefault(option => NamesOf(option).Contains(text)) : null;
            if (token.Type == TokenType.Command) command = SubcommandOf(command, text) ?? command;
            if (token.Type != TokenType.Argument || IsValueOf(owner, text, typed)) continue;

            var isUnmatched = parse.UnmatchedTokens.Contains(text);
            if (text.StartsWith("--", StringComparison.Ordinal) || (isUnmatched && text is ['-', _, ..]))
                return UnknownOption(command, text.Split('=')[0]);
            if (command.Name == "search" && command.Options.Any(option => option.Name == $"-{text.Split('=')[0]}"))
                return $"{UnknownOption(command, text.Split('=')[0])} To exclude the word, use NOT.";
            if (isUnmatched && command.Subcommands.Count > 0) return UnknownCommand(command, text);
        }

        return null;
    }

    /// <summary>Returns the subcommand with a name or alias; null if there is none.</summary>
    public static Command? SubcommandOf(Command parent, string word) =>
        parent.Subcommands.FirstOrDefault(child => child.Name == word || child.Aliases.Contains(word));

    /// <summary>Returns the error for a word that is not a subcommand of <paramref name="parent"/>.</summary>
    public static string UnknownCommand(Command parent, string word)
    {
        string[] similar = word is "add" or "apply" or "import" ? ["add", "apply", "import"] : word is "rm" ? ["revoke", "retire"] : [];
        var known = parent.Subcommands.Select(child => child.Name).ToList();
        var meant = known.Intersect(similar).Concat(parent.Options.Select(option => option.Name).Where(name => name == $"--{word}"))
            .Concat(parent.Subcommands.Where(child => SubcommandOf(child, word) is not null).Select(child => $"{child.Name} {word}"));
        var hint = meant.ToList() is [_, ..] some ? $" Did you mean {string.Join(" or ", some.Take(3))}?" : Hint(word, known);
        return $"Unrecognized command or argument '{EventText.Printable(word)}'.{HintElsewhere(parent, word) ?? hint}";
    }

    /// <summary>Returns a suggestion to append to an error; empty if no known word is close.</summary>
    public static string Hint(string word, IEnumerable<string> known) =>
        Spelling.Closest(word, known) is { } meant ? $" Did you mean {meant}?" : "";

    private static string UnknownOption(Command command, string name)
    {
        var known = command.Options.Where(option => !option.Hidden).SelectMany(NamesOf).Append("--help")
            .Where(one => one.StartsWith("--", StringComparison.Ordinal));
        return $"Unrecognized option '{EventText.Printable(name)}'.{HintElsewhere(command, name) ?? Hint(name, known)}";
    }

    // The job of these words belongs to a command in another place, which no similar spelling finds.
    private static string? HintElsewhere(Command command, string word) => (CommandPage.PathOf(command), word) switch
    {
        ("massif", "people") => "user",
        ("massif domain", "history") => "history",
        ("massif command", "deny") => "block",
        ("massif get", "sources") => "sources",
        ("massif archive set", "--days" or "--channel" or "--default") => "retention set",
        _ => null,
    } is { } meant ? $" Did you mean massif {meant}?" : null;

    // An option with exactly one value accepts anything. In a list, a value that starts with "--" needs the form --option=VALUE.
    private static bool IsValueOf(Option? option, string text, IReadOnlyList<string> typed) =>
        option is { Arity.MinimumNumberOfValues: > 0 }
        && (option.Arity.MaximumNumberOfValues == 1 || NamesOf(option).Any(name => typed.Contains($"{name}={text}")));

    private static IEnumerable<string> NamesOf(Option option) => option.Aliases.Prepend(option.Name);
}
