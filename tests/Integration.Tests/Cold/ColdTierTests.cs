using System.Text.Json;
using Massif.Integration.Tests.BadDays;

namespace Massif.Integration.Tests.Cold;

/// <summary>Four cores share a locked bucket.</summary>
[Trait(Tier.Name, Tier.Deep)]
public sealed class ColdTierTests
{
    [ToolFact(SeaweedFs.Tool)]
    public async Task History_outlasts_faults_of_the_store_the_loss_of_an_archive_and_the_loss_of_the_domain()
    {
        using var server = new SeaweedFs();
        await server.CreateBucketAsync("cold", objectLock: true);
        await using var proxy = await S3FaultProxy.StartAsync(server.Endpoint);
        await using var rig = new RestoreRig(options => options, domain => Configure(domain, proxy.Endpoint));
        var it = rig.It;
        await it.StartAllHereAsync();
        var early = await rig.SendAsync("early", 2_000);

        proxy.Fault = _ => S3Fault.AlterBytes;
        var offload = it.TryAsync("archive", "offload");
        await it.MetricAsync("core1", all => all.Sum("massif_cold_failing") == 1, "the fault is not reported");
        Assert.NotEmpty(LocalFiles("core1"));
        var later = await rig.SendAsync("later", 100);
        var requests = 0;
        proxy.Fault = _ => Interlocked.Increment(ref requests) % 5 == 0 ? S3Fault.SlowDown : S3Fault.None;
        await offload;
        await it.RunAsync("archive", "offload");
        Assert.Empty(it.Cores.SelectMany(LocalFiles));

        proxy.Fault = _ => S3Fault.Down;
        await rig.FailsAsync("cannot read the cold object", "search", "early");
        proxy.Fault = _ => S3Fault.None;
        Assert.Equal(early, await rig.SearchAsync("early"));

        await it.ChangeAsync("domain", "rotate"); // A restart then does not replay these events.
        await it.StopHereAsync("core1");
        Directory.Delete(Path.Combine(it.DataOf("core1"), "archive"), recursive: true);
        foreach (var file in Directory.GetFiles(it.DataOf("core1"), "feed-*")) File.Delete(file);
        await it.StartHereAsync("core1");
        await it.MetricAsync("core1", all => all.Sum("massif_cold_adopted_objects_total") > 1, "it has adopted nothing");
        Assert.Equal(0, (await it.MetricsAsync("core1")).Sum("massif_cold_fetched_bytes_total"));

        var local = await rig.SendAsync("unmoved", 10);
        await it.RunAsync("domain", "backup", rig.Backup);
        var backup = JsonElement.Parse(await it.RunAsync("domain", "backup", rig.Backup, "--json"));
        Assert.InRange(backup.GetProperty("events").GetInt32(), 0, 99);
        Assert.InRange(backup.GetProperty("cold_events").GetInt32(), 2_100, 2_199);
        await rig.BackUpNodesAsync();
        await rig.LoseAsync(rig.Nodes);
        Assert.Contains("events in the cold tier", await it.RunAsync("domain", "restore", rig.Backup, "--yes"), StringComparison.Ordinal);
        it.ReadDescription();
        await it.ReadyAsync(rig.Nodes);
        Assert.Equal(early.Concat(later).Concat(local), await rig.SearchAsync("early or later or unmoved"));
        await it.RunAsync("ledger", "prove", RestoreRig.IdOf(early[0]), "--out", it.At("event.proof"));
        await it.RunAsync("ledger", "policy", "--out", it.At("policy"));
        Assert.Equal(0, (await InProcess.RunAsync("verify", it.At("event.proof"), "--policy", it.At("policy"))).Code);

        string[] LocalFiles(string core) => Directory.GetFiles(Path.Combine(it.DataOf(core), "archive"), "*.events");
    }

    private static void Configure(LiveDomain domain, Uri endpoint)
    {
        var cold = $"url: 's3://cold/history', object_lock: true, endpoint: '{endpoint}', key_file: {Secret("key", new('a', 64))}, "
            + $"access_key_file: {Secret("id", SeaweedFs.AccessKey)}, secret_key_file: {Secret("secret", SeaweedFs.SecretKey)}";
        foreach (var core in (string[])["core1", "core2", "core3", "core4"])
            domain.Edit(core, "\ncore:\n", $"\ncore:\n  archive: {{cold: {{{cold}}}}}\n");

        string Secret(string name, string text)
        {
            Storage.AtomicFile.Write(domain.At(name), text, isPrivate: true);
            return domain.At(name);
        }
    }
}
