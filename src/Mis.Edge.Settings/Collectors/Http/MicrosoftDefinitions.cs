using Massif.Configuration;

namespace Massif.Mis.Edge.Settings;

/// <summary>The Office 365 Management Activity API, and the logs of Entra ID in Microsoft Graph.</summary>
internal static class MicrosoftDefinitions
{
    private const string SignIns = "signIns";
    private const string DirectoryActivity = "Audit.AzureActiveDirectory";
    private const string Audits = "directoryAudits";
    private const string Risks = "riskDetections";

    // The logs of sign-ins, with their values of signInEventTypes.
    private static readonly Dictionary<string, string> SignInTypes = new()
    {
        [SignIns] = "interactiveUser",
        ["nonInteractiveSignIns"] = "nonInteractiveUser",
        ["servicePrincipalSignIns"] = "servicePrincipal",
        ["managedIdentitySignIns"] = "managedIdentity",
    };

    public static PollerOptions ReadActivity(string name, YamlMap entry)
    {
        var url = CollectorOptions.ReadUrl(entry, "url", required: false) ?? new("https://manage.office.com");
        var tenant = entry.Value("tenant_id", text => Guid.TryParseExact(text, "D", out _) ? text : null, "a GUID") ?? "";
        var root = $"{url.GetLeftPart(UriPartial.Path).TrimEnd('/')}/api/v1.0/{tenant}/activity/feed/subscriptions";
        string[] usual = [DirectoryActivity, "Audit.Exchange", "Audit.SharePoint", "Audit.General"];
        var feeds = PollerOptions.ReadLogs(entry, usual, ["DLP.All"]).Select(log => ActivityFeed(root, log, tenant));
        return new PollerOptions(name, url, ReadCredentials(entry, url, tenant), [.. feeds]) { App = "m365" }.WithCommonKeys(entry);
    }

    public static PollerOptions ReadEntra(string name, YamlMap entry)
    {
        var url = CollectorOptions.ReadUrl(entry, "url", required: false) ?? new("https://graph.microsoft.com");
        var tenant = PollerOptions.ReadWord(entry, "tenant_id") ?? "";
        var root = url.GetLeftPart(UriPartial.Path).TrimEnd('/');
        var logs = PollerOptions.ReadLogs(entry, [SignIns, Audits, Risks], [.. SignInTypes.Keys.Except([SignIns])]);
        var feeds = logs.Select(log => log switch
        {
            Audits => GraphFeed(log, $"{root}/v1.0/auditLogs/{Audits}", "activityDateTime"),
            Risks => RiskFeed(root) with { IsOptional = !entry.Has("logs"), HasOwnQuota = true },
            _ => SignInFeed(root, log),
        });
        return new PollerOptions(name, url, ReadCredentials(entry, url, tenant), [.. feeds]) { App = "entra" }.WithCommonKeys(entry);
    }

    /// <inheritdoc cref="PollerOptions.DescribeOverlap" />
    public static string? DescribeOverlap(PollerOptions one, PollerOptions other)
    {
        var (activity, entra) = one.Type == "m365" ? (one, other) : (other, one);
        if (!Reads(activity, "m365", DirectoryActivity) || !Reads(entra, "entra", SignIns) || one.Tenant != other.Tenant) return null;
        return $"{activity.Name} and {entra.Name} both collect sign-ins, which rules count twice if they are of one directory. "
            + $"Leave {DirectoryActivity} out of the logs of {activity.Name}.";
    }

    private static bool Reads(PollerOptions options, string type, string log) =>
        options.Type == type && options.Feeds.Any(feed => feed.Name == log);

    private static FeedOptions ActivityFeed(string root, string log, string tenant)
    {
        var query = $"contentType={log}&PublisherIdentifier={tenant}";
        return new(log, $"{root}/content?{query}&startTime={FeedOptions.Since}&endTime={FeedOptions.Until}")
        {
            TimeFormat = RequestTimeFormat.IsoPlain,
            Ids = ["contentId"],
            Time = "contentCreated",
            SortBy = "CreationTime",
            Next = new(NextPageKind.Header, "NextPageUri"),
            LookBack = TimeSpan.FromHours(4),
            Retention = TimeSpan.FromDays(7),
            Content = new(
                "contentUri",
                ["Id"],
                $"{root}/start?{query}",
                NotSubscribedCodes: ["AF20022", "AF20023"],
                ExpiredCode: "AF20051",
                MissingCode: "AF20050"),
        };
    }

    /// <summary>Version 1.0 has only interactive sign-ins, and lacks their protocol, user agent and authentication requirement.</summary>
    private static FeedOptions SignInFeed(string root, string log)
    {
        var condition = $" and signInEventTypes/any(t: t eq '{SignInTypes[log]}')";
        var feed = GraphFeed(log, $"{root}/beta/auditLogs/signIns", "createdDateTime", condition);
        return feed with { Ids = ["id", "status.errorCode"] }; // The status of a sign-in changes until its last step.
    }

    /// <summary>A detection can be made, or rated anew, days after the sign-in. So it is found by its last change.</summary>
    private static FeedOptions RiskFeed(string root)
    {
        const string Changed = "lastUpdatedDateTime";
        return GraphFeed(Risks, $"{root}/v1.0/identityProtection/{Risks}", Changed, canSort: false) with
        {
            Ids = ["id", "riskLevel", "riskState"],
            Needs = "the application permission IdentityRiskEvent.Read.All and an Entra ID P1 or P2 license",
        };
    }

    private static FeedOptions GraphFeed(string log, string address, string time, string condition = "", bool canSort = true)
    {
        var order = canSort ? $"&$orderby={time} asc" : "";
        var query = $"$filter={time} ge {FeedOptions.Since} and {time} le {FeedOptions.Until}{condition}{order}&$top=500";
        return new(log, $"{address}?{query.Replace(" ", "%20", StringComparison.Ordinal)}")
        {
            Records = "value",
            Ids = ["id"],
            Time = time,
            SortBy = canSort ? "" : time,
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
