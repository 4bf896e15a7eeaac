using System.Diagnostics;
using Massif.Analysis.Exposure;
using Massif.Analysis.Inventory;
using Massif.Analysis.Traffic;
using Massif.Events;
using Massif.Query;

namespace Massif.Benchmarks;

/// <summary>The attack graph of a generated network in which every host is a target. It excludes reading the data from the cores.</summary>
internal static class ExposureBenchmark
{
    /// <summary>The name on the command line.</summary>
    public const string Name = "exposure";

    private const int Hosts = 5_000, FindingsPerHost = 20, Flows = 50_000, Logins = 5_000, Zones = 25, PublicHosts = 20;
    private static readonly int[] Ports = [22, 80, 443, 445, 3306, 3389, 5432, 8080];
    private static readonly string[] Vectors =
    [
        "", "AV:N/AC:L/Au:N/C:C/I:C/A:C", "CVSS:3.1/AV:N/AC:L/PR:N/UI:N/S:U/C:H/I:H/A:H", "CVSS:3.1/AV:L/AC:L/PR:L/UI:N/S:U/C:H/I:H/A:H",
        "CVSS:3.1/AV:N/AC:L/PR:N/UI:N/S:U/C:N/I:N/A:H",
    ];

    /// <summary>Measures one run without a warm-up, as a command would experience it.</summary>
    public static Task<IReadOnlyList<BenchRow>> RunAsync(BenchRun run, CancellationToken cancel)
    {
        OwnMemory.ResetPeak();
        var (scans, assets, traffic) = Generate(new(1));
        var clock = Stopwatch.StartNew();
        var analysis = new ExposureAnalysis(new(scans, assets, traffic), new());
        var (report, paths) = (analysis.Paths(), clock.Elapsed.TotalMilliseconds);
        var (fixes, total) = (analysis.Fixes(cancel: cancel), clock.Elapsed.TotalMilliseconds);
        run.Request.Progress($"{Name}: {report.Targets.Count(target => target.Score > 0):N0} hosts are reachable; " +
            $"{fixes.Count} fixes lower the risk from {report.Risk:N0} to {fixes[^1].RiskAfter:N0}");
        return Task.FromResult<IReadOnlyList<BenchRow>>(
        [
            BenchRow.OfTime($"{Name}: paths for {Hosts:N0} hosts with {Hosts * FindingsPerHost:N0} findings", paths),
            BenchRow.OfTime($"{Name}: paths and fixes", total) with { MemoryMebibytes = OwnMemory.Peak() },
        ]);
    }

    private static IpAddress Address(int zone, int number) => IpAddress.FromIPv4((uint)(0x0A000000 + (zone << 8) + number));

    private static IpAddress Address(int host) => Address(host % Zones, 1 + (host / Zones));

    private static (HostScan[], Assets, ObservedTraffic) Generate(Random random)
    {
        var catalog = Many(10_000, i => new Finding(
            new($"CVE-2026-{i}", "", Vectors[i % Vectors.Length], 7.5, random.Next(200) == 0, Math.Pow(random.NextDouble(), 30)),
            "tcp", Ports[i / 4 % Ports.Length], $"Upgrade package {i / 4}"));
        var scans = Many(Hosts, host => new HostScan(
            Address(host), [$"host{host}.example"], host < PublicHosts ? Zone.Internet : $"zone{host % Zones}", "nessus",
            DateTimeOffset.UnixEpoch, true, [.. Ports.Select(port => new OpenPort("tcp", port))],
            random.GetItems(catalog, FindingsPerHost)));
        var zones = Many(Zones, zone => new Zone($"zone{zone}", [new(Address(zone, 0), 120)])
        {
            Reaches = [new($"zone{random.Next(Zones)}", "tcp", 1, 1023)],
        });
        var flows = Many(Flows, i => new ObservedFlow(AnyHost(), AnyHost(), "tcp", Ports[i % Ports.Length], 1));
        var logins = Many(Logins, i => new ObservedLogin(AnyHost(), $"host{random.Next(Hosts)}", $"user{i % 100}", "sshd", true, 1));
        return (scans, new([]) { Zones = zones }, new(flows, logins, []));

        IpAddress AnyHost() => Address(random.Next(Hosts));
        static T[] Many<T>(int count, Func<int, T> create) => [.. Enumerable.Range(0, count).Select(create)];
    }
}
