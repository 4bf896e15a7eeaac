using Massif.Client;
using Massif.Contracts;
using Massif.WebConsole.Tokens;
using Microsoft.AspNetCore.Http;

namespace Massif.WebConsole.Api;

/// <summary>A query. A POST also accepts these members as a form.</summary>
/// <param name="Query">A filter with optional stages. Without stages, the rows are events, newest first.</param>
/// <param name="Since">The start: <c>1h</c>, <c>now-1h</c>, an RFC 3339 time, or epoch seconds or milliseconds.</param>
/// <param name="Until">The end, in the same forms.</param>
/// <param name="Clock"><c>event</c> or <c>arrival</c>: which time of an event counts.</param>
/// <param name="Timezone">The zone of times without one, and of days.</param>
/// <param name="Limit">Return only the first 1 to 10,000 rows.</param>
/// <param name="Partial"><c>true</c> returns the available rows instead of an error.</param>
/// <param name="Domain">The domains to search, separated by commas. Default: all of the console's that know the token.</param>
internal sealed record QueryBody(
    string Query, string? Since = null, string? Until = null, string? Clock = null, string? Timezone = null, int? Limit = null,
    string? Partial = null, string? Domain = null);

/// <summary>The routes that search events.</summary>
internal static class QueryRoutes
{
    public static IEnumerable<ApiRoute> All =>
    [
        Of("query", HttpMethods.Get) with { Parameters = typeof(QueryBody) },
        Of("postQuery", HttpMethods.Post) with { Body = typeof(QueryBody) },
    ];

    private static ApiRoute Of(string id, string method) =>
        new(id, method, "/query", TokenScopes.EventsRead, "Search events") { Response = typeof(QueryResult), ServeAsync = RunAsync };

    private static async Task<object> RunAsync(ApiCall call)
    {
        var (request, access, _, cancel) = call;
        var parameters = await QueryParameters.ReadAsync(call.Http.Request, call.Settings[access.Names[0]].Time.GetUtcNow(), cancel);
        var named = access.ReadDomains(parameters.Domains);
        (string, string?)[] details =
        [
            ("since", $"{parameters.Since?.UtcDateTime:O}"), ("until", $"{parameters.Until?.UtcDateTime:O}"),
            ("clock", parameters.Clock == SearchClock.Arrival ? SearchApi.ArrivalClock : null),
        ];
        await access.RecordAsync(request, named, parameters.Query, details, cancel);
        return await access.RunAsync(request, named, reach => new QueryRun(reach, parameters).RunAsync(cancel), cancel);
    }
}
