using System.CommandLine;

namespace Massif.Cli;

/// <summary><c>massif warden</c>: runs the warden of a node, and groups the commands about renewals.</summary>
internal static class WardenCommand
{
    /// <summary>Makes the command.</summary>
    public static Command Create()
    {
        var command = new Command("warden", "Run the warden of a node.");
        return command;
    }
}
