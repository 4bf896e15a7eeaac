using System.Globalization;
using System.Text;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Enforcement.Enforcers.Nftables;

/// <summary>Writes the input of <c>nft -f</c>, which is one transaction: all of it takes effect at once, or nothing.</summary>
internal static class NftablesScript
{
    private static readonly TimeSpan Longest = TimeSpan.FromDays(36_500); // nft accepts 100 years, but not every TimeSpan.

    /// <summary>Returns the commands after which the table has exactly these blocks, whatever it had before.</summary>
    /// <remarks>
    /// The sets and chains stay the same and only get new contents. If the table was deleted and made again in the same transaction, the
    /// kernel would let single packets pass that are between the old and the new chain.
    /// </remarks>
    /// <param name="options">The settings.</param>
    /// <param name="blocks">The blocks.</param>
    /// <param name="restrictions">The flows that have not ended, and their exemptions.</param>
    /// <param name="now">The time. Blocks that have ended are left out.</param>
    public static string Write(NftablesOptions options, IEnumerable<Block> blocks, RestrictionList restrictions, DateTimeOffset now)
    {
        var (script, table) = (new StringBuilder(), options.Table);
        Add(script, $"add table inet {table}");
        Add(script, $"add counter inet {table} dropped");
        Add(script, $"add set inet {table} ipv4 {{ type ipv4_addr; flags interval, timeout; }}");
        Add(script, $"add set inet {table} ipv6 {{ type ipv6_addr; flags interval, timeout; }}");
        foreach (var hook in Enum.GetValues<NftablesHook>()) AddChain(script, table, hook, options.Hooks.Contains(hook));
        var current = blocks.Where(block => block.Until > now).ToLookup(block => block.Range.IsIPv6);
        AddElements(script, $"inet {table} ipv4", current[false], now);
        AddElements(script, $"inet {table} ipv6", current[true], now);
        AddFlows(script, options, restrictions, now);
        return script.ToString();
    }

    /// <summary>Returns the commands that delete a table, whether it exists or not.</summary>
    public static string Delete(string table) => $"add table inet {table}\ndelete table inet {table}\n";

    private static void AddChain(StringBuilder script, string table, NftablesHook hook, bool isWanted)
    {
        var name = hook == NftablesHook.Input ? "input" : "forward";
        if (!isWanted)
        {
            Add(script, $"add chain inet {table} {name}"); // Otherwise it is an error to delete a chain that does not exist.
            Add(script, $"delete chain inet {table} {name}");
            return;
        }

        // Before the usual priority 0. The order does not matter, because no other chain can accept what this one drops.
        Add(script, $"add chain inet {table} {name} {{ type filter hook {name} priority -10; policy accept; }}");
        Add(script, $"flush chain inet {table} {name}");
        string[] sides = hook == NftablesHook.Input ? ["saddr"] : ["saddr", "daddr"];
        foreach (var side in sides)
        {
            Add(script, $"add rule inet {table} {name} ip {side} @ipv4 counter name \"dropped\" drop");
            Add(script, $"add rule inet {table} {name} ip6 {side} @ipv6 counter name \"dropped\" drop");
        }
    }

    /// <summary>Without flows their chains are deleted, so that blocking only addresses does not enable connection tracking.</summary>
    private static void AddFlows(StringBuilder script, NftablesOptions options, RestrictionList list, DateTimeOffset now)
    {
        var (table, hasFlows) = ($"inet {options.Table}", list.Flows.Count > 0);
        var isLocal = hasFlows && options.Hooks.Contains(NftablesHook.Input);
        Add(script, $"add set {table} {FlowRules.Ends} {{ type mark; flags timeout; }}");
        Add(script, $"add chain {table} output{(isLocal ? " { type filter hook output priority -10; policy accept; }" : "")}");
        Add(script, $"{(isLocal ? "flush" : "delete")} chain {table} output");
        foreach (var chain in FlowRules.Chains)
        {
            Add(script, $"add chain {table} {chain}");
            Add(script, $"{(hasFlows ? "flush" : "delete")} chain {table} {chain}");
        }

        Add(script, $"{(hasFlows ? "flush" : "delete")} set {table} {FlowRules.Ends}");
        if (!hasFlows) return;
        var ends = list.Flows.GroupBy(FlowRules.KeyOf).Select(same => $"{same.Key} timeout {Duration(same.Max(one => one.Until) - now)}");
        Add(script, $"add element {table} {FlowRules.Ends} {{ {string.Join(", ", ends)} }}");
        foreach (var rule in FlowRules.Of(list)) Add(script, $"add rule {table} {rule}");
        if (options.Hooks.Contains(NftablesHook.Forward)) Add(script, $"add rule {table} forward jump {FlowRules.Entry}");
        if (!isLocal) return;
        Add(script, $"add rule {table} input meta iiftype != loopback jump {FlowRules.Entry}");
        Add(script, $"add rule {table} output meta oiftype != loopback jump {FlowRules.Entry}");
    }

    private static void AddElements(StringBuilder script, string set, IEnumerable<Block> blocks, DateTimeOffset now)
    {
        Add(script, $"flush set {set}");
        var elements = string.Join(", ", blocks.Select(block => $"{block.Range} timeout {Duration(block.Until - now)}"));
        if (elements.Length > 0) Add(script, $"add element {set} {{ {elements} }}");
    }

    /// <summary>In days and seconds, because nft refuses large numbers of seconds.</summary>
    private static string Duration(TimeSpan left)
    {
        if (left > Longest) left = Longest;
        var seconds = (long)Math.Ceiling(left.TotalSeconds);
        var (days, rest) = Math.DivRem(seconds, 86_400);
        return string.Create(CultureInfo.InvariantCulture, $"{days}d{rest}s");
    }

    private static void Add(StringBuilder script, string line) => script.Append(line).Append('\n');
}
