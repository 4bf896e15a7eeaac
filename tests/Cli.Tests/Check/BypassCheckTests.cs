using Massif.Contracts;
using Massif.Domain;
using Massif.Provisioning;
using Massif.Replicated.Attestations;

namespace Massif.Cli.Tests;

public sealed class BypassCheckTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_bypass_is_reported_until_the_warden_starts_the_node_again(bool isStartWarden)
    {
        await using var cores = await CheckedReplicas.StartAsync();
        using var keys = NodeKeys.Create();
        var domain = AddWarden(Path.Combine(cores.Home, "domain.yaml"), keys, isStartWarden);
        var order = new FakeOrder(domain);
        foreach (var replica in cores.Replicas) replica.Order = order;
        var now = DateTimeOffset.UtcNow;
        var digest = new string('a', 64);
        var start = new AttestedStart("0.4.0", 1, digest, ReleaseKey.TextOf(keys.Public.Signature), digest);
        Announce(Attestation.Topic, ApiJson.Write(new Attestation(1, start, null, null)));
        Announce(StartIds.Topic, StartIds.Format(1));
        order.Query(state =>
        {
            var starts = state.Get<AgreedStarts>();
            InCut(time => starts.Confirm(starts.StandingOf(domain.Find("edge1")!, time)!.Statement, time), state);
            return 0;
        });

        var (code, output, _) = await cores.CheckAsync();
        Assert.Matches("(?m)^releases +PROBLEM +edge1 has bypassed its warden", output);
        Assert.Equal(1, code);
        Assert.Matches("(?m)^edge1 .* bypassed$", await StatusAsync());
        Assert.Contains("\"bypassed\":true", await StatusAsync("--json"), StringComparison.Ordinal);

        Announce(StartIds.Topic, StartIds.Format(1, 2));
        Assert.Matches("(?m)^releases +ok +edge1: started 0.4.0", (await cores.CheckAsync()).Output);
        Assert.Matches("(?m)^edge1 .* 0.4.0 a+$", await StatusAsync());

        void Announce(string topic, string body)
        {
            now = now.AddSeconds(1);
            var post = Claim.SignPost(domain, "warden/edge1", keys.Signature, now, topic, body);
            order.Query(state =>
            {
                InCut(time => state.Posts!.Decide(post, time), state);
                return 0;
            });
        }

        void InCut(Action<long> apply, Replicated.ReplicatedState state)
        {
            var time = now.ToUnixTimeSeconds() * 1_000_000_000;
            foreach (var application in state.Applications) application.BeginCut(time);
            apply(time);
            foreach (var application in state.Applications) application.EndCut();
        }

        async Task<string> StatusAsync(params string[] more) =>
            (await InProcess.RunAsync(["warden", "status", "--domain", cores.Home, .. more])).Output;
    }

    private static DomainDescription AddWarden(string file, NodeKeys keys, bool isStartWarden)
    {
        var domain = DomainDescription.Load(file).Domain!;
        var warden = new WardenKeys(keys.Tls.ExportSubjectPublicKeyInfo(), keys.Public);
        var edge = domain.Find("edge1")!;
        var warded = isStartWarden ? edge with { StartWarden = warden } : edge with { Warden = warden };
        var edited = new DomainDescription(
            domain.Name, domain.Quorums.Faults, 0, 0, domain.Epoch, false, [.. domain.Nodes.Select(one => one == edge ? warded : one)],
            domain.Channels, domain.Protocol, domain.FeatureLevel)
        {
            Operators = domain.Operators,
            Releases = new([keys.Public.Signature], 0),
        };
        File.WriteAllText(file, DomainText.Of(edited));
        return edited;
    }
}
