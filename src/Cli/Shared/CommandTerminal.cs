using System.CommandLine;
using Massif.Admin;
using Massif.Events;

namespace Massif.Cli;

/// <summary>The streams of a command, and prompts on standard input.</summary>
internal sealed class CommandTerminal(ParseResult parse) : ITerminal
{
    private TextWriter Error => parse.InvocationConfiguration.Error;

    public void Say(string line) => Error.WriteLine(EventText.Printable(line));

    public void Show(string line) => parse.InvocationConfiguration.Output.WriteLine(EventText.Printable(line));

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
