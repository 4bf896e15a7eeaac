using System.CommandLine;

namespace Massif.Cli;

/// <summary><c>massif command</c>: what edges have to do.</summary>
internal static class EdgeCommandGroup
{
    /// <summary>Makes the command with all others below it.</summary>
    public static Command Create()
    {
        var command = new Command(
            "command",
            "Send commands to edges, and manage them and blocks. An edge executes a command once f + 1 cores have signed it, within its " +
            "local limits, and reverts it on expiry. See docs/respond/blocking.md.")
        {
            BlockCommands.CreateAllow(),
            RestrictCommands.CreateRestrict(),
            RestrictCommands.CreateSuspend(),
            ListCommands.CreateList(),
            ListCommands.CreateShow(),
            EndCommands.CreateUndo(),
            EndCommands.CreateApprove(),
            SettingCommands.CreateSet(),
            SettingCommands.CreateQuery(),
            OnDemandCommands.CreateDetail(),
            OnDemandCommands.CreateCollect(),
            PolicyCommand.Create(),
        };
        foreach (var child in command.Subcommands.Where(one => !one.Options.OfType<TenantOption>().Any()))
            child.Add(new TenantOption());
        return command.WithExamples(
            "massif command allow 203.0.113.20 --for 30d --reason \"our customer\"",
            "massif command ls",
            "massif command undo 5f0c2a91");
    }
}
