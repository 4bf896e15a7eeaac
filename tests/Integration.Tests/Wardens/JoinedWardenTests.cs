using System.Text.RegularExpressions;
using Massif.Provisioning;

namespace Massif.Integration.Tests.Wardens;

[Trait(Tier.Name, Tier.System)]
public sealed class JoinedWardenTests
{
    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_warden_joins_by_token_and_renews_its_core_which_adopts_its_files_while_a_proposal_waits()
    {
        await using var domain = new LiveDomain(options => options with { Relays = 0 });
        await using var wardens = new WardedDomain(domain);
        await domain.StartHereAsync([.. domain.Cores, "edge1"]);
        await Senders.SendAsync(domain.Listener("syslog-tcp"), Senders.Numbered("earlier", 100));
        await domain.DeliveredAsync("earlier", 100, domain.Cores);
        await domain.RunAsync("domain", "add", "operator", "bob", "--role", "admin", "--yes");
        var (node, home) = (domain.At("machine/nodes/core1"), domain.At("machine/wardens/core1"));
        await JoinAsync(domain, home);
        await domain.NextEpochAsync();
        await domain.StopHereAsync("core1");
        Directory.CreateDirectory(domain.At("machine/nodes"));
        Directory.Move(Path.Combine(domain.Home, "nodes", "core1"), node);
        wardens.Start("core1", home);
        await domain.ReadyAsync("core1");

        var described = await domain.RunAsync("domain", "show", "--yaml");
        await File.WriteAllTextAsync(domain.At("new.yaml"), described + "approvals:\n  domain: {admins: 2}\n");
        await domain.RunAsync("domain", "apply", domain.At("new.yaml"), "--yes");
        var bob = Directory.CreateDirectory(domain.At("bob")).FullName;
        foreach (var file in Directory.GetFiles(Path.Combine(domain.Home, "clients", "bob")))
            File.Copy(file, Path.Combine(bob, Path.GetFileName(file)));
        var proposed = await InProcess.RunAsync(
            "domain", "add", "operator", "eve", "--role", "analyst", "--yes", "--domain", domain.Home);
        Assert.True(proposed.Code == 6, proposed.Output + proposed.Error);

        File.CreateSymbolicLink(Path.Combine(node, "data/archive/0.events"), Path.Combine(home, "key.pem"));
        await domain.RunAsync("warden", "renew", "core1");
        await wardens.UntilAsync("core1", core => core.Renewals == 1);
        var metrics = "";
        await Wait.UntilAsync(
            async () => (metrics = (await domain.AskAsync("core1", "metrics")).Text).Contains("# HELP", StringComparison.Ordinal),
            () => metrics);
        Assert.True(Regex.IsMatch(metrics, @"\nmassif_adopted_events_total [1-9]\d\d"), wardens["core1"].LastWords());
        Assert.Matches(@"\nmassif_adoption_drops_total\{reason=""irregular""\} [1-9]", metrics);
        await Wait.UntilAsync(() => Directory.GetDirectories(node, "previous-*").Length == 0);

        var proposal = Regex.Match(proposed.Output, "Proposal: (.*)").Groups[1].Value;
        var signed = await InProcess.RunAsync("proposal", "sign", proposal, "--yes", "--domain", bob);
        Assert.True(signed.Code == 0, signed.Output + signed.Error);
        Assert.Matches("Changes:\n.*eve", signed.Output);
        await domain.RunAsync("proposal", "submit", proposal);
        Assert.Contains("applied earlier", await domain.RunAsync("proposal", "submit", proposal), StringComparison.Ordinal);
        await domain.NextEpochAsync();
        Assert.Equal(0, (await InProcess.RunAsync("history", "--domain", Path.Combine(domain.Home, "clients", "eve"))).Code);
    }

    private static async Task JoinAsync(LiveDomain domain, string home)
    {
        var log = domain.At("invite.log");
        using var inviter = new TestProcess(
            log, ["domain", "invite", "warden", "core1", "--listen", $"{OwnAddress.Value}:0", "--domain", domain.Home]);
        await Wait.UntilAsync(
            () => inviter.HasEnded || (File.Exists(log) && File.ReadAllText(log).Contains("Waiting on", StringComparison.Ordinal)));
        var token = Regex.Match(await File.ReadAllTextAsync(log), @"(?s)join - /etc/massif/wardens/core1.*(massif1_\S+)").Groups[1].Value;
        var joined = await InProcess.RunAsync("join", token, home);
        Assert.True(joined.Code == 0, joined.Error + inviter.LastWords());
        await Wait.UntilAsync(() => inviter.HasEnded);

        Assert.Contains(joined.Output.Split('\n')[0], await File.ReadAllTextAsync(log), StringComparison.Ordinal); // The fingerprint.
        Assert.False(Directory.Exists(Path.Combine(domain.Home, NewWarden.FolderName, "core1")));
        var secret = await File.ReadAllLinesAsync(Path.Combine(home, "key.pem"));
        Assert.DoesNotContain(
            Directory.EnumerateFiles(domain.Home, "*.pem", SearchOption.AllDirectories), file => File.ReadLines(file).Contains(secret[^2]));
    }
}
