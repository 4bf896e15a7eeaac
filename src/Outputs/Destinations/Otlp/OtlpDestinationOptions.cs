using System.Globalization;
using System.Text.Json;
using Massif.Configuration;
using Massif.Outputs.Destinations.Http;

namespace Massif.Outputs.Destinations.Otlp;

/// <summary>The settings of an output to a receiver of OpenTelemetry, for example its Collector.</summary>
/// <param name="Http">Address, certificates and secrets.</param>
public sealed record OtlpDestinationOptions(HttpSettings Http) : DestinationOptions
{
    /// <inheritdoc />
    public override string FormatDefault => "otel";

    /// <inheritdoc />
    public override string Target => $"{Http.Target.TrimEnd('/')}/{OtlpDestination.Path}";

    /// <summary>Reads the settings.</summary>
    public static OtlpDestinationOptions Read(YamlMap map) => new(HttpSettings.Read(map));

    /// <summary>
    /// Returns the format itself if its records are LogRecords. The record of another format becomes the body of a LogRecord. Without
    /// this, a receiver would take it and keep nothing, because it must ignore members with unknown names.
    /// </summary>
    public override IOutputFormat Wrap(IOutputFormat format) =>
        EnvelopeFormat.HasMember(format, "timeUnixNano") ? format : new EnvelopeFormat(format, AsBody);

    /// <inheritdoc />
    public override IDestination Create(DestinationContext context) => new OtlpDestination(this, context.Time, context.Limit);

    private static void AsBody(Utf8JsonWriter json, ReadOnlySpan<byte> record, long time, string host)
    {
        json.WriteStartObject();
        json.WriteString("timeUnixNano", Math.Max(0, time).ToString(CultureInfo.InvariantCulture)); // fixed64 is a text in JSON.
        json.WriteStartObject("body");
        json.WritePropertyName("stringValue");
        EnvelopeFormat.WriteText(json, record);
        json.WriteEndObject();
        json.WriteEndObject();
    }
}
