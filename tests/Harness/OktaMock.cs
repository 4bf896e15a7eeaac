using System.Globalization;

namespace Massif.Tests.Support;

/// <summary>
/// The polling requests of Okta's System Log: records come in the order of their storage, and every page has a next link.
/// </summary>
public sealed class OktaMock : MockService
{
    private readonly List<(DateTimeOffset Stored, string Text)> _records = [];
    private int _cursorGeneration;

    public string Token { get; set; } = "00first-okta-secret";

    public int PageSize { get; set; } = 2;

    /// <summary>Returns a failed sign-in.</summary>
    public static string Login(string id, DateTimeOffset published) =>
        $$"""{"uuid":"{{id}}","published":"{{Iso(published)}}","eventType":"user.session.start","outcome":{"result":"FAILURE"},"""
        + """ "actor":{"id":"00u1","alternateId":"alice@corp.example"},"client":{"ipAddress":"203.0.113.9"}}""";

    /// <summary>Stores a failed sign-in of this moment for each ID.</summary>
    public void Add(params string[] ids) => Array.ForEach(ids, id => Store(Login(id, Now)));

    public void Store(string record)
    {
        lock (_records) _records.Add((Now, record));
    }

    public void ExpireCursors() => _cursorGeneration++;

    protected override MockResponse Respond(MockRequest request)
    {
        if (request.Url.AbsolutePath != "/api/v1/logs") return Error(404, "E0000007", "Not found");
        if (request.Authorization != $"SSWS {Token}") return Error(401, "E0000011", $"Invalid token provided: {request.Authorization}");
        var (query, after) = (request.Query, request.Query["after"]?.Split('_'));
        if (query["until"] is not null || query["sortOrder"] == "DESCENDING" || after is null == query["since"] is null)
            return Error(400, "E0000001", "Not a polling request");
        if (after is not null && after[0] != $"{_cursorGeneration}") return Error(400, "E0000001", "Invalid cursor");
        if (after is null && ParseTime(query["since"]) < Now.AddDays(-180)) return Error(400, "E0000053", "since is over 180 days prior");
        lock (_records)
        {
            var first = after is null
                ? _records.Count(record => record.Stored < ParseTime(query["since"]))
                : int.Parse(after[1], CultureInfo.InvariantCulture);
            first = Math.Max(first, _records.Count(record => record.Stored < Now.AddDays(-90)));
            var page = _records.Skip(first).Take(PageSize).Select(record => record.Text).ToList();
            var next = $"{Url}/api/v1/logs?limit=1000&after={_cursorGeneration}_{first + page.Count}";
            return MockResponse.List(page, $"Link: <{request.Url.AbsoluteUri}>; rel=\"self\"", $"Link: <{next}>; rel=\"next\"");
        }
    }

    private static MockResponse Error(int status, string code, string text) =>
        new(status, $$"""{"errorCode":"{{code}}","errorSummary":"{{text}}"}""");
}
