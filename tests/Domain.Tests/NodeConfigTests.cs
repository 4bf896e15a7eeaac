using System.Net;
using System.Runtime.Versioning;
using Massif.Reb.Protocol;
using Massif.Storage;

namespace Massif.Domain.Tests;

[UnsupportedOSPlatform("windows")] // File modes.
public sealed class NodeConfigTests
{
    private const string KeysAllowed = "a P-256, an X25519 and an Ed25519 key, each in a PEM PRIVATE KEY block";

    [Theory]
    [InlineData(4, 1, 2, false)]
    [InlineData(7, 3, 5, true)]
    [InlineData(4, 1, 0, false)]
    public void Every_node_of_a_made_domain_can_start(int replicas, int edges, int relays, bool demo)
    {
        using var made = new MadeDomain(o => o with { Replicas = replicas, Edges = edges, Relays = relays, Demo = demo });
        foreach (var directory in Directory.EnumerateDirectories(made.At("nodes")))
        {
            var (config, errors) = NodeConfig.Load(Path.Combine(directory, "node.yaml"), MadeDomain.ReadEdge);
            Assert.Empty(errors);
            using (config)
            {
                Assert.Equal(Path.GetFileName(directory), config!.Self.Id);
                Assert.Equal(relays / 2, config.Domain.PathFaults);
                Assert.Equal(demo, config.Domain.Demo);
            }
        }

        Assert.Equal(replicas + edges + relays, Directory.GetDirectories(made.At("nodes")).Length);
    }

    [Fact]
    public void The_commented_retention_of_a_new_core_is_the_default()
    {
        using var made = new MadeDomain();
        using var before = NodeConfig.Load(made.Node("core1"), MadeDomain.ReadEdge).Config!;
        MadeDomain.Edit(made.Node("core1"), "# archive: {", "archive: {");
        using var after = NodeConfig.Load(made.Node("core1"), MadeDomain.ReadEdge).Config!;
        var (implied, written) = (before.Options.Core!.Archive!, after.Options.Core!.Archive!);
        Assert.Equal((implied.Days, implied.LimitBytes), (written.Days, written.LimitBytes));
        Assert.Equal((false, false), (implied.HasLimit, implied.For(new(1, "acme")).HasLimit));
        Assert.Equal((ArchiveSettings.NoLimit, 10L << 30), (implied.LocalBytes, (implied with { Cold = new("", "") }).LocalBytes));
    }

    [Fact]
    public void A_node_directory_works_wherever_it_is_copied()
    {
        using var made = new MadeDomain();
        var elsewhere = made.At("another-machine");
        Directory.Move(made.At("nodes", "core2"), elsewhere);
        Directory.Delete(made.At("nodes"), recursive: true);
        File.Delete(made.At("domain.yaml"));
        Assert.Empty(NodeConfig.Check(Path.Combine(elsewhere, "node.yaml"), MadeDomain.ReadEdge));
    }

    [Fact]
    public void An_edge_reads_its_listeners_and_limits()
    {
        using var made = new MadeDomain(o => o with { DiskLimitMebibytes = 32, Durability = Durability.Process });
        using var config = NodeConfig.Load(made.Node("edge1"), MadeDomain.ReadEdge).Config!;
        Assert.Null(config.Options.BusListen);
        Assert.Equal(Durability.Process, config.Options.Durability);
        Assert.Equal(made.At("nodes", "edge1", "data"), config.Options.DataDirectory);
        Assert.NotNull(config.Options.Edge);
    }

    [Fact]
    public void A_core_reads_its_sections()
    {
        using var made = new MadeDomain();
        using var config = NodeConfig.Load(made.Node("core3"), MadeDomain.ReadEdge).Config!;
        Assert.Equal(new IPEndPoint(IPAddress.Loopback, 7402), config.Options.BusListen);
        Assert.Equal(new IPEndPoint(IPAddress.Loopback, 7502), config.Options.Core!.ApiListen);
        Assert.Equal(made.At("nodes", "core3", "rules.yaml"), config.Options.Core.RulesFile);
        Assert.Equal(new ReplicaId(2), config.Domain.ReplicaOf(config.Index));
    }

    [Fact]
    public void A_core_keeps_some_channels_for_another_time()
    {
        using var made = new MadeDomain();
        MadeDomain.Edit(made.Node("core1"), "  rules: rules.yaml\n", """
              rules: rules.yaml
              archive:
                days: 20
                channels:
                  - {name: urgent, days: 365, limit_gib: 2}
                  - {name: debug, limit_gib: 1}

            """);
        using var config = NodeConfig.Load(made.Node("core1"), MadeDomain.ReadEdge).Config!;
        var channels = config.Options.Core!.Archive!.Channels;
        Assert.Equal(
            [("urgent", 365, 2L << 30), ("debug", 20, 1L << 30)], channels.Select(one => (one.Name, one.Days, one.LimitBytes!.Value)));
        var error = Assert.Single(ArchiveChannel.Unknown(channels, config.Domain));
        Assert.Matches(
            @"node\.yaml:\d+: core\.archive\.channels\[1\]\.name: ""debug"" is not a channel of the domain; "
            + @".* \(allowed: events, urgent\)$",
            error.ToString());
    }

