using Massif.Contracts;
using Massif.Mis.Core.Api;
using Massif.Replicated.Losses;

namespace Massif.Mis.Core;

internal sealed class LossModule : CoreModule
{
    public override IEnumerable<ApiEndpoint> Polls => [LossApi.WriteOffs];

    public override void Map(ApiRouter api) => api.MapJson(LossApi.WriteOffs, async call =>
    {
        var all = await api.Model.QueryAsync(state => state.Get<AgreedWriteOffs>().Current, call.Cancel);
        if (!call.Scope.IsRestricted) return all;
        var readable = all.WriteOffs.Where(one => IsReadable(one.Loss, call.Scope))
            .Select(one => one with { Loss = one.Loss with { Events = null }, Reason = "", By = "" });
        return all with { WriteOffs = [.. readable] };
    });

    private static bool IsReadable(HistoryLoss loss, ReadScope scope) =>
        loss.Channel is "" or HistoryLoss.AllChannels or HistoryLoss.Seals || scope.AllowsChannel(loss.Channel);
}
