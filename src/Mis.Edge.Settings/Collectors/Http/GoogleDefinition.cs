using Massif.Configuration;

namespace Massif.Mis.Edge.Settings;

/// <summary>The activities of Google Workspace in the Reports API. They come newest first, and some appear hours late.</summary>
internal static class GoogleDefinition
{
    public const string Scope = "https://www.googleapis.com/auth/admin.reports.audit.readonly";

    public static PollerOptions Read(string name, YamlMap entry)
    {
        var url = CollectorOptions.ReadUrl(entry, "url", required: false) ?? new("https://admin.googleapis.com");
        var account = ReadAddress(entry, "service_account", required: false);
        var key = CollectorOptions.ReadPath(entry, "key_file", required: !entry.Has("service_account"));
        if (account is not null && key is not null) entry.Error("key_file", "cannot be used together with service_account");
        var credentials = new GoogleDelegation(ReadAddress(entry, "admin", required: true) ?? "", Scope, key, account);
        string[] usual = ["login", "admin", "token", "user_accounts", "saml", "groups_enterprise", "drive", "rules"];
        var feeds = PollerOptions.ReadLogs(entry, usual, others: null).Select(log => Feed(url, log));
        return new PollerOptions(name, url, credentials, [.. feeds]) { App = "google" }.WithCommonKeys(entry);
    }

    private static string? ReadAddress(YamlMap entry, string key, bool required) =>
        entry.Value(key, text => text.Split('@') is [not "", not ""] ? text : null, "an email address", required);

    private static FeedOptions Feed(Uri url, string log)
    {
        var address = $"{url.GetLeftPart(UriPartial.Path).TrimEnd('/')}/admin/reports/v1/activity/users/all/applications/{log}";
        return new(log, $"{address}?startTime={FeedOptions.Since}&endTime={FeedOptions.Until}&maxResults=1000")
        {
            Records = "items",
            MayOmitRecords = true,
            Ids = ["id.time", "id.uniqueQualifier", "events"],
            Time = "id.time",
            SortBy = "id.time",
            SplitAt = "events",
            Next = new(NextPageKind.Token, "nextPageToken", "pageToken"),
            LookBack = TimeSpan.FromHours(log is "login" or "admin" ? 12 : 4),
            Retention = TimeSpan.FromDays(180),
        };
    }
}
