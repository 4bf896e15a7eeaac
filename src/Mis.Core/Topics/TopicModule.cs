using Massif.Contracts;
using Massif.Mis.Core.Api;

namespace Massif.Mis.Core;

internal sealed class TopicModule : CoreModule
{
    public override IEnumerable<ApiEndpoint> Polls => [TopicApi.Get];

    public override void Map(ApiRouter api) => api.MapQuery(TopicApi.Get, (state, _) =>
        state.Topics?.Table is { } table ? new(table.Version, table.Clients, table.Topics) : new(0, [], []));
}
