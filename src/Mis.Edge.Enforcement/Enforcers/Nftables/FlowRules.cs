using System.Globalization;
using Massif.Contracts;

namespace Massif.Mis.Edge.Enforcement.Enforcers.Nftables;

/// <summary>The nftables rules for restricted flows. They drop or return, and never accept.</summary>
/// <remarks>
/// Each flow has its own rules, so flows may overlap. Rules cannot expire, so each one also looks up its end time in a set whose elements
/// do. Matching the tracked connection rather than the packet cuts both of its directions, and spares replies to other connections.
/// </remarks>
internal static class FlowRules
{
    /// <summary>The chain to which the base chains jump.</summary>
    public const string Entry = "flows";

    /// <summary>The set of end times that have not passed.</summary>
    public const string Ends = "flow_ends";

    private const string NotOpening = "tcp flags & (syn | ack) != syn";
    private const string Untracked = "ct state invalid,untracked";

    private static readonly View Original = new("ct original IP saddr", "ct original IP daddr", "ct original proto-dst");
    private static readonly View Translated = new("ct original IP saddr", "ct reply IP saddr", "ct reply proto-src");
    private static readonly View Request = new("IP saddr", "IP daddr", "th dport");
    private static readonly View Reply = new("IP daddr", "IP saddr", "th sport");

    private static readonly (string Chain, string When, View View)[] Branches =
    [
        ("flows_tracked", "ct state new,established,related", Original),
        ("flows_dnat", "ct status dnat", Translated),
        ("flows_untracked", Untracked, Request),
        // If the server of a connection that predates tracking sent first, the kernel would take it for the client.
        ("flows_midstream", $"ct state new {NotOpening}", Reply),
    ];

    /// <summary>Gets the chains, each before those to which it jumps.</summary>
    public static IEnumerable<string> Chains => Branches.Select(one => one.Chain).Prepend(Entry);

    /// <summary>Returns the element of <see cref="Ends"/> for a flow.</summary>
    public static string KeyOf(RestrictedFlow flow) =>
        (flow.Until.ToUnixTimeSeconds() & uint.MaxValue).ToString(CultureInfo.InvariantCulture);

    /// <summary>Returns the rules, each preceded by its chain.</summary>
    public static IEnumerable<string> Of(RestrictionList list)
    {
        foreach (var match in Exemptions(list)) yield return $"{Entry} {match} return";
        foreach (var (chain, when, view) in Branches)
        {
            yield return $"{Entry} {when} jump {chain}";
            foreach (var one in list.Flows)
            {
                // The left side is a constant. It does not depend on the mark, or change it.
                var live = $"meta mark & 0 | {KeyOf(one)} @{Ends}";
                yield return $"{chain} {view.Match(one.Flow.From, [one.Flow.To], one.Flow.Ports)} {live} counter name \"dropped\" drop";
            }
        }
    }

    private static IEnumerable<string> Exemptions(RestrictionList list)
    {
        // Exempt connections depend on neighbor discovery, path MTU discovery and the DHCP lease.
        yield return "icmpv6 type { nd-neighbor-solicit, nd-neighbor-advert }";
        yield return "ct state related meta l4proto { 1, 58 }";
        yield return "meta nfproto ipv4 udp sport 67 udp dport 68";
        foreach (var family in list.ExemptAddresses.GroupBy(range => range.IsIPv6))
        {
            var set = SetOf(family);
            foreach (var side in (string[])[Request.From, Request.To, Original.From, Original.To])
                yield return $"{InFamily(side, family.Key)} {set}";
        }

        foreach (var group in list.ExemptFlows.GroupBy(flow => (flow.From, flow.Ports), flow => flow.To))
        {
            var (from, ports) = group.Key;
            foreach (var view in (View[])[Original, Translated, Request]) yield return view.Match(from, group, ports);
            // Replies pass however they are tracked, but an exempt port is no license to open connections from it.
            yield return $"{Reply.Match(from, group, ports)} {(ports.Protocol == PortRange.Tcp ? NotOpening : Untracked)}";
            if (ports == PortRange.Any) yield return $"{Reply.Match(from, group, ports)} {NotOpening}";
        }
    }

    private static string InFamily(string expression, bool isIPv6) =>
        expression.Replace("IP", isIPv6 ? "ip6" : "ip", StringComparison.Ordinal);

    private static string SetOf(IEnumerable<AddressRange> ranges)
    {
        var disjoint = new List<AddressRange>();
        foreach (var range in ranges.Order(Comparer<AddressRange>.Create(AddressRange.Compare)))
            if (disjoint.Count == 0 || !disjoint[^1].Contains(range)) disjoint.Add(range);
        return disjoint is [var only] ? only.ToString() : $"{{ {string.Join(", ", disjoint)} }}";
    }

    /// <summary>The expressions for the client, the server and the server's port.</summary>
    private sealed record View(string From, string To, string Port)
    {
        public string Match(AddressRange from, IEnumerable<AddressRange> to, PortRange ports)
        {
            var addresses = InFamily($"{From} {from} {To} {SetOf(to)}", from.IsIPv6);
            if (ports == PortRange.Any) return addresses;
            if (ports == PortRange.Other) return $"{addresses} meta l4proto != 6 meta l4proto != 17";
            var protocol = $"{addresses} meta l4proto {(ports.Protocol == PortRange.Tcp ? "6" : "17")}"; // Names need /etc/protocols.
            return ports.ToString().Split('/') is [_, var numbers] ? $"{protocol} {Port} {numbers}" : protocol;
        }
    }
}
