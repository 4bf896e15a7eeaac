using Massif.Contracts;

namespace Massif.Client;

/// <summary>The report of one machine of an edge, as f + 1 cores received it at most so many seconds ago.</summary>
public sealed record EdgeInventory(string Edge, int Machine, long AgeSeconds, FleetInventory Inventory);

/// <summary>Reads the edges' reports on their agents.</summary>
public static class FleetClient
{
    private const int Attempts = 3, PauseMs = 200;

    /// <summary>Returns the reports that f + 1 cores confirm. Nothing is known about the agents of an edge that is absent.</summary>
    public static async Task<IReadOnlyList<EdgeInventory>> GetInventoriesAsync(this VotingClient client, CancellationToken cancel)
    {
        for (var attempt = 1; ; attempt++)
        {
            var timeout = new QuorumTimeout(client.Options);
            var responses = await Task.WhenAll(client.Connections.Select(async replica =>
            {
                using var document = (await replica.GetAsync(FleetApi.Reports.Path, timeout, cancel)).Document;
                return ApiJson.TryRead<FleetReports>(document?.RootElement)?.Reports.DistinctBy(one => (one.Edge, one.Machine)).ToList();
            }));
            var votes = new Votes(client.Options.OneCorrect - 1);
            var agreed = votes.GroupItems(responses, one => (one.Edge, one.Machine, one.Inventory))
                .Select(same => same.First() with { AgeSeconds = votes.Lowest(same.Select(one => one.AgeSeconds)) })
                .OrderBy(one => one.AgeSeconds).DistinctBy(one => (one.Edge, one.Machine)).ToList();
            // A new report may have reached only some cores.
            if (attempt == Attempts || agreed.Count == votes.GroupItems(responses, one => (one.Edge, one.Machine)).Count())
                return [.. agreed.Select(Unpack).OfType<EdgeInventory>()];
            await Task.Delay(PauseMs, cancel);
        }
    }

    private static EdgeInventory? Unpack(FleetReport report) => FleetInventory.Unpack(report.Inventory) is { } inventory
        ? new(report.Edge, report.Machine, Math.Min(report.AgeSeconds, int.MaxValue), inventory)
        : null;
}
