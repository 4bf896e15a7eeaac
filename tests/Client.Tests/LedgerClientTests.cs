using System.Text;
using Massif.Contracts;
using Massif.Domain;
using Massif.Ledger;
using Massif.Reb.Protocol;
using NSec.Cryptography;

namespace Massif.Client.Tests;

public sealed class LedgerClientTests
{
    private const string Id = "3fa85f64";

    /// <summary>Each core returns the proof of the first or the second revision of an alarm, or none (-1).</summary>
    [Theory]
    [InlineData(new[] { 0, 1, 1, 1 }, 1, false)]
    [InlineData(new[] { 0, 1, -1, -1 }, 1, true)]
    [InlineData(new[] { 0, -1, -1, -1 }, 0, true)]
    public async Task A_revision_that_fewer_than_f_plus_1_cores_confirm_comes_with_a_warning(int[] revisions, int proven, bool warns)
    {
        using var certificates = new ApiDomain();
        using Key k1 = NewKey(), k2 = NewKey(), k3 = NewKey(), k4 = NewKey();
        Key[] keys = [k1, k2, k3, k4];
        var cores = certificates.Domain.Replicas.Select((core, i) => core with { EndToEndKeys = new(null!, keys[i].PublicKey) }).ToList();
        var domain = new DomainDescription("test", 1, 0, 0, 1, false, [.. cores], certificates.Domain.Channels, new());
        var salt = new byte[Body.SaltLength];
        var bodies = Enumerable.Range(0, 2).Select(i => Encoding.ASCII.GetBytes($$"""{"id":"{{Id}}","revision":{{i}}}""")).ToList();
        var leaves = bodies.ConvertAll(body => new Leaf(LeafKind.Alarm, 1, 0, [], Digest.Of([.. salt, .. body])).ToBytes());
        var head = new TreeHead("massif/test/1", 2, Merkle.Node(Merkle.Leaf(leaves[0]), Merkle.Leaf(leaves[1])));
        var servers = await Task.WhenAll(cores.Select((core, i) => LyingReplica.StartAsync(
            certificates.Certificate("core", core.Id), path => Task.FromResult(Encoding.UTF8.GetBytes(Respond(i, path))))));
        try
        {
            var addresses = cores.Select((core, i) =>
                new ReplicaAddress(core.Id, $"{OwnAddress.Value}", servers[i].Port) { PublicKey = core.PublicKey });
            using var client = new VotingClient(
                new("test", 1, [.. addresses], certificates.Operator(), "default") { Timeout = Wait.Hang, LongestTimeout = Wait.Hang });
            var warnings = new List<string>();
            var (proof, _) = await new LedgerClient(client, domain) { OnWarning = warnings.Add }.ProveAsync(Id, default);
            Assert.Equal((proven, warns), (proof.Index, warnings.Count > 0));
        }
        finally
        {
            foreach (var server in servers) await server.DisposeAsync();
        }

        static Key NewKey() => Key.Create(SignatureAlgorithm.Ed25519);

        string Respond(int core, string path)
        {
            var (checkpoint, index) = (DomainPolicy.Sign(domain, cores[core].Id, keys[core], head, DateTimeOffset.UtcNow), revisions[core]);
            if (path == LedgerApi.Status.Path) return ApiJson.Write(new LedgerReport(head.Origin, 2, 2));
            if (path.StartsWith(LedgerApi.Checkpoint.Path, StringComparison.Ordinal)) return $"{checkpoint}";
            if (index < 0) return "";
            var data = new ProofData(Encoding.ASCII.GetString(leaves[index]), salt, bodies[index]);
            return $"{new Proof(data, index, [Merkle.Leaf(leaves[1 - index])], checkpoint)}";
        }
    }
}
