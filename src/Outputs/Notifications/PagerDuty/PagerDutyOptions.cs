using Massif.Configuration;
using Massif.Outputs.Destinations.Http;

namespace Massif.Outputs.Notifications.PagerDuty;

/// <summary>The settings of alerts in PagerDuty.</summary>
/// <param name="Settings">What all notifications have.</param>
/// <param name="Http">The endpoint of the Events API v2.</param>
/// <param name="RoutingKeyFile">The file with the integration key.</param>
internal sealed record PagerDutyOptions(NotificationSettings Settings, HttpSettings Http, string RoutingKeyFile) : DestinationOptions
{
    private enum Region : byte
    {
        Us,
        Eu,
    }

    public override string FormatDefault => "ecs";

    public override string Target => Http.Target;

    public static PagerDutyOptions Read(YamlMap map)
    {
        map.Refuse("routing_key", "is a secret: save it in a file on the gateway and set routing_key_file");
        var file = HttpSettings.FileOf(map, "routing_key_file");
        if (!map.Has("routing_key_file") && !map.Has("routing_key")) map.Error("routing_key_file", "is missing");
        return new(NotificationSettings.Read(map), ReadEndpoint(map) with { Gzip = false }, file ?? "");
    }

    public override IOutputFormat Wrap(IOutputFormat format) => new NotificationOptions.AlarmFormat();

    public override IDestination Create(DestinationContext context) =>
        new PagerDutyDestination(this with { Settings = Settings.In(context.Tenant) }, context);

    private static HttpSettings ReadEndpoint(YamlMap map)
    {
        if (!map.Has("url"))
        {
            var host = map.Enum<Region>("region", Region.Us) == Region.Eu ? "events.eu.pagerduty.com" : "events.pagerduty.com";
            return new(new($"https://{host}/v2/enqueue")) { CaFile = HttpSettings.FileOf(map, "ca_file") };
        }

        map.Refuse("region", "cannot be used together with url");
        var http = HttpSettings.Read(map);
        if (http.Url.Scheme != Uri.UriSchemeHttps && !http.Url.IsLoopback)
            map.Error("url", "would send the routing key without encryption", "https, or a loopback address");
        return http;
    }
}
