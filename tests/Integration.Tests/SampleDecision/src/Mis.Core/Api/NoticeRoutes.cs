using Massif.Contracts;
using Massif.Replicated.Notices;

namespace Massif.Mis.Core.Api;

/// <summary>Serves <see cref="NoticeApi"/>.</summary>
internal static class NoticeRoutes
{
    public static void Map(ApiRouter api) => api.MapQuery(NoticeApi.Get, (state, _) => state.Get<NoticeBoard>().Notice);
}
