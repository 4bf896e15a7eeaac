using Massif.Integration.Tests.BadDays;

namespace Massif.Integration.Tests.Cold;

/// <summary>Four cores share a directory.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class ColdSealTests
{
    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task An_event_is_provable_when_its_segment_and_its_seal_are_cold_also_after_a_restore()
    {
        await using var rig = new RestoreRig(options => options, Configure);
        var it = rig.It;
        await it.StartAllHereAsync();
        string[] prove = ["ledger", "prove", RestoreRig.IdOf((await rig.SendAsync("early", 10))[0]), "--out", it.At("event.proof")];
        await ProveAsync(); // It waits for the seal, which on a fast machine would otherwise follow the first bundle.
        await it.ChangeAsync("domain", "add", "channel", "payments", "--ledger");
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

        await it.RunAsync("archive", "offload");
        await Wait.UntilAsync(() => Task.FromResult(it.Cores.All(HasMovedSeals)), () => "a core has not moved its seals");

        // A core keeps the cold seals that it has read, as its verification of the archive does at a time of its own.
        await it.RunAsync("ledger", "policy", "--out", it.At("policy"));
        await ProveAsync();
        Directory.Move(it.At("store"), it.At("unmounted"));
        await ExpectProofAsync();

        await rig.StopAsync(it.Cores);
        await it.StartHereAsync(it.Cores);
        File.Delete(it.At("event.proof"));
        var error = "";
        await Wait.UntilAsync( // Until the cores have opened their ledgers, the error is another one.
            async () =>
            {
                (var code, _, error) = await it.TryAsync(prove);
                Assert.NotEqual(0, code);
                return error.Contains("Cannot read the cold seals", StringComparison.Ordinal);
            },
            () => error);
        Directory.Move(it.At("unmounted"), it.At("store"));
        await it.ReadyAsync(rig.Nodes);

        await it.RunAsync("domain", "backup", rig.Backup);
        await rig.BackUpNodesAsync();
        await rig.LoseAsync(rig.Nodes);
        await it.RunAsync("domain", "restore", rig.Backup, "--yes");
        it.ReadDescription();
        await it.ReadyAsync(rig.Nodes);
        await rig.StopAsync(it.Cores);
        foreach (var core in it.Cores)
            foreach (var name in (string[])["seals/000", "verified"]) File.Delete(FileOf(core, name));
        await it.StartHereAsync(it.Cores);
        await Wait.UntilAsync(() => Task.FromResult(it.Cores.All(core => File.Exists(FileOf(core, "cold/000")))), () => "no cold seals");
        await it.ReadyAsync(rig.Nodes);
        await it.RunAsync("ledger", "policy", "--out", it.At("policy"));
        await ExpectProofAsync();

        async Task ProveAsync()
        {
            File.Delete(it.At("event.proof"));
            await it.RunAsync(prove);
        }

        async Task ExpectProofAsync()
        {
            await ProveAsync();
            Assert.Equal(0, (await InProcess.RunAsync("verify", it.At("event.proof"), "--policy", it.At("policy"))).Code);
        }

        bool HasMovedSeals(string core) => File.Exists(FileOf(core, "cold/000")) && !File.Exists(FileOf(core, "seals/000"));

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
