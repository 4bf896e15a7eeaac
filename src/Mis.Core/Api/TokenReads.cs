using Massif.Contracts;
using Massif.Replicated;
using Microsoft.AspNetCore.Http;
using static Massif.Contracts.TokenScopes;

namespace Massif.Mis.Core.Api;

/// <summary>Decides what a console may read for a token. A route that is not listed is denied.</summary>
internal static class TokenReads
{
    // By the beginning of the path, of which the first that fits counts. Any one of the scopes suffices, and none means every token.
    private static readonly (string Path, string[] Scopes)[] Routes =
    [
        ("/v1/status", []), ("/v1/features", []), ("/v1/decisions", []), ("/v1/domain", []), ("/v1/tenant/domain", []),
        ("/v1/tokens/requests", []), ("/v1/intel", []),
        ("/v1/search", [EventsRead]), ("/v1/archive", [EventsRead]), ("/v1/batches", [EventsRead]), ("/v1/feed", [EventsRead]),
        ("/v1/events", [EventsRead, AlarmsWrite]), // An event that is attached must exist.
        ("/v1/alarm", [AlarmsRead]), ("/v1/casework", [AlarmsRead]), ("/v1/rules", [AlarmsRead]), ("/v1/disabled-rules", [AlarmsRead]),
        ("/v1/evidence", [AlarmsRead]), ("/v1/ledger", [AlarmsRead]), ("/v1/signing", [AlarmsRead]),
        ("/v1/people", [AlarmsWrite]), // So must an assignee.
        ("/v1/commands", [BlocksPropose, AlarmsRead]), // An incident shows its blocks, and its risk depends on the assets.
        ("/v1/assets", [ListsRead, AlarmsRead]), ("/v1/tables", [ListsRead]),
    ];

    /// <summary>Returns why a token may not make a request; null if it may.</summary>
    public static string? Check(ReplicatedState state, QueryToken token, ApiEndpoint endpoint, IQueryCollection query)
    {
        var (path, scopes) = Array.Find(Routes, route => endpoint.Path.StartsWith(route.Path, StringComparison.Ordinal));
        if (path is null) return "no scope allows a token to read this";
        var revision = query["revision"].ToString();
        if (endpoint == FeedApi.Page && query["what"].ToString() is not ("" or "events"))
            scopes = [AlarmsRead];
        else if (endpoint == IntelApi.Entries && state.Intel.Table.All.FirstOrDefault(one => one.Info.Revision == revision) is { } list)
            scopes = [$"{ListsRead}:{list.Info.Name}"];
        else if (endpoint == IntelApi.Entries || endpoint == IntelApi.Lookup)
            scopes = [ListsRead];
        if (scopes is [] || Array.Exists(scopes, token.Has)) return null;
        return scopes[0] == ListsRead && token.GrantedScopes() is [EventsRead] ? TokenApi.ReadsOnlyEvents : token.Lacks(scopes[0]);
    }
}
