using System.Text.Json;
using Massif.Events;
using Massif.Get.Sources;
using Massif.Reb.Protocol;

namespace Massif.Mis.Edge.Sources;

/// <summary>The answer of an edge to the question for its sources.</summary>
/// <param name="Sources">The sources; those that spoke last come first.</param>
/// <param name="FailedParsers">The parsers that had an error since the start.</param>
public sealed record SourcePage(IReadOnlyList<SourceEntry> Sources, IReadOnlyList<FailedParser> FailedParsers)
{
    /// <summary>The path at the telemetry address of an edge.</summary>
    public const string Path = "/sources";

    /// <summary>Most bytes of a source in an answer, when each byte of its name needs an escape.</summary>
    public const int SourceBytes = (6 * ((2 * SourceKey.TextBytesMax) + SourceKey.ApplicationBytesMax)) + 512;

    private static readonly JsonSerializerOptions Json = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower,
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
    };

    /// <summary>Returns what is known at the moment.</summary>
    public static SourcePage Of(SourceWatch watch, Instant now)
    {
        ArgumentNullException.ThrowIfNull(watch);
        return new(
            [.. watch.All.OrderByDescending(source => source.LastSeen).Select(source => SourceEntry.Of(source, now.Nanoseconds))],
            [.. watch.Failures.All.Select(one => new FailedParser(one.Parser.Text, one.Lines, one.IsLeftOut))]);
    }

    /// <summary>Reads an answer.</summary>
    /// <exception cref="JsonException">It is none.</exception>
    public static SourcePage Parse(ReadOnlySpan<byte> json) =>
        JsonSerializer.Deserialize<SourcePage>(json, Json) ?? throw new JsonException("The response is empty.");

    /// <summary>Returns the answer as JSON.</summary>
    public byte[] ToJson() => JsonSerializer.SerializeToUtf8Bytes(this, Json);

    /// <summary>Returns one source as JSON.</summary>
    public static string ToJson(SourceEntry source) => JsonSerializer.Serialize(source, Json);
}

/// <summary>One source.</summary>
/// <param name="Listener">The name of its input.</param>
/// <param name="Address">The address of the sender; empty if the lines do not come from a network.</param>
/// <param name="Origin">The file or unit; empty if they do.</param>
/// <param name="Host">The host in the lines.</param>
/// <param name="Application">The application in the lines.</param>
/// <param name="Dataset">What kind of source it is: the dataset of the parser that understands most of its lines.</param>
/// <param name="ConfidencePercent">The share of recent lines that this parser understood.</param>
/// <param name="EventsPerSecond">The rate of the last 10 to 20 seconds.</param>
/// <param name="Events">The events since the start of the edge.</param>
/// <param name="Dropped">How many of them the pipeline dropped.</param>
/// <param name="LastSeen">When it spoke last, to about a second.</param>
/// <param name="IsSilent">Whether it has been silent for unusually long.</param>
/// <param name="SilentAfterSeconds">The pause after which it counts as silent; null while its rhythm is not known.</param>
public sealed record SourceEntry(
    string Listener,
    string Address,
    string Origin,
    string Host,
    string Application,
    string Dataset,
    int ConfidencePercent,
    double EventsPerSecond,
    long Events,
    long Dropped,
    DateTimeOffset LastSeen,
    bool IsSilent,
    double? SilentAfterSeconds)
{
    internal static SourceEntry Of(Source source, long now)
    {
        var key = source.Name.Key;
        return new(
            source.InputName,
            key.Address == default ? "" : key.Address.ToString(),
            EventText.Decode(key.Origin),
            EventText.Decode(key.Host),
            EventText.Decode(key.Application),
            source.Dataset.Text,
            source.ConfidencePercent,
            Math.Round(source.RateAt(now), 2),
            source.Events,
            source.Dropped,
            DateTimeOffset.UnixEpoch.AddTicks(source.LastSeen / TimeSpan.NanosecondsPerTick),
            source.IsSilent,
            source.Rhythm.Limit / 1e9);
    }
}

/// <summary>A parser that had an error.</summary>
/// <param name="Parser">Its name.</param>
/// <param name="Lines">At how many lines.</param>
/// <param name="IsLeftOut">Whether it is left out at the moment for a sender that had too many.</param>
public sealed record FailedParser(string Parser, long Lines, bool IsLeftOut);
