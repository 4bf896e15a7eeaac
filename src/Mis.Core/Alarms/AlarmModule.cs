using System.Text.Json;
using Massif.Cep;
using Massif.Contracts;
using Massif.Mis.Core.Api;
using Massif.Mis.Core.Ledgers;
using Massif.Replicated.Alarms;
using Microsoft.AspNetCore.Http;

namespace Massif.Mis.Core;

/// <summary>Serves <see cref="AlarmApi"/>.</summary>
internal static class AlarmRoutes
{
    public static void Map(ApiRouter api, CoreLedger? ledger)
    {
        api.Map(AlarmApi.List, call => ListAsync(api, call));
        api.Map(AlarmApi.Get, async call =>
        {
            if (await FindAsync(api, call) is { } alarm)
                await api.Responses.AnswerAsync(call.Context, json => AlarmJson.Write(json, alarm), call.Cancel);
        });
        api.Map(AlarmApi.Events, call => EventsAsync(api, new(api.Model, ledger), call));
        api.MapJson(AlarmApi.Cases, async call =>
            ToResponse(await api.Model.QueryAsync(state => state.Cases.After(call.Request.After), call.Cancel)));
    }

    private static async Task ListAsync(ApiRouter api, ApiCall<AlarmsRequest> call)
    {
        var (after, limit, dropped) = call.Request;
        var page = await api.Model.GetAlarmsAsync(after, (int)Math.Min(limit, AlarmStore.PageMax), dropped, call.Cancel);
        // A page can take megabytes, so it is built inside the limiter.
        await api.Responses.AnswerAsync(
            call.Context, json => JsonSerializer.Serialize(json, ToResponse(page, call.Scope), ApiJson.Options), call.Cancel);
    }

    private static async Task EventsAsync(ApiRouter api, EventLookup events, ApiCall<AlarmRequest> call)
    {
        if (await FindAsync(api, call) is not { } alarm) return;
        await api.Responses.AnswerAsync(
            call.Context,
            json => ApiAnswers.WriteEventsAsync(
                json, alarm, id => events.FindBatchAsync(id, call.Cancel), () => api.Responses.IsFull(json)),
            call.Cancel);
    }

    /// <summary>Returns the alarm; null after sending an error.</summary>
    private static async Task<Alarm?> FindAsync(ApiRouter api, ApiCall<AlarmRequest> call)
    {
        if (!AlarmId.TryParse(call.Request.Id, out var id))
        {
            await ApiAnswers.ErrorAsync(call.Context, StatusCodes.Status400BadRequest, "id must be 32 hex digits");
            return null;
        }

        if (await api.Model.FindAlarmAsync(id, call.Cancel) is { } alarm && call.Scope.Allows(alarm)) return alarm;
        await ApiAnswers.ErrorAsync(call.Context, StatusCodes.Status404NotFound, "not found on this core");
        return null;
    }

    private static AlarmsResponse ToResponse(AlarmPage page, ReadScope scope)
    {
        var alarms = from stored in page.Alarms
                     let alarm = stored.Read()
                     where scope.Allows(alarm)
                     select new ListedAlarm(stored.Ordinal, ApiAnswers.Raw<AlarmRecord>(json => AlarmJson.Write(json, alarm)));
        return new(page.Next, page.Oldest, page.Dropped, [.. alarms], page.Gone);
    }

    // The counts are separate from the exceptions because they change often, and f + 1 cores must send identical exceptions.
    private static AlarmCasesResponse ToResponse(AlarmCasesPage page) => new(
        page.Change,
        [.. page.Cases.Select(json => new RawJson<AlarmCase>(json))],
        [.. page.Exceptions.Select(one => new RawJson<AlarmException>(one.Exception.ToJson()))],
        [
            .. page.Exceptions.Where(one => one.LastHeld is not null)
                .Select(one => new SuppressedAlarms(one.Exception.Number, one.Held, one.LastHeld!.Value)),
        ]);
}
