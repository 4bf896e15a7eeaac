using Massif.Contracts;

namespace Massif.WebConsole;

/// <summary>The state of an output, as the arguments of a <see cref="Shared.Mark"/>.</summary>
internal readonly record struct OutputHealth(string Kind, string State)
{
    /// <summary>Returns the state of an output. Only a written record proves that its destination works.</summary>
    public static OutputHealth Of(OutputReport output) => output switch
    {
        { Paused: true } => new("none", "paused"),
        { IsStuck: true } or { Trouble: not null } or { GatewayIsLinked: false } => new("bad", "stalled"),
        { Refused: > 0 } => new("warn", "records rejected"),
        { Records: 0 } => new("none", "nothing written yet"),
        _ => new("good", "running"),
    };

    /// <summary>Returns the URL of an output's page.</summary>
    public static string LinkTo(string name) => $"/outputs?name={Uri.EscapeDataString(name)}";
}
