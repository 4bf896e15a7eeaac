using System.Net;
using Massif.Domain;
using Massif.Events;
using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Tests;

/// <summary>The section of an edge in its <c>node.yaml</c>.</summary>
public sealed class EdgeOptionsTests
{
    [Fact]
    public void An_edge_reads_its_section()
    {
        using var made = new MadeDomain(o => o with { DiskLimitMebibytes = 32 });
        using var config = NodeConfig.Load(made.Node("edge1"), EdgeOptions.Read).Config!;
        var edge = EdgeOptions.Of(config.Options);
        Assert.Equal((32L * 1024 * 1024, 5, 5), (edge.SpoolLimitBytes, edge.StopAtFreePercent, edge.BatchDelayMilliseconds));
        Assert.Equal(["syslog-udp", "syslog-tcp", "replay"], edge.Inputs.Select(input => input.Name));
        Assert.Equal([5514, 5514, 5515, 7800], edge.Listens.Select(listener => listener.Address.Port));

        var udp = Assert.Single(edge.Inputs.OfType<SyslogUdpOptions>());
        Assert.True(udp.AllowedSenders.Contains(IPAddress.Loopback));
        Assert.False(udp.AllowedSenders.Contains(IPAddress.Parse("10.0.0.1")));
        Assert.Equal([InputMode.Live, InputMode.Replay], edge.Inputs.OfType<SyslogTcpOptions>().Select(input => input.Messages.Mode));
    }

    [Theory]
    [InlineData("max_message_bytes: 65536", "max_message_bytes: 100", "edge.syslog[0].max_message_bytes: is 100 (allowed: 480 to 131072)")]
    [InlineData(
        "max_message_bytes: 65536", "default_timezone: CET",
        "edge.syslog[0].default_timezone: is \"CET\" (allowed: " + Get.Parsers.TimeZones.Allowed + ")")]
    [InlineData(
        "127.0.0.0/8", "127.0.0.1/33",
        "edge.syslog[0].allowed_senders[0]: is \"127.0.0.1/33\" (allowed: a network such as 10.0.0.0/8, or one address)")]
    [InlineData(
        "127.0.0.0/8", "127.0.0/24",
        "edge.syslog[0].allowed_senders[0]: is \"127.0.0/24\" (allowed: a network such as 10.0.0.0/8, or one address)")]
    [InlineData(
        "127.0.0.0/8", "127.0.1",
        "edge.syslog[0].allowed_senders[0]: is \"127.0.1\" (allowed: a network such as 10.0.0.0/8, or one address)")]
    [InlineData(
        "127.0.0.1:5515", "127.1:5515",
        "edge.syslog[2].address: is \"127.1:5515\" (allowed: ADDRESS:PORT, as in 127.0.0.1:5514 or [::]:5514)")]
    [InlineData("127.0.0.1:5515", "0.0.0.0:5514", "edge: edge.syslog replay and edge.syslog syslog-tcp both listen on TCP port 5514")]
    [InlineData(
        "  syslog:", "  containers: [{name: c, ledger: {channel: events}}]\n  syslog:",
        "edge.containers[0].ledger.channel: \"events\" needs ledger: true in domain.yaml")]
    [InlineData(
        "  syslog:", "  containers: [{name: c, ledger: {channel: b}}]\n  syslog:",
        "edge.containers[0].ledger.channel: \"b\" is not a channel of the domain; add it with: massif domain add channel b --ledger")]
    [InlineData("protocol: udp", "protocol: sctp", "edge.syslog[0].protocol: is \"sctp\" (allowed: tcp, udp, tls)")]
    [InlineData("protocol: udp", "protocol: udp\n      max_connections: 5", "edge.syslog[0].max_connections: does not apply to UDP")]
    [InlineData("protocol: tcp", "protocol: tcp\n      key: a.pem", "edge.syslog[1].key: requires protocol: tls")]
    [InlineData("protocol: tcp", "protocol: tcp\n      year: 2020", "edge.syslog[1].year: has no effect without mode: replay")]
    [InlineData("protocol: tcp", "protocol: tls", "edge.syslog[1].certificate: is missing")]
    [InlineData("protocol: tcp", "protocol: tls\n      certificate: cert.pem\n      key: none.pem", "edge.syslog[1].key: /")]
    [InlineData("protocol: tcp", "protocol: tls\n      certificate: cert.pem\n      key: ca.pem", "edge.syslog[1].key: /")]
    [InlineData(
        "protocol: tcp", "protocol: tcp\n      proxy_protocol: true",
        "edge.syslog[1].proxy_protocol: needs allowed_proxies: the addresses of the proxies")]
    [InlineData(
        "protocol: tcp", "protocol: tcp\n      allowed_proxies: [192.0.2.1]",
        "edge.syslog[1].allowed_proxies: has no effect without proxy_protocol: true")]
    [InlineData("name: replay", "name: syslog-tcp", "edge.syslog: duplicate input name \"syslog-tcp\"")]
    [InlineData(
        "  syslog:", "  syslogs:",
        "edge: has no input (allowed: syslog, relp, agents, files, journal, integrity, containers, kubernetes, stdin, http, gelf, beats, "
        + "forward, fluent, kafka, collectors, collections, gateways)")]
    [InlineData("  syslog:", "  http:\n    - {name: h, address: \"0.0.0.0:1\", token_file: no}\n  syslog:", "edge.http[0].token_file: ")]
    [InlineData("mode: live", "mood: live", "edge.syslog[0].mood: unknown key (allowed: ")]
    [InlineData("spool_limit_mib", "spool_limit_mb", "edge.spool_limit_mb: unknown key (allowed: ")]
    public void An_error_is_told_with_its_line(string old, string changed, string error)
    {
        using var made = new MadeDomain();
        MadeDomain.Edit(made.Node("edge1"), old, changed);
        var found = NodeConfig.Check(made.Node("edge1"), EdgeOptions.Read)[0]; // Three inputs have the same text.
        Assert.StartsWith($"{made.Node("edge1")}:{found.Line}: {error}", found.ToString(), StringComparison.Ordinal);
        Assert.True(found.Line > 0);
    }

