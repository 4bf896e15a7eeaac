using Massif.Contracts;
using Massif.Mis.Core.Api;
using Massif.Replicated.Attestations;

namespace Massif.Mis.Core;

internal sealed class AttestationModule : CoreModule
{
    public override IEnumerable<ApiEndpoint> Polls => [AttestationApi.Get];

    public override void Map(ApiRouter api) => api.MapQuery(
        AttestationApi.Get,
        (state, _) => (state.Attestations?.Current ?? new(0, [])) with { Watched = state.Find<AgreedStarts>()?.Watched });
}
