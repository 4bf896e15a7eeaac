using System.Text.Json;

namespace Massif.Integration.Tests.Ledgers;

[Trait(Tier.Name, Tier.Deep)]
public sealed class SeveralDomainProofTests
{
    [Fact]
    public async Task An_ID_is_proved_in_the_only_domain_that_has_it_and_otherwise_refused()
    {
        var rule = await File.ReadAllTextAsync(Path.Combine(Checkout.Root, "configs", "rules", "ssh-bruteforce.yaml"));
        await using var eu = new LiveDomain(options => options with { Name = "eu", Replicas = 1, Relays = 0, RulesText = rule });
        await using var us = new LiveDomain(options => options with { Name = "us", Replicas = 1, Relays = 0, RulesText = rule });
        await Task.WhenAll(eu.StartAllHereAsync(), us.StartAllHereAsync());
        await Senders.SendAsync(eu.Listener("syslog-tcp"), Senders.Numbered("early", 1));
        await Senders.SendAsync(us.Listener("syslog-tcp"), Senders.BruteForce("203.0.113.9"));
        await eu.ArchivedAsync("early", 1);
        var alarm = JsonElement.Parse(await us.PrintsAsync("ssh-bruteforce", "alarm", "ls", "--json")).GetProperty("id").GetString()!;
        foreach (var domain in new[] { eu, us })
        {
            await Wait.UntilAsync(async () => (await domain.TryAsync("ledger", "status")).Code == 0, () => "a copy is not checked");
            await domain.RunAsync("ledger", "policy", "--out", domain.At("policy"));
        }

        foreach (var id in new[] { alarm[..8], alarm })
        {
            Assert.StartsWith("Domain: us.\nWrote ", (await ProveAsync(id, "--out", us.At(id))).Error, StringComparison.Ordinal);
            Assert.Equal(0, (await InProcess.RunAsync("verify", us.At(id), "--policy", us.At("policy"))).Code);
            Assert.Equal(1, (await InProcess.RunAsync("verify", us.At(id), "--policy", eu.At("policy"))).Code);
        }

        Assert.Equal((1, "None of these domains has edge9/1/1/0: eu, us.\n"), await ProveAsync("edge9/1/1/0"));
        var early = JsonElement.Parse(await eu.RunAsync("search", "early", "--json")).GetProperty("event.id").GetString()!;
        Assert.StartsWith("Domain: eu.\nWrote ", (await ProveAsync(early, "--out", eu.At("event"))).Error, StringComparison.Ordinal);

        await eu.StopHereAsync("core1");
        var (code, error) = await ProveAsync(alarm);
        Assert.Equal(1, code);
        Assert.Contains($"{alarm} is in us. These domains may have this ID: eu.", error, StringComparison.Ordinal);

        async Task<(int Code, string Error)> ProveAsync(params string[] arguments)
        {
            var result = await us.TryAsync(["ledger", "prove", .. arguments, "--domain", eu.Home]);
            Assert.Equal("", result.Output);
            return (result.Code, result.Error);
        }
    }
}
