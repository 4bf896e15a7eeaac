using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Text;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Microsoft.AspNetCore.Http;

namespace Massif.Mis.Core.Api;

/// <summary>Records the requests of a core's API: reads of event data individually, and everything else as counts.</summary>
internal sealed class ReadAudit(AuditQueue queue, IReadOnlyList<ApiEndpoint> polls, TimeProvider clock)
{
    private const int MaxSearches = 1_024;
    private const string Cores = "the cores"; // They poll each other all the time, so their counts are combined.

    // What a core reads from the others to repair its copies.
    private static readonly ApiEndpoint[] Replication =
        [SearchApi.Copy, EvidenceApi.Piece, LedgerApi.Bodies, ColdApi.Keys, TenantKeyApi.Get];

    // With these, a search that counts reveals no value of any field.
    private static readonly string[] CountParameters =
        ["first", "last", "channels", "since", "until", "result", "step", "order", "limit", "slice", "search_id", "clock"];

    private readonly ConcurrentDictionary<string, string> _lastPage = new(StringComparer.Ordinal); // By client.
    private readonly ConcurrentDictionary<string, long> _searches = new(StringComparer.Ordinal); // When each was recorded.

    /// <summary>Records a request that was only counted, because its response turns out to contain events.</summary>
    public static void OnEventData(HttpContext context)
    {
        if (context.Items.Remove(typeof(ReadAudit), out var record)) ((Action)record!)();
    }

    /// <summary>Records a request before it is answered.</summary>
    /// <param name="context">The request.</param>
    /// <param name="endpoint">Its route.</param>
    /// <param name="textOf">Returns a parameter.</param>
    /// <param name="scope">What it may read; null if it failed the read limits, or the user whom it names does not exist.</param>
    public void Record(HttpContext context, ApiEndpoint endpoint, Func<string, string?> textOf, ReadScope? scope)
    {
        var isAllowed = scope is not null;
        var tenant = scope is { Tenant.IsDefault: false } ? scope.Tenant.Name : null;
        var route = tenant is null ? endpoint.Path : $"{endpoint.Path} @{tenant}";
        var isSearch = endpoint == SearchApi.Search || endpoint == SearchApi.Merge;
        // Decisions have entries of their own, and a claim must not cause the next one.
        if (endpoint.Body is not null && !isSearch && endpoint != AuditReportApi.Report) return;
        var (client, user) = (ApiClients.Of(context), (string?)context.Request.Headers[ApiEndpoint.UserHeader]);
        var actor = new AuditActor(client.IsCore ? Cores : client.Name, isAllowed ? user : null);
        var isPoll = polls.Contains(endpoint) || (client.IsCore && Replication.Contains(endpoint)) || IsCount(endpoint, textOf);
        if (isPoll && client.IsWarden && isAllowed) return; // Wardens poll all the time, and see no events.
        if (endpoint == ReportApi.Due && client.Gateway is not null && isAllowed) return; // So do gateways.
        // Followers repeat these while they wait. A record for each read of the ledger would also make them read it again.
        var isWaiting = isAllowed && (endpoint == LedgerApi.Bodies
            || (endpoint == FeedApi.Page
                && (textOf("limit") == "0" || IsRepeat(client.Name, $"{tenant} {user} {context.Request.QueryString}"))));
        if (isPoll || isWaiting) queue.Poll(actor, isAllowed ? route : $"denied {endpoint.Path}");
        else if (isAllowed && isSearch && textOf("search_id") is not null) RecordSlice(actor, route, textOf, AddRecord);
        else AddRecord();
        if (isWaiting && !isPoll) context.Items[typeof(ReadAudit)] = (Action)AddRecord;

        void AddRecord() => Add(context, endpoint, textOf, actor, (user, tenant), isAllowed);
    }

    /// <summary>Records the first slice of a search, and counts the others. None reads beyond the recorded query and positions.</summary>
    private void RecordSlice(AuditActor actor, string route, Func<string, string?> textOf, Action record)
    {
        var texts = ApiParameter.Of(SearchApi.Search.RequestType).Where(one => one.Name is not ("slice" or "pass" or "within"))
            .Select(one => textOf(one.Name))
            .Concat([route, actor.Client, actor.User, textOf("slice") is null or SearchApi.WholeSlice ? null : "sliced"])
            .Select(text => FormattableString.Invariant($"{text?.Length}:{text}"));
        var key = Convert.ToBase64String(SHA256.HashData(Encoding.UTF8.GetBytes(string.Concat(texts))));
        if (_searches.TryGetValue(key, out var recorded) && clock.GetElapsedTime(recorded) < AuditQueue.PollWindow)
        {
            queue.Poll(actor, route);
            return;
        }

        var omitted = queue.Omitted;
        record();
        if (_searches.Count >= MaxSearches) _searches.Clear(); // That only repeats records.
        if (queue.Omitted == omitted) _searches[key] = clock.GetTimestamp();
    }

    private void Add(
        HttpContext context, ApiEndpoint endpoint, Func<string, string?> textOf, AuditActor actor,
        (string? User, string? Tenant) reader, bool isAllowed)
    {
        var user = reader.User;
        var details = new Dictionary<string, string> { ["route"] = endpoint.Path };
        foreach (var parameter in ApiParameter.Of(endpoint.RequestType))
            if (textOf(parameter.Name) is { } text) details[parameter.Name] = text;
        if (textOf("purpose") == ErasureApi.Purpose) details.Remove("where"); // It names whom an erasure is about.
        details.Remove("pass");
        if (details.ContainsKey("search_id")) details.Remove("within"); // The other slices are not recorded, and may lack it.
        details.Remove("search_id");
        if (details.Remove("slice", out var slice) && slice != SearchApi.WholeSlice) details["sliced"] = "true";
        if (!isAllowed) details["denied"] = "true";
        var tenant = isAllowed ? reader.Tenant : (string?)context.Request.Headers[ApiEndpoint.TenantHeader];
        if (tenant is not null) details["tenant"] = tenant;
        // The client's name can stand for several certificates. This one has the form spiffe://DOMAIN/ROLE/ID.
        var name = DomainTrust.NameOf(context.Connection.ClientCertificate!)!.Split('/', 4)[^1];
        queue.Add(actor, endpoint.Path, new(clock.GetUtcNow(), AuditAction.Read) { Client = name, User = user, Details = details });
    }

    /// <summary>Returns whether a request only counts all events, as the console's overview does.</summary>
    private static bool IsCount(ApiEndpoint endpoint, Func<string, string?> textOf) =>
        endpoint == SearchApi.Search && textOf("result") is "count" or "times"
        && ApiParameter.Of(endpoint.RequestType).All(one => CountParameters.Contains(one.Name) || textOf(one.Name) is null);

    /// <summary>Returns whether a client asks for the same page of the feed again, as it does while it waits for more.</summary>
    private bool IsRepeat(string client, string request)
    {
        var isRepeat = _lastPage.GetValueOrDefault(client) == request;
        _lastPage[client] = request;
        return isRepeat;
    }
}
