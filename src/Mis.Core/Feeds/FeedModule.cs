using Massif.Contracts;
using Massif.Events;
using Massif.Mis.Core.Api;
using Massif.Mis.Core.Ledgers;

namespace Massif.Mis.Core;

/// <summary>Serves single events.</summary>
internal static class EventRoutes
{
    public static void Map(ApiRouter api, CoreLedger? ledger) => api.MapJson(FeedApi.Event, async call =>
    {
        var (edge, incarnation, seq, index) = call.Request;
        var id = new EventId(edge, incarnation, seq, index);
        return EventLookup.Locate(await new EventLookup(api.Model, ledger).FindBatchAsync(id, call.Cancel), id, call.Scope) is { } place
            ? ApiAnswers.Raw<EventRecord>(json => EventLookup.Write(json, place, id))
            : null;
    });
}
