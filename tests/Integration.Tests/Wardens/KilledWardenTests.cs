using System.Runtime.Versioning;
using System.Security.Cryptography.X509Certificates;
using Massif.Client;
using Massif.Contracts;
using Massif.Warden;

namespace Massif.Integration.Tests.Wardens;

[Trait(Tier.Name, Tier.Deep)]
[SupportedOSPlatform("linux")]
public sealed class KilledWardenTests
{
    // Fails at first, and kills its warden once in each step in which it is called. The core that it starts outlives the warden.
    private const string Driver = """
        #!/bin/sh
        echo "$1 $MASSIF_INSTANCE" >>calls
        if mkdir failed-once 2>/dev/null; then exit 1; fi
        step=$(grep -Eos 'switching|catching_up|retiring' renewal.json)
        if [ -n "$step" ] && mkdir "killed-$step" 2>/dev/null; then kill -KILL $PPID; exit; fi
        case $1 in
          run) shift; echo $$ >>cores; echo $$ >running; exec "$@" ;;
          stop) if [ -f running ]; then kill "$(cat running)"; rm running; fi ;;
        esac
        """;

    [Fact]
    public async Task A_warden_that_is_killed_in_every_step_finishes_the_renewal_and_leaves_nothing_behind()
    {
        await using var domain = new LiveDomain(options => options with { Relays = 0 });
        await using var wardens = new WardedDomain(domain);
        await domain.StartHereAsync([.. domain.Cores, "edge1"]);
        await Senders.SendAsync(domain.Listener("syslog-tcp"), Senders.Numbered("earlier", 100));
        await domain.DeliveredAsync("earlier", 100, domain.Cores);
        await domain.ChangeAsync("domain", "add", "warden", "core1");
        await domain.StopHereAsync("core1");

        Scripts.Write(Own("driver"), Driver);
        await File.AppendAllTextAsync(Own("warden.yaml"), "driver: program\nprogram: driver\n");
        wardens.Start("core1");
        await domain.ReadyAsync("core1");
        var planted = Directory.CreateSymbolicLink(Path.Combine(domain.DataOf("core1"), "planted"), Own("template")).FullName;

        // A file in the place of the workspace holds the warden in the step that calls no driver.
        var workspace = Path.Combine(domain.Home, "nodes", ".core1");
        await File.WriteAllTextAsync(workspace, "");
        await domain.RunAsync("warden", "renew", "core1");
        await Wait.UntilAsync(() => Step("ordering"));
        wardens["core1"].Kill();
        await Wait.UntilAsync(() => wardens["core1"].HasEnded);
        File.Delete(workspace);
        await Wait.UntilAsync(
            () =>
            {
                if (wardens["core1"].HasEnded) wardens.Start("core1");
                return Task.FromResult(Step("idle"));
            },
            () => wardens["core1"].LastWords());

        await domain.ReadyAsync("core1");
        Assert.Equal(3u, (await wardens.UntilAsync("core1", core => core.Renewals == 1)).KeysSince);
        Assert.Equal(3, Directory.GetDirectories(Own("data"), "killed-*").Length);
        Assert.Contains("discard 1", await File.ReadAllLinesAsync(Own("data/calls")));
        await Wait.UntilAsync(() => File.ReadLines(Own("data/cores")).Count(id => ProcessFacts.Of(int.Parse(id, null)) is not null) == 1);
        Assert.Empty(Directory.GetFileSystemEntries(workspace));
        Assert.Equal((false, true), (Path.Exists(planted), File.Exists(Own("template/node.yaml"))));
        await Wait.UntilAsync(
            async () => await AttestClient.ReadAsync(wardens.Client, default) is [{ Attestation.KeyEpoch: 3 }], () => "not attested");

        using var certificate = X509Certificate2.CreateFromPemFile(Own("cert.pem"), Own("key.pem"));
        using var warden = new VotingClient(domain.ClientOf(certificate));
        await Wait.UntilAsync(async () => await warden.QueryAsync(RenewalApi.State, Empty.Value, default) is not null, () => "no state");
        var errors = "";
        await Wait.UntilAsync(
            async () =>
            {
                var answer = await warden.SearchAsync(new() { Limit = 1 }, default);
                Assert.Null(answer.Json);
                errors = answer.Error + string.Concat(answer.Replicas.Select(core => core.Note));
                return errors.Contains("a warden may read only", StringComparison.Ordinal);
            },
            () => errors);

        await domain.RunAsync("domain", "replace", "core1", "--yes", "--force");
        var before = domain.Description.Find("core1")!.Warden;
        domain.ReadDescription();
        Assert.NotEqual(before, domain.Description.Find("core1")!.Warden ?? before);
        await domain.RunAsync("domain", "remove", "core1", "--warden", "--yes");
        Assert.False(Directory.Exists(Own("")));

        string Own(string name) => wardens.PathOf("core1", name);

        bool Step(string name) =>
            File.Exists(Own("data/renewal.json")) && File.ReadAllText(Own("data/renewal.json")).Contains(name, StringComparison.Ordinal);
    }
}
