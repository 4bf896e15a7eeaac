using System.CommandLine;

namespace Massif.Cli;

/// <summary><c>massif response</c>: response policies and countermeasures.</summary>
internal static class ResponseCommand
{
    /// <summary>Creates the command.</summary>
    public static Command Create()
    {
        var command = new Command("response", "Define which connections and accounts are blocked in which situation.")
        {
            PolicyFileCommands.Check(),
            PolicyFileCommands.Apply(),
            PolicyFileCommands.Show(),
            ResponseImportCommand.Create(),
            ContextCommands.Status(),
            ContextCommands.Start(),
            ContextCommands.End(),
            TryCommand.Create(),
            RankCommand.Create(),
        };
        foreach (var child in command.Subcommands.Where(one => one.Options.Any(option => option.Name == "--domain")))
            child.Add(new TenantOption());
        return command.WithExamples("massif response apply policy.yaml", "massif response status");
    }
}