    [Fact]
    public void Five_errors_over_three_files_are_shown_at_once()
    {
        using var made = new MadeDomain();
        var node = made.Node("core1");
        var home = made.At("nodes", "core1");
        MadeDomain.Edit(made.At("nodes", "core1", "domain.yaml"), "window: 256", "window: 1");
        MadeDomain.Edit(made.At("nodes", "core1", "domain.yaml"), "k: 0", "kk: 0");
        File.Delete(Path.Combine(home, "rules.yaml"));
        File.Copy(made.At("nodes", "core2", "cert.pem"), Path.Combine(home, "cert.pem"), overwrite: true);
        File.SetUnixFileMode(Path.Combine(home, "key.pem"), UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.GroupRead);
        Assert.Equal(
            [
                $"{home}/domain.yaml:{MadeDomain.LineOf($"{home}/domain.yaml", "kk: 0")}: kk: unknown key " +
                "(allowed: approvals, archive, archive_shortened, authorities, channels, demo, epoch, f, feature_level, k, name, " +
                "nodes, operators, previous_f, protocol, recovery, releases, reset_time, restart_state, t, tenants)",
                $"{home}/domain.yaml:{MadeDomain.LineOf($"{home}/domain.yaml", "window: 1")}: protocol.window: is 1 (allowed: 16 to 1024)",
                $"{home}/key.pem: can be read by other users (mode 640); run: chmod 600 {home}/key.pem (allowed: mode 600 or 400)",
                $"{home}/key.pem: does not match the certificate {home}/cert.pem",
                $"{node}:{MadeDomain.LineOf(node, "rules:")}: core.rules: {home}/rules.yaml does not exist",
            ],
            NodeConfig.Check(node, MadeDomain.ReadEdge).Select(error => error.ToString()));
    }

    [Theory]
    [InlineData(
        "edge1", "edge:\n", "bus:\n  listen: 127.0.0.1:1\nedge:\n", "bus: an edge does not accept links, so it has no bus listener")]
    [InlineData("edge1", "durability: power", "durability: hope", "durability: is \"hope\" (allowed: power, process)")]
    [InlineData(
        "core1", "http:\n  listen: \"127.0.0.1", "http:\n  listen: \"0.0.0.0",
        "http.listen: is \"0.0.0.0:7600\"; health and metrics are not authenticated (allowed: a loopback address)")]
    [InlineData("core1", "role: core", "role: relay", "core: is only valid for a core")]
    [InlineData("core1", "  rules: rules.yaml\n", "", "core.rules: is missing")]
    [InlineData(
        "core1", "listen: \"127.0.0.1:7400\"", "listen: \"localhost:7400\"",
        "bus.listen: is \"localhost:7400\" (allowed: ADDRESS:PORT, as in 127.0.0.1:5514 or [::]:5514)")]
    [InlineData("core1", "id: core1", "id: core9", "id: \"core9\" is not in ")]
    [InlineData(
        "core1", "  rules: rules.yaml\n", "  rules: rules.yaml\n  archive: {limit_gib: 10, channels: [{name: urgent, limit_gib: 10}]}\n",
        "core.archive.channels: reserve 10 GiB, but the total limit_gib is 10")]
    [InlineData(
        "core1", "  rules: rules.yaml\n", "  rules: rules.yaml\n  archive:\n    channels: [{name: urgent}, {name: urgent, days: 3}]\n",
        "core.archive.channels[1].name: \"urgent\" is listed twice")]
    [InlineData("relay1", "bus:\n  listen", "bus:\n  liste", "bus.listen: is missing")]
    public void An_error_in_node_yaml_is_said(string id, string old, string changed, string error)
    {
        using var made = new MadeDomain();
        MadeDomain.Edit(made.Node(id), old, changed);
        var found = NodeConfig.Check(made.Node(id), MadeDomain.ReadEdge)[0];
        Assert.StartsWith($"{made.Node(id)}:{found.Line}: {error}", found.ToString(), StringComparison.Ordinal);
        Assert.True(found.Line > 0);
    }

    [Fact]
    public void A_role_that_the_domain_does_not_give_is_an_error()
    {
        using var made = new MadeDomain();
        File.Copy(made.Node("relay1"), made.Node("core1"), overwrite: true);
        MadeDomain.Edit(made.Node("core1"), "id: relay1", "id: core1");
        Assert.Equal(
            "is relay, but the domain lists \"core1\" as core",
            Assert.Single(NodeConfig.Check(made.Node("core1"), MadeDomain.ReadEdge)).Message);
    }

