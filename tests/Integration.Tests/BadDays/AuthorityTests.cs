using Massif.Integration.Tests.Cli;

namespace Massif.Integration.Tests.BadDays;

[Collection(BadDaysCollection.Name)]
[Trait(Tier.Name, Tier.System)]
public sealed class AuthorityTests
{
    [Fact]
    public async Task A_lost_CA_is_replaced_and_only_operators_need_new_files()
    {
        await using var domain = new LiveDomain(options => options with { Replicas = 1, Relays = 0, PathFaults = 0 });
        foreach (var core in domain.Cores) domain.StartProcess(core);
        await domain.ReadyAsync(domain.Cores);
        await RunAsync("domain", "add", "operator", "bob", "--role", "analyst", "--yes");
        await RunAsync("domain", "add", "operator", "bank", "--role", "holder", "--yes");
        var (bob, bank) = (CopyOf("bob"), CopyOf("bank"));
        File.Delete(Path.Combine(domain.Home, "ca.key"));

        await RunAsync("domain", "replace-ca", "--yes");
        Assert.Equal(0, (await CommandLineTests.Run("history", "--domain", bob)).Code);
        await RunAsync("domain", "replace-ca", "--finish", "--yes");
        Assert.NotEqual(0, (await CommandLineTests.Run("history", "--domain", bob)).Code);

        File.Copy(Path.Combine(domain.Home, "clients", "bob", "cert.pem"), Path.Combine(bob, "cert.pem"), overwrite: true);
        Assert.Equal(0, (await CommandLineTests.Run("history", "--domain", bob)).Code);
        var kept = await CommandLineTests.Run("ledger", "keep", domain.At("copy"), "--once", "--domain", bank);
        Assert.True(kept.Code == 0, kept.Output + kept.Error);
        await RunAsync("domain", "add", "operator", "eve", "--role", "analyst", "--yes");
        Assert.Equal(0, (await CommandLineTests.Run("history", "--domain", CopyOf("eve"))).Code);

        async Task RunAsync(params string[] arguments)
        {
            var (code, output, error) = await CommandLineTests.Run([.. arguments, "--domain", domain.Home]);
            Assert.True(code == 0, output + error);
        }

        string CopyOf(string id)
        {
            var copy = Directory.CreateDirectory(domain.At(id)).FullName;
            foreach (var file in Directory.GetFiles(Path.Combine(domain.Home, "clients", id)))
                File.Copy(file, Path.Combine(copy, Path.GetFileName(file)));
            return copy;
        }
    }
}
