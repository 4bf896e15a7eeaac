using System.Globalization;
using System.Text.RegularExpressions;

namespace Massif.Mis.Edge.Tests.Collectors;

/// <summary>Microsoft's sign-in service, the Management Activity API, and the audit logs of Graph.</summary>
internal sealed class MicrosoftMock : PeriodMock
{
    public const string Tenant = "11111111-2222-3333-4444-555555555555";

    private const string Feed = $"/api/v1.0/{Tenant}/activity/feed";

    private readonly Dictionary<string, (DateTimeOffset Created, string[] Records)> _blobs = [];

    public string Secret { get; set; } = "client~secret+1";

    public HashSet<string> Subscriptions { get; } = [];

    /// <summary>Gets or sets the error for a log without a subscription.</summary>
    public string NotSubscribedCode { get; set; } = "AF20022";

    /// <summary>Gets or sets the earliest start of a period that Graph accepts.</summary>
    public DateTimeOffset KeptFrom { get; set; }

    public string Keys => $"url: '{Url}', login_url: '{Url}', tenant_id: {Tenant}, client_id: app, client_secret_file: secret";

    public static string Login(string id, DateTimeOffset time, string operation = "UserLoginFailed") => $$"""
        {"CreationTime":"{{time.UtcDateTime:s}}","Id":"{{id}}","Operation":"{{operation}}","RecordType":15,
         "ResultStatus":"Success","Workload":"AzureActiveDirectory","ClientIP":"203.0.113.9","UserId":"alice@corp.example"}
        """;

    /// <summary>Publishes a blob with a failed sign-in for each ID.</summary>
    public void Publish(string blob, DateTimeOffset created, params string[] ids) =>
        PublishRecords(blob, created, ids.Select(id => Login(id, created)));

    public void PublishRecords(string blob, DateTimeOffset created, IEnumerable<string> records)
    {
        _blobs[blob] = (created, [.. records]);
        var item = $$"""{"contentId":"{{blob}}","contentUri":"{{Url}}{{Feed}}/audit/{{blob}}","contentCreated":"{{Iso(created)}}"}""";
        Store("Audit.General", created, item);
    }

    public void SignIn(string id, DateTimeOffset time, int code = 50126, string type = "interactiveUser") => Store(type, time, $$$"""
        {"id":"{{{id}}}","createdDateTime":"{{{Iso(time)}}}","userPrincipalName":"alice@corp.example","ipAddress":"203.0.113.9",
         "appDisplayName":"Office","conditionalAccessStatus":"notApplied","status":{"errorCode":{{{code}}} }}
        """);

    public void DeleteUser(string id, DateTimeOffset time) => Store("directoryAudits", time, $$$"""
        {"id":"{{{id}}}","activityDateTime":"{{{Iso(time)}}}","activityDisplayName":"Delete user",
         "initiatedBy":{"user":{"userPrincipalName":"bob@corp.example","ipAddress":"192.0.2.7"}},"result":"success"}
        """);

    /// <summary>Stores a detection that has changed just now.</summary>
    public void DetectRisk(string id, DateTimeOffset detected, string level) => Store("riskDetections", Now, $$"""
        {"id":"{{id}}","riskEventType":"leakedCredentials","riskLevel":"{{level}}","riskState":"atRisk","ipAddress":"203.0.113.9",
         "detectedDateTime":"{{Iso(detected)}}","lastUpdatedDateTime":"{{Iso(Now)}}","userPrincipalName":"alice@corp.example"}
        """);

    protected override MockResponse Respond(MockRequest request)
    {
        var (path, log) = (request.Url.AbsolutePath, request.Query["contentType"] ?? "");
        if (path == $"/{Tenant}/oauth2/v2.0/token") return SignInClient(request);
        if (request.Authorization != $"Bearer {AccessToken}") return Error(401, "InvalidAuthenticationToken");
        return (request.Method, path) switch
        {
            ("POST", $"{Feed}/subscriptions/start") => Subscriptions.Add(log) ? new(200, "{}") : Error(400, "AF20024"),
            ("GET", $"{Feed}/subscriptions/content") =>
                Subscriptions.Contains(log) ? ListContent(request, log) : Error(400, NotSubscribedCode),
            ("GET", "/beta/auditLogs/signIns" or "/v1.0/auditLogs/directoryAudits") => ListGraph(request, request.Url.Segments[^1]),
            ("GET", "/v1.0/identityProtection/riskDetections") when request.Query["$orderby"] is null =>
                ListGraph(request, "riskDetections"),
            _ when !_blobs.TryGetValue(request.Url.Segments[^1], out _) => Error(404, "AF20050"),
            _ when _blobs[request.Url.Segments[^1]].Created < Now.AddDays(-7) => Error(400, "AF20051"),
            _ => MockResponse.List(_blobs[request.Url.Segments[^1]].Records),
        };
    }

    private MockResponse SignInClient(MockRequest request)
    {
        var form = request.Form;
        var isValid = (form["grant_type"], form["client_id"], form["scope"]) == ("client_credentials", "app", $"{Url}/.default");
        return isValid && form["client_secret"] == Secret
            ? IssueToken()
            : new(401, $$"""{"error":"invalid_client","error_description":"AADSTS7000222: expired: {{request.Body}}"}""");
    }

    private MockResponse ListContent(MockRequest request, string log)
    {
        var (since, until) = (request.Query["startTime"], request.Query["endTime"]);
        if (since?.Length != 19 || ParseTime(until) - ParseTime(since) > TimeSpan.FromHours(24) || ParseTime(since) < Now.AddDays(-7))
            return Error(400, "AF20030");
        var (items, next) = Page(log, since, Iso(ParseTime(until).AddMilliseconds(-1)), request.Query["nextPage"], isNewestFirst: false);
        return MockResponse.List(items, next is null ? [] : [$"NextPageUri: {LinkWith(request, "nextPage", next)}"]);
    }

    private MockResponse ListGraph(MockRequest request, string log)
    {
        var field = log switch { "signIns" => "createdDateTime", "riskDetections" => "lastUpdatedDateTime", _ => "activityDateTime" };
        var pattern = $@"^{field} ge (\S+Z) and {field} le (\S+Z)(?: and signInEventTypes/any\(t: t eq '(\w+)'\))?$";
        var filter = Regex.Match(request.Query["$filter"] ?? "", pattern).Groups;
        if (ParseTime(filter[1].Value) < KeptFrom)
        {
            var minimum = KeptFrom.ToString("M/d/yyyy h:mm:ss tt", CultureInfo.InvariantCulture);
            return Error(400, "UnknownError", $"Out of range. (Parameter 'Minimum allowed time for {field} is {minimum}')");
        }

        if (log == "signIns") log = filter[3].Success ? filter[3].Value : "interactiveUser";
        var isNewestFirst = request.Query["$orderby"] != $"{field} asc";
        var (records, next) = Page(log, filter[1].Value, filter[2].Value, request.Query["$skiptoken"], isNewestFirst);
        var link = next is null ? "" : $"\"@odata.nextLink\":\"{LinkWith(request, "$skiptoken", next)}\",";
        return new(200, $$"""{"@odata.context":"{{Url}}/v1.0/$metadata",{{link}}"value":[{{string.Join(',', records)}}]}""");
    }
}
