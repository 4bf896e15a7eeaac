using Massif.Cep;
using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.Replicated;

namespace Massif.Benchmarks;

/// <summary>The live objects of a core's replicated state for each tenant that was active. Resident memory would include garbage.</summary>
internal static class IdleTenantMemory
{
    private const int EventsPerTenant = 2_000;
    private const long Second = 1_000_000_000;

    /// <summary>Gives each tenant the same varied events, lets two minutes pass, and measures.</summary>
    public static BenchRow Measure(BenchRun run)
    {
        run.Request.Progress($"{TenantsBenchmark.Name}: memory after {EventsPerTenant:N0} events of each");
        var rules = CorrelateBenchmark.RulesOf(run);
        var lines = new VariedLines(seed: 1).Live(EventsPerTenant)();
        var texts = System.Text.Encoding.UTF8.GetString(lines.Bytes.Span).Split('\n', StringSplitOptions.RemoveEmptyEntries);
        var batches = CorrelateBenchmark.MakeBatches(texts, EventsPerTenant);
        var one = LiveWith(1, rules, batches);
        var perTenant = (LiveWith(1 + TenantsBenchmark.Count, rules, batches) - one) / TenantsBenchmark.Count;
        return BenchRow.OfRate($"{TenantsBenchmark.Name}: state of an idle tenant that was active", perTenant, "MiB");
    }

    private static double LiveWith(int tenants, RuleSet rules, List<byte[]> batches)
    {
        var applications = new Applications();
        foreach (var application in new ReplicatedState(DomainWith(tenants), rules, new()).Applications)
            applications.Add(application);
        var time = CorrelateBenchmark.Time + (10 * Second);
        var seq = 0UL;
        for (var tenant = 1; tenant <= tenants; tenant++)
        {
            applications.BeginCut(++time);
            foreach (var batch in batches)
            {
                var instance = new InstanceId(1, new(1, StreamClass.Bulk), 1, ++seq);
                var header = new BatchHeader(instance, 0, batch.Length, batch.Length, default, time, 0, default);
                applications.Order(header with { Tenant = (ushort)tenant }, batch);
            }

            applications.EndCut();
        }

        applications.BeginCut(time + (120 * Second));
        applications.EndCut();
        var live = OwnMemory.Live();
        GC.KeepAlive(applications);
        return live;
    }

    private static DomainDescription DomainWith(int tenants)
    {
        DomainNode[] nodes = [NodeOf(0, "core1", NodeRole.Core), NodeOf(1, "edge1", NodeRole.Edge) with { Serves = [DomainTenant.All] }];
        return new("bench", 0, 0, 0, 1, false, nodes, [new("events", StreamClass.Bulk, ChannelPaths.One)], new(), FeatureLevels.Newest)
        {
            Tenants = [.. Enumerable.Range(1, tenants).Select(number => new DomainTenant((ushort)number, TenantsBenchmark.NameOf(number)))],
        };

        static DomainNode NodeOf(ushort index, string id, NodeRole role) =>
            new(new(index), id, role, [], null, default, NodePublicKeys.None);
    }
}
