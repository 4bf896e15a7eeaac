using Massif.Configuration;
using Massif.Outputs.Destinations.Http;

namespace Massif.Outputs.Destinations.Webhook;

/// <summary>The form of the body that a webhook gets.</summary>
public enum WebhookBody : byte
{
    /// <summary>One JSON array.</summary>
    Array,

    /// <summary>One record a line.</summary>
    Lines,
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

    /// <summary>Reads the settings.</summary>
    public static WebhookDestinationOptions Read(YamlMap map)
    {
        ArgumentNullException.ThrowIfNull(map);
        return new(HttpSettings.Read(map)) { Body = map.Enum<WebhookBody>("body", WebhookBody.Array) };
    }

    /// <summary>Returns a format that can stand in the body: in an array, text becomes a JSON string.</summary>
    public override IOutputFormat Wrap(IOutputFormat format)
    {
        ArgumentNullException.ThrowIfNull(format);
        return Body == WebhookBody.Lines || EnvelopeFormat.IsJson(format)
            ? format
            : new EnvelopeFormat(format, static (json, record, _, _) => EnvelopeFormat.WriteText(json, record));
    }

    /// <inheritdoc />
    public override IDestination Create(DestinationContext context)
    {
        ArgumentNullException.ThrowIfNull(context);
        return new WebhookDestination(this, context.Time);
    }
}
