using Massif.Integration.Tests.BadDays;

namespace Massif.Integration.Tests.Cold;

/// <summary>Four cores share a directory.</summary>
[Collection(BadDaysCollection.Name)]
[Trait(Tier.Name, Tier.System)]
public sealed class ColdSealTests
{
    [Fact]
    public async Task An_event_is_provable_when_its_segment_and_its_seal_are_cold_also_after_a_restore()
    {
        await using var rig = new RestoreRig(options => options, Configure);
        var it = rig.It;
        await rig.StartAsync();
        string[] prove = ["ledger", "prove", RestoreRig.IdOf((await rig.SendAsync("early", 10))[0]), "--out", it.At("event.proof")];
        await rig.RunAsync("domain", "add", "channel", "payments", "--ledger", "--yes");
        it.ReadDescription();
        await it.InEpochAsync();
        await it.StopHereAsync("edge1");
        await File.AppendAllTextAsync(it.NodeFile("edge1"), "  pipeline: [{channel: payments, if: message contains payment}]\n");
        await it.StartHereAsync("edge1");
        await it.ReadyAsync("edge1");
        await rig.SendAsync("payment", 300); // Their entries fill the first bundle.
        foreach (var core in it.Cores)
        {
            await using var newer = File.Create(FileOf(core, "seals/999"));
            newer.SetLength(64 * 1024 * 1024); // The local share.
        }

        await rig.RunAsync("archive", "offload");
        await Wait.UntilAsync(() => Task.FromResult(!it.Cores.Any(core => File.Exists(FileOf(core, "seals/000")))), () => "none moved");

        Directory.Move(it.At("store"), it.At("unmounted"));
        var (code, _, error) = await rig.TryAsync(prove);
        Assert.True(code != 0 && error.Contains("Cannot read the cold seals", StringComparison.Ordinal), error);
        Directory.Move(it.At("unmounted"), it.At("store"));

        await rig.RunAsync("domain", "backup", rig.Backup);
        await rig.BackUpNodesAsync();
        await rig.LoseAsync(rig.Nodes);
        await rig.RunAsync("domain", "restore", rig.Backup, "--yes");
        it.ReadDescription();
        await it.ReadyAsync(rig.Nodes);
        await rig.StopAsync(it.Cores);
        foreach (var core in it.Cores)
            foreach (var name in (string[])["seals/000", "verified"]) File.Delete(FileOf(core, name));
        await it.StartHereAsync(it.Cores);
        await Wait.UntilAsync(() => Task.FromResult(it.Cores.All(core => File.Exists(FileOf(core, "cold/000")))), () => "no cold seals");
        await it.ReadyAsync(rig.Nodes);
        await rig.RunAsync(prove);
        await rig.RunAsync("ledger", "policy", "--out", it.At("policy"));
        Assert.Equal(0, (await Cli.CommandLineTests.Run("verify", it.At("event.proof"), "--policy", it.At("policy"))).Code);

        string FileOf(string core, string name) => Path.Combine(it.DataOf(core), "ledger", name);
    }

    private static void Configure(LiveDomain domain)
    {
        Storage.AtomicFile.Write(domain.At("key"), new string('a', 64), isPrivate: true);
        var cold = $"url: 'file://{domain.At("store")}', key_file: {domain.At("key")}";
        foreach (var core in (string[])["core1", "core2", "core3", "core4"])
            domain.Edit(core, "\ncore:\n", $"\ncore:\n  archive: {{limit_gib: 1, cold: {{{cold}}}}}\n");
    }
}
