using Massif.Contracts;
using Massif.Mis.Core.Api;
using Massif.Replicated.Tokens;

namespace Massif.Mis.Core;

internal sealed class TokenModule : CoreModule
{
    public override IEnumerable<ApiEndpoint> Polls => [TokenApi.Get, TokenApi.Creators, TokenApi.Request];

    public override void Map(ApiRouter api)
    {
        api.MapQuery(TokenApi.Get, (state, _) => state.Get<AgreedTokens>().Current);
        api.MapQuery(TokenApi.Creators, (state, _) => state.Get<AgreedCreators>().Current);
        api.MapQuery(TokenApi.Request, (state, request) =>
            new(state.Get<AgreedRequests>().Find(request.Key, TimeProvider.System.GetUtcNow().ToUnixTimeSeconds())));
    }
}
