using System.CommandLine;
using System.CommandLine.Parsing;

namespace Massif.Cli;

/// <summary>Starts massif-simulate and massif-bench, which are separate programs so that nodes do not carry their code.</summary>
internal static class CompanionProgram
{
    /// <summary>
    /// Replaces this process with the program of the parsed command, which thus gets its signals and streams, and sets its exit
    /// code. Returns only if that fails.
    /// </summary>
    public static int Start(ParseResult parse)
    {
        var command = parse.CommandResult.Command.Name;
        var name = $"massif-{command}";
        var line = SelfCommand.LineOf(name);
        string[] files = [line[^1], Path.Combine(AppContext.BaseDirectory, $"{name}.dll")];
        var problem = Array.Find(files, file => !File.Exists(file)) is { } missing
            ? $"{missing} is missing. Reinstall Massif, or run ./massif {command} in a checkout."
            : ProcessImage.Replace([.. line, .. Arguments(parse)]);
        parse.InvocationConfiguration.Error.WriteLine($"massif {command}: cannot start {name}: {problem}");
        return ExitCodes.Failed;
    }

    /// <summary>Returns the arguments after the command's name, with response files expanded: a pipe can be read only once.</summary>
    internal static List<string> Arguments(ParseResult parse)
    {
        var arguments = new List<string>();
        var previous = TokenType.Command;
        foreach (var token in parse.Tokens.Where(token => token.Type is not (TokenType.Command or TokenType.Directive)))
        {
            // As a separate word, a value that starts with @ or - would be a response file or an option.
            if (previous == TokenType.Option && token.Type == TokenType.Argument) arguments[^1] += $"={token.Value}";
            else arguments.Add(token.Value);
            previous = token.Type;
        }

        return arguments;
    }
}
