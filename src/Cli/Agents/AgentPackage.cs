namespace Massif.Cli;

/// <summary>The package massif-agent has this program without the console, DuckDB and librdkafka.</summary>
internal static class AgentPackage
{
    private static readonly string[] Commands = ["agent", "check-config", "get", "help", "completion"];

    /// <summary>Returns an error if this installation cannot run the command line; otherwise null.</summary>
    /// <param name="arguments">The command line without the program's name.</param>
    public static string? Reject(string[] arguments)
    {
        if (arguments is [] || arguments[0].StartsWith('-') || Commands.Contains(arguments[0])) return null;
        if (File.Exists(Path.Combine(AppContext.BaseDirectory, "Massif.WebConsole.dll"))) return null;
        return $"massif: the package massif-agent has no command '{arguments[0]}', only {string.Join(", ", Commands)}. " +
            "Install the package massif for all other commands.";
    }
}
