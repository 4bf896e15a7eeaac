using System.Text.Json;
using System.Text.RegularExpressions;
using Massif.Configuration;
using Massif.Events;
using Massif.Outputs.Destinations.Http;

namespace Massif.Outputs.Destinations.Elasticsearch;

/// <summary>The settings of an output to Elasticsearch or OpenSearch.</summary>
/// <param name="Http">Address, certificates and secrets.</param>
public sealed partial record ElasticsearchDestinationOptions(HttpSettings Http) : DestinationOptions
{
    private const string TimeField = "@timestamp"; // A data stream refuses documents without it.

    /// <summary>Gets the name of the data stream.</summary>
    public string DataStream { get; init; } = "logs-massif-default";

    /// <summary>Gets whether the index template is created if it is missing, and upgraded if it is outdated.</summary>
    public bool Template { get; init; } = true;

    /// <summary>Gets whether the gateway has the data stream roll over; null to follow <see cref="Template"/>.</summary>
    public bool? Rollover { get; init; }

    /// <summary>Gets the number of documents at which an index rolls over. Elastic advises at most 200 million for a shard.</summary>
    internal long IndexDocumentsMax { get; init; } = 200_000_000;

    /// <inheritdoc />
    public override string FormatDefault => "ecs";

    /// <inheritdoc />
    public override string Target => $"{Http.Target.TrimEnd('/')}/{DataStream}";

    /// <summary>Reads the settings.</summary>
    public static ElasticsearchDestinationOptions Read(YamlMap map)
    {
        var template = map.Flag("template", true);
        return new(HttpSettings.Read(map))
        {
            DataStream = map.Text(
                "data_stream", "logs-massif-default", StreamName(), "1 to 200 of a-z 0-9 . _ -, starting with a letter or digit"),
            Template = template,
            Rollover = map.Flag("rollover", template),
        };
    }

    /// <inheritdoc />
    public override IOutputFormat Wrap(IOutputFormat format)
    {
        if (EnvelopeFormat.HasMember(format, TimeField)) return format;
        return new EnvelopeFormat(format, EnvelopeFormat.IsJson(format) ? AddTime : AsMessage);
    }

    /// <inheritdoc />
    public override IDestination Create(DestinationContext context) => new ElasticsearchDestination(this, context);

    private static void AddTime(Utf8JsonWriter json, ReadOnlySpan<byte> record, long time, string host)
    {
        WriteTime(json, time);
        json.WriteRawValue(record[1..^1], skipInputValidation: true); // The members of the record follow as members of the new object.
        json.WriteEndObject();
    }

    private static void AsMessage(Utf8JsonWriter json, ReadOnlySpan<byte> record, long time, string host)
    {
        WriteTime(json, time);
        json.WritePropertyName("message");
        EnvelopeFormat.WriteText(json, record);
        json.WriteEndObject();
    }

    private static void WriteTime(Utf8JsonWriter json, long time)
    {
        Span<byte> text = stackalloc byte[Rfc3339.Length];
        Rfc3339.Format(time, text);
        json.WriteStartObject();
        json.WriteString(TimeField, text);
    }

    [GeneratedRegex(@"^[a-z0-9][a-z0-9._-]{0,199}\z")]
    private static partial Regex StreamName();
}
