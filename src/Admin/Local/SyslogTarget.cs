using System.Net;
using Massif.Domain;
using Massif.Mis.Edge.Settings;
using Massif.Provisioning;

namespace Massif.Admin;

/// <summary>Where an edge accepts live syslog over plain TCP. It is assumed if the edge's settings are on another machine.</summary>
internal sealed record SyslogTarget(string Edge, string Host, int Port, bool IsLoopback = false, bool IsAssumed = false)
{
    private const int DefaultPort = 5514;

    /// <summary>Returns the listeners according to a domain's directory, or to the one around a client's directory.</summary>
    public static List<SyslogTarget> In(string? home, DomainDescription domain)
    {
        if (home is not null && new DirectoryInfo(home).Parent is { Name: "clients", Parent: { } root }) home = root.FullName;
        var nodes = home is null ? [] : LocalNodes.In(home);
        var local = LocalNodes.OfThisMachine(domain, nodes, LocalNodes.IsThisMachine);
        return [.. domain.OwnEdges.SelectMany(Of)];

        IEnumerable<SyslogTarget> Of(DomainNode edge)
        {
            var host = (home is null ? null : new DomainDirectory(home).HostOf(edge.Id)) ?? edge.Host
                ?? (local.Any(node => node.Id == edge.Id) ? Dns.GetHostName() : "EDGE-ADDRESS");
            if (nodes.FirstOrDefault(node => node.Id == edge.Id)?.Options is not { } options)
                return [new(edge.Id, host, DefaultPort, IsAssumed: true)];
            return from input in EdgeOptions.Of(options).Inputs.OfType<SyslogTcpOptions>()
                   where input is { Tls: null, Messages.Mode: InputMode.Live }
                   let address = input.Address.Address
                   let isAny = address.Equals(IPAddress.Any) || address.Equals(IPAddress.IPv6Any)
                   select new SyslogTarget(edge.Id, isAny ? host : $"{address}", input.Address.Port, IPAddress.IsLoopback(address));
        }
    }
}
