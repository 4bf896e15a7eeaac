using System.Globalization;
using Massif.Client;
using Massif.Contracts;

namespace Massif.Admin;

/// <summary>What an edge still has in its spool. Whoever removes the edge loses it.</summary>
internal static class EdgeBacklog
{
    private static readonly TimeSpan Again = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Longest = TimeSpan.FromMinutes(1); // Without progress.

    // Right after a change of epoch, an edge has to connect again.
    private static readonly TimeSpan ForLink = TimeSpan.FromSeconds(15);

    // An edge tells the cores once a second what waits. Before that, for example after a change of epoch, they know of nothing.
    private static readonly TimeSpan Certain = TimeSpan.FromSeconds(3);

    /// <summary>Waits until the cores have everything. Fails if that cannot be.</summary>
    public static async Task EndAsync(DomainSession session, string edge, CancellationToken cancel)
    {
        using var client = session.Connect();
        var time = session.Time;
        var least = ulong.MaxValue;
        var since = time.GetTimestamp();
        long? nothingSince = null, unlinkedSince = null;
        while (true)
        {
            var status = await client.GetStatusAsync(cancel);
            var reports = status.Replicas.Select(replica => replica.Report).OfType<ReplicaReport>().ToList();
            var linked = reports.FindAll(report => report.Peers.Any(peer => peer.Id == edge && peer.Up));
            if (linked.Count <= status.Faults)
            {
                unlinkedSince ??= time.GetTimestamp();
                if (time.GetElapsedTime(unlinkedSince.Value) < ForLink)
                {
                    nothingSince = null;
                    await Task.Delay(Again, time, cancel);
                    continue;
                }

                throw Failure.NotDone(
                    $"{edge} has no link to the cores, so they do not know what is left in its spool. Start it, and run the command " +
                    "again. If the machine is gone, add --force.");
            }

            unlinkedSince = null;

            // A core without a link may know of nothing. Of the linked ones, f may lie, so only the rest can confirm a backlog.
            var confirming = Math.Min(status.Faults + 1, linked.Count - status.Faults);
            var waiting = Math.Max(WaitingAt(reports, edge, status.Faults + 1), WaitingAt(linked, edge, confirming));
            if (waiting == 0)
            {
                nothingSince ??= time.GetTimestamp();
                if (time.GetElapsedTime(nothingSince.Value) >= Certain) return;
                await Task.Delay(Again, time, cancel);
                continue;
            }

            nothingSince = null;
            if (least == ulong.MaxValue)
            {
                session.Say(string.Create(
                    CultureInfo.InvariantCulture,
                    $"{edge} still has {waiting:N0} {(waiting == 1 ? "batch" : "batches")} of events that the cores do not have. " +
                    $"Waiting for them; --force does not wait."));
            }

            if (waiting < least) (least, since) = (waiting, time.GetTimestamp());
            if (time.GetElapsedTime(since) > Longest)
            {
                throw Failure.NotDone(string.Create(
                    CultureInfo.InvariantCulture,
                    $"Nothing was changed: {waiting:N0} batches are left, and none are arriving. See: massif status"));
            }

            await Task.Delay(Again, time, cancel);
        }
    }

    /// <summary>Returns the highest number of waiting batches that some number of cores report.</summary>
    private static ulong WaitingAt(IEnumerable<ReplicaReport> reports, string edge, int cores) => new Votes(cores - 1).Highest(reports
        .Select(report => report.Streams.Where(stream => stream.Edge == edge).Aggregate(0UL, (sum, stream) => sum + stream.Waiting)));
}