    [Fact]
    public void A_certificate_that_every_peer_would_refuse_is_seen_before_the_start()
    {
        using var made = new MadeDomain();
        using var other = new MadeDomain();
        var home = made.At("nodes", "core1");

        File.Copy(other.At("ca.pem"), Path.Combine(home, "ca.pem"), overwrite: true);
        Assert.Equal(
            $"is not the CA that signed {Path.Combine(home, "cert.pem")}; operators would be rejected",
            Assert.Single(NodeConfig.Check(made.Node("core1"), MadeDomain.ReadEdge)).Message);
        File.Copy(made.At("ca.pem"), Path.Combine(home, "ca.pem"), overwrite: true);

        using var authority = CertificateAuthority.FromPem(
            "acme", File.ReadAllText(made.At("ca.pem")), File.ReadAllText(made.At("ca.key")));
        var key = DomainDescription.Load(made.At("domain.yaml")).Domain!.Find("core1")!.PublicKey;
        using var expired = authority.Issue(key.Span, "core", "core1", DateTimeOffset.UtcNow.AddDays(-9), days: 8);
        File.WriteAllText(Path.Combine(home, "cert.pem"), expired.ExportCertificatePem());
        Assert.Empty(NodeConfig.Check(made.Node("core1"), MadeDomain.ReadEdge)); // The node makes a new one when it starts.

        using var renamed = authority.Issue(key.Span, "relay", "core1", DateTimeOffset.UtcNow);
        File.WriteAllText(Path.Combine(home, "cert.pem"), renamed.ExportCertificatePem());
        Assert.Equal(
            "every peer would reject it: wrong role",
            Assert.Single(NodeConfig.Check(made.Node("core1"), MadeDomain.ReadEdge)).Message);

        foreach (var file in new[] { "cert.pem", "key.pem" })
            File.Copy(made.At("nodes", "core2", file), Path.Combine(home, file), overwrite: true);
        Assert.Equal(
            "is the certificate of \"core2\", not of \"core1\"",
            Assert.Single(NodeConfig.Check(made.Node("core1"), MadeDomain.ReadEdge)).Message);
    }

    [Fact]
    public void Each_key_that_is_missing_twice_there_or_not_the_pinned_one_is_said()
    {
        using var made = new MadeDomain();
        var home = made.At("nodes", "core1");
        var file = Path.Combine(home, "key.pem");
        var text = File.ReadAllText(file);
        var (tls, agreement, signature) = Blocks(text);
        var (_, otherAgreement, otherSignature) = Blocks(File.ReadAllText(made.At("nodes", "core2", "key.pem")));
        var agreementLine = 1 + tls.Count(c => c == '\n');

        // The order of the keys does not matter, and text around the blocks, as written by openssl, is ignored.
        Assert.Equal([], Errors($"of core1\n{signature}{agreement}\n{tls}"));
        Assert.Equal([$"{file}: has no X25519 key (allowed: {KeysAllowed})"], Errors(tls + signature));
        Assert.Equal(
            [$"{file}: has no X25519 key (allowed: {KeysAllowed})", $"{file}: has no Ed25519 key (allowed: {KeysAllowed})"],
            Errors(tls));
        Assert.Equal(
            [$"{file}:{agreementLine + 3}: duplicate X25519 key (allowed: {KeysAllowed})"],
            Errors(tls + agreement + otherAgreement + signature));
        Assert.Equal(
            [
                $"{file}:{agreementLine}: does not match the agreement_key of \"core1\" in {home}/domain.yaml",
                $"{file}:{agreementLine + 3}: does not match the signature_key of \"core1\" in {home}/domain.yaml",
            ],
            Errors(tls + otherAgreement + otherSignature));

        IEnumerable<string> Errors(string keys)
        {
            File.WriteAllText(file, keys);
            return NodeConfig.Check(made.Node("core1"), MadeDomain.ReadEdge).Select(error => error.ToString());
        }
    }

    [Fact]
    public void Missing_and_damaged_files_are_said_without_showing_what_is_in_them()
    {
        using var made = new MadeDomain();
        var home = made.At("nodes", "relay1");
        File.Delete(Path.Combine(home, "ca.pem"));
        File.WriteAllText(Path.Combine(home, "key.pem"), "-----BEGIN PRIVATE KEY-----\nc2VjcmV0\n-----END PRIVATE KEY-----\n");
        Assert.Equal(
            [
                $"{home}/ca.pem: does not exist",
                $"{home}/key.pem:1: this private key is corrupt, encrypted or of an unsupported type (allowed: {KeysAllowed})",
            ],
            NodeConfig.Check(made.Node("relay1"), MadeDomain.ReadEdge).Select(error => error.ToString()));
        Assert.Contains(NodeConfig.Check(made.At("nowhere.yaml"), MadeDomain.ReadEdge), error => error.Message == "does not exist");
    }

    private static (string Tls, string Agreement, string Signature) Blocks(string pem)
    {
        const string End = "-----END PRIVATE KEY-----\n";
        var blocks = pem.Split(End);
        return (blocks[0] + End, blocks[1] + End, blocks[2] + End);
    }
}
