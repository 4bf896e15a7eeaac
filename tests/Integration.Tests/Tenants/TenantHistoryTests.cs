using System.Text.Json;
using Massif.Client;
using Massif.Integration.Tests.BadDays;
using Massif.Mis.Edge.Settings;

namespace Massif.Integration.Tests.Tenants;

/// <summary>The events of tenants stay apart in searches, repairs and backups, and go with their tenant.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class TenantHistoryTests : IAsyncLifetime
{
    private const string Word = "everywhere", Address = "10.0.0.5";

    private static readonly Dictionary<string, int> Lines = new() { ["default"] = 1, ["acme"] = 2, ["beta"] = 3, ["idle"] = 0 };

    private RestoreRig Rig { get; } = new(options => options);

    private LiveDomain It => Rig.It;

    public async Task InitializeAsync()
    {
        await It.StartAllHereAsync();
        await ChangeAsync("tenant", "add", "acme", "beta", "idle");
        await ChangeAsync("domain", "add", "edge", "acme1", "--address", It.Address, "--tenant", "acme", "--yes");
        await ChangeAsync("domain", "add", "edge", "beta1", "--address", It.Address, "--tenant", "beta", "--yes");
        await It.StartHereAsync(["acme1", "beta1"]);
        foreach (var (tenant, count) in Lines.Where(one => one.Value > 0))
            await SendAsync(tenant, Enumerable.Range(0, count).Select(i => $"<13>1 - web app - - - {Word} {Address} of-{tenant}"));
        await Wait.UntilAsync(
            async () => (await It.TryAsync("search", Word, "--count", "--tenant", "all")).Output.Trim() == "6", () => "lines are missing");
    }

    public async Task DisposeAsync() => await Rig.DisposeAsync();

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task Each_tenant_finds_only_its_events_also_after_a_lost_archive_and_a_restore()
    {
        await RequireApartAsync();
        var all = Rows(await SearchAsync("all", Word, "--json"));
        Assert.Equal(6, all.Count(one => one.GetRawText().Contains($"of-{one.GetProperty("massif.tenant")}", StringComparison.Ordinal)));
        Assert.Equal(all.Select(Created).Order(), all.Select(Created));
        const string Forged = "stats count() as n by process.name | eval massif.tenant = \"beta\"";
        foreach (var stages in new[] { "stats count() as n by massif.tenant", "stats count() as n by process.name", Forged })
        {
            var rows = Rows(await SearchAsync("all", $"{Word} | {stages}", "--json"));
            var counts = rows.Select(row => $"{row.GetProperty("massif.tenant")} {row.GetProperty("n")}");
            Assert.Equal(["default 1", "acme 2", "beta 3"], counts);
        }

        Assert.Matches("^beta .*of-beta|^acme .*of-acme|^default .*of-default", await SearchAsync("all", Word, "--limit", "1"));
        Assert.Matches(@"(?m)^web +6", await SearchAsync("all", Word, "--count-by", "host.name"));
        Assert.Contains("massif.tenant", await SearchAsync("all", Word, "--csv"), StringComparison.Ordinal);

        await It.StopHereAsync("core2");
        Directory.Delete(Path.Combine(ArchiveOf("core2"), "tenants", "beta"), recursive: true);
        await It.StartHereAsync(["core2"]);
        await Wait.UntilAsync(() => HasAllAsync("core2", "beta"), () => "core2 has not copied the events");

        await It.RunAsync("archive", "backup", It.At("events"));
        await It.RunAsync("domain", "backup", Rig.Backup);
        await It.RunAsync("domain", "backup", Rig.Backup);
        Assert.Single(Rig.Manifest.Of("idle")!.Parts);
        foreach (var backup in new[] { It.At("events"), Rig.Backup })
        {
            Assert.Equal(3, Rows((await InProcess.RunAsync("archive", "export", backup, Word, "--tenant", "beta")).Output).Count);
            Assert.Equal(6, Rows((await InProcess.RunAsync("archive", "export", backup, Word, "--tenant", "all")).Output).Count);
        }

        await ChangeAsync("tenant", "add", "later");
        await Rig.BackUpNodesAsync();
        await Rig.LoseAsync(Rig.Nodes);
        Assert.Contains("The domain is restored.", await ChangeAsync("domain", "restore", Rig.Backup, "--yes"), StringComparison.Ordinal);
        await It.ReadyAsync(Rig.Nodes);
        await RequireApartAsync();
        await Wait.UntilAsync(
            async () => (await It.Client.GetStatusAsync(default)).Replicas
                .All(core => core.Report?.Archive is { Gaps: [], Backfilling: false }),
            () => "an archive still has a gap");
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_removed_tenant_leaves_nothing_on_the_cores_and_a_hold_prevents_that()
    {
        await SendAsync("acme", Senders.BruteForce("203.0.113.77").Take(5));
        await Wait.UntilAsync(async () => (await It.Client.In("acme").GetAlarmsAsync(default)).Alarms.Count > 0, () => "no alarm");
        await It.RunAsync("domain", "backup", Rig.Backup);

        await It.StopHereAsync("acme1");
        Assert.NotEmpty(FilesWith("203.0.113.77"));
        Assert.NotEqual(0, await CountLedgerBodiesAsync("acme"));
        Assert.Contains("Done.", await ChangeAsync("tenant", "rm", "acme", "--yes"), StringComparison.Ordinal);

        Assert.DoesNotContain("acme1", Rig.Nodes);
        Assert.All(It.Description.Replicas, core => Assert.False(Directory.Exists(Path.Combine(ArchiveOf(core.Id), "tenants", "acme"))));
        Assert.Empty(FilesWith("203.0.113.77").Concat(FilesWith("of-acme")).Select(Path.GetFileName));
        Assert.Equal(0, await CountLedgerBodiesAsync("acme"));
        Assert.Equal("4", (await SearchAsync("all", Word, "--count")).Trim());
        await It.RunAsync("domain", "backup", Rig.Backup);
        Assert.Equal(["beta", "idle"], Rig.Manifest.Tenants!.Select(tenant => tenant.Name));

        await It.RunAsync("hold", "add", "case", "--since", "1h", "--tenant", "beta");
        await Rig.FailsAsync("legal hold case", "tenant", "rm", "beta", "--yes");
    }

    private static List<JsonElement> Rows(string text) =>
        [.. text.Split('\n').Where(line => line.StartsWith('{')).Select(line => JsonElement.Parse(line))];

    private static DateTimeOffset Created(JsonElement one) => one.GetProperty("event.created").GetDateTimeOffset();

    private string DataOf(string core) => Path.Combine(Path.GetDirectoryName(It.NodeFile(core))!, "data");

    private string ArchiveOf(string core) => Path.Combine(DataOf(core), "archive");

    private List<string> FilesWith(string text) =>
    [
        .. It.Description.Replicas.SelectMany(core => Directory.GetFiles(DataOf(core.Id), "*", SearchOption.AllDirectories))
            .Where(path => Read(path).Contains(text, StringComparison.Ordinal)),
    ];

    private static string Read(string path)
    {
        try
        {
            using var file = new StreamReader(new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete));
            return file.ReadToEnd();
        }
        catch (IOException)
        {
            return ""; // It is a lock, or has just been deleted.
        }
    }

    private async Task<int> CountLedgerBodiesAsync(string tenant)
    {
        var ledger = new LedgerClient(It.Client, It.Description);
        var reader = await ledger.OpenAsync(await ledger.GetCheckpointAsync(default), default);
        return await reader.ReadAsync(0, leaf => leaf.Tenant == tenant, default).CountAsync(entry => entry.Body is not null);
    }

    private async Task<bool> HasAllAsync(string core, string tenant)
    {
        var response = await new BackupClient(It.Client.In(tenant)).GetAsync(core, Contracts.SearchApi.Archive.Path, default);
        return response.As<Contracts.ArchiveResponse>() is { First: 1 } range && range.Events >= Lines[tenant];
    }

    private async Task RequireApartAsync()
    {
        foreach (var (tenant, count) in Lines)
        {
            var found = Rows(await SearchAsync(tenant, Word, Address, "--json"));
            Assert.Equal(count, found.Count);
            Assert.All(found, one => Assert.Contains($"of-{tenant}", one.GetRawText(), StringComparison.Ordinal));
        }
    }

    private Task<string> SearchAsync(string tenant, params string[] arguments) =>
        It.RunAsync(["search", .. arguments, "--tenant", tenant, .. InProcess.Patient]);

    private async Task<string> ChangeAsync(params string[] arguments)
    {
        var output = await It.RunAsync(arguments);
        It.ReadDescription();
        return output;
    }

    private async Task SendAsync(string tenant, IEnumerable<string> lines)
    {
        var edge = tenant == "default" ? "edge1" : $"{tenant}1";
        await It.ReadyAsync(edge);
        await Senders.SendAsync(EdgeOptions.Of(It[edge]).Inputs.Single(input => input.Name == "syslog-tcp").Listens!.Address, [.. lines]);
    }
}
