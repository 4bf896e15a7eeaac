using System.Globalization;

namespace Massif.Integration.Tests.BadDays;

/// <summary>
/// A switch in a network namespace that connects this machine with some <see cref="OwnMachine"/>s. Its addresses are from 198.18.0.0/15,
/// which RFC 2544 reserves for tests.
/// </summary>
internal sealed class OwnNetwork : IDisposable
{
    private static int _networks;
    private readonly string _link = string.Create(
        CultureInfo.InvariantCulture, $"m{Environment.ProcessId}-{Interlocked.Increment(ref _networks)}");

    private readonly List<string> _namespaces = [];
    private bool _hasLink;

    /// <summary>Gets the address of this machine.</summary>
    public static string Here { get; } = AddressOf(1);

    /// <summary>Gets a second address of this machine, which can be blocked separately. Outgoing connections come from it.</summary>
    public static string AlsoHere { get; } = AddressOf(2);

    private string Switch => $"massif-{_link}";

    public static async Task IpAsync(params string[] arguments)
    {
        var done = await Shell.RunAsync("ip", arguments);
        Assert.True(done.Code == 0, $"ip {string.Join(' ', arguments)}: {done.Error}");
    }

    /// <summary>Creates the switch and connects this machine.</summary>
    public async Task StartAsync()
    {
        await AddNamespaceAsync(Switch);
        await IpAsync("-n", Switch, "link", "add", "switch", "up", "type", "bridge");
        await IpAsync("link", "add", _link, "up", "type", "veth", "peer", "name", "port0", "netns", Switch);
        _hasLink = true;
        await IpAsync("-n", Switch, "link", "set", "port0", "master", "switch", "up");
        foreach (var address in new[] { AlsoHere, Here }) await IpAsync("addr", "add", $"{address}/28", "dev", _link);
    }

    /// <summary>Adds a machine; there is room for eleven.</summary>
    public async Task<OwnMachine> AddAsync()
    {
        var number = _namespaces.Count;
        var (name, port, address) = ($"{Switch}-{number}", $"port{number}", AddressOf(2 + number));
        await AddNamespaceAsync(name);
        await IpAsync("-n", name, "link", "add", "eth0", "up", "type", "veth", "peer", "name", port, "netns", Switch);
        await IpAsync("-n", Switch, "link", "set", port, "master", "switch", "up");
        await IpAsync("-n", name, "addr", "add", $"{address}/28", "dev", "eth0");
        await IpAsync("-n", name, "link", "set", "lo", "up");
        return new(name, address, Switch, port);
    }

    /// <summary>Gives one machine a second interface, eth1, and returns it with an address that is not assigned yet.</summary>
    public async Task<OwnMachine> AddInterfaceAsync(OwnMachine machine)
    {
        const string Port = "second";
        await IpAsync("-n", machine.Name, "link", "add", "eth1", "up", "type", "veth", "peer", "name", Port, "netns", Switch);
        await IpAsync("-n", Switch, "link", "set", Port, "master", "switch", "up");
        // Both interfaces are on one switch, so each must answer ARP requests only for its own address.
        await IpAsync("netns", "exec", machine.Name, "sh", "-c", "echo 1 >/proc/sys/net/ipv4/conf/all/arp_ignore");
        return new(machine.Name, AddressOf(14), Switch, Port);
    }

    /// <summary>Adds a machine that is not on the switch, but on a second /24 with the interface eth1 of some machines.</summary>
    public async Task<OwnMachine> AddOuterNetworkAsync(string address, IEnumerable<(OwnMachine Machine, string Address)> dualHomed)
    {
        var name = $"{Switch}-outer";
        await AddNamespaceAsync(name);
        await IpAsync("-n", name, "link", "set", "lo", "up");
        await IpAsync("-n", name, "link", "add", "switch", "up", "type", "bridge");
        await IpAsync("-n", name, "addr", "add", $"{address}/24", "dev", "switch");
        foreach (var (number, (machine, second)) in dualHomed.Index())
        {
            await IpAsync("-n", machine.Name, "link", "add", "eth1", "up", "type", "veth", "peer", "name", $"port{number}", "netns", name);
            await IpAsync("-n", name, "link", "set", $"port{number}", "master", "switch", "up");
            await IpAsync("-n", machine.Name, "addr", "add", $"{second}/24", "dev", "eth1");
        }

        return new(name, address, name, "switch");
    }

    /// <summary>Removes everything. The processes of its machines must have ended.</summary>
    public void Dispose()
    {
        if (_hasLink) IpAsync("link", "delete", _link).GetAwaiter().GetResult(); // At once, because the next test reuses the addresses.
        foreach (var name in _namespaces) IpAsync("netns", "delete", name).GetAwaiter().GetResult();
    }

    private async Task AddNamespaceAsync(string name)
    {
        await IpAsync("netns", "add", name);
        _namespaces.Add(name);
    }

    // Sixteen addresses for each process, so that two test runs do not meet.
    private static string AddressOf(int number)
    {
        var host = ((Environment.ProcessId & 0x1FFF) << 4) + number;
        return string.Create(CultureInfo.InvariantCulture, $"198.{18 + (host >> 16)}.{(host >> 8) & 255}.{host & 255}");
    }
}
