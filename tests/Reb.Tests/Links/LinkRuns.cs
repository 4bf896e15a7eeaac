using Massif.Domain;
using Massif.Reb.Links;

namespace Massif.Reb.Tests.Links;

/// <summary>Runs links like a node, but without its actors. Tasks that end are started again until the links are disposed.</summary>
internal static class LinkRuns
{
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(5);

    public static void Start(this LinkManager links, NodeIndex? onlyPeer = null)
    {
        if (links.Options.Listen is not null)
        {
            links.Listen();
            _ = links.AcceptAsync(CancellationToken.None);
        }

        foreach (var target in links.Dialled.Where(target => onlyPeer is null || target.Peer == onlyPeer))
            _ = AgainAndAgainAsync(() => links.DialAsync(target, CancellationToken.None));
        _ = links.WatchAsync(CancellationToken.None);
    }

    private static async Task AgainAndAgainAsync(Func<Task> run)
    {
        try
        {
            while (true)
            {
                await run();
                await RealTime.PassAsync(Pause, because: "the supervisor pauses before it dials again");
            }
        }
        catch (Exception end) when (end is ObjectDisposedException or OperationCanceledException)
        {
            // The links were disposed.
        }
    }
}
