using System.Text.Json;
using Massif.Integration.Tests.BadDays;

namespace Massif.Integration.Tests.Backup;

/// <summary>The backup of a domain whose cold store is a directory, which nothing protects from deletion.</summary>
[Trait(Tier.Name, Tier.Deep)]
public sealed class ColdBackupTests
{
    [ToolFact("age-keygen")]
    public async Task A_backup_copies_cold_events_and_one_that_only_refers_to_them_depends_on_the_store_and_its_key()
    {
        await using var rig = new RestoreRig(options => options with { Replicas = 1 }, AddColdTier);
        var recipient = await rig.CreateRecipientAsync();
        var encrypted = rig.It.At("encrypted");
        var plain = rig.It.At("plain");
        await rig.It.StartAllHereAsync();
        var events = await rig.SendAsync("moved", 300);
        await rig.It.RunAsync("archive", "offload");
        Assert.Contains("Last complete backup: none", await rig.It.RunAsync("status"), StringComparison.Ordinal);

        var copy = JsonElement.Parse(await rig.It.RunAsync("domain", "backup", rig.Backup, "--json"));
        Assert.InRange(copy.GetProperty("events").GetInt32(), 300, 399);
        Assert.False(copy.TryGetProperty("cold_events", out _));
        Assert.Equal(1, copy.GetProperty("cold_keys").GetInt32());
        var status = JsonElement.Parse(await rig.It.RunAsync("status", "--json"));
        Assert.InRange(status.GetProperty("last_backup").GetProperty("age_seconds").GetInt32(), 0, 600);

        string[] refer = ["domain", "backup", "--cold-events", "refer", "--verify", "--json"];
        var reference = JsonElement.Parse(await rig.It.RunAsync([.. refer, encrypted, "--recipient", recipient]));
        Assert.InRange(reference.GetProperty("cold_events").GetInt32(), 300, 399);
        Assert.Equal(1, reference.GetProperty("cold_keys").GetInt32());
        await rig.It.RunAsync([.. refer, plain]);
        await rig.FailsAsync("were not confirmed in the store", [.. refer, rig.It.At("other"), "--store", $"file://{rig.Identity}"]);
        var withoutObjects = JsonElement.Parse(await rig.It.RunAsync([.. refer, rig.It.At("other"), "--store", $"file://{plain}"]));
        Assert.InRange(withoutObjects.GetProperty("events").GetInt32(), 300, 399); // What is not found is copied after all.
        await rig.StopAsync(rig.Nodes);

        string[] verify = ["domain", "restore", "--verify"];
        await rig.It.RunAsync([.. verify, encrypted, "--identity", rig.Identity]);
        await rig.It.RunAsync([.. verify, plain]);

        foreach (var file in Directory.GetFiles(rig.It.At("cold"), "*-0", SearchOption.AllDirectories))
        {
            var bytes = await File.ReadAllBytesAsync(file);
            bytes[30] ^= 1; // In its table.
            File.Delete(file);
            await File.WriteAllBytesAsync(file, bytes);
        }

        await rig.FailsAsync("are lost or altered", [.. verify, encrypted, "--identity", rig.Identity]);
        Directory.Delete(rig.It.At("cold"), recursive: true);
        await rig.FailsAsync("is missing or empty", [.. verify, encrypted, "--identity", rig.Identity]);

        await rig.It.RunAsync([.. verify, rig.Backup]);
        var exported = await InProcess.RunAsync("archive", "export", rig.Backup, "moved");
        Assert.Equal(0, exported.Code);
        Assert.Equal(events, exported.Output.Split('\n', StringSplitOptions.RemoveEmptyEntries));
    }

    private static void AddColdTier(LiveDomain domain)
    {
        Directory.CreateDirectory(domain.At("cold"));
        Storage.AtomicFile.Write(domain.At("cold.key"), new string('a', 64), isPrivate: true);
        var cold = $"url: 'file://{domain.At("cold")}', key_file: {domain.At("cold.key")}";
        domain.Edit("core1", "\ncore:\n", $"\ncore:\n  archive: {{cold: {{{cold}}}}}\n");
    }
}
