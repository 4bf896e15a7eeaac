using Massif.Contracts;
using Massif.Mis.Edge.Enforcement.Enforcers;
using Massif.Mis.Edge.Enforcement.Enforcers.Nftables;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Tests.Enforcers.Nftables;

/// <summary>The kernel gets only commands that have not ended, with their ends, and only where the edge permits them (G6).</summary>
public sealed class NftablesScriptTests
{
    private static readonly DateTimeOffset Now = new(2026, 1, 1, 0, 0, 0, TimeSpan.Zero);

    private static readonly RestrictionList OneFlow =
        new([new(new(Range("192.0.2.0/24"), Range("198.51.100.0/24"), PortRange.Any), Now.AddMinutes(1), "command")], []);

    [Theory]
    [InlineData(0.001, "0d1s")] // To the kernel, a timeout of 0 means forever.
    [InlineData(86_399, "0d86399s")]
    [InlineData(86_400, "1d0s")]
    [InlineData(1e11, "36500d0s")]
    public void Every_block_has_a_timeout_that_nft_accepts(double seconds, string timeout) =>
        Assert.Contains($"add element inet massif ipv4 {{ 192.0.2.0/24 timeout {timeout} }}", ScriptOf(Block("192.0.2.0/24", seconds)));

    [Fact]
    public void Blocks_that_have_ended_are_removed_and_not_added_again()
    {
        var script = ScriptOf(Block("192.0.2.0/24", 0), Block("2001:db8::/32", -1));
        Assert.Empty(Starting("add element", script));
        Assert.Equal(["flush set inet massif ipv4", "flush set inet massif ipv6"], Starting("flush set", script));
    }

    [Fact]
    public void Each_family_is_replaced_in_its_set_without_deleting_the_table()
    {
        var script = ScriptOf(Block("2001:db8::/32", 5), Block("192.0.2.0/24", 7));
        string[] expected =
        [
            "flush set inet massif ipv4",
            "add element inet massif ipv4 { 192.0.2.0/24 timeout 0d7s }",
            "flush set inet massif ipv6",
            "add element inet massif ipv6 { 2001:db8::/32 timeout 0d5s }",
        ];
        Assert.Equal(expected, script.Where(expected.Contains));
        Assert.Empty(Starting("delete table", script));
    }

    [Fact]
    public void Packets_from_a_blocked_address_are_dropped_and_forwarded_ones_in_both_directions()
    {
        var matches = Starting("add rule", ScriptOf()).Select(rule => string.Join(' ', rule.Split(' ')[4..8]));
        string[] expected =
        [
            "forward ip daddr @ipv4", "forward ip saddr @ipv4", "forward ip6 daddr @ipv6", "forward ip6 saddr @ipv6",
            "input ip saddr @ipv4", "input ip6 saddr @ipv6",
        ];
        Assert.Equal(expected, matches.Order(StringComparer.Ordinal));
        Assert.All(Starting("add rule", ScriptOf()), rule => Assert.EndsWith(" drop", rule, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(NftablesHook.Input, "input output", "forward")]
    [InlineData(NftablesHook.Forward, "forward", "input output")]
    public void A_flow_is_restricted_only_in_the_configured_table_and_hook(NftablesHook hook, string used, string deleted)
    {
        var script = Lines(NftablesScript.Write(new() { Table = "massif_b", Hooks = [hook] }, [], OneFlow, Now));
        Assert.All(script, line => Assert.Matches("^[a-z]+ [a-z]+ inet massif_b( |$)", line));
        Assert.Equal(used, ChainsOf(script.Where(line => line.EndsWith(" jump flows", StringComparison.Ordinal))));
        Assert.Equal(deleted, ChainsOf(Starting("delete chain", script)));
        Assert.EndsWith(" timeout 0d60s }", Assert.Single(Starting("add element", script)), StringComparison.Ordinal);
    }

    private static AddressRange Range(string text) => AddressRange.Parse(text, out _)!.Value;

    private static Block Block(string range, double seconds) => new(Range(range), Now.AddSeconds(seconds), "command", "");

    private static string[] ScriptOf(params Block[] blocks) => Lines(NftablesScript.Write(new(), blocks, RestrictionList.None, Now));

    private static string[] Lines(string script) => script.Split('\n', StringSplitOptions.RemoveEmptyEntries);

    private static string[] Starting(string start, string[] script) =>
        Array.FindAll(script, line => line.StartsWith(start, StringComparison.Ordinal));

    private static string ChainsOf(IEnumerable<string> lines) => string.Join(' ', lines.Select(line => line.Split(' ')[4]));
}
