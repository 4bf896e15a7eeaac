using System.Net;
using System.Text;
using Massif.Configuration;
using Massif.Domain;
using Massif.Mis.Edge.Settings;
using Massif.Provisioning;

namespace Massif.Admin;

/// <summary>Adds members to a core or an edge.</summary>
/// <remarks>Only this node and its members know of it, so the domain stays in its epoch.</remarks>
internal static class MemberChange
{
    private const int FirstNodePort = 7949;

    /// <summary>Adds members.</summary>
    /// <param name="session">The domain.</param>
    /// <param name="ids">The ID of the node, and those of the new members.</param>
    /// <param name="addresses">Where they are: HOST or HOST:PORT, optionally preceded by the ID of a member or of the node and =.</param>
    /// <param name="requested">The ports that the user has chosen.</param>
    /// <param name="isSpare">Whether the new members are spares.</param>
    public static ChangeResult Add(
        DomainSession session, string[] ids, string[] addresses, IReadOnlyDictionary<PortKind, int>? requested = null, bool isSpare = false)
    {
        if (ids.Length > 1 && session.Domain.Find(ids[0]) is null) throw Failure.Invalid($"The domain has no core or edge {ids[0]}.");
        if (ids.Length < 2 || session.Domain.Find(ids[0]) is not { Role: NodeRole.Core or NodeRole.Edge } node)
            throw Failure.Invalid("Specify a core or an edge, then its new members: massif domain add member core1 m1 --address 10.0.0.9");
        if (node is { Role: NodeRole.Core, Warden: not null }) throw Failure.Invalid($"Nothing was changed: {MemberList.NoWarden}.");
        var files = new MemberFiles(session);
        var ports = new PortPlan(UsedPort.In(session.Home, session.Domain), requested);
        var list = ListOf(session, node, ids, addresses, ports);
        var made = new List<(MemberOptions Options, string Certificate, string Key)>();
        foreach (var id in ids.Skip(1))
        {
            if (!MemberAddress.IsId(id)) throw Failure.Invalid($"{id} is not a valid ID: use lowercase letters, digits and hyphens.");
            if (list.Members.Any(member => member.Id == id) || IsTaken(session, id)) throw Failure.Invalid($"{id} already exists.");
            if (list.Members.Count == MemberList.Most) throw Failure.Invalid($"{node.Id} can have at most {MemberList.Most} members.");
            if (Directory.Exists(files.HomeOf(id)))
                throw Failure.Invalid($"{files.HomeOf(id)} already exists. Move or delete it, or choose another ID.");
            if (Membership.AddressOf(id, ids, addresses) is not { } place)
                throw Failure.Invalid($"{id} has no address: add --address {id}=HOST");
            if (AddressOf(place, id, ports) is not { IsAny: false } address)
                throw Failure.Invalid($"--address {place}: not a host or HOST:PORT that {node.Id} can reach.");
            if (ports.Error is { } conflict) throw Failure.Invalid(conflict);
            var (certificate, key, pin) = MemberOptions.MakeKeys(session.Domain.Name, id, DateTimeOffset.UtcNow);
            list = list with { Members = [.. list.Members, new(id, address, pin) { IsSpare = isSpare }] };
            var owner = new MemberAddress(node.Id, list.Listen, Reb.Protocol.Digest.Of(node.PublicKey.Span));
            made.Add((new(id, address, owner, node.Role), certificate, key));
        }

        session.StopIfDryRun($"set the members of {node.Id} to {string.Join(", ", list.Members.Select(one => one.Id))}");
        foreach (var (options, certificate, key) in made) Write(files.HomeOf(options.Id), options, certificate, key);
        files.Write(node, list);
        var lines = new List<string>();
        foreach (var (options, _, _) in made)
        {
            var (home, host) = (files.HomeOf(options.Id), options.Listen.Host);
            lines.Add(LocalNodes.IsThisMachine(host)
                ? $"Added {options.Id}. Unless \"massif up\" starts it, run: massif member -c {Path.Combine(home, MemberOptions.FileName)}"
                : $"Added {options.Id}. Copy {home} to {host}, and run in that directory: massif member -c {MemberOptions.FileName}");
            if (IsLoopback(list.Listen) && !IsLoopback(options.Listen))
                session.Say($"WARNING: {node.Id} listens for members on {list.Listen}, which other machines cannot reach.");
        }

        var machine = PartnerChange.Exists(session, node.Id) ? " on machine 1" : "";
        lines.Add($"If {node.Id} runs elsewhere, copy {files.ListOf(node)} beside its node.yaml{machine}. No restart is needed.");
        return new(lines);
    }