    [Fact]
    public void Listeners_with_TLS_and_behind_proxies_are_read()
    {
        using var made = new MadeDomain();
        File.AppendAllText(made.Node("edge1"), """
                - {name: tls, protocol: tls, address: "0.0.0.0:6514", certificate: cert.pem, key: key.pem, client_ca: ca.pem}
              relp:
                - {name: plain, address: "0.0.0.0:2514", proxy_protocol: true, allowed_proxies: [192.0.2.1]}
                - {name: secure, address: "0.0.0.0:2515", certificate: cert.pem, key: key.pem}

            """);
        using var config = NodeConfig.Load(made.Node("edge1"), EdgeOptions.Read).Config!;
        var inputs = EdgeOptions.Of(config.Options).Inputs.OfType<StreamOptions>().ToDictionary(input => input.Name);
        Assert.Equal(new TlsFiles(At("cert.pem"), At("key.pem"), At("ca.pem")), inputs["tls"].Tls);
        Assert.Equal(EventTransport.Tls, inputs["secure"].Transport);
        Assert.Equal((null, EventTransport.Tcp), (inputs["plain"].Tls, inputs["plain"].Transport));
        Assert.True(inputs["plain"].AllowedProxies!.Contains(IPAddress.Parse("192.0.2.1")));
        Assert.False(inputs["plain"].AllowedProxies!.Contains(IPAddress.Parse("192.0.2.2")));
        Assert.True(inputs["secure"].MemoryBytes() > inputs["plain"].MemoryBytes());

        string At(string file) => made.At("nodes", "edge1", file);
    }

    [Fact]
    public void Beside_an_unknown_protocol_the_keys_that_no_protocol_has_are_told_and_no_others()
    {
        using var made = new MadeDomain();
        MadeDomain.Edit(made.Node("edge1"), "protocol: udp", "protocol: upd\n      colour: blue\n      max_connections: 5");
        Assert.Equal(
            [
                "edge.syslog[0].protocol: is \"upd\"",
                "edge.syslog[0].colour: unknown key",
            ],
            NodeConfig.Check(made.Node("edge1"), EdgeOptions.Read).Select(error => $"{error.Key}: {error.Message}"));
    }

    [Fact]
    public void The_settings_of_another_node_are_not_those_of_an_edge()
    {
        using var made = new MadeDomain();
        var core = NodeOptions.Load(made.Node("core1"), EdgeOptions.Read).Options!;
        Assert.Throws<ArgumentException>(() => EdgeOptions.Of(core));
    }
}
