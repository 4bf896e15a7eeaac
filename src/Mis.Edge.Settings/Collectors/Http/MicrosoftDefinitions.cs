using Massif.Configuration;

namespace Massif.Mis.Edge.Settings;

/// <summary>The Office 365 Management Activity API, and the logs of Entra ID in Microsoft Graph.</summary>
internal static class MicrosoftDefinitions
{
    private const string SignIns = "signIns";

    public static PollerOptions ReadActivity(string name, YamlMap entry)
    {
        var url = CollectorOptions.ReadUrl(entry, "url", required: false) ?? new("https://manage.office.com");
        var tenant = entry.Value("tenant_id", text => Guid.TryParseExact(text, "D", out _) ? text : null, "a GUID") ?? "";
        var root = $"{url.GetLeftPart(UriPartial.Path).TrimEnd('/')}/api/v1.0/{tenant}/activity/feed/subscriptions";
        string[] usual = ["Audit.AzureActiveDirectory", "Audit.Exchange", "Audit.SharePoint", "Audit.General"];
        var feeds = PollerOptions.ReadLogs(entry, usual, ["DLP.All"]).Select(log => ActivityFeed(root, log, tenant));
        return new PollerOptions(name, url, ReadCredentials(entry, url, tenant), [.. feeds]) { App = "m365" }.WithCommonKeys(entry);
    }

    public static PollerOptions ReadEntra(string name, YamlMap entry)
    {
        var url = CollectorOptions.ReadUrl(entry, "url", required: false) ?? new("https://graph.microsoft.com");
        var tenant = PollerOptions.ReadWord(entry, "tenant_id") ?? "";
        var feeds = PollerOptions.ReadLogs(entry, [SignIns, "directoryAudits"], []).Select(log => GraphFeed(url, log));
        return new PollerOptions(name, url, ReadCredentials(entry, url, tenant), [.. feeds]) { App = "entra" }.WithCommonKeys(entry);
    }

    private static FeedOptions ActivityFeed(string root, string log, string tenant)
    {
        var query = $"contentType={log}&PublisherIdentifier={tenant}";
        return new(log, $"{root}/content?{query}&startTime={FeedOptions.Since}&endTime={FeedOptions.Until}")
        {
            TimeFormat = RequestTimeFormat.IsoPlain,
            Ids = ["contentId"],
            Time = "contentCreated",
            Next = new(NextPageKind.Header, "NextPageUri"),
            LookBack = TimeSpan.FromHours(4),
            Retention = TimeSpan.FromDays(7),
            Content = new("contentUri", ["Id"], $"{root}/start?{query}", NotSubscribedCode: "AF20022", ExpiredCode: "AF20051"),
        };
    }

    private static FeedOptions GraphFeed(Uri url, string log)
    {
        var time = log == SignIns ? "createdDateTime" : "activityDateTime";
        var filter = $"{time}%20ge%20{FeedOptions.Since}%20and%20{time}%20le%20{FeedOptions.Until}";
        return new(log, $"{url.GetLeftPart(UriPartial.Path).TrimEnd('/')}/v1.0/auditLogs/{log}?$filter={filter}&$top=500")
        {
            Records = "value",
            Ids = ["id"],
            Time = time,
            Next = new(NextPageKind.Url, "@odata.nextLink"),
            LookBack = TimeSpan.FromHours(2),
            Retention = TimeSpan.FromDays(30),
        };
    }

    private static PollerCredentials ReadCredentials(YamlMap entry, Uri service, string tenant)
    {
        var authority = CollectorOptions.ReadUrl(entry, "login_url", required: false) ?? new("https://login.microsoftonline.com");
        var scope = $"{service.GetLeftPart(UriPartial.Authority)}/.default";
        var needsSecret = !entry.Has("identity");
        var kind = entry.EnumOrNull<AzureIdentityKind>("identity", optional: true);
        var client = PollerOptions.ReadWord(entry, "client_id", needsSecret);
        var secret = CollectorOptions.ReadPath(entry, "client_secret_file", needsSecret);
        if (needsSecret)
        {
            var endpoint = new Uri($"{authority.GetLeftPart(UriPartial.Path).TrimEnd('/')}/{tenant}/oauth2/v2.0/token");
            return new OAuthClient(endpoint, client ?? "", secret ?? "", scope, UsesBasic: false);
        }

        if (secret is not null) entry.Error("client_secret_file", "cannot be used together with identity");
        return new AzureIdentity(kind ?? default, authority, tenant, client, scope);
    }
}
