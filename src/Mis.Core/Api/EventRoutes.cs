using Massif.Contracts;
using Massif.Events;

namespace Massif.Mis.Core.Api;

/// <summary>Serves single events.</summary>
internal static class EventRoutes
{
    public static void Map(ApiRouter api) => api.MapJson(FeedApi.Event, async call =>
    {
        var (edge, incarnation, seq, index) = call.Request;
        var batch = (await api.Model.FindBatchAsync(edge, incarnation, seq, call.Cancel))?.Unpack();
        return batch is not null && IsReadable(batch, index, call.Scope)
            ? ApiAnswers.Raw<EventRecord>(json => ApiAnswers.WriteEvent(json, batch, index))
            : null;
    });

    private static bool IsReadable(DeliveredBatch batch, int index, ReadScope scope) =>
        BatchReader.TryOpen(batch.Batch.Bytes.Span, out var events, out _) && index < events.Count && scope.Allows(events[index]);
}
