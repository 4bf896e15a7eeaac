using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Massif.Integration.Tests.BadDays;

[Trait(Tier.Name, Tier.System)]
public sealed class AuthorityTests
{
    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_lost_CA_is_replaced_and_only_operators_need_new_files()
    {
        await using var domain = new LiveDomain(options => options with { Replicas = 1, Relays = 0, PathFaults = 0 });
        foreach (var core in domain.Cores) domain.StartProcess(core);
        await domain.StartHereAsync("edge1");
        await domain.ReadyAsync(domain.Cores);
        await RunAsync("domain", "add", "operator", "bob", "--role", "analyst", "--yes");
        await RunAsync("domain", "add", "operator", "bank", "--role", "holder", "--yes");
        await RunAsync("domain", "add", "operator", "far", "--role", "analyst", "--yes");
        Directory.Delete(Path.Combine(domain.Home, "clients", "far"), recursive: true);
        var (bob, bank) = (CopyOf("bob"), CopyOf("bank")); // The holder is off from here until the old CA is gone.
        Assert.Matches(@"ok +the CA expires in 36\d\d days", await CheckAsync());
        Shorten(domain.Home, days: 300);
        Assert.Matches("warning +the CA expires in 299 days.*\n.*massif domain replace-ca\n", await CheckAsync());
        File.Move(Path.Combine(domain.Home, "ca.key"), domain.At("old.key"));

        var steps = await RunAsync("domain", "replace-ca", "--yes");
        Assert.Contains("to its owner: operator, bob.", steps, StringComparison.Ordinal);
        Assert.Contains("their files are not here: far.", steps, StringComparison.Ordinal);
        Assert.Matches(@"ok +the CA expires in 36\d\d days", await CheckAsync());
        Assert.Equal(0, (await InProcess.RunAsync("history", "--domain", bob)).Code);
        var key = await File.ReadAllTextAsync(Path.Combine(domain.Home, "ca.key"));
        File.Copy(domain.At("old.key"), Path.Combine(domain.Home, "ca.key"), overwrite: true);
        Assert.NotEqual(0, (await InProcess.RunAsync("domain", "replace-ca", "--yes", "--domain", domain.Home)).Code);
        await File.WriteAllTextAsync(Path.Combine(domain.Home, "ca.key"), key);
        Assert.Contains("to its owner: operator, bob.", await RunAsync("domain", "replace-ca", "--yes"), StringComparison.Ordinal);
        Assert.Equal(key, await File.ReadAllTextAsync(Path.Combine(domain.Home, "ca.key")));
        Assert.Contains("operator, bob, far.", await RunAsync("domain", "replace-ca", "--finish", "--yes"), StringComparison.Ordinal);
        Assert.NotEqual(0, (await InProcess.RunAsync("history", "--domain", bob)).Code);

        File.Copy(Path.Combine(domain.Home, "clients", "bob", "cert.pem"), Path.Combine(bob, "cert.pem"), overwrite: true);
        Assert.Equal(0, (await InProcess.RunAsync("history", "--domain", bob)).Code);
        var kept = await InProcess.RunAsync("ledger", "keep", domain.At("copy"), "--once", "--domain", bank);
        Assert.True(kept.Code == 0, kept.Output + kept.Error);
        await RunAsync("domain", "add", "operator", "eve", "--role", "analyst", "--yes");
        Assert.Equal(0, (await InProcess.RunAsync("history", "--domain", CopyOf("eve"))).Code);

        async Task<string> CheckAsync() => (await InProcess.RunAsync("check", "--timeout", "1", "--domain", domain.Home)).Output;

        async Task<string> RunAsync(params string[] arguments)
        {
            var (code, output, error) = await domain.TryAsync(arguments);
            Assert.True(code == 0, output + error);
            return output + error;
        }

        string CopyOf(string id)
        {
            var copy = Directory.CreateDirectory(domain.At(id)).FullName;
            foreach (var file in Directory.GetFiles(Path.Combine(domain.Home, "clients", id)))
                File.Copy(file, Path.Combine(copy, Path.GetFileName(file)));
            return copy;
        }
    }

    private static void Shorten(string home, int days)
    {
        using var authority = X509Certificate2.CreateFromPemFile(Path.Combine(home, "ca.pem"), Path.Combine(home, "ca.key"));
        using var key = authority.GetECDsaPrivateKey()!;
        var request = new CertificateRequest(authority.SubjectName, key, HashAlgorithmName.SHA256);
        foreach (var extension in authority.Extensions) request.CertificateExtensions.Add(extension);
        using var shorter = request.CreateSelfSigned(authority.NotBefore, DateTimeOffset.UtcNow.AddDays(days));
        File.WriteAllText(Path.Combine(home, "ca.pem"), shorter.ExportCertificatePem());
    }
}
