using System.Globalization;

namespace Massif.Mis.Edge.Tests.Collectors;

/// <summary>A service that returns the records of a period in pages, and issues access tokens.</summary>
internal abstract class PeriodMock : MockService
{
    private readonly List<(string Log, DateTimeOffset Time, string Text)> _records = [];
    private int _tokenGeneration;

    public int PageSize { get; set; } = 2;

    public int IssuedTokens { get; private set; }

    protected string AccessToken => $"access-secret-{_tokenGeneration}";

    public void Store(string log, DateTimeOffset time, string text) => _records.Add((log, time, text));

    public void RevokeTokens() => _tokenGeneration++;

    protected static MockResponse Error(int status, string code, string text = "") =>
        new(status, $$$"""{"error":{"code":"{{{code}}}","message":"{{{text}}}"}}""");

    protected MockResponse IssueToken()
    {
        IssuedTokens++;
        return new(200, $$"""{"token_type":"Bearer","expires_in":3599,"access_token":"{{AccessToken}}"}""");
    }

    /// <summary>Returns a page, and the cursor of the next one; null if it is the last.</summary>
    protected (List<string> Records, int? Next) Page(string log, string? since, string? until, string? cursor, bool isNewestFirst)
    {
        var all = _records.Where(one => one.Log == log && one.Time >= ParseTime(since) && one.Time <= ParseTime(until))
            .OrderBy(one => isNewestFirst ? -one.Time.UtcTicks : one.Time.UtcTicks).ToList();
        var first = int.Parse(cursor ?? "0", CultureInfo.InvariantCulture);
        return ([.. all.Skip(first).Take(PageSize).Select(one => one.Text)], first + PageSize < all.Count ? first + PageSize : null);
    }

    protected static string LinkWith(MockRequest request, string parameter, int? cursor) =>
        $"{request.Url.AbsoluteUri.Split($"&{parameter}=")[0]}&{parameter}={cursor}";
}
