using Massif.Contracts;
using Massif.Mis.Core.Api;

namespace Massif.Mis.Core;

/// <summary>Serves <see cref="StatusApi"/>.</summary>
internal static class StatusRoutes
{
    public static void Map(ApiRouter api)
    {
        api.MapJson(StatusApi.Status, async call => await api.Model.GetStatusAsync(call.Cancel));
        api.MapJson(StatusApi.Features, async call => await api.Model.GetFeaturesAsync(call.Cancel));
        api.MapJson(StatusApi.Paths, async call => await api.Model.GetPathsAsync(call.Cancel));
        api.MapJson(StatusApi.Streams, async call => new((await api.Model.GetStatusAsync(call.Cancel)).Streams));
    }
}
