using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;

namespace Massif.Integration.Tests.Erasures;

/// <summary><c>massif erase</c> on four cores.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class EraseTests : IAsyncLifetime
{
    private const string Person = "zqxjkvwb", Own = "203.0.113.9", Shared = "203.0.113.10";
    private const string Shop = "<14>1 - web-1 shop - - -";

    // Finds the person's events without the name, which the audit would record again.
    private const string Others = "Failed NOT user.name:root";

    private LiveDomain It { get; } = new();

    public Task InitializeAsync() => It.StartAllHereAsync();

    public async Task DisposeAsync() => await It.DisposeAsync();

    [Fact]
    public async Task Events_are_erased_while_a_core_is_down_and_their_neighbors_stay_provable()
    {
        await It.ChangeAsync("domain", "add", "operator", "reader", "--role", "analyst"); // So there is the journal of a past epoch.
        await SendAsync([$"{Shop} order of jimbob@example.org", $"{Shop} GET /?to=bob%40example.org"]);
        await SendAsync([.. Attack(Own, Person, 6), .. Attack(Shared, Person, 1), .. Attack(Shared, "root", 6)]);
        await Wait.UntilAsync(async () => await CountAsync("Failed") == "13", () => "the events are not searchable");
        await Wait.UntilAsync(async () => (await AlarmsAsync()).Contains(Shared, StringComparison.Ordinal), () => "an alarm is missing");
        var (erased, neighbor) = (await FindIdAsync(Others), await FindIdAsync("user.name:root"));
        Assert.NotEmpty(FilesWithPerson("core1"));
        await It.StopHereAsync("core4");

        await RefuseAsync(2, "would erase all events", "*");
        await RefuseAsync(2, "would erase all events", $"{Person} OR NOT {Person}");
        await RefuseAsync(2, "stages are not accepted", $"{Person} | head 1");
        await RefuseAsync(2, "write '\"Anna Müller\"'. For events that have each word anywhere, write 'Anna AND Müller'", "Anna Müller");
        var named = await It.TryAsync("erase", Person, "--reason", $"Request of {Person}", "--dry-run");
        Assert.Contains("--reason: it contains a value to erase", named.Error, StringComparison.Ordinal);
        Assert.Equal(2, named.Code);
        var preview = await It.TryAsync("erase", Person, "--reason", "Request 14", "--dry-run");
        Assert.Contains("Events to erase: 7,", preview.Error, StringComparison.Ordinal);
        Assert.Contains("Alarms to delete: 1. Alarms that lose some of their events: 1.", preview.Error, StringComparison.Ordinal);
        Assert.Equal("7", await CountAsync(Others));
        await CheckWholeValuesAsync();
        await CheckOpenCaseAsync();

        Assert.Equal("7", await CountAsync($"user.name:{Person}")); // Its audit records are still waiting when the erasure begins.
        Assert.Contains("Events erased: 7.", await It.RunAsync("erase", $"user.name:{Person}", "--reason", "Request 14", "--yes"));
        await CheckHiddenAsync(erased, neighbor);
        Assert.Contains("No events match", await It.RunAsync("erase", $"user.name:{Person}", "--reason", "Again", "--yes"));
        await AwaitStatusAsync("hidden +done +done +done +verifying +Request 14");

        // The core that was down finds no journal to catch up from.
        await It.StartHereAsync("core4");
        await AwaitStatusAsync("done +done +done +done +done +Request 14");
        Assert.All(It.Cores, core => Assert.Empty(FilesWithPerson(core)));
        Assert.DoesNotContain(Person, await It.RunAsync("ledger", "ls", "--json"), StringComparison.Ordinal);

        // The remaining cores include one that restarts from a purged journal.
        await It.StopHereAsync("core1");
        await It.StartHereAsync("core1");
        await It.ReadyAsync("core1");
        await It.StopHereAsync("core2");
        await SendAsync(Attack("203.0.113.11", "root", 1));
        await Wait.UntilAsync(async () => await CountAsync("Failed") == "7", () => "the new event is not searchable");
        await CheckHiddenAsync(erased, neighbor);

        // A second erasure in the same batch builds on the first.
        await It.RunAsync("erase", $"source.ip:{Shared} source.port:40006", "--reason", "Request 15", "--yes");
        await CheckHiddenAsync(erased, neighbor);
        Assert.Equal("6", await CountAsync("Failed"));
    }

    private static IEnumerable<string> Attack(string address, string user, int count) => Enumerable.Range(1, count)
        .Select(i => $"<38>1 - web-1 sshd {700 + i} - - Failed password for {user} from {address} port {40000 + i} ssh2");

    private Task SendAsync(IEnumerable<string> lines) => Senders.SendAsync(It.Listener("syslog-tcp"), lines);

    private async Task<string> CountAsync(string query) => (await It.TryAsync("search", query, "--count")).Output.Trim();

    private async Task<string> AlarmsAsync() => (await It.TryAsync("alarm", "ls", "--json")).Output;

    private async Task<string> FindIdAsync(string query) =>
        JsonElement.Parse((await It.RunAsync("search", query, "--json")).Split('\n')[0]).GetProperty("event.id").GetString()!;

    private async Task RefuseAsync(int code, string reason, string query)
    {
        var refused = await It.TryAsync("erase", query, "--reason", "No", "--yes");
        Assert.Contains(reason, refused.Error, StringComparison.Ordinal);
        Assert.Equal(code, refused.Code);
    }

    private async Task CheckWholeValuesAsync()
    {
        await File.WriteAllTextAsync(It.At("owners.csv"), "mail,team\neve@example.org,sales\n");
        await It.RunAsync("table", "set", "owners", It.At("owners.csv"), "--key", "mail", "--yes");
        var (code, output, error) = await It.TryAsync("erase", "bob@example.org OR eve@example.org", "--reason", "No", "--dry-run");
        Assert.Contains("No events match", output, StringComparison.Ordinal);
        Assert.Matches(@"longer value: 1\.\s+1  jimbob@example\.org", error);
        Assert.Contains("massif erase '\"bob%40example.org\"'", error, StringComparison.Ordinal);
        Assert.Contains("the table owners (rows: 1)", error, StringComparison.Ordinal);
        Assert.Equal(1, code);
    }

    private async Task CheckOpenCaseAsync()
    {
        var alarm = (await AlarmsAsync()).Split('\n').First(line => line.Contains(Own, StringComparison.Ordinal));
        var incident = JsonElement.Parse(alarm).GetProperty("incident").GetString()!;
        await It.RunAsync("incident", "ack", incident, "--yes");
        await RefuseAsync(1, incident, Person);
        await It.RunAsync("incident", "close", incident, "--yes");
    }

    private async Task CheckHiddenAsync(string erased, string neighbor)
    {
        Assert.Equal("0", await CountAsync(Others));
        var alarms = await It.RunAsync("alarm", "ls", "--json", "--all");
        Assert.Contains(Shared, alarms, StringComparison.Ordinal);
        Assert.DoesNotContain(Own, alarms, StringComparison.Ordinal);
        Assert.DoesNotContain(Person, alarms + await It.RunAsync("ledger", "ls", "--kind", "alarm", "--json"), StringComparison.Ordinal);
        Assert.Contains("has been erased", (await It.TryAsync("ledger", "prove", erased)).Error, StringComparison.Ordinal);
        await It.RunAsync("ledger", "policy", "--out", It.At("policy"));
        foreach (var form in new[] { "statement", "batch" })
        {
            await It.RunAsync("ledger", "prove", neighbor, "--form", form, "--out", It.At("proof"));
            var (code, output, error) = await InProcess.RunAsync(["verify", It.At("proof"), "--policy", It.At("policy")]);
            Assert.True(code == 0, error);
            Assert.Contains($"Failed password for root from {Shared}", output, StringComparison.Ordinal);
        }
    }

    private async Task AwaitStatusAsync(string pattern)
    {
        var status = "";
        await Wait.UntilAsync(
            async () => Regex.IsMatch(status = (await It.TryAsync("erase", "status")).Output, pattern),
            () => status);
    }

    private List<string> FilesWithPerson(string core) =>
        [.. Directory.GetFiles(It.DataOf(core), "*", SearchOption.AllDirectories).Where(HasPerson)];

    private static bool HasPerson(string file)
    {
        try
        {
            return File.ReadAllBytes(file).AsSpan().IndexOf(Encoding.ASCII.GetBytes(Person)) >= 0;
        }
        catch (IOException)
        {
            return false; // It was replaced meanwhile, or is a lock.
        }
    }
}
