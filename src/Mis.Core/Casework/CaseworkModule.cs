using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Core.Api;
using Massif.Replicated.Casework;

namespace Massif.Mis.Core;

internal sealed class CaseworkModule : CoreModule
{
    public override IEnumerable<ApiEndpoint> Polls => [CaseworkApi.Get];

    public override void Map(ApiRouter api) =>
        api.MapQuery(CaseworkApi.Get, (state, request) => request.Include is not null && api.Trust.Has(Feature.ErasedNames)
            ? new CaseDesk(state, state.Feed).ListAll()
            : new CaseDesk(state, state.Feed).Query(request.Id));
}
