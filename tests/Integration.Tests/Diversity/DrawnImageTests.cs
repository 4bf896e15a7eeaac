using Massif.Client;
using Massif.Contracts;
using Massif.Integration.Tests.Wardens;
using Massif.Provisioning;

namespace Massif.Integration.Tests.Diversity;

[Trait(Tier.Name, Tier.Deep)]
public sealed class DrawnImageTests
{
    [Fact]
    public async Task A_warden_starts_the_image_that_the_coin_selects_once_it_is_installed()
    {
        await using var domain = new LiveDomain(options => options with { Relays = 0 });
        await using var wardens = new WardedDomain(domain);
        await domain.StartHereAsync([.. domain.Cores, "edge1"]);
        await domain.ReadyAsync(domain.Cores);
        await domain.ChangeAsync("domain", "add", "warden", "core1");

        string[] reports = [.. "debian ubuntu alma suse photon".Split(' ').Select(name => domain.At($"{name}.json"))];
        foreach (var report in reports) await File.WriteAllTextAsync(report, ScannerReports.Trivy);
        await domain.RunAsync(["diversity", "apply", $"core1={reports[0]}", $"core2={reports[1]}", "--candidate", .. reports]);
        Assert.Matches("core1 +debian +alma 33%, suse 33%, photon 33%", await domain.RunAsync("diversity", "show"));
        var check = await domain.PrintsAsync("CVE-2030-0001", "check");
        Assert.Matches("diversity +warning .* share: 3 .*CVE-2030-0001.* on core1, core2\n", check);

        await domain.StopHereAsync("core1");
        var images = Directory.CreateDirectory(domain.At("images")).FullName;
        await File.AppendAllTextAsync(wardens.PathOf("core1", NewWarden.FileName), $"images: {images}\n");
        wardens.Start("core1");
        await domain.ReadyAsync("core1");
        await domain.RunAsync("warden", "renew", "core1");
        await Wait.UntilAsync(
            () => Task.FromResult(wardens["core1"].LastWords().Contains(images, StringComparison.Ordinal)),
            () => wardens["core1"].LastWords());
        var grant = (await wardens.UntilAsync("core1", core => core.Grant is not null)).Grant!;
        Assert.Null(grant.NewEpoch);
        var image = (await DiversityClient.DrawAsync(wardens.Client, "core1", grant.Number, default).WaitAsync(Wait.Hang))!;

        Directory.CreateSymbolicLink(Path.Combine(images, image), Path.GetDirectoryName(PublishedProgram.Assembly)!);
        await wardens.UntilAsync("core1", core => core.Renewals == 1);
        CoreImage expected = new("core1", image, Drawn: true);
        await Wait.UntilAsync(
            async () => (await DiversityClient.ReadAsync(wardens.Client, default))?.Running.Contains(expected) == true
                && await AttestClient.ReadAsync(wardens.Client, default) is [var start] && start.Attestation.Image == image,
            () => $"core1 does not run {image}");

        await domain.RunAsync("diversity", "clear");
        await domain.RunAsync("domain", "add", "edge", "edge2", "--address", "127.0.0.1", "--host", "Rack-1", "--site", "north", "--yes");
        Assert.Matches("edge2 .* rack-1 +north", await domain.RunAsync("domain", "show"));
    }
}
