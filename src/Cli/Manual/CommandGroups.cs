namespace Massif.Cli;

/// <summary>Groups the top-level commands by task.</summary>
internal static class CommandGroups
{
    private static readonly (string Title, string[] Names)[] Tasks =
    [
        ("Get started", ["demo", "init", "up", "console"]),
        ("Investigate and respond", ["search", "tail", "alarm", "incident", "command", "response", "dashboard", "report"]),
        ("Configure parsing, detection, and outputs", ["get", "rules", "intel", "output", "check-config"]),
        ("Assess and reduce risk", ["asset", "scan", "exposure", "process", "diversity"]),
        ("Publish and subscribe", ["topic", "pub", "sub"]),
        ("Prove what happened", ["ledger", "verify", "evidence"]),
        ("Operate a domain", ["status", "path", "check", "domain", "user", "history", "renew", "release", "backup", "restore", "archive"]),
        ("Share a domain between organizations", ["join", "proposal"]),
        ("Run a node", ["edge", "core", "relay", "gateway", "member", "agent", "warden"]),
        ("Test and benchmark Massif", ["simulate", "bench", "conformance"]),
    ];

    /// <summary>Returns the commands by group. Those that belong to no task come last, so none is ever omitted.</summary>
    public static IEnumerable<(string Title, IReadOnlyList<CommandPage> Pages)> Arrange(IReadOnlyList<CommandPage> commands)
    {
        foreach (var (title, names) in Tasks)
            yield return (title, [.. names.SelectMany(name => commands.Where(page => page.Name == name))]);
        yield return ("Other commands", [.. commands.Where(page => !Tasks.Any(task => task.Names.Contains(page.Name)))]);
    }
}
