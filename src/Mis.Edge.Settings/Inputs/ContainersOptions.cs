using System.IO.Enumeration;
using System.Text;
using Massif.Configuration;
using Massif.Domain;
using Massif.Mis.Edge.Processing.LogFiles;

namespace Massif.Mis.Edge.Settings;

/// <summary>The settings of an input that reads the logs and the life cycle of containers from their engine.</summary>
/// <param name="Name">Unique name at this edge.</param>
public sealed record ContainersOptions(string Name) : InputOptions(Name)
{
    /// <summary>Most containers whose logs are read at the same time.</summary>
    internal const int LogsMax = 512;

    private const int PatternsMax = 256;

    /// <summary>Gets the socket of the engine.</summary>
    public string Socket { get; init; } = "/run/docker.sock";

    /// <summary>Gets the patterns of the names of containers that are read; empty for all.</summary>
    public IReadOnlyList<string> Included { get; init; } = [];

    /// <summary>Gets the patterns of the names that are left out.</summary>
    public IReadOnlyList<string> Excluded { get; init; } = [];

    /// <summary>Gets whether the logs are read.</summary>
    public bool Logs { get; init; } = true;

    /// <summary>Gets whether the life cycle is read.</summary>
    public bool Events { get; init; } = true;

    /// <summary>Gets where reading begins in the logs of containers that are there at the first start.</summary>
    public FirstRead From { get; init; }

    /// <summary>Gets the ledger channel for signed records of the life cycle; null to write none.</summary>
    public NamedChannel? Ledger { get; init; }

    /// <inheritdoc />
    public override bool HasMarks => true;

    /// <inheritdoc />
    public override NamedChannel? Channel => Ledger;

    /// <summary>Gets which lines belong to one message; null if each line is one.</summary>
    internal LineRule? Lines { get; init; }

    /// <summary>Reads an entry of <c>edge.containers</c>.</summary>
    public static ContainersOptions Read(string name, YamlMap entry)
    {
        var options = ReadCommon(name, entry) with
        {
            Socket = Path.GetFullPath(entry.Text("socket", "/run/docker.sock"), Path.GetDirectoryName(Path.GetFullPath(entry.File)) ?? "/"),
            Events = entry.Flag("events", true),
            Lines = LineRule.Read(entry),
        };
        if (Encoding.UTF8.GetByteCount(options.Socket) > 107) entry.Error("socket", "is too long for a socket path", "at most 107 bytes");
        if (options is { Logs: false, Events: false, Ledger: null })
            entry.Error("events", "and logs are both false, so there is nothing to read");
        return options;
    }

    /// <summary>Reads the keys that the kubernetes input has too.</summary>
    internal static ContainersOptions ReadCommon(string name, YamlMap entry)
    {
        entry.Refuse("default_timezone", "is not needed: container log timestamps include a time zone");
        var options = new ContainersOptions(name)
        {
            Included = Patterns(entry, "include"),
            Excluded = Patterns(entry, "exclude"),
            Logs = entry.Flag("logs", true),
            From = FirstReads.Read(entry),
            Messages = MessageOptions.Read(entry),
            Ledger = entry.Map("ledger", required: false) is { } ledger ? ReadLedger(ledger) : null,
        };
        if (options.Ledger is not null && entry.Has("on_demand"))
            entry.Error("ledger", "cannot be combined with on_demand, because the records must be continuous");
        return options;
    }

    /// <summary>Returns whether a container is read.</summary>
    internal bool Reads(string container) =>
        (Included.Count == 0 || Included.Any(pattern => FileSystemName.MatchesSimpleExpression(pattern, container, ignoreCase: false)))
        && !Excluded.Any(pattern => FileSystemName.MatchesSimpleExpression(pattern, container, ignoreCase: false));

    private static NamedChannel ReadLedger(YamlMap ledger)
    {
        var channel = new NamedChannel(ledger.Name("channel"), ledger) { NeedsLedger = true };
        ledger.End();
        return channel;
    }

    private static List<string> Patterns(YamlMap entry, string key)
    {
        var patterns = new List<string>();
        foreach (var item in entry.List(key, 0, PatternsMax))
        {
            if (item is YamlScalar { Text.Length: > 0 } scalar) patterns.Add(scalar.Text);
            else entry.Error(item, "is not a name", "a container name; * and ? are wildcards");
        }

        return patterns;
    }
}
