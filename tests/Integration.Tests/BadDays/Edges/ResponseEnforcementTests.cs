using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using Massif.Client;
using Massif.Contracts;
using Xunit.Abstractions;

namespace Massif.Integration.Tests.BadDays;

/// <summary>A web host and a database host in network namespaces. The edge runs on the database host, with the real nft.</summary>
[Collection(Collections.Network)]
[Trait(Tier.Name, Tier.System)]
public sealed class ResponseEnforcementTests(ITestOutputHelper output)
{
    [ToolFact("nft", asRoot: true)]
    public async Task An_alarm_closes_the_database_port_but_not_SSH_until_its_context_ends()
    {
        using var network = new OwnNetwork();
        await network.StartAsync();
        var (web, db) = (await network.AddAsync(), await network.AddAsync());
        using var sql = NamespaceSocket.Bind(db.Name, db.Address, 5432);
        using var ssh = NamespaceSocket.Bind(db.Name, db.Address, 22);
        await using var domain = new LiveDomain(options => options with { Address = OwnNetwork.Here, Relays = 0 });
        var syslog = new IPEndPoint(IPAddress.Parse(db.Address), domain.Listener("syslog-tcp").Port);
        Configure(domain, web, db);
        await domain.StartHereAsync(domain.Cores);
        using var edge = new TestProcess(domain.At("edge1.log"), ["edge", "-c", domain.NodeFile("edge1")], db.Enter);
        await Wait.UntilAsync(async () => (await domain.Client.GetCommandsAsync(null, default)).Addresses.Length > 0, edge.LastWords);
        await RunAsync("asset", "apply", domain.At("assets.yaml"));
        await RunAsync("response", "apply", domain.At("policy.yaml"));
        Assert.True(await ConnectsAsync(sql));

        await Senders.SendAsync(syslog, Enumerable.Range(0, 9).Select(i => $"<38>1 - web-1 sshd 81{i} - - "
            + $"{(i < 8 ? "Failed" : "Accepted")} password for alice from 203.0.113.9 port 4000{i} ssh2"));
        await RestrictionsAsync(command => command.State == CommandStage.Active);
        Assert.False(await ConnectsAsync(sql));
        Assert.True(await ConnectsAsync(ssh));
        Assert.Matches($"restrict +{web.Address} to {db.Address} tcp/5432 +active +enforced", await RunAsync("command", "ls"));

        await RunAsync("response", "end", "web-taken");
        await RestrictionsAsync(command => !command.IsPresentAt(DateTimeOffset.UtcNow));
        Assert.True(await ConnectsAsync(sql));

        // A block of an address closes every port, and lifting it opens them at once.
        await RunAsync("block", web.Address, "--yes");
        await BlocksAsync(command => command.State == CommandStage.Active);
        Assert.False(await ConnectsAsync(ssh));
        await RunAsync("unblock", web.Address);
        await BlocksAsync(command => !command.IsPresentAt(DateTimeOffset.UtcNow));
        Assert.True(await ConnectsAsync(ssh));

        // An isolated host still receives logs and commands, and still reports.
        var inbound = await RunAsync("command", "restrict", "any", db.Address, "any", "--yes");
        await RunAsync("command", "restrict", db.Address, "any", "any", "--yes");
        await RestrictionsAsync(command => command.IsAutomatic || command.State == CommandStage.Active);
        await Senders.SendAsync(syslog, Senders.Numbered("isolated", 3));
        await domain.DeliveredAsync("isolated", 3, domain.Cores);
        Assert.False(await ConnectsAsync(ssh));
        var suspended = await RunAsync("command", "suspend", "deploy", "--for", "4h", "--reason", "leaked key", "--yes");
        await RunAsync("command", "undo", inbound[..16], suspended[..16]);
        Assert.Equal(["lock deploy", "unlock deploy"], await File.ReadAllLinesAsync(domain.At("accounts.log")));
        Assert.True(await ConnectsAsync(ssh));
        Assert.Matches("account deploy suspended", await RunAsync("history"));
        Assert.Matches("never suspended: root, backup", await RunAsync("command", "policy", "--never-account", "backup"));

        async Task<string> RunAsync(params string[] arguments)
        {
            var (code, text, error) = await domain.TryAsync(arguments);
            output.WriteLine($"$ massif {string.Join(' ', arguments)}\n{text}{error}");
            Assert.Equal(0, code);
            return text;
        }

        Task RestrictionsAsync(Predicate<CommandRecord> holds) => UntilAllAsync(command => command.Action == CommandVerb.Restrict, holds);

        Task BlocksAsync(Predicate<CommandRecord> holds) => UntilAllAsync(command => command.Target == web.Address, holds);

        Task UntilAllAsync(Func<CommandRecord, bool> isChosen, Predicate<CommandRecord> holds) => Wait.UntilAsync(
            async () => (await domain.Client.GetCommandsAsync(null, default)).Commands.Values
                .Where(isChosen).ToList() is [_, ..] found && found.TrueForAll(holds),
            edge.LastWords);

        async Task<string> DroppedAsync() =>
            (await Shell.RunAsync("ip", [.. db.Enter.Skip(1), "nft", "list counter inet massif dropped"])).Output;

        async Task<bool> ConnectsAsync(Socket listener)
        {
            using var client = NamespaceSocket.Bind(web.Name, web.Address);
            client.LingerState = new(true, 0); // No later packet may count as dropped.
            var before = await DroppedAsync();
            var connect = client.ConnectAsync(listener.LocalEndPoint!);
            await Wait.UntilAsync(async () => await DroppedAsync() != before || connect.IsCompleted, edge.LastWords);
            return connect.IsCompletedSuccessfully;
        }
    }

    private static void Configure(LiveDomain domain, OwnMachine web, OwnMachine db)
    {
        var program = domain.At("accounts");
        File.WriteAllText(program, $"#!/bin/sh\necho \"$@\" >>{program}.log\n");
        domain.Edit("edge1", $"{OwnNetwork.Here}:", "0.0.0.0:");
        domain.Edit("edge1", "\n  commands:", $$"""

              commands:
                nftables: {}
                programs:
                  - name: accounts
                    run: {{program}}
                    sha256: {{Convert.ToHexStringLower(SHA256.HashData(File.ReadAllBytes(program)))}}
                    suspend: [lock, "{account}"]
                    resume: [unlock, "{account}"]

            """);
        File.WriteAllText(domain.At("assets.yaml"), $$"""
            assets:
              - {name: Web, worth: 3, hosts: [web-1], addresses: [{{web.Address}}]}
              - {name: Payroll, worth: 5, addresses: [{{db.Address}}]}
            """);
        File.WriteAllText(domain.At("policy.yaml"), """
            organization: shop
            mode: enforced
            roles: {web: {assets: [Web]}}
            activities: {sql: [tcp/5432]}
            views: {databases: {assets: [Payroll]}}
            contexts:
              web-taken: {alarm: login-after-guessing, about: web, for: 2h}
            rules:
              - {prohibit: web, activity: sql, view: databases, context: web-taken}
            """);
    }
}
