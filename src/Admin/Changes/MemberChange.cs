using System.Text;
using Massif.Configuration;
using Massif.Domain;
using Massif.Provisioning;

namespace Massif.Admin;

/// <summary>Adds members to a core, and removes them.</summary>
/// <remarks>Only this core and its members know of it, so the domain stays in its epoch.</remarks>
internal static class MemberChange
{
    private const int FirstCorePort = 7949;

    /// <summary>Adds members. Returns the exit code.</summary>
    /// <param name="session">The domain.</param>
    /// <param name="ids">The id of the core, and those of the new members.</param>
    /// <param name="addresses">Where they are: HOST or HOST:PORT, or with the id of a member and = before it.</param>
    /// <param name="requested">The ports that the user has chosen.</param>
    public static int Add(
        DomainSession session, string[] ids, string[] addresses, IReadOnlyDictionary<PortKind, int>? requested = null)
    {
        if (ids.Length < 2 || session.Domain.Find(ids[0]) is not { Role: NodeRole.Core } core)
            return Refuse(session, "Specify the core and then its new members: massif domain add member core1 m1 --address 10.0.0.9");
        var ports = new PortPlan(UsedPort.In(session.Home, session.Domain), requested);
        if (Read(session, core, ports) is not { } list) return ExitCodes.Usage;
        if (ports.Requested(PortKind.Core) is { } wanted && wanted != list.Listen.Port)
            return Refuse(session, $"--core-port is {wanted}, but {core.Id} already listens for members on {list.Listen}.");
        var made = new List<(MemberOptions Options, string Certificate, string Key)>();
        foreach (var id in ids.Skip(1))
        {
            if (!MemberAddress.IsId(id)) return Refuse(session, $"{id} is not a valid ID: use lowercase letters, digits and hyphens.");
            if (list.Members.Any(member => member.Id == id) || IsTaken(session, id)) return Refuse(session, $"{id} already exists.");
            if (list.Members.Count == MemberList.Most) return Refuse(session, $"{core.Id} can have at most {MemberList.Most} members.");
            if (Directory.Exists(HomeOf(session, id))) return Refuse(session, $"{HomeOf(session, id)} already exists.");
            if (Membership.AddressOf(id, ids[1..], addresses) is not { } place)
                return Refuse(session, $"{id} has no address: add --address {id}=HOST");
            if (AddressOf(place, id, ports) is not { IsAny: false } address)
                return Refuse(session, $"--address {place}: not a host or HOST:PORT that {core.Id} can reach.");
            if (ports.Error is { } conflict) return Refuse(session, conflict);
            var (certificate, key, pin) = MemberOptions.MakeKeys(session.Domain.Name, id, DateTimeOffset.UtcNow);
            list = list with { Members = [.. list.Members, new(id, address, pin)] };
            made.Add((new(id, address, new(core.Id, list.Listen, KeyOf(core))), certificate, key));
        }

        foreach (var (options, certificate, key) in made) Write(HomeOf(session, options.Id), options, certificate, key);
        Write(session, core, list);
        var output = session.Output;
        foreach (var (options, _, _) in made)
        {
            output.WriteLine(
                $"{HomeOf(session, options.Id)}: copy it to {options.Listen.Host}, and run there: " +
                $"massif member -c {MemberOptions.FileName}");
        }

        output.WriteLine(
            $"{FileOf(session, core.Id)}: if {core.Id} runs elsewhere, copy it beside its node.yaml. It reads it within a second.");
        return ExitCodes.Ok;
    }

    /// <summary>Returns the members of all cores, each with its core.</summary>
    public static IEnumerable<(string Id, DomainNode Core)> All(DomainSession session) => session.Domain.Replicas
        .Where(core => File.Exists(FileOf(session, core.Id)))
        .SelectMany(core => (MemberList.Load(FileOf(session, core.Id), new())?.Members ?? []).Select(member => (member.Id, core)));

    /// <summary>Returns the core that has a member with this id; null if none has.</summary>
    public static DomainNode? CoreOf(DomainSession session, string id) => All(session).FirstOrDefault(member => member.Id == id).Core;

