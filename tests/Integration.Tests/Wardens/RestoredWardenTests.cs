using Massif.Client;

namespace Massif.Integration.Tests.Wardens;

[Trait(Tier.Name, Tier.Deep)]
public sealed class RestoredWardenTests
{
    [Fact]
    public async Task A_warden_from_a_backup_that_predates_a_renewal_recreates_its_lost_core()
    {
        await using var domain = new LiveDomain(options => options with { Relays = 0 });
        await using var wardens = new WardedDomain(domain);
        await domain.StartHereAsync([.. domain.Cores, "edge1"]);
        await Senders.SendAsync(domain.Listener("syslog-tcp"), Senders.Numbered("earlier", 100));
        await domain.DeliveredAsync("earlier", 100, domain.Cores);
        await domain.ChangeAsync("domain", "add", "warden", "core1");
        await domain.StopHereAsync("core1");
        wardens.Start("core1");
        await domain.ReadyAsync("core1");
        await ShellAsync("tar -cz --exclude='key-share.json*' --exclude='renewal.json*' --exclude=next-key.pem wardens/core1 >warden.tgz");
        await domain.RunAsync("warden", "renew", "core1");
        await wardens.UntilAsync("core1", core => core.Renewals == 1);
        await wardens["core1"].TerminateAsync();

        await ShellAsync("rm -r wardens/core1 nodes/core1 nodes/.core1 && tar -xzf warden.tgz");
        wardens.Start("core1");
        await AttestedAsync(isStarted: false);
        await domain.RunAsync("warden", "renew", "core1");
        await wardens.UntilAsync("core1", core => core.Renewals == 2);
        await AttestedAsync(isStarted: true);

        Task AttestedAsync(bool isStarted) => Wait.UntilAsync(
            async () => await AttestClient.ReadAsync(wardens.Client, default) is [var last]
                && (last.Attestation.Started is not null) == isStarted,
            wardens["core1"].LastWords);

        async Task ShellAsync(string script)
        {
            var result = await Shell.RunAsync("sh", ["-c", script], domain.Home);
            Assert.True(result.Code == 0, result.Error);
        }
    }
}
