using System.Net;
using System.Text.Json;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Integration.Tests.BadDays;
using Massif.Integration.Tests.Erasures;

namespace Massif.Integration.Tests.Tenants;

/// <summary>A tenant keeps, exports and leaves behind records of its own.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class TenantEvidenceTests : IAsyncLifetime
{
    private const int Events = 80;
    private const string Rules = """
        rules:
          - {id: kept, version: 1, title: Kept, where: message contains marker, key: [host.name], threshold: 5, keep: 1y}
        """;

    private string _alarm = "";

    private RestoreRig Rig { get; } = new(options => options with { Replicas = 1 });

    private LiveDomain It => Rig.It;

    public async Task InitializeAsync()
    {
        await It.StartAllHereAsync();
        await It.AddAcmeAsync();
        await It.ChangeAsync("domain", "add", "operator", "ann", "--role", "admin", "--tenant", "acme");
        await File.WriteAllTextAsync(It.At("kept.yaml"), Rules);
        await It.InAcmeAsync("rules", "add", It.At("kept.yaml"), "--yes");
        await It.ReadyAsync("acme1");
        await It.SendToAcmeAsync(Enumerable.Range(0, Events).Select(i => $"<13>1 - web app - - - marker {i}"));
        var listed = await It.AwaitAsync($"\"count\":{Events}", "alarm", "ls", "--json", "--tenant", "acme");
        _alarm = IdIn(listed.Split('\n').First(line => line.Contains("\"kept\"", StringComparison.Ordinal)));
        await It.AwaitAsync($"^{Events}\n", "search", "marker", "--count", "--tenant", "acme");
    }

    public async Task DisposeAsync() => await Rig.DisposeAsync();

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task Its_records_have_only_its_events_and_outlast_a_restore_and_its_removal()
    {
        await Senders.SendAsync(It.Listener("syslog-tcp"), ["<13>1 - web app - - - foreign"]);
        var found = await It.AwaitAsync("event.id", "search", "foreign", "--json");
        var foreign = JsonElement.Parse(found.Split('\n')[0]).GetProperty("event.id").GetString()!;
        var record = IdIn(await AsAnnAsync("incident", "keep", _alarm, "--json"));
        Assert.Contains("rule/kept", await AsAnnAsync("evidence", "ls"), StringComparison.Ordinal);
        Assert.Contains("of the provider must run", await AsAnnAsync("evidence", "export", record, "--out", It.At("a")));
        Assert.Equal(Events, File.ReadLines(It.At("a/events.jsonl")).Count());
        Assert.True(File.Exists(It.At("a/manifest.tlog-proof")));

        var request = new KeepRequest("foreign", [_alarm], Events: [foreign]);
        await DecideInAcmeAsync(new(request));
        var withForeign = await new EvidenceClient(It.Client.In("acme")).WaitAsync(request.Subject(), RecordState.Safe, default);
        Assert.Equal(1, withForeign.Header!.ReadManifest()!.Missing);
        Assert.Contains("There are no records", (await It.TryAsync("evidence", "ls")).Error, StringComparison.Ordinal);
        foreach (var path in new[] { EvidenceApi.Get.PathFor(new(record)), EvidenceApi.Piece.PathFor(new(record)) })
            Assert.Equal(HttpStatusCode.NotFound, (await new BackupClient(It.Client).GetAsync("core1", path, default)).Status);

        await It.RunAsync("domain", "backup", Rig.Backup, "--recipient", await Rig.CreateRecipientAsync());
        await Rig.BackUpNodesAsync();
        await Rig.LoseAsync(Rig.Nodes);
        await It.RunAsync("domain", "restore", Rig.Backup, "--identity", Rig.Identity, "--yes");
        It.ReadDescription();
        await It.ReadyAsync(Rig.Nodes);
        await AsAnnAsync("evidence", "export", record, "--out", It.At("b"));
        Assert.Equal(await File.ReadAllTextAsync(It.At("a/events.jsonl")), await File.ReadAllTextAsync(It.At("b/events.jsonl")));

        var removed = await It.RunAsync("tenant", "rm", "acme", "--yes");
        Assert.Contains("are the exception", removed, StringComparison.Ordinal);
        Assert.Contains("of the removed tenant acme", await It.RunAsync("evidence", "show", record), StringComparison.Ordinal);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)] // Generating the signing key can take a minute.
    public async Task Its_export_is_signed_and_proved()
    {
        var record = IdIn(await It.InAcmeAsync("incident", "keep", _alarm, "--json"));
        Assert.Contains("signed and verified", await AsAnnAsync("evidence", "export", record, "--out", It.At("a")));
        Assert.Equal(0, (await InProcess.RunAsync("evidence", "verify", It.At("a"))).Code);
    }

    private static string IdIn(string text) => text.Split('\n').FirstOrDefault(line => line.StartsWith('{')) is { } json
        ? JsonElement.Parse(json).GetProperty("id").GetString()!
        : throw new InvalidOperationException(text);

    private async Task<string> AsAnnAsync(params string[] arguments)
    {
        var (_, output, error) = await InProcess.RunAsync([.. arguments, "--domain", Path.Combine(It.Home, "clients", "ann")]);
        return output + error;
    }

    private async Task DecideInAcmeAsync(EvidenceDecision decision)
    {
        using var keys = new KeyRing(It);
        Assert.Empty(await DecisionMaker.MakeAsync(
            It.Client.In("acme"), It.Description, DecisionKind.Evidence, "ann", keys.In("clients/ann"), $"{decision}", default));
    }
}
