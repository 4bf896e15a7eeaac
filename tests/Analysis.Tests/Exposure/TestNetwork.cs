using Massif.Analysis.Exposure;
using Massif.Analysis.Inventory;
using Massif.Events;
using Massif.Query;

namespace Massif.Analysis.Tests.Exposure;

/// <summary>Host hN has the address 10.0.N.1, so hosts share no subnet.</summary>
internal sealed class TestNetwork
{
    public const string AsUser = "CVSS:3.1/AV:N/AC:L/PR:N/UI:N/S:U/C:H/I:H/A:H", AsRoot = "AV:N/AC:L/Au:N/C:C/I:C/A:C";
    public const string Local = "CVSS:4.0/AV:L/AC:L/AT:N/PR:L/UI:N/VC:H/VI:H/VA:H/SC:N/SI:N/SA:N";

    public List<HostScan> Scans { get; } = [];

    public List<Asset> Assets { get; } = [];

    public List<Zone> Zones { get; } = [new("scanner", [])];

    public List<AssetTrust> Trusts { get; } = [];

    public List<Analysis.Traffic.ObservedFlow> Flows { get; } = [];

    public List<Analysis.Traffic.ObservedLogin> Logins { get; } = [];

    public NetworkModel Model => new(Scans, new(Assets) { Zones = Zones, Trusts = Trusts }, new(Flows, Logins, []));

    public static IpAddress Ip(int host) => IpAddress.FromIPv4(0x0A000001 + ((uint)host << 8));

    public static Finding Flaw(string id, double weight = 1, string vector = AsUser, int port = 80) =>
        new(new(id, "", vector, null, Epss: weight), port > 0 ? "tcp" : "", port);

    public TestNetwork Scan(int host, string from, params Finding[] findings)
    {
        Scans.Add(new(Ip(host), [$"h{host}"], from, "nessus", DateTimeOffset.UnixEpoch, true, [new("tcp", 80)], findings));
        return this;
    }

    public TestNetwork Flow(int from, params int[] to)
    {
        Flows.AddRange(to.Select(host => new Analysis.Traffic.ObservedFlow(Ip(from), Ip(host), "tcp", 80, 1)));
        return this;
    }

    public TestNetwork Worth(int worth, params int[] hosts)
    {
        Assets.AddRange(hosts.Select(host => new Asset($"A{host}", worth) { Hosts = [$"h{host}"], Networks = [new(Ip(host), 128)] }));
        return this;
    }

    public ExposureAnalysis Analyze(params IEnumerable<string> changes) =>
        new(Model, new() { Changes = [.. changes.Select(text => text.Split(' ', 2)).Select(part => new NetworkChange(part[0], part[1]))] });

    public TargetExposure Target(int host, params string[] changes) =>
        Analyze(changes).Paths().Targets.Single(target => target.Host.Name == $"h{host}");
}
