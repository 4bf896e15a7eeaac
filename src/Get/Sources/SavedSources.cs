using Massif.Events;
using Massif.Get.Parsers;

namespace Massif.Get.Sources;

/// <summary>What the next run of an edge has to know of its sources. All times are in nanoseconds.</summary>
/// <param name="Inputs">The inputs.</param>
/// <param name="Sources">The sources that have a rhythm; of each sender, the one that has been idle longest first.</param>
public sealed record SavedSources(IReadOnlyList<SavedInput> Inputs, IReadOnlyList<SavedSource> Sources)
{
    /// <summary>Gets the zones that were learned. Releases up to 0.4.0 omit and ignore them.</summary>
    public IReadOnlyList<SavedZone> Zones { get; init; } = [];
}

/// <summary>The learned time zone of a host.</summary>
/// <param name="Input">The name of its input.</param>
/// <param name="Address">The address of the sender; empty if there is none.</param>
/// <param name="Origin">The file or unit.</param>
/// <param name="Host">The host.</param>
/// <param name="Sender">The sender behind an agent, or the subject of its certificate.</param>
/// <param name="Minutes">The zone in minutes east of UTC.</param>
/// <param name="LastSeen">The trusted time of its last line.</param>
public sealed record SavedZone(string Input, string Address, byte[] Origin, byte[] Host, byte[] Sender, int Minutes, long LastSeen)
{
    internal static SavedZone Of(string input, in SourceKey key, int minutes, long lastSeen) => new(
        input, key.Address == default ? "" : key.Address.ToString(), [.. key.Origin], [.. key.Host], [.. key.Application], minutes,
        lastSeen);

    internal SourceKey KeyOf(int input) =>
        new(input, IpAddress.TryParse(Address, out var address) ? address : default, Origin, Host, Sender);
}

/// <summary>What is known of an input.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Pause">How long ago something arrived, without the time in which the edge was off; null if nothing ever did.</param>
/// <param name="LastSeen">When something arrived; trusted time.</param>
/// <param name="Rhythm">Its rhythm.</param>
/// <param name="WasReported">Whether its silence was reported.</param>
public sealed record SavedInput(string Name, long? Pause, long LastSeen, SourceRhythm Rhythm, bool WasReported);

/// <summary>What is known of a source.</summary>
/// <param name="Input">The name of its input.</param>
/// <param name="Address">The address of the sender; empty if there is none.</param>
/// <param name="Origin">The file or unit.</param>
/// <param name="Host">The host.</param>
/// <param name="Application">The application.</param>
/// <param name="Dataset">What kind of source it is.</param>
/// <param name="ConfidencePercent">The share of recent lines that were understood.</param>
/// <param name="Silence">For how long it has been silent, by the clock of its input.</param>
/// <param name="Pause">Its longest pause.</param>
/// <param name="LastSeen">When it spoke last; trusted time.</param>
/// <param name="Rhythm">Its rhythm.</param>
/// <param name="WasReported">Whether its silence was reported.</param>
public sealed record SavedSource(
    string Input,
    string Address,
    byte[] Origin,
    byte[] Host,
    byte[] Application,
    string Dataset,
    int ConfidencePercent,
    long Silence,
    long Pause,
    long LastSeen,
    SourceRhythm Rhythm,
    bool WasReported)
{
    /// <summary>Gets the share of recent lines that no parser understood. Release 0.1.0 omits and ignores it.</summary>
    public int? UnparsedPercent { get; init; }

    /// <summary>Gets the usual share of such lines; null if it is unknown. Release 0.1.0 omits and ignores it.</summary>
    public int? UsualUnparsedPercent { get; init; }

    internal static SavedSource Of(Source source)
    {
        var key = source.Name.Key;
        return new(
            source.Input.Name,
            key.Address == default ? "" : key.Address.ToString(),
            [.. key.Origin],
            [.. key.Host],
            [.. key.Application],
            source.Dataset.Text,
            source.ConfidencePercent,
            source.Input.Clock - source.Clock,
            source.Pause,
            source.LastSeen,
            source.Rhythm,
            source.WasReported)
        {
            UnparsedPercent = source.UnparsedPercent,
            UsualUnparsedPercent = source.Unparsed.UsualPercent,
        };
    }

    internal SourceKey KeyOf(int input) =>
        new(input, IpAddress.TryParse(Address, out var address) ? address : default, Origin, Host, Application);
}
