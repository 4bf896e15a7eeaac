using System.Net;
using System.Text;
using System.Text.RegularExpressions;
using Massif.Configuration;
using Massif.Domain;
using Massif.Mis.Edge.Settings;
using Massif.Provisioning;

namespace Massif.Admin;

/// <summary>Makes a second machine for an edge.</summary>
/// <remarks>Both have the identity of the edge, so the domain stays in its epoch, unless a start warden must go.</remarks>
internal static class PartnerChange
{
    /// <summary>Makes the directory of the second machine.</summary>
    /// <param name="session">The domain.</param>
    /// <param name="ids">The id of the edge.</param>
    /// <param name="addresses">Where the two machines are for each other: <c>1=HOST</c> and <c>2=HOST</c>, or with a port.</param>
    /// <param name="requested">The ports that the user has chosen.</param>
    /// <param name="yes">Whether to remove a start warden without asking.</param>
    /// <param name="cancel">Ends the waiting for that removal.</param>
    public static async Task<ChangeResult> AddAsync(
        DomainSession session, string[] ids, string[] addresses, IReadOnlyDictionary<PortKind, int>? requested = null,
        bool yes = false, CancellationToken cancel = default)
    {
        if (ids is not [var id])
            throw Failure.Invalid("Specify one edge: massif domain add partner edge1 --address 1=10.0.0.11 --address 2=10.0.0.12");
        if (session.Domain.Find(id) is not { Role: NodeRole.Edge }) throw Failure.Invalid($"{id} is not an edge of this domain.");
        if (session.Domain.Find(id)!.Warden is not null) throw Failure.Invalid($"{id} has a warden, which supervises only one machine.");
        var (first, second) = (Path.Combine(session.Home, "nodes", id), Path.Combine(session.Home, "partners", id));
        RequireKeys(session, id, first);
        if (Directory.Exists(second))
            throw Failure.Invalid($"{second} already exists. If its machine was lost, copy it to the new one.");
        // The ports of an earlier pair of this edge are free again.
        var used = UsedPort.In(session.Home, session.Domain).Where(port => port.Kind != PortKind.Pair || port.Owner != id);
        var ports = new PortPlan(used, requested);
        if (Find(addresses, "1", ports) is not { } one || Find(addresses, "2", ports) is not { } two || one == two)
            throw Failure.Invalid("Specify both machines: --address 1=HOST --address 2=HOST");
        ports.Reserve(PortKind.Pair, one, id);
        ports.Reserve(PortKind.Pair, two, id);
        if (ports.Error is { } conflict) throw Failure.Invalid(conflict);

        var (certificate, key, pin) = MemberOptions.MakeKeys(session.Domain.Name, id, DateTimeOffset.UtcNow);
        var (otherCertificate, otherKey, otherPin) = MemberOptions.MakeKeys(session.Domain.Name, id, DateTimeOffset.UtcNow);
        var hasStartWarden = session.Domain.Find(id)!.StartWarden is not null;
        var removal = hasStartWarden ? "remove the start warden, " : "";
        session.StopIfDryRun($"{removal}run {id} at {one} and {two}, and create {second}");
        if (hasStartWarden)
        {
            session.Say($"{id} loses its start warden, for which each start of the second machine would be a bypass.");
            await WardenChange.RemoveAsync(session, id, yes, cancel);
        }

        CopyWithoutData(first, second);
        File.Delete(Path.Combine(second, MemberList.FileName)); // The members belong to machine 1.
        File.Delete(Path.Combine(second, RestoreMark.FileName)); // Machine 2 has no past that it could have forgotten.
        OwnerOnly.CreateDirectory(Path.Combine(second, "data")); // The systemd unit does not start without it.
        var others = MoveListeners(second, one, two);
        Write(second, new(2, two, new(id, one, pin), IsAwaited: true), id, otherCertificate, otherKey);
        Write(first, new(1, one, new(id, two, otherPin), IsAwaited: true), id, certificate, key);
        var lines = new List<string>();
        if (others.Length > 0) lines.Add($"{second}/node.yaml listens on {others}, which {two.Host} may not have: change that first.");
        lines.Add($"{second}: copy it to {two.Host}, and run there: massif edge -c node.yaml");
        lines.Add(
            $"{first}: copy {PairOptions.FileName}, {PairOptions.CertificateName} and {PairOptions.KeyName} beside the node.yaml "
            + $"on {one.Host}, and start {id} again.");
        return new(lines);
    }

