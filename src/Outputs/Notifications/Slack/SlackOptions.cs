using Massif.Configuration;
using Massif.Outputs.Destinations.Http;

namespace Massif.Outputs.Notifications.Slack;

/// <summary>The settings of notifications to Slack, or to another chat that takes the same messages, such as Mattermost.</summary>
/// <param name="Settings">What all kinds have.</param>
/// <param name="UrlFile">The file with the address of the incoming webhook. Whoever knows the address can write there.</param>
public sealed record SlackOptions(NotificationSettings Settings, string UrlFile) : NotificationOptions(Settings)
{
    /// <summary>Gets the file with the authorities that sign the certificate of the server; null for those of the system.</summary>
    public string? CaFile { get; init; }

    /// <inheritdoc />
    public override string Target => $"the URL in {UrlFile}";

    /// <summary>Reads the settings.</summary>
    public static SlackOptions Read(YamlMap map)
    {
        var file = SecretUrl.FileOf(map);
        return new(NotificationSettings.Read(map), file) { CaFile = HttpSettings.FileOf(map, "ca_file") };
    }

    /// <inheritdoc />
    internal override ITransport CreateTransport(DestinationContext context) => new SlackTransport(this, context.Time, context.Limit);
}
