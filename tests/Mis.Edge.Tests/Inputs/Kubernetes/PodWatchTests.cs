using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using System.Text.Json.Nodes;
using static Massif.Mis.Edge.Tests.Inputs.Kubernetes.PodFixture;

namespace Massif.Mis.Edge.Tests.Inputs.Kubernetes;

public sealed class PodWatchTests
{
    private const string Ledger = "logs: false\nledger: {channel: billing}";

    [Fact]
    public async Task A_transient_error_is_no_gap()
    {
        await using var it = new PodFixture();
        await it.ServeAsync();
        await using var input = it.Start(Ledger);
        await it.WatchAsync(1);
        it.Send("ERROR", """{"code":429}""");
        await it.WatchAsync(2);
        Assert.Empty(input.Gaps.Texts());
    }

    [Fact]
    public async Task A_restored_cluster_is_a_gap_while_watching_and_on_resuming()
    {
        await using var it = new PodFixture { IsRestored = true };
        await it.ServeAsync();
        await using (it.Start(Ledger))
        {
            await it.WatchAsync(1);
            it.EndWatch();
            await it.WatchAsync(2);
        }

        await using (it.Start(Ledger)) await it.WatchAsync(3);
        Assert.Equal([false, false, true, false, true, false], it.Records().Select(one => one.MissedUntil is not null));
    }

    [Fact]
    public async Task A_node_lists_from_the_cache_of_the_server()
    {
        await using var it = new PodFixture { Pods = [Pod("a"), Pod("b")] };
        await it.ServeAsync();
        await using (it.Start()) await it.WatchAsync(1);
        Assert.Equal([true, false], it.Lists.Select(query => query.Contains("resourceVersion=0", StringComparison.Ordinal)));
    }

    [Fact]
    public async Task The_name_of_the_node_outlasts_the_API_server()
    {
        await using var it = new PodFixture { Pods = [Pod("web")] };
        await it.ServeAsync();
        await using var input = new RunningInput(it.Options("multiline: false") with { Node = "" }, it.Sink, it.Home["state"]);
        await it.WatchAsync(1);
        it.Append("0.log", Cri("a"));
        await it.LinesAsync(1);
        it.Home.Write("token", "expired");
        it.EndWatch();
        it.Append("0.log", Cri("b"), "zoo_u");
        await it.LinesAsync(2);
        Assert.Equal("n1", Encoding.UTF8.GetString(it.Sink.Messages[1].Known!.Host.Span));
    }

    [Theory]
    [InlineData("Job", "backup-29935440", "backup")]
    [InlineData("Job", "backup-20261201", "backup-20261201")]
    [InlineData("StatefulSet", "backup-29935440", "backup-29935440")]
    public void The_runs_of_a_CronJob_are_one_workload(string kind, string owner, string expected)
    {
        var own = $",'creationTimestamp':'2026-12-01T12:00:01Z','ownerReferences':[{{'controller':true,'kind':'{kind}','name':'{owner}'}}]";
        Assert.Equal($"shop/{expected}", Edge.Inputs.Kubernetes.Pod.Parse(JsonNode.Parse(Pod("a", meta: own)), []).Workload);
    }

    [Theory]
    [InlineData("none")]
    [InlineData("signature")]
    [InlineData("issuer")]
    [InlineData("name")]
    [InlineData("expired")]
    public async Task An_intermediate_authority_is_trusted_for_what_it_has_signed(string flaw)
    {
        using ECDsa root = ECDsa.Create(), middle = ECDsa.Create(), own = ECDsa.Create();
        using var authority = Issue("CN=middle", middle, "CN=root", root, X509BasicConstraintsExtension.CreateForCertificateAuthority(), 1);
        var names = new SubjectAlternativeNameBuilder();
        names.AddIpAddress(flaw == "name" ? IPAddress.IPv6Loopback : IPAddress.Loopback);
        var (issuer, signer) = (flaw == "issuer" ? "CN=other" : "CN=middle", flaw == "signature" ? root : middle);
        using var leaf = Issue("CN=api", own, issuer, signer, names.Build(), flaw == "expired" ? -1 : 1);
        using var shown = leaf.CopyWithPrivateKey(own);
        await using var it = new PodFixture();
        await it.ServeAsync(certificate: shown);
        var api = it.Options().Api! with { CaFile = it.Home.Write("ca.crt", authority.ExportCertificatePem()) };
        await using var input = new RunningInput(it.Options() with { Api = api }, it.Sink, it.Home["state"]);
        await Wait.UntilAsync(() => !it.Lists.IsEmpty || input.Input.Counters[^1].Value > 0);
        Assert.Equal(flaw != "none", it.Lists.IsEmpty);
    }

    private static X509Certificate2 Issue(string name, ECDsa key, string issuer, ECDsa signer, X509Extension extension, int days) =>
        new CertificateRequest(name, key, HashAlgorithmName.SHA256) { CertificateExtensions = { extension } }.Create(
            new(issuer), X509SignatureGenerator.CreateForECDsa(signer), DateTimeOffset.UnixEpoch, DateTimeOffset.UtcNow.AddDays(days), [1]);
}
