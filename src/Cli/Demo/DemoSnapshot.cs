using System.Text.Json.Serialization;

namespace Massif.Cli;

/// <summary>One node in the view.</summary>
/// <param name="Id">Its id.</param>
/// <param name="Role">edge, relay, gateway or core.</param>
/// <param name="ProcessId">Its process id; null if it does not run.</param>
/// <param name="State">
/// A word or two: <c>up</c>, <c>starting</c>, <c>silent</c>, <c>killed</c>, <c>catching up</c>, <c>behind</c>,
/// <c>misbehaves</c>.
/// </param>
/// <param name="Events">
/// Events that a replica delivered, including internal events of the edge, or that the gateway wrote; null for other nodes.
/// </param>
internal sealed record NodeLine(string Id, string Role, int? ProcessId, string State, long? Events);

/// <summary>One overlay path from the edge.</summary>
/// <param name="Name"><c>direct</c>, or the name of the relay.</param>
/// <param name="State"><c>starting</c>, <c>ok</c> or <c>blamed</c>.</param>
/// <param name="Corrupt">Envelopes whose MAC or digest was wrong.</param>
/// <param name="Replayed">Envelopes that had already arrived on the same path.</param>
internal sealed record PathLine(string Name, string State, long Corrupt, long Replayed);

/// <summary>An alarm that f + 1 replicas agree on.</summary>
/// <param name="Id">Its id.</param>
/// <param name="Rule">The rule that raised it.</param>
/// <param name="Key">ECS names and values of its key.</param>
/// <param name="First">Time of the first event, in the format of the replicas.</param>
/// <param name="Last">Time of the last event, in the format of the replicas.</param>
/// <param name="Count">The number of events.</param>
/// <param name="Events">The ids of the events.</param>
internal sealed record AgreedAlarm(
    string Id,
    string Rule,
    IReadOnlyDictionary<string, string> Key,
    string First,
    string Last,
    long Count,
    IReadOnlyList<string> Events)
{
    /// <summary>Gets the key in one line, escaped for a terminal because it contains text of an attacker.</summary>
    [JsonIgnore]
    public string KeyText => string.Join(' ', Key.Select(pair => $"{pair.Key}={Output.Printable(pair.Value)}"));
}

/// <summary>All data of the view at one moment.</summary>
internal sealed record DemoSnapshot
{
    /// <summary>Gets the current phase, in a few words.</summary>
    public required string Phase { get; init; }

    /// <summary>Gets the time since the start.</summary>
    public required TimeSpan Elapsed { get; init; }

    /// <summary>Gets the lines sent so far.</summary>
    public required long Sent { get; init; }

    /// <summary>Gets the lines that will be sent.</summary>
    public required long Planned { get; init; }

    /// <summary>Gets the events per second that the edge received.</summary>
    public required double InPerSecond { get; init; }

    /// <summary>Gets the events per second that f + 1 replicas delivered.</summary>
    public required double AgreedPerSecond { get; init; }

    /// <summary>Gets the events per second that f + 1 replicas correlated.</summary>
    public required double CorrelatedPerSecond { get; init; }

    /// <summary>Gets the nodes in the order of the domain.</summary>
    public required IReadOnlyList<NodeLine> Nodes { get; init; }

    /// <summary>Gets the paths from the edge.</summary>
    public required IReadOnlyList<PathLine> Paths { get; init; }

    /// <summary>Gets the mode of the edge, <c>calm</c> or <c>paranoid</c>; null until it is known.</summary>
    public string? Mode { get; init; }

    /// <summary>Gets the alarms in the order in which they were agreed.</summary>
    public required IReadOnlyList<AgreedAlarm> Alarms { get; init; }

    /// <summary>Gets what the simulated firewall blocks.</summary>
    public IReadOnlyList<DemoBlock> Blocks { get; init; } = [];

    /// <summary>Gets the faults of the demonstration.</summary>
    public required IReadOnlyList<Fault> Faults { get; init; }

    /// <summary>Gets a command with which a user can send a line.</summary>
    public required string TryIt { get; init; }
}

/// <summary>Shows the demonstration to the user.</summary>
internal interface IDemoView : IDisposable
{
    /// <summary>Prints a message once.</summary>
    void Say(string text);

    /// <summary>Prints lines unchanged, where they stay readable.</summary>
    void Print(string text);

    /// <summary>Shows a line that must stay visible.</summary>
    void Pin(string text) => Say(text);

    /// <summary>Shows the current state; called about twice a second.</summary>
    void Show(DemoSnapshot snapshot);
}
