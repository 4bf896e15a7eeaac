using Massif.Configuration;
using Massif.Outputs.Destinations.Http;

namespace Massif.Outputs.Notifications.Teams;

/// <summary>The settings of notifications to Microsoft Teams.</summary>
/// <param name="Settings">What all kinds have.</param>
/// <param name="UrlFile">The file with the URL of the workflow, which contains its signature.</param>
/// <param name="CaFile">The file with the authorities that sign the server's certificate; null for those of the system.</param>
internal sealed record TeamsOptions(NotificationSettings Settings, string UrlFile, string? CaFile) : NotificationOptions(Settings)
{
    public override string Target => $"the workflow in {UrlFile}";

    public static TeamsOptions Read(YamlMap map) =>
        new(NotificationSettings.Read(map), SecretUrl.FileOf(map), HttpSettings.FileOf(map, "ca_file"));

    internal override ITransport CreateTransport(DestinationContext context) => new TeamsTransport(this, context);
}
