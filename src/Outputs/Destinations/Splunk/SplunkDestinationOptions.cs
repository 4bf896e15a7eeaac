using System.Text.Json;
using Massif.Configuration;
using Massif.Outputs.Destinations.Http;

namespace Massif.Outputs.Destinations.Splunk;

/// <summary>The settings of an output to the HTTP Event Collector of Splunk.</summary>
/// <param name="Http">Address, certificates and secrets.</param>
public sealed record SplunkDestinationOptions(HttpSettings Http) : DestinationOptions
{
    /// <summary>Gets whether a block counts as written only when the indexer has confirmed it.</summary>
    public bool Acknowledge { get; init; } = true;

    /// <summary>Gets how long the indexer may take to confirm a block. Splunk itself advises 5 minutes.</summary>
    public TimeSpan AcknowledgeTimeout { get; init; } = TimeSpan.FromMinutes(5);

    /// <summary>Gets the index; null for that of the token.</summary>
    public string? Index { get; init; }

    /// <summary>Gets the source.</summary>
    public string Source { get; init; } = "massif";

    /// <summary>Gets the source type.</summary>
    public string SourceType { get; init; } = "_json";

    /// <summary>Gets the host of all records; null for the host of each event.</summary>
    public string? Host { get; init; }

    /// <inheritdoc />
    public override string FormatDefault => "ecs";

    /// <inheritdoc />
    public override string Target => Http.Target;

    /// <summary>Reads the settings.</summary>
    public static SplunkDestinationOptions Read(YamlMap map)
    {
        var minutes = TimeSpan.FromMinutes(1);
        var options = new SplunkDestinationOptions(HttpSettings.Read(map))
        {
            Acknowledge = map.Flag("acknowledge", true),
            AcknowledgeTimeout = map.Duration("acknowledge_timeout", minutes / 6, 30 * minutes, 5 * minutes),
            Index = Word(map, "index"),
            Source = Word(map, "source") ?? "massif",
            SourceType = Word(map, "sourcetype") ?? "_json",
            Host = Word(map, "host"),
        };
        if (options.Http.TokenFile is null && options.Http.PasswordFile is null) map.Error("token_file", "is missing");
        return options;
    }

    /// <summary>Returns a format that writes the members <c>host</c> and <c>event</c>. The destination writes the others.</summary>
    public override IOutputFormat Wrap(IOutputFormat format)
    {
        var isJson = EnvelopeFormat.IsJson(format);
        return new EnvelopeFormat(format, (json, record, _, host) => WriteMembers(json, record, Host ?? host, isJson));
    }

    /// <inheritdoc />
    public override IDestination Create(DestinationContext context) => new SplunkDestination(this, context.Time, context.Limit);

    private static void WriteMembers(Utf8JsonWriter json, ReadOnlySpan<byte> record, string host, bool isJson)
    {
        if (host.Length > 0) json.WriteString("host", host); // Without it, Splunk takes the address of the gateway.
        json.WritePropertyName("event");
        if (isJson) json.WriteRawValue(record, skipInputValidation: true);
        else EnvelopeFormat.WriteText(json, record);
    }

    private static string? Word(YamlMap map, string key) =>
        map.Value(key, text => text.Length is > 0 and <= 200 ? text : null, "1 to 200 characters", required: false);
}
