namespace Massif.Query;

/// <summary>A network segment.</summary>
/// <param name="Name">The name, in lowercase.</param>
/// <param name="Networks">Its networks; empty for <see cref="Internet"/>.</param>
public sealed record Zone(string Name, IReadOnlyList<AssetNetwork> Networks)
{
    /// <summary>The zone of all public addresses that are in no other zone. It exists without being declared.</summary>
    public const string Internet = "internet";

    /// <summary>Gets whether its hosts are filtered from each other. Otherwise each reaches all ports of the others.</summary>
    public bool IsIsolated { get; init; }

    /// <summary>Gets what its hosts can reach in other zones.</summary>
    public IReadOnlyList<ZoneReach> Reaches { get; init; } = [];
}

/// <summary>Connections that the firewalls allow into a zone.</summary>
/// <param name="Zone">The destination zone.</param>
/// <param name="Protocol"><c>tcp</c> or <c>udp</c>; empty for all traffic.</param>
/// <param name="FirstPort">The lowest port.</param>
/// <param name="LastPort">The highest port.</param>
public sealed record ZoneReach(string Zone, string Protocol = "", int FirstPort = 0, int LastPort = 65_535);

/// <summary>Access that needs no vulnerability, such as a deployment key or a shared directory.</summary>
/// <param name="From">The asset on which the attacker runs code.</param>
/// <param name="To">The asset to which that gives access.</param>
/// <param name="NeedsRoot">Whether the attacker must be root on the first.</param>
/// <param name="GivesRoot">Whether the attacker becomes root on the second.</param>
/// <param name="Reason">A description; may be empty.</param>
public sealed record AssetTrust(string From, string To, bool NeedsRoot, bool GivesRoot, string Reason = "");
