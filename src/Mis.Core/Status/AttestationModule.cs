using Massif.Contracts;
using Massif.Hosting.Members;
using Massif.Mis.Core.Api;
using Massif.Mis.Core.Attestations;
using Massif.Replicated.Attestations;
using Massif.Telemetry;

namespace Massif.Mis.Core;

internal sealed class AttestationModule : CoreModule, IHostModule
{
    private BypassProtocol? _bypasses;

    public override IEnumerable<ApiEndpoint> Polls => [AttestationApi.Get];

    public void Connect(CoreContext core, CoreHost host, CoreReadModel model, NodeMembers members)
    {
        _bypasses = host.Replica.Bypasses;
        if (_bypasses is { } bypasses) core.Metrics.Add(() => [Metric.Of("massif_wardens_bypassed", bypasses.Bypassed.Count)]);
    }

    public override void Map(ApiRouter api) => api.MapQuery(AttestationApi.Get, (state, _) =>
    {
        var starts = state.Find<AgreedStarts>();
        var bypassed = starts?.Bypassed.Union(_bypasses?.Bypassed ?? []).Order(StringComparer.Ordinal).ToList();
        return (state.Attestations?.Current ?? new(0, [])) with { Watched = starts?.Watched, Bypassed = bypassed };
    });
}
