using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Integration.Tests.Erasures;

namespace Massif.Integration.Tests.Tenants;

/// <summary>Erasures, holds and write-offs concern the cold objects of their own tenant.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class TenantColdTierTests : IAsyncLifetime
{
    private const string Subject = ErasureCommands.Subject;

    private static readonly string[] Lines = [$"<13>1 - web app - - - about {Subject}", "<13>1 - web app - - - about another"];

    private LiveDomain It { get; } = new(options => options with { Replicas = 1, Relays = 0 });

    private string Store => It.At("store");

    public async Task InitializeAsync()
    {
        await It.StartAllHereAsync();
        await It.AddAcmeAsync();
        await File.WriteAllTextAsync(It.At("cold.key"), new string('a', ColdKeys.Digits));
        await It.ChangeAsync("archive", "set", "--cold", $"file://{Store}", "--cold-key", It.At("cold.key"));
        await It.ReadyAsync("edge1", "acme1");
        await It.SendToAcmeAsync(Lines);
        await Senders.SendAsync(It.Listener("syslog-tcp"), Lines);
        foreach (var tenant in new[] { "acme", "default" })
            await It.AwaitAsync("^2\n", "search", "about", "--count", "--tenant", tenant);
        await It.RunAsync("archive", "offload");
    }

    public async Task DisposeAsync() => await It.DisposeAsync();

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_hold_keeps_the_objects_of_a_tenant_and_an_erasure_then_rewrites_only_those()
    {
        await It.InAcmeAsync("hold", "add", "case", "--since", "20000d", "--for", "1s");
        Assert.Equal((true, false), (await NeedsYearsAsync("acme"), await NeedsYearsAsync("default")));
        var refused = await It.TryAsync("erase", Subject, "--reason", "Request", "--yes", "--tenant", "acme");
        Assert.Contains("legal hold case", refused.Error, StringComparison.Ordinal);
        await It.AwaitAsync("lifted", "hold", "lift", "case", "--yes", "--tenant", "acme");

        // This hold covers none of the events, so the cores read the ledger for its alarms, and then erase.
        await It.InAcmeAsync("hold", "add", "past", "--since", "20d", "--until", "10d");
        await It.InAcmeAsync("erase", Subject, "--reason", "Request", "--yes");
        await It.AwaitAsync(@"\bdone\b", "erase", "status", "--tenant", "acme");
        var ofAcme = await ExportAsync("--tenant", "acme", "--key", TenantKeyring.In(It.Home).ListFiles("acme.*").Single());
        Assert.Contains("about another", ofAcme, StringComparison.Ordinal);
        Assert.DoesNotContain(Subject, ofAcme, StringComparison.Ordinal);
        Assert.Contains(Subject, await ExportAsync("--key", It.At("cold.key")), StringComparison.Ordinal);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_write_off_concerns_only_the_tenant_that_it_names()
    {
        // An erasure drops the journal, from which the core would repair the objects.
        await It.RunAsync("erase", Subject, "--reason", "Request", "--yes");
        await It.AwaitAsync(@"\bdone\b", "erase", "status");
        Directory.Delete(Path.Combine(Store, "tenants", "acme"), recursive: true);
        await It.AwaitAsync("(?m)^lost", "archive", "losses", "--compare");
        string[] writeOff = ["archive", "write-off", "--reason", "Deleted", "--yes"];
        var (_, output, error) = await It.TryAsync(writeOff);
        Assert.Contains("No loss is open in the tenant default", output, StringComparison.Ordinal);
        Assert.Contains("open losses include: acme.", error, StringComparison.Ordinal);

        await It.InAcmeAsync(writeOff);
        Assert.NotEmpty(await ReadWriteOffsAsync("acme"));
        Assert.Empty(await ReadWriteOffsAsync("default"));
        Assert.Empty((await It.Client.GetLossesAsync(default)).Open);
    }

    private async Task<IReadOnlyList<WriteOff>> ReadWriteOffsAsync(string tenant) =>
        (await It.Client.In(tenant).QueryAsync(LossApi.WriteOffs, Empty.Value, default))!.WriteOffs;

    /// <summary>Returns whether the core tells the sweeps of the store to leave a tenant's objects of past years.</summary>
    private async Task<bool> NeedsYearsAsync(string tenant)
    {
        var list = default(ColdListResponse);
        var (core, path) = (new BackupClient(It.Client.In(tenant)), ColdApi.Objects.PathFor(new(0)));
        await Wait.UntilAsync(
            async () => (list = (await core.GetAsync("core1", path, default)).As<ColdListResponse>()) is not null,
            () => "the core lists no objects");
        return list!.Needs[""] < DateTimeOffset.UtcNow.AddYears(-10);
    }

    private async Task<string> ExportAsync(params string[] options) =>
        (await InProcess.RunAsync(["cold", "export", "--store", Store, .. options])).Output;
}
