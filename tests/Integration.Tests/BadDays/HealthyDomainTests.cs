using System.Security.Cryptography.X509Certificates;
using Massif.Domain;

namespace Massif.Integration.Tests.BadDays;

/// <summary>What happens to every domain some day, and must not look like trouble.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class HealthyDomainTests
{
    /// <summary>An edge may be silent for ever. Its batches are then older than the newest snapshot of the replicas.</summary>
    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task After_restarts_one_by_one_the_domain_is_green_and_shows_no_error()
    {
        await using var domain = new LiveDomain(options => options with { Relays = 0, Edges = 2 }, made =>
        {
            foreach (var core in new[] { "core1", "core2", "core3", "core4" })
                made.Edit(core, "# journal_limit_mib: 10240", "journal_limit_mib: 16"); // So a segment has 2 MiB.
        });
        string[] all = [.. domain.Cores, "edge1", "edge2"];
        await domain.StartHereAsync(all);
        await domain.ReadyAsync(all);
        await domain.AgreeAsync();
        await domain.StopHereAsync("edge2"); // It has sent only that it started.
        await Senders.SendAsync(domain.Listener("syslog-tcp"), Senders.Numbered("much", 12_000, 1_000));
        foreach (var core in domain.Cores)
            await domain.MetricAsync(core, metrics => metrics.Sum("massif_journal_bytes") > 7 * 1024 * 1024, "has too short a journal");

        foreach (var core in domain.Cores)
        {
            await domain.StopHereAsync(core);
            await domain.StartHereAsync(core);
            await domain.ReadyAsync(core);
        }

        await domain.AgreeAsync();
        var (code, output, _) = await domain.CommandAsync("status");
        Assert.Equal(0, code);
        // No warning, except those of a test machine without a time source or with a small disk.
        var others = output.Split('\n').Where(line => !line.Contains("follows no time source", StringComparison.Ordinal)
            && !line.Contains("outgrow the disk", StringComparison.Ordinal));
        Assert.Matches(@"(?m)^RETENTION +ARCHIVE SINCE .*\ncore1 ", output);
        Assert.Matches(@"f = 1: agreed\nFeature level 5\nRuntime .NET [\d.]+: core1, core2, core3, core4\n\n", string.Join('\n', others));
        Assert.DoesNotContain("detected", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Nodes_whose_certificates_have_expired_start_make_new_ones_and_agree()
    {
        await using var domain = new LiveDomain(options => options with { Relays = 1 }, made =>
        {
            var description = DomainDescription.Load(Path.Combine(made.Home, "domain.yaml")).Domain!;
            using var authority = CertificateAuthority.FromPem(description.Name, Read(made, "ca.pem"), Read(made, "ca.key"));
            foreach (var node in description.Nodes)
            {
                var role = node.Role.ToString().ToLowerInvariant();
                using var expired = authority.Issue(node.PublicKey.Span, role, node.Id, DateTimeOffset.UtcNow.AddDays(-400));
                File.WriteAllText(Path.Combine(made.Home, "nodes", node.Id, "cert.pem"), expired.ExportCertificatePem());
            }
        });
        File.Delete(Path.Combine(domain.Home, "ca.key"));
        string[] all = [.. domain.Cores, "relay1", "edge1"];
        await domain.StartHereAsync(all);
        await domain.ReadyAsync(all);
        await Senders.SendAsync(domain.Listener("syslog-tcp"), Senders.BruteForce("192.0.2.1"));
        await domain.AgreeAsync(alarms: 1);
        foreach (var id in all)
        {
            using var renewed = X509CertificateLoader.LoadCertificateFromFile(Path.Combine(domain.DataOf(id), CertificateRenewal.FileName));
            Assert.True(renewed.NotAfter > DateTime.Now.AddDays(390));
        }
    }

    private static string Read(LiveDomain domain, string file) => File.ReadAllText(Path.Combine(domain.Home, file));
}
