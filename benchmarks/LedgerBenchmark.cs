using System.Diagnostics;
using System.Net.Sockets;
using System.Text;
using Massif.Client;
using Massif.Contracts;
using Massif.Ledger;

namespace Massif.Benchmarks;

/// <summary>The throughput of a ledger channel, and the time from a line or a request to a verified proof.</summary>
internal static class LedgerBenchmark
{
    /// <summary>The name on the command line.</summary>
    public const string Name = "ledger";

    private const int EntriesPerSecondOfRun = 100_000;
    private const int MaxSlices = 10; // More would exceed the default quota of a source.

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100), StallTimeout = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan OrderPollInterval = TimeSpan.FromMilliseconds(20);

    /// <summary>Measures from the first byte until every core can sign a tree with all entries, then proofs without load.</summary>
    public static async Task<IReadOnlyList<BenchRow>> RunAsync(BenchRun run, CancellationToken cancel)
    {
        var events = (long)Math.Min(run.Slices, MaxSlices) * EntriesPerSecondOfRun;
        run.Request.Progress($"{Name}: {events:N0} varied lines into a ledger channel, until all cores can sign them");
        using var load = PreparedLoad.OfVariedLines(events, cancel);
        using var domain = BenchDomain.CreateDefault(run.Request);
        domain.ChangeDescription("{name: events, class: bulk,", "{name: events, class: bulk, ledger: true,");
        await domain.StartAllAsync(cancel);
        using var connections = new Connections([domain.Syslog]);
        var (before, watch) = (await domain.UsedAsync(), Stopwatch.StartNew());
        await Load.UntilAsync(stop => load.SendAsync(connections.Sockets, stop), stop => WaitAsync(domain, events, stop), cancel);
        var rate = events / watch.Elapsed.TotalSeconds;
        var measured = Measurement.Between(before, await domain.UsedAsync(), events, rate);

        using var client = new OperatorClient(domain);
        var (ledger, times) = (new LedgerClient(client.Voting, domain.Domain), new List<ProofTimes>());
        for (var round = 0; round < run.Slices; round++)
            times.Add(await ProveAsync(client.Voting, ledger, connections.Sockets[0], round, cancel));
        return
        [
            BenchRow.OfNodes(
                $"{Name}: individual entries", measured, run.Machine.Tcp * events / load.Bytes, "loopback TCP", domain.Memory()),
            BenchRow.OfTime($"{Name}: line to verified proof, slowest", times.Max(one => one.FromLine)),
            BenchRow.OfTime($"{Name}: request to verified proof, slowest", times.Max(one => one.FromRequest)),
        ];
    }

    private static async Task<bool> WaitAsync(BenchDomain domain, long entries, CancellationToken cancel)
    {
        foreach (var core in domain.Replicas)
        {
            var (stalled, size) = (Stopwatch.StartNew(), 0.0);
            for (; size < entries; await Task.Delay(PollInterval, cancel))
            {
                if ((await domain.MetricsAsync(core, cancel)).Sum("massif_ledger_entries") is var next && next > size) stalled.Restart();
                size = next;
                if (stalled.Elapsed > StallTimeout)
                    throw new BenchException($"the ledger of {core} stalled at {size} of {entries} entries");
            }
        }

        return true;
    }

    /// <summary>Sends a line directly after a seal, the worst case, and asks for its proof as soon as a block is open.</summary>
    private static async Task<ProofTimes> ProveAsync(
        VotingClient cores, LedgerClient ledger, Socket edge, int round, CancellationToken cancel)
    {
        var (size, marker) = ((await ledger.GetCheckpointAsync(cancel)).Head.Size, FormattableString.Invariant($"prove this line {round}"));
        var sent = Stopwatch.StartNew();
        await edge.SendAsync(Encoding.ASCII.GetBytes($"<13>1 - host app - - - {marker}\n"), cancel);
        for (; sent.Elapsed < StallTimeout; await Task.Delay(OrderPollInterval, cancel))
        {
            if (!((await cores.QueryAsync(LedgerApi.Status, new(), cancel))?.CoveringSize > size)) continue;
            var requested = Stopwatch.StartNew();
            var checkpoint = await ledger.GetCheckpointAsync(cancel);
            var reader = await ledger.OpenAsync(checkpoint, cancel);
            await foreach (var entry in reader.ReadAsync(size, leaf => leaf.Kind == LeafKind.Event, cancel))
            {
                if (entry.Body is not { Data: var json } || json.Span.IndexOf(Encoding.ASCII.GetBytes(marker)) < 0) continue;
                await ledger.ProveAsync(Subject.Of(json.Span)!, checkpoint, cancel);
                return new(sent.Elapsed.TotalMilliseconds, requested.Elapsed.TotalMilliseconds);
            }

            size = checkpoint.Head.Size;
        }

        throw new BenchException("a line did not reach the ledger");
    }

    /// <summary>The milliseconds until a proof was verified.</summary>
    private sealed record ProofTimes(double FromLine, double FromRequest);
}
