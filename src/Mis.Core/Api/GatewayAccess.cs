using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Reports;
using Microsoft.AspNetCore.Http;

namespace Massif.Mis.Core.Api;

/// <summary>What a gateway may call. It reads a tenant's data only in the name of a report that is due on one of its outputs.</summary>
internal static class GatewayAccess
{
    /// <summary>The error for anything else.</summary>
    public const string Denial = "a gateway may read only what it needs for a report that is due";

    private static readonly ApiEndpoint[] Own = [ReportApi.Due, DecisionApi.Submit];

    private static readonly ApiEndpoint[] OfReports =
    [
        SearchApi.Search,
        SearchApi.Merge,
        SearchApi.Archive,
        StatusApi.Status,
        StatusApi.Features,
        FeedApi.Head,
        AlarmApi.List,
        LossApi.WriteOffs,
        TableApi.List,
        TableApi.Rows,
        IntelApi.Lists,
        IntelApi.Entries,
        AssetApi.Get,
        WorkspaceApi.Get,
    ];

    /// <summary>Returns what a request of a gateway may read; null if it is forbidden.</summary>
    public static async Task<ReadScope?> AuthorizeAsync(
        HttpContext context, ApiEndpoint endpoint, DomainTrust trust, ICoreReadModel model, CancellationToken cancel)
    {
        if ((string?)context.Request.Headers[ApiEndpoint.UserHeader] is not { } user) return Own.Contains(endpoint) ? ReadScope.All : null;
        var scope = ReadScope.All;
        if (!OfReports.Contains(endpoint) || context.Request.Query.ContainsKey("purpose")) return null;
        if (TenantAccess.Enter(context, endpoint, trust, ref scope) is not null) return null;
        var gateway = ApiClients.Of(context).Gateway!;
        var due = await model.For(scope.Tenant).QueryAsync(
            state => state.Get<AgreedReports>().DueAt(TimeProvider.System.GetUtcNow(), gateway).ToList(), cancel);
        return due.Exists(report => report.AsUser() == user) ? scope : null;
    }

    /// <summary>Returns a rejection if a gateway submits anything but its own post.</summary>
    public static Rejection? CheckSubmission(ReadOnlySpan<byte> body, ApiClient client) =>
        client.Gateway is not { } id || (SignedText.TryParse(body, out var text) && text.Kind == Post.Kind
            && text.Operator == Claim.NameOfGateway(id))
            ? null
            : new(RejectionCodes.Forbidden, "a gateway may submit only its own posts");
}
