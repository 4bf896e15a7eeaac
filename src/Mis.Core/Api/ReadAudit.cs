using System.Collections.Concurrent;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Microsoft.AspNetCore.Http;

namespace Massif.Mis.Core.Api;

/// <summary>Records the requests of a core's API: reads of event data individually, and everything else as counts.</summary>
/// <param name="queue">Takes the records.</param>
/// <param name="clock">The clock.</param>
internal sealed class ReadAudit(AuditQueue queue, TimeProvider clock)
{
    // Reading the ledger is missing on purpose: its followers would keep it growing.
    private static readonly ApiEndpoint[] Individual =
    [
        SearchApi.Search, FeedApi.Page, FeedApi.Follow, FeedApi.Event, FeedApi.Batches, AlarmApi.Get, AlarmApi.Events, LedgerApi.Proof,
        LedgerApi.Entries, RestartApi.State, SearchApi.Copy, EvidenceApi.Piece, BackupApi.State, BackupApi.Piece, BackupApi.Share,
    ];

    private readonly ConcurrentDictionary<string, string> _lastPage = new(StringComparer.Ordinal); // By client.

    /// <summary>Records a request before it is answered.</summary>
    /// <param name="context">The request.</param>
    /// <param name="endpoint">Its route.</param>
    /// <param name="textOf">Returns a parameter.</param>
    /// <param name="isAllowed">Whether it passed the read limits, which includes that the user whom it names exists.</param>
    public void Record(HttpContext context, ApiEndpoint endpoint, Func<string, string?> textOf, bool isAllowed)
    {
        if (endpoint.Body is not null) return; // Decisions have entries of their own, and a claim must not cause the next one.
        var (client, user) = (ApiClients.Of(context), (string?)context.Request.Headers[ApiEndpoint.UserHeader]);
        if (client.IsWarden && isAllowed) return; // Wardens poll all the time, and see no events.
        var actor = new AuditActor(client.Name, isAllowed ? user : null);
        if (client.IsCore || !Individual.Contains(endpoint) || IsPoll(endpoint, textOf)
            || (isAllowed && endpoint == FeedApi.Page && IsRepeat(client.Name, $"{user} {context.Request.QueryString}")))
        {
            queue.Poll(actor, isAllowed ? endpoint.Path : $"denied {endpoint.Path}");
            return;
        }

        var details = new Dictionary<string, string> { ["route"] = endpoint.Path };
        foreach (var parameter in ApiParameter.Of(endpoint.RequestType))
            if (textOf(parameter.Name) is { } text) details[parameter.Name] = text;
        if (!isAllowed) details["denied"] = "true";
        // The client's name can stand for several certificates. This one has the form spiffe://DOMAIN/ROLE/ID.
        var name = DomainTrust.NameOf(context.Connection.ClientCertificate!)!.Split('/', 4)[^1];
        queue.Add(actor, endpoint.Path, new(clock.GetUtcNow(), AuditAction.Read) { Client = name, User = user, Details = details });
    }

    /// <summary>Returns whether a request only resolves a cursor, or counts all events, as the console's overview does.</summary>
    private static bool IsPoll(ApiEndpoint endpoint, Func<string, string?> textOf) => endpoint == FeedApi.Page
        ? textOf("limit") == "0"
        : endpoint == SearchApi.Search && textOf("result") is "count" or "times" && textOf("where") is null && textOf("sql") is null;

    /// <summary>Returns whether a client asks for the same page of the feed again, as it does while it waits for more.</summary>
    private bool IsRepeat(string client, string request)
    {
        var isRepeat = _lastPage.GetValueOrDefault(client) == request;
        _lastPage[client] = request;
        return isRepeat;
    }
}