    /// <summary>Returns the list of a node, or an empty one with a new listener.</summary>
    private static MemberList ListOf(DomainSession session, DomainNode node, string[] ids, string[] addresses, PortPlan ports)
    {
        var files = new MemberFiles(session);
        var home = Path.GetDirectoryName(files.ListOf(node))!;
        if (!Directory.Exists(home))
            throw Failure.Invalid($"{home} is missing: this command works in the directory that massif init created.");
        var prefix = node.Id + "=";
        var text = addresses.FirstOrDefault(address => address.StartsWith(prefix, StringComparison.Ordinal))?[prefix.Length..];
        var given = text is null ? null : MemberAddress.PlaceOf(text) ?? HostOnly(text);
        if (text is not null && given is not { IsAny: false })
            throw Failure.Invalid($"--address {node.Id}={text}: not a host or HOST:PORT that its members can reach.");
        var port = (text is null ? null : MemberAddress.PlaceOf(text)?.Port) ?? ports.Requested(PortKind.Core);
        if (File.Exists(files.ListOf(node)))
        {
            var list = files.Read(node);
            if ((given?.Host ?? list.Listen.Host) == list.Listen.Host && (port ?? list.Listen.Port) == list.Listen.Port) return list;
            var option = text is null ? $"--core-port is {port}" : $"--address is {node.Id}={text}";
            throw Failure.Invalid($"{option}, but {node.Id} already listens for members on {list.Listen}.");
        }

        var first = Membership.AddressOf(ids[1], ids, addresses) ?? "";
        if ((given?.Host ?? HostOf(session.Domain, node, home, MemberAddress.PlaceOf(first) ?? HostOnly(first))) is not { } host)
        {
            throw Failure.Invalid(
                $"The files of {node.Id} do not name an address that its members can reach: add --address {node.Id}=HOST");
        }

        // Unless a port was requested, the nodes count down from the first one's.
        var top = files.Lists().Max(other => (int?)(other.List.Listen.Port + other.Node.Index.Value)) ?? FirstNodePort;
        var place = new HostPort(host, port ?? Math.Clamp(top - node.Index.Value, 1, ushort.MaxValue));
        while (port is null && place.Port > 1 && ports.IsTaken(PortKind.Core, place)) place = place with { Port = place.Port - 1 };
        ports.Reserve(PortKind.Core, place, node.Id);
        return new(place, []);
    }

    /// <summary>Returns the machine of a node; null if it is unknown. The description has no address for an edge.</summary>
    private static string? HostOf(DomainDescription domain, DomainNode node, string home, HostPort? member)
    {
        if (node.Addresses is [var described, ..]) return described.Host;
        var file = Path.Combine(home, "node.yaml");
        if (File.Exists(PairOptions.Beside(file)) && PairOptions.Load(PairOptions.Beside(file), new()) is { } pair) return pair.Listen.Host;
        var inputs = NodeOptions.Load(file, EdgeOptions.Read).Options?.Edge?.Listens.Select(listener => listener.Address.Address) ?? [];
        if (inputs.FirstOrDefault(IsSpecific) is { } input) return input.ToString();
        if (member is { } place && IsLoopback(place)) return IPAddress.Loopback.ToString();
        var hosts = domain.Members.SelectMany(other => other.Addresses).Select(address => address.Host).Distinct().ToList();
        return hosts is [var only] ? only : null; // The whole domain runs on one machine.

        static bool IsSpecific(IPAddress address) =>
            !IPAddress.IsLoopback(address) && !address.Equals(IPAddress.Any) && !address.Equals(IPAddress.IPv6Any);
    }

    private static bool IsLoopback(HostPort place) =>
        place.Address is { } address ? IPAddress.IsLoopback(address) : place.Host == "localhost";

    // What "massif domain remove ID" would take for something else.
    private static bool IsTaken(DomainSession session, string id) =>
        session.Domain.Find(id) is not null || OperatorMembership.Has(session.Domain, id) || ChannelChange.Has(session.Domain, id)
        || new MemberFiles(session).Find(id) is not null;

    private static HostPort? AddressOf(string text, string id, PortPlan ports)
    {
        if (MemberAddress.PlaceOf(text) is not { } whole)
            return HostOnly(text) is { } place ? place with { Port = ports.Take(PortKind.Member, place.Host, id) } : null;
        ports.Reserve(PortKind.Member, whole, id);
        return whole;
    }

    /// <summary>Parses a host without a port. The port of the result has no meaning.</summary>
    private static HostPort? HostOnly(string text) =>
        MemberAddress.PlaceOf(text.Contains(':', StringComparison.Ordinal) ? $"[{text}]:1" : $"{text}:1");

    private static void Write(string home, MemberOptions options, string certificate, string key)
    {
        var settings = Path.Combine(home, MemberOptions.FileName);
        OwnerOnly.CreateDirectory(home);
        OwnerOnly.CreateDirectory(MemberOptions.DataDirectoryOf(settings));
        File.WriteAllText(Path.Combine(home, MemberOptions.CertificateName), certificate);
        File.WriteAllText(settings, options.ToYaml());
        // Last, because "massif up" starts a member again as soon as it has a key.
        using var file = OwnerOnly.CreateFile(Path.Combine(home, MemberOptions.KeyName));
        file.Write(Encoding.ASCII.GetBytes(key));
    }
}
