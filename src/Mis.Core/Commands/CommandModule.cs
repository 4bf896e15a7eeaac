using Massif.Contracts;
using Massif.Mis.Core.Api;

namespace Massif.Mis.Core;

internal sealed class CommandModule : CoreModule
{
    public override IEnumerable<ApiEndpoint> Polls => [CommandApi.List];

    public override void Map(ApiRouter api) => api.MapJson(CommandApi.List, async call =>
    {
        var page = await call.Model.QueryAsync(state => state.Commands.After(call.Request.After), call.Cancel);
        return new(
            page.Change,
            page.Policy,
            [.. page.Addresses.Select(one => new OwnAddressReport(one.Edge, one.Address.ToString()))],
            [.. page.Commands.Select(json => new RawJson<CommandRecord>(json))]);
    });
}
