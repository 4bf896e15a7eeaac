using System.CommandLine;
using System.Text;
using Massif.Admin;
using Massif.Events;

namespace Massif.Cli;

/// <summary>The streams of a command, and prompts on standard input.</summary>
internal sealed class CommandTerminal(ParseResult parse) : ITerminal
{
    /// <summary>The help of an argument that is read with <see cref="ReadSecretAsync"/>.</summary>
    public const string TokenHelp = "Use - to be asked for the token, or to read it from standard input. sudo would log the token itself.";

    private TextWriter Error => parse.InvocationConfiguration.Error;

    public void Say(string line) => Error.WriteLine(EventText.Printable(line));

    public void Show(string line) => parse.InvocationConfiguration.Output.WriteLine(EventText.Printable(line));

    /// <summary>Asks for a secret at a terminal, or else reads one line of standard input, after the command that invite prints.</summary>
    public async Task<string> ReadSecretAsync(string name, CancellationToken cancel)
    {
        if (!Console.IsInputRedirected && parse.InvocationConfiguration is not CommandStreams { Input: not null })
            return await Task.Run(() => AskSecret(name), cancel).WaitAsync(cancel);
        using var reader = new StreamReader(CommandStreams.OpenInput(parse));
        while (await reader.ReadLineAsync(cancel) is { } line)
            if (line.Split(' ') is not (["massif", "join", ..] or ["sudo", "massif", "agent", "join", ..])) return line;
        return "";
    }

    /// <summary>Asks at the terminal, without showing the answer.</summary>
    public string AskSecret(string question)
    {
        Error.Write($"{question} (not shown): ");
        var text = new StringBuilder();
        while (Console.ReadKey(intercept: true) is { Key: not ConsoleKey.Enter } key)
        {
            if (key.Key == ConsoleKey.Backspace) text.Length = Math.Max(0, text.Length - 1);
            else if (!char.IsControl(key.KeyChar)) text.Append(key.KeyChar);
        }

        Error.WriteLine();
        return text.ToString();
    }

    public bool Confirm()
    {
        if (Console.IsInputRedirected)
        {
            Error.WriteLine("Not a terminal: pass --yes to confirm. Nothing was changed.");
            return false;
        }

        Error.Write("Continue? [y/N] ");
        if (Console.ReadLine()?.Trim() is "y" or "Y" or "yes") return true;
        Error.WriteLine("Nothing was changed.");
        return false;
    }
}
