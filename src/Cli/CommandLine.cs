using System.CommandLine;

namespace Massif.Cli;

/// <summary>The command line of the program <c>massif</c>.</summary>
internal static class CommandLine
{
    /// <summary>Makes the root command with all other commands below it.</summary>
    public static RootCommand Create()
    {
        var root = new RootCommand(
            "Intrusion-tolerant transport and correlation of security events. An attacker who controls some of the machines and part " +
            "of the network cannot forge, drop, reorder, or hide events without being detected.\n\nExit status:\n0: Success.\n" +
            "1: The command failed or found a problem.\n2: Invalid arguments or configuration.\n3-5: See the commands that run nodes.\n" +
            "6: The change is a proposal that needs more signatures.");
        foreach (var (title, commands) in TopLevelCommands.Groups)
            foreach (var (_, create) in commands) root.Add(create().InGroup(title));
        Habits.AddTo(root);
        root.WithExamples(
            "massif demo  # run a demonstration domain with injected faults",
            "massif help search  # show the options and examples of a command",
            "massif help --all  # list all commands, the exit codes, and the environment variables");
        root.SetShortList(TopLevelCommands.Common);
        return CommandInvoker.AddHelp(root);
    }

    /// <summary>Runs one command line and returns the exit code.</summary>
    /// <param name="arguments">The arguments without the program's name.</param>
    /// <param name="output">Standard output for help and version; null for the process's.</param>
    /// <param name="error">Standard error for usage errors; null for the process's.</param>
    public static Task<int> RunAsync(string[] arguments, TextWriter? output = null, TextWriter? error = null) =>
        RunAsync(arguments, new CommandStreams { Output = output ?? Console.Out, Error = error ?? Console.Error });

    /// <summary>Runs one command line with the given streams, and returns the exit code.</summary>
    /// <param name="arguments">The arguments without the program's name.</param>
    /// <param name="streams">Standard input, output and error.</param>
    /// <param name="root">A result of <see cref="Create"/> to use again; null to create the commands.</param>
    public static async Task<int> RunAsync(string[] arguments, CommandStreams streams, RootCommand? root = null) =>
        await CommandInvoker.InvokeAsync(
            ParseAlone(arguments) ?? CommandInvoker.Parse(root ?? Create(), arguments), arguments, streams, Habits.InvokeAsync);

    /// <summary>Runs the arguments of a <see cref="CompanionProgram"/> with its own variant of a top-level command.</summary>
    public static Task<int> RunCompanionAsync(Command command, string[] arguments, TextWriter output, TextWriter error)
    {
        var root = Create();
        root.Subcommands.Remove(root.Subcommands.Single(other => other.Name == command.Name));
        root.Add(command);
        string[] line = [command.Name, .. arguments];
        return CommandInvoker.InvokeAsync(
            CommandInvoker.Parse(root, line), line, new() { Output = output, Error = error }, Habits.InvokeAsync);
    }

    /// <summary>Parses a valid command line with only the command that it names; returns null for any other, and for help.</summary>
    /// <remarks>Creating all other commands would slow the startup and load assemblies that this one never uses.</remarks>
    internal static ParseResult? ParseAlone(string[] arguments)
    {
        var command = Synonyms.Rephrase("massif", arguments) switch
        {
            _ when Array.Exists(arguments, argument => argument.StartsWith('@')) => null, // A response file may be readable only once.
            ["edge", "-c" or "--config", ..] => NodeCommands.CreateEdge(), // The node needs none of its subcommands.
            [var name, ..] => TopLevelCommands.CreateAlone(name),
            _ => null,
        };
        if (command is null) return null;
        var root = new RootCommand { command };
        Habits.AddTo(root);
        var parsed = CommandInvoker.Parse(root, arguments);
        var isValid = parsed.Action is not null && parsed.Action == parsed.CommandResult.Command.Action;
        return isValid && UnknownArguments.Find(parsed, arguments) is null ? parsed : null;
    }
}
