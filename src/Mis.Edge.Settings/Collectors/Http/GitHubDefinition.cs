using Massif.Configuration;

namespace Massif.Mis.Edge.Settings;

/// <summary>The audit log of a GitHub organization or enterprise.</summary>
internal static class GitHubDefinition
{
    private const string Git = "git";
    private const int RequestsPerHour = 1_700; // GitHub allows 1,750.

    public static PollerOptions Read(string name, YamlMap entry)
    {
        var url = CollectorOptions.ReadUrl(entry, "url", required: false) ?? new("https://api.github.com");
        var enterprise = PollerOptions.ReadWord(entry, "enterprise", required: false);
        var organization = PollerOptions.ReadWord(entry, "organization", required: !entry.Has("enterprise"));
        if (enterprise is not null && organization is not null) entry.Error("organization", "cannot be used together with enterprise");
        var owner = enterprise is null ? $"orgs/{organization}" : $"enterprises/{enterprise}";
        var address = $"{url.GetLeftPart(UriPartial.Path).TrimEnd('/')}/{owner}/audit-log";
        var feeds = PollerOptions.ReadLogs(entry, ["web", Git], []).Select(log => Feed(address, log));
        var token = new FixedToken(CollectorOptions.ReadPath(entry, "token_file") ?? "", "Bearer");
        var options = new PollerOptions(name, url, token, [.. feeds])
        {
            App = "github",
            Headers = new Dictionary<string, string> { ["Accept"] = "application/vnd.github+json" },
            RequestsPerHour = RequestsPerHour,
        };
        return options.WithCommonKeys(entry);
    }

    private static FeedOptions Feed(string address, string log) =>
        new(log, $"{address}?phrase=created%3A{FeedOptions.Since}..{FeedOptions.Until}&include={log}&order=asc&per_page=100")
        {
            TimeFormat = RequestTimeFormat.IsoOffset,
            Ids = ["_document_id"],
            Time = "@timestamp",
            Retention = TimeSpan.FromDays(log == Git ? 7 : 180),
        };
}
