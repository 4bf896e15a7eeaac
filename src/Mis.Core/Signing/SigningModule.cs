using Massif.Contracts;
using Massif.Mis.Core.Api;

namespace Massif.Mis.Core;

internal sealed class SigningModule : CoreModule
{
    public override IEnumerable<ApiEndpoint> Polls => [SigningApi.Get];

    public override void Map(ApiRouter api) => api.MapQuery(SigningApi.Get, (state, _) => state.Signing.Current);
}
