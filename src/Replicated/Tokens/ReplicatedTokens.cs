using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Modules;

namespace Massif.Replicated.Tokens;

internal static class ReplicatedTokens
{
    private const long MaxBytes = 512L * TokenApi.TokensMax * TokenApi.ChannelsMax;

    public static StateModule Create(ModuleSet state)
    {
        var tokens = new AgreedTokens(state.Domain);
        return new(Feature.Tokens, [tokens], [new TokensHandler(state.Domain, tokens)], [new("query tokens, with their copies", MaxBytes)]);
    }
}
