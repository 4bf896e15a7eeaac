using Massif.Configuration;
using Massif.Outputs.Destinations.Http;

namespace Massif.Outputs.Notifications.Webhooks;

/// <summary>The settings of notifications to a program that takes JSON with POST.</summary>
/// <param name="Settings">What all kinds have.</param>
/// <param name="Http">Address, certificates and secrets.</param>
public sealed record WebhookOptions(NotificationSettings Settings, HttpSettings Http) : NotificationOptions(Settings)
{
    /// <inheritdoc />
    public override string Target => Http.Target;

    /// <summary>Reads the settings.</summary>
    public static WebhookOptions Read(YamlMap map) =>
        new(NotificationSettings.Read(map), HttpSettings.Read(map) with { Gzip = map.Flag("gzip", false) });

    /// <inheritdoc />
    internal override ITransport CreateTransport(DestinationContext context) => new WebhookTransport(Http, context.Time, context.Limit);
}
