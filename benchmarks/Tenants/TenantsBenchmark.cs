using System.Net;
using Massif.Provisioning;
using static System.FormattableString;

namespace Massif.Benchmarks;

/// <summary>What 200 tenants with the built-in rules cost, and whether one that floods delays another.</summary>
internal static class TenantsBenchmark
{
    /// <summary>The name on the command line.</summary>
    public const string Name = "tenants";

    /// <summary>How many tenants there are.</summary>
    public const int Count = 200;

    /// <summary>Measures the load of <c>sustained</c> without tenants and spread over all, then memory and latency.</summary>
    public static async Task<IReadOnlyList<BenchRow>> RunAsync(BenchRun run, CancellationToken cancel)
    {
        using var load = PreparedLoad.OfVariedLines((long)run.Slices * SustainedBenchmark.EventsPerSecondOfRun, cancel);
        var (plain, plainMemory) = await MeasureAsync(run, load, [], cancel);
        var (shared, sharedMemory) = await MeasureAsync(run, load, [.. Enumerable.Range(1, Count).Select(NameOf)], cancel);
        return
        [
            plain,
            shared,
            BenchRow.OfRate($"{Name}: rate compared with none", shared.Value, shared.Unit, plain.Value, "no tenants"),
            BenchRow.OfRate($"{Name}: resident memory of a new core, per tenant", (sharedMemory - plainMemory) / Count, "MiB"),
            IdleTenantMemory.Measure(run),
            .. await FloodingTenant.MeasureAsync(run, cancel),
        ];
    }

    /// <summary>Returns the name of the tenant with a number.</summary>
    public static string NameOf(int number) => Invariant($"t{number}");

    /// <summary>Adds the section <c>tenants</c> to a domain that has not started. An entry is the YAML after <c>name:</c>.</summary>
    public static void Describe(BenchDomain domain, IEnumerable<string> tenants) =>
        domain.ChangeDescription("\nnodes:\n", $"\ntenants:\n{string.Concat(tenants.Select(one => $"  - name: {one}\n"))}nodes:\n");

    /// <summary>Adds a key to the description of a node that has not started.</summary>
    public static void DescribeNode(BenchDomain domain, string id, string line) =>
        domain.ChangeDescription($"  - id: {id}\n", $"  - id: {id}\n    {line}\n");

    /// <summary>Returns the rate, and the median resident memory of the cores before the load, in MiB.</summary>
    private static async Task<(BenchRow Rate, double Memory)> MeasureAsync(
        BenchRun run, PreparedLoad load, string[] tenants, CancellationToken cancel)
    {
        run.Request.Progress($"{Name}: {load.Events:N0} varied lines of {tenants.Length} tenants, until all are searchable");
        using var domain = BenchDomain.CreateDefault(run.Request);
        List<IPEndPoint> listeners = tenants.Length == 0 ? [domain.Syslog] : ShareEdge(domain, tenants);
        await domain.StartAllAsync(cancel);
        await Task.Delay(run.WarmUp, cancel); // The archives of the tenants open meanwhile.
        var resident = domain.ResidentMemory();
        var measured = await Searchable.MeasureAsync(domain, load, listeners, cancel, tenants);
        var limit = run.Machine.Tcp * load.Events / load.Bytes;
        var row = BenchRow.OfNodes(Invariant($"{Name}: {tenants.Length} tenants"), measured, limit, "loopback TCP", domain.Memory());
        return (row, Measurement.Median(domain.Replicas.Select(core => resident[core])));
    }

    /// <summary>Gives each tenant a listener on the edge.</summary>
    private static List<IPEndPoint> ShareEdge(BenchDomain domain, string[] tenants)
    {
        Describe(domain, tenants);
        DescribeNode(domain, domain.Edge.Id, "serves: [all]");
        using var ports = new FreePorts();
        var listeners = tenants.Select(_ => new IPEndPoint(IPAddress.Loopback, ports.Next())).ToList();
        var entries = tenants.Zip(listeners, (name, at) => $"    - {{name: {name}, protocol: tcp, address: \"{at}\", tenant: {name}}}\n");
        domain.Change(domain.Edge.Id, "\n  syslog:\n", $"\n  syslog:\n{string.Concat(entries)}");
        return listeners;
    }
}
