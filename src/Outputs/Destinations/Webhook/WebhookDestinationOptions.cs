using Massif.Configuration;
using Massif.Outputs.Destinations.Http;
using Massif.Outputs.Formats.Idmef;

namespace Massif.Outputs.Destinations.Webhook;

/// <summary>The form of the body that a webhook gets.</summary>
public enum WebhookBody : byte
{
    /// <summary>One JSON array.</summary>
    Array,

    /// <summary>One record a line.</summary>
    Lines,

    /// <summary>One record per request.</summary>
    Record,
}

/// <summary>The settings of an output to a program that takes records with POST.</summary>
/// <param name="Http">Address, certificates and secrets.</param>
public sealed record WebhookDestinationOptions(HttpSettings Http) : DestinationOptions
{
    /// <summary>Gets the form of the body.</summary>
    public WebhookBody Body { get; init; }

    /// <inheritdoc />
    public override string FormatDefault => "ecs";

    /// <inheritdoc />
    public override string Target => Http.Target;

    /// <summary>Gets the media type of a single record.</summary>
    internal string MediaType { get; private init; } = "application/json";

    /// <summary>Reads the settings.</summary>
    public static WebhookDestinationOptions Read(YamlMap map) =>
        new(HttpSettings.Read(map)) { Body = map.Enum<WebhookBody>("body", WebhookBody.Array) };

    /// <summary>Returns a format that can stand in the body: in an array, text becomes a JSON string.</summary>
    public override IOutputFormat Wrap(IOutputFormat format)
    {
        return Body != WebhookBody.Array || EnvelopeFormat.IsJson(format)
            ? format
            : new EnvelopeFormat(format, static (json, record, _, _) => EnvelopeFormat.WriteText(json, record));
    }

    /// <inheritdoc />
    public override IDestination Create(DestinationContext context) => new WebhookDestination(this, context.Time, context.Limit);

    /// <summary>Applies the defaults of a format: IDMEF receivers expect one uncompressed message per request.</summary>
    internal WebhookDestinationOptions For(IOutputFormat format, YamlMap map) => this with
    {
        MediaType = format.MediaType,
        Body = format is IdmefFormat && !map.Has("body") ? WebhookBody.Record : Body,
        Http = format is IdmefFormat && !map.Has("gzip") ? Http with { Gzip = false } : Http,
    };
}
