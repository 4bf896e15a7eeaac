using System.Text.RegularExpressions;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;
using Massif.Replicated.Reports;
using Microsoft.AspNetCore.Http;

namespace Massif.Mis.Core.Api;

/// <summary>What a gateway may call. It reads a tenant's data only in the name of a report that is due on one of its outputs.</summary>
/// <remarks>The gateway turns a report into searches, so the cores limit their period, but not their conditions.</remarks>
internal static partial class GatewayAccess
{
    /// <summary>The error for anything else.</summary>
    public const string Denial = "a gateway may read only what it needs for a report that is due";

    private static readonly ApiEndpoint[] Own = [ReportApi.Due, DecisionApi.Submit];

    private static readonly ApiEndpoint[] OfReports =
    [
        SearchApi.Merge,
        SearchApi.Archive,
        StatusApi.Status,
        StatusApi.Features,
        FeedApi.Head,
        LossApi.WriteOffs,
        TableApi.List,
        TableApi.Rows,
        IntelApi.Lists,
        IntelApi.Entries,
        AssetApi.Get,
    ];

    private static readonly ApiEndpoint[] OfDashboards = [AlarmApi.List, WorkspaceApi.Get];

    /// <summary>Returns what a request of a gateway may read; null if it is forbidden.</summary>
    public static async Task<ReadScope?> AuthorizeAsync(
        HttpContext context, ApiEndpoint endpoint, DomainTrust trust, ICoreReadModel model, CancellationToken cancel)
    {
        var scope = ReadScope.AllOf(DomainTenant.Default);
        if ((string?)context.Request.Headers[ApiEndpoint.UserHeader] is not { } user) return Own.Contains(endpoint) ? scope : null;
        var query = context.Request.Query;
        if (query.ContainsKey("purpose")) return null;
        if (TenantAccess.Enter(context, endpoint, trust, ref scope) is not null) return null;
        var gateway = ApiClients.Of(context).Gateway!;
        var open = await model.For(scope.Tenant).QueryAsync(
            state => state.Get<AgreedReports>().OpenAt(TimeProvider.System.GetUtcNow(), gateway).ToList(), cancel);
        if (open.FindAll(period => period.AsUser() == user) is not [var report, ..] periods) return null;
        if (endpoint != SearchApi.Search) return Allows(endpoint, query, report.Definition) ? scope : null;
        if (periods.Exists(period => IsWithin(period, query))) return scope;
        return AsksForArrival(query) ? scope.WithoutContent() : null;
    }

    /// <summary>Returns a rejection if a gateway submits anything but its own post.</summary>
    public static Rejection? CheckSubmission(ReadOnlySpan<byte> body, ApiClient client) =>
        client.Gateway is not { } id || (SignedText.TryParse(body, out var text) && text.Kind == Post.Kind
            && text.Operator == Claim.NameOfGateway(id))
            ? null
            : new(RejectionCodes.Forbidden, "a gateway may submit only its own posts");

    // A page of the feed without items has only positions, which show whether the archive is behind.
    private static bool Allows(ApiEndpoint endpoint, IQueryCollection query, ReportDefinition definition) =>
        OfReports.Contains(endpoint)
        || (definition.Dashboard is not null && OfDashboards.Contains(endpoint))
        || (endpoint == FeedApi.Page && query["limit"] == "0" && !query.ContainsKey("where"));

    private static bool IsWithin(DueReport report, IQueryCollection query) =>
        TimeOf(query["since"]) >= report.Since && TimeOf(query["until"]) <= report.Until;

    // To say what it may lack, a report asks when the oldest event of a channel arrived. Other conditions would reveal contents.
    private static bool AsksForArrival(IQueryCollection query) =>
        (string?)query["result"] is null or "events" && query["limit"] == "1"
        && !query.ContainsKey("sort_by")
        && ChannelCondition().IsMatch(query["where"].ToString());

    private static DateTimeOffset? TimeOf(string? text) =>
        Rfc3339.TryParse(text ?? "", out var time) ? DateTimeOffset.UnixEpoch.AddTicks(time / TimeSpan.NanosecondsPerTick) : null;

    [GeneratedRegex("""^(massif\.channel == "[\w.-]*"|not massif\.channel in \("[\w.-]*"(, "[\w.-]*")*\))?\z""")]
    private static partial Regex ChannelCondition();
}
