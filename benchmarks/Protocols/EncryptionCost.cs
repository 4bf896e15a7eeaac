using System.Security.Cryptography;
using Massif.Domain;
using Massif.Mis.Edge.Settings;
using Massif.Reb.Overlay;
using Massif.Reb.Protocol;

namespace Massif.Benchmarks;

/// <summary>The envelopes that passed relays, in both directions. Each was sealed once, and opened by each of its recipients.</summary>
internal readonly record struct RelayedTraffic(double Sealed, double SealedBytes, double Opened, double OpenedBytes)
{
    /// <summary>Reads the totals since the start of a domain.</summary>
    public static async Task<RelayedTraffic> ReadAsync(BenchDomain domain, CancellationToken cancel)
    {
        var nodes = await Task.WhenAll(domain.Domain.Nodes.Select(node => domain.MetricsAsync(node.Id, cancel)));
        var relays = nodes.Where((_, i) => domain.Domain.Nodes[i].Role == NodeRole.Relay).ToList();
        var paths = nodes.SelectMany(node => node.By("massif_path_sent_envelopes_total", "path"));
        return new(
            paths.Where(path => path.Label != "direct").Sum(path => path.Value),
            relays.Sum(relay => relay.Sum("massif_link_received_bytes_total")),
            relays.Sum(relay => relay.Sum("massif_relay_forwarded_frames_total")),
            relays.Sum(relay => relay.Sum("massif_relay_forwarded_bytes_total")));
    }

    /// <summary>Returns the traffic since an earlier reading.</summary>
    public RelayedTraffic Since(RelayedTraffic before) =>
        new(Sealed - before.Sealed, SealedBytes - before.SealedBytes, Opened - before.Opened, OpenedBytes - before.OpenedBytes);
}

/// <summary>Estimates the CPU time that a run spent on encryption, which cannot be turned off for a comparison.</summary>
internal static class EncryptionCost
{
    /// <summary>Times empty and full envelopes in this process, and applies the cost per envelope and per byte to a run.</summary>
    /// <param name="run">The benchmark run with its times.</param>
    /// <param name="traffic">The encrypted traffic of the measured run.</param>
    /// <param name="batchBytes">Its mean batch size.</param>
    /// <param name="cpuSeconds">The CPU time of all its nodes.</param>
    /// <param name="cancel">Ends the measurement.</param>
    public static BenchRow Estimate(BenchRun run, RelayedTraffic traffic, int batchBytes, double cpuSeconds, CancellationToken cancel)
    {
        run.Request.Progress("paths: sealing and opening envelopes in this process");
        using var domain = BenchDomain.CreateDefault(run.Request); // Only for its keys.
        using NodeConfig edge = ConfigOf(domain.Edge.Id), core = ConfigOf(domain.Replicas[0]);
        using PairwiseKeys sender = new(edge.Domain, edge.Index, edge.Keys.Agreement);
        using PairwiseKeys receiver = new(core.Domain, core.Index, core.Keys.Agreement);
        var address = new EnvelopeAddress(edge.Index, 1, 1, EnvelopeContent.Initial, 1, new[] { domain.Domain.Relays[0].Index });
        NodeIndex[] cores = [.. domain.Domain.Replicas.Select(replica => replica.Index)];
        var (empty, full) = (Time([]), Time(RandomNumberGenerator.GetBytes(batchBytes)));
        var seconds = (traffic.Sealed * empty.Seal) + (traffic.SealedBytes * (full.Seal - empty.Seal) / batchBytes)
            + (traffic.Opened * empty.Open) + (traffic.OpenedBytes * (full.Open - empty.Open) / batchBytes);
        run.Request.Progress($"  sealing adds {full.Seal * 1e6:F1} us to a batch ({empty.Seal * 1e6:F1} if empty), opening takes "
            + $"{full.Open * 1e6:F1} us ({empty.Open * 1e6:F1}); {traffic}; {seconds:F3} of {cpuSeconds:F1} s");
        return BenchRow.OfRate("paths: encryption, timed in process x traffic of adaptive", 100 * seconds / cpuSeconds, "% of CPU");

        NodeConfig ConfigOf(string id) => NodeConfig.Load(domain.NodeFile(id), EdgeOptions.Read) is ({ } config, _)
            ? config
            : throw new BenchException($"cannot load {id}");

        (double Seal, double Open) Time(byte[] body)
        {
            var hash = Digest.Of(body);
            var frame = SealedEnvelope.Build(address, cores, hash, body, sender);
            var plain = Measurement.CpuSecondsOf(run, () => Envelope.Build(address, cores, hash, body, sender), cancel);
            var seal = Measurement.CpuSecondsOf(run, () => SealedEnvelope.Build(address, cores, hash, body, sender), cancel);
            return (Math.Max(0, seal - plain), Measurement.CpuSecondsOf(run, () => Open(frame, receiver), cancel));
        }
    }

    private static void Open(byte[] frame, PairwiseKeys keys)
    {
        if (!Envelope.TryOpen(frame, out var envelope) || SealedEnvelope.Open(envelope, entry: 0, keys) is null)
            throw new BenchException("a sealed envelope cannot be opened");
    }
}
