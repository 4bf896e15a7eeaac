using Massif.Events;

namespace Massif.Cep;

/// <summary>Who had an address at some time.</summary>
/// <param name="Link">The evidence; null if the holder has no known name.</param>
/// <param name="Name">The host or account.</param>
/// <param name="Id">Tells successive holders apart; empty if nothing does.</param>
internal readonly record struct AddressHolder(EntityLink? Link, EntityName Name, string Id = "");

/// <summary>Tells which names and addresses were one thing at a time.</summary>
/// <param name="declared">The assets, which outrank the logs, and the scans, which outrank only the address of a sender.</param>
/// <param name="tables">What the logs have shown.</param>
/// <param name="time">The time, in nanoseconds since 1970 UTC.</param>
/// <param name="edge">The edge that saw the address. Other sites may use the same private network.</param>
internal sealed class EntityLinks(DeclaredLinks declared, LinkTable[] tables, long time, string edge)
{
    /// <summary>Names that have an address less than so long apart have it at once.</summary>
    public const long Handover = Incidents.Hour / 6;

    private const int SharedFrom = 3, AddressesMax = 4, SearchedMax = 256;
    private const long Session = 12 * Incidents.Hour;

    private static readonly string[] Words = ["", "dhcp", "vpn", "host", "sender", "login"];

    public AddressHolder HolderOf(IpAddress address)
    {
        var listed = declared.Of(EntityName.OfHost(address.ToString())).FirstOrDefault();
        if (listed?.Source == DeclaredLinks.OfAsset) return new(listed, EntityName.OfHost(listed.Name));
        var seen = Of(address).Where(one => one.Source != LinkSource.Login && declared.Allows(address, one.Entity)).ToList();
        var site = RemoveOtherSites(seen, address) ? $"=@{edge}" : "";
        var lease = LinkTable.LeaseAt(seen, time);
        if (lease?.IsNear(time, lease.Source == LinkSource.Vpn ? Incidents.Near : Incidents.Longest) != true) lease = null;
        var id = lease is null ? site : $"={(lease.Entity.IsNone ? lease.Detail : lease.Entity.Key)}";
        // A DHCP client chooses its name, so it cannot take that of a listed machine.
        if (lease is { Entity.IsNone: false } && !declared.Of(lease.Entity).Any(one => one.Source == DeclaredLinks.OfAsset))
            return new(Describe(lease), lease.Entity, id);

        // What was seen under another lease says nothing about this holder.
        var leases = seen.FindAll(one => one.IsLease);
        seen.RemoveAll(one => one.IsLease || one.Entity.Key is not ['h', ..] || !one.IsNear(time)
            || LinkTable.LeaseAt(leases, Math.Clamp(time, one.First, one.Last)) != LinkTable.LeaseAt(leases, time));
        var own = seen.FindAll(one => one.Source == LinkSource.Host);
        var link = Sole(own, Handover) ?? (leases.Count == 0 ? listed : null) ?? (own.Count == 0 ? Sole(seen, Incidents.Near) : null);
        var name = link is null ? EntityName.None : EntityName.OfHost(link.Name);
        return new(link, name, lease is null && link is not null && own.Count > 0 ? $"={name.Key}" : id);
    }

    /// <summary>Returns the first few addresses that a host had.</summary>
    public IEnumerable<EntityLink> AddressesOf(EntityName host) => declared.Of(host)
        .Select(link => IpAddress.TryParse(link.Address, out var address) ? address : default)
        .Concat(Of(host, logins: false).Where(one => one.IsNear(time, Incidents.Longest)).Select(one => one.Address))
        .Distinct().Take(AddressesMax).Select(HolderOf).Where(one => one.Name.Is(host)).Select(one => one.Link!);