    /// <summary>Returns whether an edge has a second machine.</summary>
    public static bool Exists(DomainSession session, string id) =>
        Directory.Exists(Path.Combine(session.Home, "partners", id))
        || File.Exists(Path.Combine(session.Home, "nodes", id, PairOptions.FileName));

    // The second machine needs the keys of the first, in a form that it can read.
    private static void RequireKeys(DomainSession session, string id, string home)
    {
        var hasFiles = File.Exists(Path.Combine(home, "node.yaml"));
        var hasJoined = Directory.Exists(Path.Combine(session.Home, DomainDirectory.Joined, id));
        if (hasFiles ? HostCredential.Replaces(Path.Combine(home, "key.pem")) : hasJoined)
        {
            throw Failure.Invalid(
                $"Only the machine of {id} has its keys. Run massif backup --no-spool there as root. Then run here" +
                $"{(hasFiles ? ", after moving the present directory away" : "")}: massif restore FILE {home}");
        }

        if (!hasFiles)
            throw Failure.Invalid($"{home} is missing: this command works in the directory that massif init created.");
    }

    private static HostPort? Find(string[] addresses, string machine, PortPlan ports)
    {
        var text = addresses.FirstOrDefault(address => address.StartsWith(machine + "=", StringComparison.Ordinal))?[2..];
        if (text is null) return null;
        var host = text.Contains(':', StringComparison.Ordinal) ? $"[{text}]" : text;
        if (MemberAddress.PlaceOf(text) is { } whole) return whole.IsAny ? null : whole;
        return MemberAddress.PlaceOf($"{host}:1") is { IsAny: false } place
            ? place with { Port = ports.Next(PortKind.Pair, place.Host) }
            : null;
    }

    private static void CopyWithoutData(string from, string to)
    {
        OwnerOnly.CreateDirectory(to);
        foreach (var file in Directory.EnumerateFiles(from))
        {
            using var copy = OwnerOnly.CreateFile(Path.Combine(to, Path.GetFileName(file)));
            copy.Write(File.ReadAllBytes(file));
        }

        foreach (var folder in Directory.EnumerateDirectories(from).Where(folder => Path.GetFileName(folder) != "data"))
            CopyWithoutData(folder, Path.Combine(to, Path.GetFileName(folder)));
    }

    /// <summary>
    /// Lets the second machine listen where the first one does, but on its own address. Returns the other addresses that are left.
    /// </summary>
    private static string MoveListeners(string home, HostPort one, HostPort two)
    {
        var file = Path.Combine(home, "node.yaml");
        var (from, to) = (HostOf(one), HostOf(two));
        File.WriteAllText(file, Regex.Replace(File.ReadAllText(file), $@"(?<![\w.:-]){Regex.Escape(from)}(?=:[0-9])", to));
        var listeners = NodeOptions.Load(file, EdgeOptions.Read).Options?.Edge?.Listens.Select(listener => listener.Address.Address) ?? [];
        return string.Join(", ", listeners
            .Where(address => !address.Equals(two.Address) && !IPAddress.IsLoopback(address))
            .Where(address => !address.Equals(IPAddress.Any) && !address.Equals(IPAddress.IPv6Any))
            .Distinct());
    }

    // As it stands before the colon and the port: IPv6 has brackets.
    private static string HostOf(HostPort place) => (place with { Port = 1 }).ToString()[..^2];

    private static void Write(string home, PairOptions options, string edge, string certificate, string key)
    {
        var keyFile = Path.Combine(home, PairOptions.KeyName);
        File.Delete(keyFile);
        using (var file = OwnerOnly.CreateFile(keyFile)) file.Write(Encoding.ASCII.GetBytes(key));
        File.WriteAllText(Path.Combine(home, PairOptions.CertificateName), certificate);
        File.WriteAllText(Path.Combine(home, PairOptions.FileName), options.ToYaml(edge));
    }
}
