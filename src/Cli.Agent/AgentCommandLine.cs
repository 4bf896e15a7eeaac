using System.CommandLine;
using Massif.Admin;
using Massif.Configuration;
using Massif.Events;
using Massif.Mis.Edge.Agent;

namespace Massif.Cli.Agent;

/// <summary>The command line of <c>massif</c> in the package massif-agent.</summary>
internal static class AgentCommandLine
{
    private const string Advice = "Install the package massif";

    // The files of nodes that have no key by which to recognize them.
    private static readonly string[] NodeFiles = ["node.yaml", "pair.yaml", "member.yaml", "members.yaml", "warden.yaml"];

    /// <summary>Runs one command line and returns the exit code.</summary>
    public static async Task<int> RunAsync(string[] arguments)
    {
        var root = Create();
        if (FindMissingCommand(root, arguments is ["help", .. var topic] ? topic : arguments) is { } error)
        {
            await Console.Error.WriteLineAsync(error);
            return ExitCodes.Usage;
        }

        return await CommandInvoker.InvokeAsync(
            CommandInvoker.Parse(root, arguments), arguments, new(), static (parse, streams, cancel) => parse.InvokeAsync(streams, cancel));
    }

    private static RootCommand Create()
    {
        var root = new RootCommand(
            $"The log shipping agent of Massif. {Advice} for the commands that run, search, or manage a domain.\n\n" +
            "Exit status:\n0: Success.\n1: The command failed or found a problem.\n2: Invalid arguments or configuration.\n" +
            "3-4: See the command agent.")
        {
            AgentCommand.Create(AgentJoinCommand.Create()),
            FileCheck
                .CreateCommand(
                    "agent.yaml, probe and parser files, OSSIM plugins (*.cfg), or GeoIP databases (*.mmdb)",
                    (_, _, _) => Task.FromResult<FileCheck.Check>(Check))
                .WithExamples("massif check-config /etc/massif/agent.yaml"),
            GetCommand.Create(),
            HelpCommand
                .Create(static (_, _) => throw Failure.Invalid($"The package massif-agent has no full reference. {Advice} for it."))
                .WithExamples("massif help agent join"),
            CompletionCommand.Create(),
        };
        root.WithExamples("massif agent join - --install", "massif check-config /etc/massif/agent.yaml");
        return CommandInvoker.AddHelp(root);
    }

    /// <summary>Returns an error if the first words name a command that this program lacks; otherwise null.</summary>
    private static string? FindMissingCommand(Command command, string[] words)
    {
        foreach (var word in Synonyms.Resolve(command, words).TakeWhile(word => word is not ['-' or '@', ..]))
        {
            if (command.Subcommands.Count == 0) break;
            if (UnknownArguments.SubcommandOf(command, word) is not { } next)
            {
                var known = string.Join(", ", command.Subcommands.Select(child => child.Name));
                return $"{CommandPage.PathOf(command)}: the package massif-agent has no command '{EventText.Printable(word)}', " +
                    $"only {known}. {Advice} for all other commands.";
            }

            command = next;
        }

        return null;
    }

    private static IReadOnlyList<ConfigError> Check(string path, HashSet<string> warnings)
    {
        if (FileCheck.CheckCollectionFile(path) is { } errors) return errors;
        return FileCheck.KindOf(path) is null && !NodeFiles.Contains(Path.GetFileName(path))
            ? AgentOptions.Load(path).Errors
            : [new(path, 0, "", $"the package massif-agent cannot check this kind of file. {Advice}")];
    }
}
