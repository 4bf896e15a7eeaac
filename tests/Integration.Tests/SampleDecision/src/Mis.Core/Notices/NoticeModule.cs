using Massif.Contracts;
using Massif.Mis.Core.Api;
using Massif.Replicated.Notices;

namespace Massif.Mis.Core;

internal sealed class NoticeModule : CoreModule
{
    public override IEnumerable<ApiEndpoint> Polls => [NoticeApi.Get];

    public override void Map(ApiRouter api) => api.MapQuery(NoticeApi.Get, (state, _) => state.Get<NoticeBoard>().Current);
}
