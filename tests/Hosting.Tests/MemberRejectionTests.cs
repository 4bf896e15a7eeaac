using System.Net;
using System.Net.Sockets;
using System.Runtime.Serialization;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Akka.Actor;
using Akka.Dispatch.SysMsg;
using Akka.Serialization;
using Massif.Domain;
using Massif.Hosting.Clustering;

namespace Massif.Hosting.Tests;

/// <summary>What a cluster rejects, and how it says so.</summary>
public sealed class MemberRejectionTests
{
    [Fact]
    public async Task Wrong_members_are_named_and_the_node_goes_on()
    {
        await using var cluster = new TestCluster();
        var (good, old, foreign, removed) =
            (cluster.NewMachine("good"), cluster.NewMachine("old"), cluster.NewMachine("foreign"), cluster.NewMachine("removed"));
        var absent = cluster.NewMachine("absent").Listed with { Address = foreign.Listed.Address };
        cluster.List(good.Listed, old.Listed, absent, removed.Listed);
        cluster.StartNode();
        cluster.StartMember(good);
        cluster.StartMember(removed);
        cluster.StartMember(old, build: "0.9+other");
        cluster.StartMember(foreign, node: cluster.NewMachine("core2").Listed with { Address = cluster.Core.Listed.Address });
        await cluster.RoutesAsync("good first", "removed first");

        cluster.List(good.Listed, old.Listed, absent);
        await cluster.UntilAsync(() => cluster.Node.Reports.Select(report => $"{report.Id} {report.Trouble}").SequenceEqual(
        [
            "good ",
            "old runs a different build (0.9+other instead of 1.0+test)",
            "absent has a key that differs from members.yaml",
            "foreign is rejected: its key is not in members.yaml",
            "removed is rejected: its key is not in members.yaml",
        ]));
        await cluster.UntilAsync(() => cluster.Log.Has("core1 rejects removed: its members.yaml does not have the key"));

        await File.WriteAllTextAsync(cluster.File, "members: [");
        await cluster.UntilAsync(() => cluster.Log.Has("the list of members is unchanged"));
        await cluster.RoutesAsync("good first");
    }

    [Fact]
    public async Task A_member_cannot_claim_the_address_of_another()
    {
        await using var cluster = new TestCluster();
        var (m1, m2) = (cluster.NewMachine("m1"), cluster.NewMachine("m2"));
        cluster.List(m1.Listed, m2.Listed);
        cluster.StartNode();
        cluster.StartMember(m1 with { Listed = m2.Listed });
        await cluster.UntilAsync(() => cluster.Log.Has($"rejected m1: it claims an address other than {m1.Listed.Address}"));
        Assert.DoesNotContain(cluster.Node.Listed, member => member.IsAvailable);
    }

    [Fact]
    public async Task The_address_in_a_certificate_is_not_fetched()
    {
        using var web = new TcpListener(IPAddress.Loopback, 0);
        web.Start();
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=stranger", key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(new X509AuthorityInformationAccessExtension(null, [$"http://{web.LocalEndpoint}/issuer.cer"]));
        var now = DateTimeOffset.UtcNow;
        using var made = request.Create(
            new("CN=unknown"), X509SignatureGenerator.CreateForECDsa(key), now.AddDays(-1), now.AddDays(1), [1]);
        await using var cluster = new TestCluster();
        var listed = cluster.NewMachine("m1").Listed;
        cluster.List(listed);
        cluster.StartNode();
        cluster.StartMember(new(made.ExportCertificatePem(), key.ExportPkcs8PrivateKeyPem(), listed));
        await cluster.UntilAsync(() => cluster.Log.Has("is not in members.yaml") && cluster.Log.Has("match the one in members.yaml"));
        Assert.False(web.Pending());
    }

    [Fact]
    public async Task Only_listed_message_types_are_deserialized_whichever_serializer_the_sender_names()
    {
        await using var cluster = new TestCluster();
        using var certificate = cluster.Core.Certificate();
        await using var endpoint = new PinnedEndpoint(
            EndpointRole.Node, cluster.Core.Listed.Address, () => certificate, "", [], new(MemberList.FileName, cluster.Log));
        using var system = ClusterSystem.Start(endpoint, EndpointRole.Node);
        using var other = (ExtendedActorSystem)ActorSystem.Create("members", """
            akka { loglevel = OFF, stdout-loglevel = OFF, actor.provider = remote, remote.dot-netty.tcp { hostname = 127.0.0.1, port = 0 } }
            """);
        var (own, hyperion) = (((ExtendedActorSystem)system).Serialization, new HyperionSerializer(other));
        var status = new MemberStatusReport(7, null, 50, true, "full");
        Assert.Equal(hyperion.Identifier, own.FindSerializerFor(status).Identifier);
        Assert.Equal(status, own.Deserialize(own.Serialize(status), hyperion.Identifier, ""));

        object[] messages = [new Trap(), new Suspend(), PoisonPill.Instance, new Status.Failure(new InvalidOperationException("x"))];
        var attempts = messages.Select(message => (message, other.Serialization.FindSerializerFor(message)))
            .Append((new Trap(), hyperion)).Append(("text", hyperion)).ToList();
        foreach (var (message, serializer) in attempts)
        {
            var (bytes, manifest) = (serializer.ToBinary(message), Serialization.ManifestFor(serializer, message));
            Assert.ThrowsAny<SerializationException>(() => own.Deserialize(bytes, serializer.Identifier, manifest));
        }

        Assert.Equal(attempts.Count, endpoint.Rejections.Counts["message_type"]);
        Assert.True(cluster.Log.Has(nameof(Trap)), string.Join('\n', cluster.Log.All));
    }

    [Fact]
    public async Task A_port_that_another_program_uses_is_named()
    {
        using var taken = new TcpListener(IPAddress.Loopback, 0);
        taken.Start();
        await using var cluster = new TestCluster();
        var machine = cluster.NewMachine("m1");
        var listed = machine.Listed with { Address = new("127.0.0.1", ((IPEndPoint)taken.LocalEndpoint).Port) };
        var error = Assert.Throws<IOException>(() => cluster.StartMember(machine with { Listed = listed }));
        Assert.StartsWith($"cannot listen for members on {listed.Address}: ", error.Message, StringComparison.Ordinal);
    }

    public sealed record Trap(int Value = 1);
}
