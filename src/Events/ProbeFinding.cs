namespace Massif.Events;

/// <summary>How to recognize and attribute an event that a probe generated.</summary>
/// <remarks>
/// A finding copies the host, program and process ID of the event that triggered it, so that rules can correlate on them. Anything that
/// renders an event as a log line must show <see cref="Program"/> as its author instead.
/// </remarks>
public static class ProbeFinding
{
    /// <summary>The value of <c>event.dataset</c>.</summary>
    public const string Dataset = "massif.probe";

    /// <summary>The program name to display.</summary>
    public const string Program = "massif-probe";

    /// <summary>Gets <see cref="Program"/> as UTF-8.</summary>
    public static ReadOnlySpan<byte> ProgramUtf8 => "massif-probe"u8;

    /// <summary>Returns whether a probe generated the event, at an edge or at an agent.</summary>
    public static bool Is(in EventView view) => view.Dataset.SequenceEqual("massif.probe"u8);
}
