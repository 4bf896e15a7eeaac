using System.Text.Json;
using System.Text.Json.Serialization;
using Massif.Events;
using Massif.Get.Parsers;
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
    public const int SourceBytes = (6 * ((2 * SourceKey.TextBytesMax) + SourceKey.ApplicationBytesMax)) + 768;

    /// <summary>The maximum number of sources with samples in a response.</summary>
    public const int SampledSourcesMax = 1_000;

    /// <summary>The maximum size of all samples in a response, when each of their bytes needs an escape.</summary>
    public const int SampleBytes = SampledSourcesMax * 6 * Source.SampleBytesMax;

    private static readonly JsonSerializerOptions Json = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower,
        Converters = { new JsonStringEnumConverter<SamplesWithheld>(JsonNamingPolicy.SnakeCaseLower) },
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
    };

    /// <summary>Returns what is known at the moment.</summary>
    /// <param name="watch">The sources.</param>
    /// <param name="now">The time.</param>
    /// <param name="withheld">Why the response has no samples; null to include them.</param>
    public static SourcePage Of(SourceWatch watch, Instant now, SamplesWithheld? withheld = SamplesWithheld.NoAccess)
    {
        var (entries, sampled) = (new List<SourceEntry>(), 0);
        var all =
            from tenant in watch.Tenants
            let clockOf = tenant.List.Clocks.Describe()
            from source in tenant.List.All
            select (tenant.Tenant, Source: source, Clock: clockOf(source.Name));
        foreach (var (tenant, source, (offset, zone)) in all.OrderByDescending(one => one.Source.LastSeen))
        {
            var entry = SourceEntry.Of(source, now.Nanoseconds) with { Tenant = tenant, ClockOffsetSeconds = offset, ClockZone = zone };
            if (entry.Unparsed > 0)
            {
                // Samples are taken before the pipeline, so any of them may be a line that was dropped.
                var reason = withheld ?? (source.Dropped > 0 ? SamplesWithheld.Dropped : null);
                if (reason is null && ++sampled > SampledSourcesMax) reason = SamplesWithheld.TooMany;
                entry = entry with { UnparsedSamples = reason is null ? source.ReadSamples() : [], SamplesWithheld = reason };
            }

            entries.Add(entry);
        }

        return new(entries, [.. watch.Failures.All.Select(one => new FailedParser(one.Parser.Text, one.Lines, one.IsLeftOut))]);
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
    /// <summary>Gets its tenant at a shared edge; null for the owner of the edge.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Tenant { get; init; }

    /// <summary>Gets how far its clock is ahead; negative if it is behind, and 0 unless its times are corrected.</summary>
    public long ClockOffsetSeconds { get; init; }

    /// <summary>Gets its learned or assumed zone, such as <c>+09:00 learned</c>; null if the zone is certain.</summary>
    public string? ClockZone { get; init; }

    /// <summary>Gets the number of lines that no parser understood since the edge started.</summary>
    public long Unparsed { get; init; }

    /// <summary>Gets the share of recent lines that no parser understood; null if the edge runs release 0.1.0.</summary>
    public int? UnparsedPercent { get; init; }

    /// <inheritdoc cref="Source.AuditsCommands" />
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool AuditsCommands { get; init; }

    /// <inheritdoc cref="Source.AuditsFiles" />
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool AuditsFiles { get; init; }

    /// <summary>Gets a few of these lines, oldest first.</summary>
    public IReadOnlyList<string> UnparsedSamples { get; init; } = [];

    /// <summary>Gets why there are no samples although there were such lines; otherwise null.</summary>
    public SamplesWithheld? SamplesWithheld { get; init; }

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
            source.Rhythm.Limit / 1e9)
        {
            Unparsed = source.Unparsed.Total,
            UnparsedPercent = source.UnparsedPercent,
            AuditsCommands = source.AuditsCommands,
            AuditsFiles = source.AuditsFiles,
        };
    }
}

/// <summary>Why the samples of a source are not shown.</summary>
public enum SamplesWithheld
{
    /// <summary>The request did not contain the <see cref="SampleKey"/>.</summary>
    NoAccess,

    /// <summary>The pipeline anonymizes events or assigns them to channels.</summary>
    Pipeline,

    /// <summary>The pipeline or a command dropped lines of this source.</summary>
    Dropped,

    /// <summary>The response already has samples of <see cref="SourcePage.SampledSourcesMax"/> sources.</summary>
    TooMany,
}

/// <summary>A parser that had an error.</summary>
/// <param name="Parser">Its name.</param>
/// <param name="Lines">At how many lines.</param>
/// <param name="IsLeftOut">Whether it is left out at the moment for a sender that had too many.</param>
public sealed record FailedParser(string Parser, long Lines, bool IsLeftOut);
