using System.CommandLine;

namespace Massif.Cli;

/// <summary><c>massif help</c>: the help of a command, and the generated references.</summary>
internal static class HelpCommand
{
    /// <summary>Creates the command.</summary>
    /// <param name="writeMarkdown">Writes the reference for all commands.</param>
    public static Command Create(Action<TextWriter, CommandPage> writeMarkdown)
    {
        var words = new Argument<string[]>("COMMAND") { Description = "The command to describe, such as domain add." };
        var all = new Option<bool>("--all", "-a") { Description = "List all commands, not only the common ones." };
        var markdown = new Option<bool>("--markdown") { Description = "Print the reference for all commands as Markdown." };
        var man = new Option<string?>("--man") { Description = "Write man pages for all commands to this directory.", HelpName = "DIR" };
        var command = new Command("help", "Show help for a command.") { words, all, markdown, man };
        command.SetAction(parse =>
        {
            var (output, error) = (parse.InvocationConfiguration.Output, parse.InvocationConfiguration.Error);
            var (target, path, directory) = (parse.RootCommandResult.Command, parse.GetValue(words) ?? [], parse.GetValue(man));
            if (new[] { path.Length > 0, parse.GetValue(markdown), directory is not null }.Count(given => given) > 1)
                return Usage.Reject(command, ["Use only one of COMMAND, --markdown, and --man."], error);
            if (directory is "") return Usage.Reject(command, ["--man is empty."], error);
            foreach (var word in Synonyms.Resolve(target, path))
            {
                if (UnknownArguments.SubcommandOf(target, word) is not { } next)
                    return Usage.Reject(target, [UnknownArguments.UnknownCommand(target, word)], error);
                target = next;
            }

            if (directory is not null) ManPages.Write(new(target), directory);
            else if (parse.GetValue(markdown)) writeMarkdown(output, new(target));
            else Print(target, parse, parse.GetValue(all));
            return ExitCodes.Ok;
        });
        return command.WithExamples("massif help domain add", "massif help --man ~/.local/share/man/man1");
    }

    /// <summary>Prints the help of a command and returns the exit code.</summary>
    public static int Print(Command command, ParseResult parse, bool all = false)
    {
        var output = parse.InvocationConfiguration.Output;
        var only = all ? null : Help.ShortListOf(command);
        new TerminalHelp(output, TerminalHelp.WidthOf(output)).Write(new(command), only);
        return ExitCodes.Ok;
    }
}
