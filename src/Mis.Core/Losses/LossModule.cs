using Massif.Contracts;
using Massif.Mis.Core.Api;
using Massif.Replicated.Losses;

namespace Massif.Mis.Core;

internal sealed class LossModule : CoreModule
{
    public override IEnumerable<ApiEndpoint> Polls => [LossApi.WriteOffs];

    /// <summary>Returns what a reader may know of a loss; null if it is in another's channel.</summary>
    public static HistoryLoss? Restrict(HistoryLoss loss, ReadScope scope)
    {
        if (!scope.IsRestricted) return scope.IsConfined ? loss with { Events = null } : loss; // It may count those of other tenants.
        var mayBeOwn = loss.Channel is "" or HistoryLoss.AllChannels or HistoryLoss.Seals || scope.AllowsChannel(loss.Channel);
        return mayBeOwn ? loss with { Events = null } : null;
    }

    public override void Map(ApiRouter api) => api.MapJson(LossApi.WriteOffs, async call =>
    {
        var all = await api.Model.QueryAsync(state => state.Get<AgreedWriteOffs>().Current, call.Cancel);
        all = all.For(call.Scope.Tenant.Name);
        if (call.Scope is { IsRestricted: false, IsConfined: false }) return all;
        var readable = from one in all.WriteOffs
                       let loss = Restrict(one.Loss, call.Scope)
                       where loss is not null
                       select one with { Loss = loss, Reason = "", By = "" };
        return all with { WriteOffs = [.. readable] };
    });
}