    /// <summary>Removes a member from its core, which does not believe it any more then. Returns the exit code.</summary>
    public static int Remove(DomainSession session, DomainNode core, string id)
    {
        if (Read(session, core, new([])) is not { } list) return ExitCodes.Usage;
        Write(session, core, list with { Members = [.. list.Members.Where(member => member.Id != id)] });
        if (Directory.Exists(HomeOf(session, id))) Directory.Delete(HomeOf(session, id), recursive: true);
        session.Output.WriteLine(
            $"{core.Id} no longer uses {id}. If {core.Id} runs elsewhere, copy {FileOf(session, core.Id)} beside its node.yaml. " +
            $"Now stop {id} permanently.");
        return ExitCodes.Ok;
    }

    private static string FileOf(DomainSession session, string core) => Path.Combine(session.Home, "nodes", core, MemberList.FileName);

    private static string HomeOf(DomainSession session, string id) => Path.Combine(session.Home, "members", id);

    private static Reb.Protocol.Digest KeyOf(DomainNode core) => Reb.Protocol.Digest.Of(core.PublicKey.Span);

    private static MemberList? Read(DomainSession session, DomainNode core, PortPlan ports)
    {
        var file = FileOf(session, core.Id);
        if (!Directory.Exists(Path.GetDirectoryName(file)))
        {
            session.Say($"{Path.GetDirectoryName(file)} is missing: this command works in the directory that massif init created.");
            return null;
        }

        if (!File.Exists(file)) return new(ListenerOf(session, core, ports), []);
        var errors = new ConfigErrors();
        var list = MemberList.Load(file, errors);
        foreach (var error in errors.Items) session.Say(error.Explain());
        return list;
    }

    // What "massif domain remove ID" would take for something else.
    private static bool IsTaken(DomainSession session, string id) =>
        session.Domain.Find(id) is not null || OperatorMembership.Has(session.Domain, id) || ChannelChange.Has(session.Domain, id)
        || CoreOf(session, id) is not null;

    private static HostPort? AddressOf(string text, string id, PortPlan ports)
    {
        if (MemberAddress.PlaceOf(text) is { } whole)
        {
            ports.Reserve(PortKind.Member, whole, id);
            return whole;
        }

        var host = text.Contains(':', StringComparison.Ordinal) ? $"[{text}]" : text;
        return MemberAddress.PlaceOf($"{host}:1") is { } place ? place with { Port = ports.Take(PortKind.Member, place.Host, id) } : null;
    }

    /// <summary>Returns where a core listens for members. Unless a port was requested, the cores count down from the first one's.</summary>
    private static HostPort ListenerOf(DomainSession session, DomainNode core, PortPlan ports)
    {
        var first = session.Domain.Replicas.Where(other => File.Exists(FileOf(session, other.Id)))
            .Max(other => MemberList.Load(FileOf(session, other.Id), new())?.Listen.Port + other.Index.Value);
        var usual = Math.Clamp((first ?? FirstCorePort) - core.Index.Value, 1, ushort.MaxValue);
        var place = new HostPort(core.Addresses[0].Host, ports.Requested(PortKind.Core) ?? usual);
        while (ports.Requested(PortKind.Core) is null && place.Port > 1 && ports.IsTaken(PortKind.Core, place))
            place = place with { Port = place.Port - 1 };
        ports.Reserve(PortKind.Core, place, core.Id);
        return place;
    }

    private static void Write(DomainSession session, DomainNode core, MemberList list)
    {
        var file = FileOf(session, core.Id);
        File.WriteAllText(file + ".new", list.ToYaml(core.Id));
        File.Move(file + ".new", file, overwrite: true); // The core may read it at any time.
    }

    private static void Write(string home, MemberOptions options, string certificate, string key)
    {
        OwnerOnly.CreateDirectory(home);
        using (var file = OwnerOnly.CreateFile(Path.Combine(home, MemberOptions.KeyName))) file.Write(Encoding.ASCII.GetBytes(key));
        File.WriteAllText(Path.Combine(home, MemberOptions.CertificateName), certificate);
        File.WriteAllText(Path.Combine(home, MemberOptions.FileName), options.ToYaml());
    }

    private static int Refuse(DomainSession session, string reason)
    {
        session.Say(reason);
        return ExitCodes.Usage;
    }
}
