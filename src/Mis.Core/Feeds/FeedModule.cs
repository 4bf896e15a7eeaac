using Massif.Contracts;
using Massif.Events;
using Massif.Mis.Core.Api;
using Massif.Mis.Core.Feeds;
using Microsoft.AspNetCore.Http;

namespace Massif.Mis.Core;

internal sealed class FeedModule(LedgerModule ledger) : CoreModule
{
    public override void Open(CoreContext core)
    {
        long batch = core.Domain.Protocol.BatchBytesMax;
        core.Memory.Add("latest alarms and decisions of the feed", 1, FeedLog.RecentBytesMax);
        var limits = new CoreApiLimits();
        var streams = limits.StreamsMax + (core.Domain.Replicas.Count * limits.StreamsPerClientMax);
        streams += core.Domain.Tenants.Count * limits.ReservedStreams;
        core.Memory.Add("live streams", streams, FeedReader.PartBytesMax + batch + (2 * ApiAnswers.JsonOfBatch * batch));
    }

    public override void Map(ApiRouter api)
    {
        var pages = new FeedPages(api.Responses);
        var streams = new FeedStreams(api.Limits, api.Streams, api.CountRejection);
        api.Map(FeedApi.Page, call => DenySearchByCore(api, call.Context, call.Request.Where) ?? pages.AnswerAsync(call));
        api.Map(FeedApi.Follow, call => DenySearchByCore(api, call.Context, call.Request.Where) ?? streams.AnswerAsync(call));
        api.Map(FeedApi.Batches, new BatchExport(api.Limits).AnswerAsync);
        api.MapJson(FeedApi.Event, async call =>
        {
            var id = new EventId(call.Request.Edge, call.Request.Incarnation, call.Request.Seq, call.Request.Index);
            var lookup = new EventLookup(call.Model, ledger.Ledger, call.Scope.Tenant);
            var parts = await lookup.FindBatchAsync(id, call.Cancel);
            if (lookup.Outage is { } outage) throw outage;
            return EventLookup.Locate(parts, id, call.Scope) is { } place
                ? ApiAnswers.Raw<EventRecord>(json => EventLookup.Write(json, place, id))
                : null;
        });
    }

    /// <summary>No correct core filters the feed, and a faulty one could keep all others busy that way. Null if it may go on.</summary>
    private static Task? DenySearchByCore(ApiRouter api, HttpContext context, string? where)
    {
        if (where is null || !ApiClients.Of(context).IsCore) return null;
        api.CountRejection("search_by_core");
        return ApiAnswers.ErrorAsync(context, StatusCodes.Status403Forbidden, "only operators may filter the feed");
    }
}
