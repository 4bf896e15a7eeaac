using Massif.Configuration;

namespace Massif.Mis.Edge.Settings;

/// <summary>The System Log of Okta. A request without an end returns records in the order of their storage, behind a cursor.</summary>
internal static class OktaDefinition
{
    private const string LogPath = "/api/v1/logs";

    private static readonly string[] OwnParameters = ["since", "until", "after", "limit", "sortOrder"];

    public static PollerOptions Read(string name, YamlMap entry)
    {
        var url = CollectorOptions.ReadUrl(entry, "url") ?? PollerOptions.NoUrl;
        var address = url.GetLeftPart(UriPartial.Path).TrimEnd('/');
        if (!address.EndsWith(LogPath, StringComparison.Ordinal)) address += LogPath;
        var given = url.Query.TrimStart('?').Split('&', StringSplitOptions.RemoveEmptyEntries);
        if (given.Select(pair => pair.Split('=')[0]).FirstOrDefault(OwnParameters.Contains) is { } taken)
            entry.Error("url", $"has the parameter {taken}, which the collector sets");
        var query = string.Join('&', [$"since={FeedOptions.Since}", "sortOrder=ASCENDING", "limit=1000", .. given]);
        var feed = new FeedOptions("system", $"{address}?{query}")
        {
            Ids = ["uuid"],
            Time = "published",
            HasCursor = true,
            Retention = TimeSpan.FromDays(90),
        };
        var token = new FixedToken(CollectorOptions.ReadPath(entry, "token_file") ?? "", "SSWS");
        return new PollerOptions(name, url, token, [feed]) { App = "okta" }.WithCommonKeys(entry);
    }
}