    /// <summary>Returns whether many hosts or accounts use an address at once, as behind NAT, a proxy or a relay.</summary>
    /// <param name="address">The address.</param>
    /// <param name="suspectSince">When it began to attack. The accounts that it entered afterward may be its victims.</param>
    /// <param name="isVictim">Whether an account that first logged in at some time is a victim.</param>
    public bool IsShared(IpAddress address, long suspectSince, Func<EntityName, long, bool> isVictim)
    {
        var leased = LinkTable.LeaseAt(Of(address), time)?.First ?? long.MinValue;
        var seen = Of(address).Where(one => one.IsNear(time) && one.Last >= leased).ToList();
        var accounts = seen.Where(one => one.Source == LinkSource.Login).OrderBy(one => one.First)
            .Select(one => (Name: EntityName.OfUser(one.Detail), one.First)).Where(one => one.Name.Key is ['u', ..])
            .DistinctBy(one => one.Name.Key).ToList();
        var hosts = seen.Where(one => one.Source == LinkSource.Sender || (one.Source == LinkSource.Host && one.IsNear(time, Handover)))
            .Where(one => one.First < suspectSince).DistinctBy(one => one.Entity.Key);
        return hosts.Count() >= SharedFrom || accounts.Count(one => one.First < suspectSince) >= SharedFrom
            || accounts.Count(one => !isVictim(one.Name, one.First)) > IncidentLinks.PartnersMax;
    }

    /// <summary>Returns the logins that may have led to an action on a host: the account's latest, or else the latest of anyone.</summary>
    public IEnumerable<(EntityLink Link, EntityName User)> LoginsTo(EntityName host, EntityName user) => Of(host, logins: true)
        .Where(one => one.First <= time && one.IsNear(time, user.IsNone ? Incidents.Hour : Session))
        .OrderByDescending(one => one.Last <= time ? one.Last : one.First)
        .Where(one => user.IsNone || EntityName.OfUser(one.Detail).Is(user)).Take(2)
        .Select(one => (Describe(one), EntityName.OfUser(one.Detail)));

    /// <summary>Returns the <see cref="EntityLink.Name"/> of a link.</summary>
    public static string NameOf(LinkSource source, string name, string detail) =>
        source == LinkSource.Login ? $"{detail} on {name}" : name;

    public static EntityLink Describe(SeenLink link) => new(
        NameOf(link.Source, link.Name, link.Detail), link.Address.ToString(), Words[(int)link.Source], link.Channel,
        link.First, link.Last);

    /// <summary>Removes the links of edges that mean another machine by a private address. Returns whether there were any.</summary>
    /// <remarks>Edges that have seen a common name at the address serve one site.</remarks>
    private bool RemoveOtherSites(List<SeenLink> seen, IpAddress address)
    {
        if (AddressScope.IsPublic(address) || seen.TrueForAll(one => one.Edge == edge)) return false;
        var byEdge = seen.Where(one => !one.Entity.IsNone && one.IsNear(time, Incidents.Longest)).ToLookup(one => one.Edge);
        var isLeasing = tables.Any(table => table.HasLeasesNear(edge, address));
        var others = byEdge.Where(its => byEdge.Contains(edge)
            ? !Agree(its, byEdge[edge])
            : (isLeasing && its.Any(one => one.IsLease)) || !byEdge.All(third => Agree(its, third))).Select(its => its.Key).ToList();
        return seen.RemoveAll(one => others.Contains(one.Edge)) > 0;

        // A VPN names an account, which contradicts no host name.
        static bool Agree(IEnumerable<SeenLink> some, IEnumerable<SeenLink> others) =>
            some.Any(one => others.Any(other => one.Entity.Is(other.Entity) || one.Entity.Key[0] != other.Entity.Key[0]));
    }

    /// <summary>Returns the current link, unless two names had the address without a pause between them.</summary>
    private EntityLink? Sole(List<SeenLink> links, long pause) =>
        links.Count == 0 || links.Exists(one => links.Exists(other => !one.Entity.Is(other.Entity) && one.IsNear(other.First, pause)))
            ? null
            : Describe(links.Where(one => one.First <= time).MaxBy(one => one.First) ?? links.MinBy(one => one.First)!);

    private IEnumerable<SeenLink> Of(IpAddress address) => tables.SelectMany(table => table.Of(address));

    private IEnumerable<SeenLink> Of(EntityName host, bool logins) =>
        tables.SelectMany(table => table.Of(host, logins).Take(SearchedMax)).Where(one => one.Entity.Is(host));
}
