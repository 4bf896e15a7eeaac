using Massif.Contracts;
using Massif.Hosting;
using Massif.Storage;

namespace Massif.Mis.Edge.Fleet;

/// <summary>Stores an edge's view of the fleet, so that it admits its agents after a restart even if no core is reachable.</summary>
internal static class FleetFile
{
    /// <summary>Restores the view, and returns the service that saves it. The cores send a missing or corrupt one again.</summary>
    public static Service Open(FleetLink link, string dataDirectory)
    {
        var path = Path.Combine(dataDirectory, "fleet.json");
        var saved = link.View = File.Exists(path) ? ApiJson.TryRead<FleetView>(File.ReadAllBytes(path)) : null;
        return new("fleet-file", async cancel =>
        {
            using var timer = Beat.Every(Beat.Second);
            while (!cancel.IsCancellationRequested)
            {
                await Beat.PassAsync(timer, cancel);
                if (link.View is not { } view || ReferenceEquals(view, saved)) continue;
                AtomicFile.Write(path, ApiJson.Write(view), isPrivate: true);
                saved = view;
            }
        })
        { ShowsInHealth = false };
    }
}
