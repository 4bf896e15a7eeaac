using System.CommandLine;
using System.CommandLine.Parsing;
using Massif.Client;
using Massif.Contracts;

namespace Massif.Cli;

/// <summary>Finds the commands that a command line names by their ids, or by the beginnings of ids.</summary>
internal static class CommandChoice
{
    private const int DigitsMin = 4;
    private const string Description = "Command ID; a prefix of at least 4 digits is enough.";

    /// <summary>Makes the argument for ids.</summary>
    public static Argument<string[]> Several()
    {
        var ids = new Argument<string[]>("ID")
        {
            Description = $"{Description} An address or network selects the active commands that name it.",
            Arity = ArgumentArity.ZeroOrMore,
        };
        ids.Validators.Add(result => Check(result, word => IsId(word) || AddressRange.Parse(word, out _) is not null));
        return ids;
    }

    /// <summary>Makes the argument for one id.</summary>
    public static Argument<string> One()
    {
        var id = new Argument<string>("ID") { Description = Description };
        id.Validators.Add(result => Check(result, IsId));
        return id;
    }

    /// <summary>Returns the commands with these ids or addresses; null if one is missing or not unique, which is told.</summary>
    public static async Task<IReadOnlyList<CommandRecord>?> FindAsync(
        VotingClient client, IEnumerable<string> ids, Action<string> say, CancellationToken cancel)
    {
        if (await AllAsync(client, say, cancel) is not { } list) return null;
        var found = new List<CommandRecord>();
        var open = list.Commands.Values.Where(one => one.IsOpen).ToLookup(one => one.Target);
        foreach (var id in ids)
        {
            if (AddressRange.Parse(id, out _) is { } range)
            {
                found.AddRange(open[range.ToString()]);
                if (!open.Contains(range.ToString())) say($"There is no active or pending command for {range}.");
                continue;
            }

            List<CommandRecord> fitting = list.Commands.TryGetValue(id, out var exact)
                ? [exact]
                : [.. list.Commands.Values.Where(one => IsId(id) && one.Id.StartsWith(id, StringComparison.OrdinalIgnoreCase))];
            if (fitting is [var only])
            {
                found.Add(only);
                continue;
            }

            say(fitting.Count == 0
                ? $"There is no command {Output.Printable(id)}. See: massif command ls --all"
                : $"{id} matches {fitting.Count} commands; use a longer prefix.");
            return null;
        }

        return found;
    }

    /// <summary>Makes the option for a file with more words.</summary>
    public static Option<string?> FileOption(string what) => new("--file")
    {
        Description = $"Read one {what} per line from this file, or from standard input if it is -.",
        HelpName = "FILE",
    };

    /// <summary>Returns the words of the command line and those of a file; null if it cannot be read, which is told.</summary>
    public static List<string>? WordsOf(ParseResult parse, IEnumerable<string>? words, string? file)
    {
        try
        {
            var lines = file is null ? [] : file == "-" ? Console.In.ReadToEnd().Split('\n') : File.ReadAllLines(file);
            return [.. words ?? [], .. lines.Select(line => line.Split('#')[0].Trim()).Where(line => line.Length > 0)];
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            parse.InvocationConfiguration.Error.WriteLine($"{file}: {failure.Message}");
            return null;
        }
    }

    /// <summary>Returns all commands; null if the cores do not agree on them, which is told.</summary>
    public static async Task<CommandList?> AllAsync(VotingClient client, Action<string> say, CancellationToken cancel)
    {
        if (await client.GetCommandsAsync(null, cancel) is { Answered: true } list) return list;
        say(client.Options.WhyUnknown("the list of commands"));
        return null;
    }

    private static bool IsId(string word) => word.Length is >= DigitsMin and <= 16 && word.All(char.IsAsciiHexDigit);

    private static void Check(ArgumentResult result, Func<string, bool> isRight)
    {
        foreach (var token in result.Tokens.Where(token => !isRight(token.Value)))
            result.AddError($"\"{token.Value}\" is not a command ID. See: massif command ls");
    }
}
