using Massif.Contracts;
using Massif.Mis.Core.Api;
using Massif.Replicated.Users;

namespace Massif.Mis.Core;

internal sealed class UserModule : CoreModule
{
    public override IEnumerable<ApiEndpoint> Polls => [DecisionApi.Users, GroupApi.Get];

    public override void Map(ApiRouter api)
    {
        api.MapQuery(
            DecisionApi.Users, (state, _) => new(state.People.List.Text, state.People.List.Version, state.Find<AgreedAccounts>()?.Current));
        api.MapQuery(GroupApi.Get, (state, _) => state.Groups.Current);
    }
}
