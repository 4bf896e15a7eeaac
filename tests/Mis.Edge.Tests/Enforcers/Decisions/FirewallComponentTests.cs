using System.Net;
using System.Text.RegularExpressions;

namespace Massif.Mis.Edge.Tests.Enforcers.Decisions;

/// <summary>The firewall component of Debian, unchanged, obeys the edge.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class FirewallComponentTests : IDisposable
{
    private const string Program = "crowdsec-firewall-bouncer";

    private static readonly TimeSpan Hour = TimeSpan.FromHours(1);

    private readonly string _folder = Directory.CreateTempSubdirectory("massif-firewall-").FullName;

    [ToolFact(Program, asRoot: true)]
    public async Task Connections_are_blocked_and_let_through_again()
    {
        await using var machine = await GuardedMachine.CreateAsync();
        await using var list = await StartAsync(machine, "nftables");
        var network = $"{GuardedMachine.Senders[0]}/31";
        foreach (var sender in GuardedMachine.Senders) await Wait.UntilAsync(() => GuardedMachine.ConnectsAsync(sender), () => "no way");

        await list.ApplyAsync(Block(network, Hour), Block("203.0.113.0/24", Hour));
        foreach (var sender in GuardedMachine.Senders) await BlockedAsync(sender);
        Assert.True(await GuardedMachine.ConnectsAsync(GuardedMachine.Here));
        await ListedAsync("203.0.113.255 timeout (1h |59m)");

        await list.ApplyAsync(Block(network, 2 * Hour), Block("203.0.113.0/24", Hour));
        await ListedAsync($"{GuardedMachine.Senders[1]} timeout (2h |1h59m)");

        // The component goes on polling, and learns what ended while the edge was away.
        await list.RestartAsync();
        await list.ApplyAsync(Block("203.0.113.0/24", Hour));
        foreach (var sender in GuardedMachine.Senders)
            await Wait.UntilAsync(() => GuardedMachine.ConnectsAsync(sender), () => $"{sender} is still blocked");

        static Task BlockedAsync(IPAddress sender) =>
            Wait.UntilAsync(async () => !await GuardedMachine.ConnectsAsync(sender), () => $"{sender} is not blocked");

        async Task ListedAsync(string text)
        {
            var set = "";
            await Wait.UntilAsync(
                async () => Regex.IsMatch(
                    set = await machine.InsideAsync("nft", "list", "set", "ip", "crowdsec", "crowdsec-blacklists"), text),
                () => $"\"{text}\" is not in {set}");
        }
    }

    [ToolFact(Program, asRoot: true)]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task It_takes_20_000_addresses()
    {
        await using var machine = await GuardedMachine.CreateAsync();
        await using var list = await StartAsync(machine, "nftables");
        const int Count = 20_000;
        await list.ApplyAsync([.. Enumerable.Range(0, Count).Select(i => Block($"10.0.{i / 256}.{i % 256}", Hour))]);
        var log = Path.Combine(_folder, $"{Program}.log");
        await Wait.UntilAsync(() => File.ReadAllText(log).Contains($"{Count} decisions added", StringComparison.Ordinal));
        var set = await machine.InsideAsync("nft", "list", "set", "ip", "crowdsec", "crowdsec-blacklists");
        Assert.Equal(Count, set.Split(" timeout ").Length - 1);
    }

    [ToolFact(Program, asRoot: true, also: "ipset")]
    public async Task With_iptables_it_also_blocks_networks_of_IPv6()
    {
        await using var machine = await GuardedMachine.CreateAsync();
        await using var list = await StartAsync(machine, "iptables");
        var sender = GuardedMachine.Senders[1];
        await Wait.UntilAsync(() => GuardedMachine.ConnectsAsync(sender), () => "no way"); // A late listener would look like a block.
        await list.ApplyAsync(Block("2001:db8:1::/48", Hour), Block($"{GuardedMachine.Senders[0]}/31", Hour));
        await Wait.UntilAsync(async () => !await GuardedMachine.ConnectsAsync(sender), () => $"{sender} is not blocked");
        await machine.InsideAsync("ipset", "test", "crowdsec6-blacklists", "2001:db8:1:ffff::1"); // Fails if it is not in the set.
        Assert.Contains("crowdsec6-blacklists src", await machine.InsideAsync("ip6tables", "-S", "INPUT"), StringComparison.Ordinal);
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    private static Massif.Mis.Edge.Enforcement.Enforcers.Block Block(string range, TimeSpan length) =>
        RunningDecisions.Block(range, DateTimeOffset.UtcNow, length);

    private async Task<RunningDecisions> StartAsync(GuardedMachine machine, string mode)
    {
        var list = await RunningDecisions.StartAsync(
            TimeProvider.System, options => options with { Address = new(GuardedMachine.Here, 0) });
        var settings = Path.Combine(_folder, "component.yaml");
        File.WriteAllText(settings, $$"""
            mode: {{mode}}
            pid_dir: {{_folder}}
            update_frequency: 100ms
            daemonize: true
            log_mode: file
            log_dir: {{_folder}}
            log_level: info
            api_url: http://{{list.EndPoint}}/
            api_key: {{RunningDecisions.Key}}
            deny_action: REJECT
            supported_decisions_types: [ban]
            blacklists_ipv4: crowdsec-blacklists
            blacklists_ipv6: crowdsec6-blacklists
            ipset_type: nethash
            iptables_chains: [INPUT]
            nftables:
              ipv4: {enabled: true, set-only: false, table: crowdsec, chain: crowdsec-chain}
              ipv6: {enabled: true, set-only: false, table: crowdsec6, chain: crowdsec6-chain}
            prometheus: {enabled: false}
            """);
        machine.Start(Program, "-c", settings);
        await Wait.UntilAsync(() => list.Count("massif_component_answers_total") > 0);
        return list;
    }
}
