using System.Collections.Concurrent;
using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Mis.Edge.Enforcement;

/// <summary>Finds out what an edge must never block: itself, its gateways and name servers, and the nodes of its domain (K7).</summary>
internal sealed class SurroundingsReader
{
    private const string ResolvedFile = "/run/systemd/resolve/resolv.conf"; // The name servers behind the stub of systemd-resolved.
    private const string NameServer = "its name server";
    private const int DnsPort = 53, DnsOverTlsPort = 853;

    private readonly ConcurrentDictionary<string, IPAddress[]> _byName = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>Gets the host to which an agent sends; null on an edge.</summary>
    public string? SendTo { get; init; }

    /// <summary>Gets the listeners of this node.</summary>
    public IReadOnlyList<ListenAddress> Listeners { get; init; } = [];

    /// <summary>Gets the callback for further TCP endpoints of this node and its peers. A wildcard stands for this machine.</summary>
    public Func<IEnumerable<HostPort?>> Endpoints { get; init; } = () => [];

    /// <summary>Reads the addresses of the machine, and those of the domain that are known without a question.</summary>
    /// <param name="domain">The domain.</param>
    /// <param name="isStopped">Whether the operator of the edge has stopped all commands.</param>
    public EdgeSurroundings Read(DomainDescription domain, bool isStopped)
    {
        var (never, own) = (new Dictionary<AddressRange, string>(), new List<(bool HasGateway, AddressRange Address)>());
        var nameServers = new List<AddressRange>();
        ReadMachine(Add, own);
        foreach (var (node, host) in HostsOf(domain))
            foreach (var address in AddressesOf(host)) Add(address, $"{node} of its domain");
        foreach (var address in SendTo is null ? [] : AddressesOf(SendTo)) Add(address, "its edge");
        return new(never, isStopped)
        {
            // A machine can have many networks of its own, for containers for example. Others see it in the one with the gateway.
            Own = [.. own.OrderBy(one => !one.HasGateway).ThenBy(one => one.Address.IsIPv6).Select(one => one.Address).Distinct()],
            Needed = [.. NeededFlows(domain, own.ConvertAll(one => one.Address), nameServers).Distinct()],
        };

        void Add(IPAddress address, string what)
        {
            if (what == NameServer) nameServers.Add(AddressRange.Of(address));
            if (!address.Equals(IPAddress.Any) && !address.Equals(IPAddress.IPv6Any)) never.TryAdd(AddressRange.Of(address), what);
        }
    }

    /// <summary>Asks for the addresses of nodes with names. What cannot be found out stays as it was.</summary>
    public async Task AskAsync(DomainDescription domain, CancellationToken cancel)
    {
        var names = HostsOf(domain).Select(one => one.Host).Append(SendTo).Concat(Endpoints().Select(one => one?.Host)).OfType<string>()
            .Where(host => !IPAddress.TryParse(host, out _)).Distinct().ToList();
        var answers = await Task.WhenAll(names.Select(name => AskAsync(name, cancel)));
        foreach (var (name, addresses) in names.Zip(answers))
            if (addresses.Length > 0) _byName[name] = addresses;
    }

    private static IEnumerable<(string Node, string Host)> HostsOf(DomainDescription domain) => domain.Members.SelectMany(node =>
        node.Addresses.Select(one => one.Host).Append(node.ApiAddress?.Host).OfType<string>().Distinct().Select(host => (node.Id, host)));

    private static void ReadMachine(Action<IPAddress, string> add, List<(bool HasGateway, AddressRange Address)> own)
    {
        try
        {
            foreach (var network in NetworkInterface.GetAllNetworkInterfaces())
            {
                var properties = network.GetIPProperties();
                foreach (var one in properties.UnicastAddresses)
                {
                    add(one.Address, "an address of this machine");
                    var address = AddressRange.Of(one.Address);
                    if (!CommandLimits.IsSpecial(address)) own.Add((properties.GatewayAddresses.Count > 0, address));
                }

                foreach (var one in properties.GatewayAddresses) add(one.Address, "its gateway");
                foreach (var one in properties.DnsAddresses) add(one, NameServer);
            }

            if (!File.Exists(ResolvedFile)) return;
            foreach (var line in File.ReadLines(ResolvedFile))
            {
                if (line.Split(' ') is ["nameserver", var text, ..] && IPAddress.TryParse(text, out var server))
                    add(server, NameServer);
            }
        }
        catch (Exception failure) when (failure is NetworkInformationException or IOException or UnauthorizedAccessException)
        {
            // Without the right to ask for them, the limits in node.yaml and the addresses of the domain remain.
        }
    }

    private static async Task<IPAddress[]> AskAsync(string name, CancellationToken cancel)
    {
        try
        {
            return await Dns.GetHostAddressesAsync(name, cancel);
        }
        catch (SocketException)
        {
            return [];
        }
    }

    private IEnumerable<Flow> NeededFlows(DomainDescription domain, List<AddressRange> own, List<AddressRange> nameServers)
    {
        IEnumerable<Flow> To(HostPort endpoint, string protocol)
        {
            // Until a name is resolved, its port is exempt at every address.
            var servers = endpoint.IsAny ? own
                : AddressesOf(endpoint.Host) is { Length: > 0 } known ? known.Select(AddressRange.Of)
                : [AddressRange.All(isIPv6: false), AddressRange.All(isIPv6: true)];
            return servers.Select(server => Flow.ToService(server, protocol, endpoint.Port));
        }

        var nodes = domain.Members.SelectMany(node => node.Addresses.Select(one => (HostPort?)one).Append(node.ApiAddress));
        return
        [
            .. nodes.Concat(Endpoints()).OfType<HostPort>().SelectMany(endpoint => To(endpoint, PortRange.Tcp)),
            .. Listeners.SelectMany(one => To(new($"{one.Address.Address}", one.Address.Port), one.IsUdp ? PortRange.Udp : PortRange.Tcp)),
            .. nameServers.Select(server => Flow.ToService(server, PortRange.Udp, DnsPort)),
            .. nameServers.Select(server => Flow.ToService(server, PortRange.Tcp, DnsPort)),
            .. nameServers.Select(server => Flow.ToService(server, PortRange.Tcp, DnsOverTlsPort)),
        ];
    }

    private IPAddress[] AddressesOf(string host) =>
        IPAddress.TryParse(host, out var address) ? [address] : _byName.GetValueOrDefault(host) ?? [];
}
