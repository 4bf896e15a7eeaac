using System.Net;
using Massif.Configuration;
using Massif.Domain;
using Massif.Mis.Edge.Settings;
using Massif.Provisioning;

namespace Massif.Admin;

/// <summary>A port on which some part of a domain listens.</summary>
/// <param name="Kind">Its purpose; null for an input that Massif does not assign ports to.</param>
/// <param name="Place">The machine and the port. The host is a wildcard address if the machine is unknown.</param>
/// <param name="Owner">The ID of the node, member, or console.</param>
internal sealed record UsedPort(PortKind? Kind, HostPort Place, string Owner)
{
    /// <summary>Gets whether nodes at other addresses get the same port, as in a domain that was founded by tokens.</summary>
    public bool IsPerMachine { get; private init; }

    /// <summary>Returns the ports in the domain description and in the configuration files of a domain directory.</summary>
    public static IEnumerable<UsedPort> In(string home, DomainDescription domain)
    {
        var isFounded = Directory.Exists(Path.Combine(home, DomainDirectory.FoundingFolder));
        return Listed(home, domain).Select(port => port with
        {
            IsPerMachine = isFounded && !port.Place.IsAny && MachineOf(port.Place) != "127.0.0.1", // These could be on any machine.
        });
    }

    private static IEnumerable<UsedPort> Listed(string home, DomainDescription domain)
    {
        foreach (var node in domain.Members)
        {
            foreach (var address in node.Addresses) yield return new(PortKind.Bus, address, node.Id);
            if (node.ApiAddress is { } api) yield return new(PortKind.Api, api, node.Id);
        }

        foreach (var file in Files(home, "node.yaml", "nodes", "partners", DomainDirectory.Joined))
        {
            if (NodeOptions.Load(file, EdgeOptions.Read).Options is not { } node) continue;
            foreach (var port in OfNode(node, domain.Find(node.Id), new DomainDirectory(home).HostOf(node.Id))) yield return port;
        }

        foreach (var file in Files(home, MemberList.FileName, "nodes"))
        {
            if (MemberList.Load(file, new()) is not { } list) continue;
            yield return new(PortKind.Core, list.Listen, OwnerOf(file));
            foreach (var member in list.Members) yield return new(PortKind.Member, member.Address, member.Id);
        }

        foreach (var file in Files(home, PairOptions.FileName, "nodes"))
        {
            if (PairOptions.Load(file, new()) is not { } pair) continue;
            yield return new(PortKind.Pair, pair.Listen, OwnerOf(file));
            yield return new(PortKind.Pair, pair.Partner.Address, OwnerOf(file));
        }

        foreach (var file in Files(home, "console.yaml", "clients"))
        {
            if (HostPort.TryParse(YamlDocument.Load(file, new())?.Text("listen") ?? "", out var listen))
                yield return new(PortKind.Console, listen, OwnerOf(file));
        }
    }

    /// <summary>Returns whether a new listener at an address is known to conflict with this one.</summary>
    public bool Conflicts(HostPort other) => Place.Port == other.Port
        && (MachineOf(Place) == MachineOf(other) || (Place.IsAny && IPAddress.IsLoopback(other.Address ?? IPAddress.None)));

    private static string MachineOf(HostPort place) =>
        place.Host.ToLowerInvariant() is var host && host == "localhost" ? "127.0.0.1" : host;

    private static IEnumerable<UsedPort> OfNode(NodeOptions node, DomainNode? described, string? invited)
    {
        // An edge has no address in the description, so its listeners identify its machine.
        var listeners = node.Edge?.Listens.ToList() ?? [];
        var outside = listeners.Select(listener => listener.Address.Address).FirstOrDefault(address => !IPAddress.IsLoopback(address));
        var host = described?.Addresses is [var first, ..] ? first.Host : invited ?? (outside ?? node.HttpListen.Address).ToString();
        yield return new(PortKind.Http, new(host, node.HttpListen.Port), node.Id);
        foreach (var listener in listeners)
            yield return new(KindOf(listener, EdgeOptions.Of(node)), new(host, listener.Address.Port), node.Id);
        foreach (var listener in node.Mqtt?.Listens ?? [])
            yield return new(PortKind.Mqtt, new(listener.Address.Address.ToString(), listener.Address.Port), node.Id);
    }

    private static PortKind? KindOf(ListenAddress listener, EdgeOptions edge)
    {
        if (edge.Commands.Enforcers.OfType<DecisionsOptions>().Any(enforcer => enforcer.Listens == listener)) return PortKind.Decisions;
        if (listener.Name.StartsWith("edge.gateways", StringComparison.Ordinal)) return PortKind.Gateway;
        if (listener.Name.StartsWith("edge.agents", StringComparison.Ordinal)) return PortKind.Agents;
        if (!listener.Name.StartsWith("edge.syslog", StringComparison.Ordinal)) return null;
        return edge.Inputs.First(input => input.Listens == listener).Messages.Mode == InputMode.Live ? PortKind.Syslog : PortKind.Replay;
    }

    private static IEnumerable<string> Files(string home, string name, params string[] folders) =>
        folders.Select(folder => Path.Combine(home, folder)).Where(Directory.Exists).SelectMany(Directory.EnumerateDirectories)
            .Select(owner => Path.Combine(owner, name)).Where(File.Exists).Order(StringComparer.Ordinal);

    private static string OwnerOf(string file) => Path.GetFileName(Path.GetDirectoryName(file))!;
}
