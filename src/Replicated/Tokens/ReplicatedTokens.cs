using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Decisions;
using Massif.Replicated.Modules;

namespace Massif.Replicated.Tokens;

internal static class ReplicatedTokens
{
    private const long TokenBytes = 512L * TokenApi.ChannelsMax;

    public static StateModule Create(ModuleSet state)
    {
        var tokens = new AgreedTokens(state.Domain);
        var handler = new TokensHandler(state.Domain, tokens);
        return new(Feature.Tokens, [tokens], [handler], [new("query tokens, with their copies", handler.Limit * TokenBytes)]);
    }

    public static StateModule CreateRequests(ModuleSet state)
    {
        var requests = new AgreedRequests(state.Domain);
        return new(Feature.TokenScopes, [requests], [], [new("idempotency keys of tokens, with their copies", 1024L * requests.Limit)]);
    }

    public static StateModule CreateCreators(ModuleSet state, Authorizer authorizer)
    {
        var count = TokenApi.TokensMax + new FleetLimits(state.Domain.Tenant).Invitations;
        return new(Feature.Accounts, [new AgreedCreators(state, authorizer)], [], [new("creators of tokens", 1024L * count)]);
    }
}
