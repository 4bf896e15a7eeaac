using System.Net;
using System.Text;
using System.Text.Json;
using Massif.Client;
using Massif.Contracts;
using Massif.WebConsole.SignIn;

namespace Massif.Integration.Tests.BadDays;

/// <summary>What the users of a team console and of the API do ends up in the ledger of a running domain.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class AuditTrailTests
{
    private const string Password = "correct horse battery", Where = "source.ip == 203.0.113.9";

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task Each_action_of_a_session_is_recorded_once_with_its_user_across_an_epoch_change()
    {
        await using var it = new LiveDomain();
        await it.StartAllHereAsync();
        await it.ChangeAsync("domain", "add", "console", "console1");
        await it.RunAsync("user", "set", "bob", "viewer");
        await it.RunAsync("user", "set", "carol", "viewer", "--channel", "urgent");
        await Senders.SendAsync(it.Listener("syslog-tcp"), Senders.BruteForce("203.0.113.9"));
        await it.AgreeAsync(alarms: 1);
        var alarm = (await it.Client.GetAlarmsAsync(default)).Alarms[0].Id;

        var home = Path.Combine(it.Home, "clients", "console1");
        var settings = Path.Combine(home, "console.yaml");
        await File.WriteAllTextAsync(settings, $"id: console1\nlisten: \"{it.Address}:7700\"\n");
        using var console = new TestProcess(it.At("console.log"), ["console", "-c", settings]);
        var files = TeamSettings.Load(settings).Settings!.Directory;
        Uri? link = null;
        await Wait.UntilAsync(() => Task.FromResult((link = TeamLinks.Make(files, "bob").Link) is not null), () => console.LastWords());
        using var browser = new HttpClient { BaseAddress = link };
        await JoinAsync(browser, link!);
        await PostAsync(browser, "/sign-in/password", new { name = "bob", password = "wrong" }, HttpStatusCode.Unauthorized);
        await PostAsync(browser, "/sign-in/password", new { name = "hunter2", password = "wrong" }, HttpStatusCode.Unauthorized);
        await File.WriteAllTextAsync(it.At("policy"), await browser.GetStringAsync("/ledger/policy"));
        await File.WriteAllTextAsync(it.At("proof"), await browser.GetStringAsync($"/ledger/proof/{alarm}"));
        Assert.Contains("ssh-bruteforce", await VerifyAsync(it), StringComparison.Ordinal);
        (await browser.GetAsync($"/export?where={Uri.EscapeDataString(Where)}")).Dispose();
        await PostAsync(browser, "/sign-out", new { }, HttpStatusCode.OK);
        await JoinAsync(browser, TeamLinks.Make(files, "carol").Link!);
        using (var hidden = await browser.GetAsync($"/ledger/proof/{alarm}")) Assert.Equal(HttpStatusCode.NotFound, hidden.StatusCode);
        await it.RunAsync("alarm", "show", alarm);
        await it.ChangeAsync("domain", "add", "operator", "eve", "--role", "analyst", "--channel", "events");

        // The end of the epoch has closed each core's window for polls.
        List<(long Index, AuditRecord Record)> entries = [];
        IEnumerable<AuditRecord> Of(string claimant) => entries.Select(entry => entry.Record).Where(record => record.Claimant == claimant);
        await Wait.UntilAsync(
            async () => (entries = await ListAsync(it)).Exists(entry => entry.Record is { User: "carol", Action: AuditAction.Proof })
                && it.Cores.All(core => Of($"core/{core}").Any(one => one is { Action: AuditAction.Poll, Client: "console/console1" })),
            () => string.Join('\n', entries.Select(entry => entry.Record.Describe())) + console.LastWords());
        Assert.Equal(
            [
                " link_created", " link_created", " sign_in_failed", "bob export", "bob link_used", "bob proof", "bob sign_in",
                "bob sign_in_failed", "bob sign_out", "carol link_used", "carol proof", "carol sign_in",
            ],
            Of("console/console1").Select(record => $"{record.User} {record.Action}").Order(StringComparer.Ordinal));
        Assert.DoesNotContain(entries, entry => entry.Record.Describe().Contains("hunter2", StringComparison.Ordinal));
        var reads = entries.Select(entry => entry.Record).Where(record => record.Action == AuditAction.Read).ToList();
        Assert.DoesNotContain(reads, read => read.Details!["route"] is "/v1/status" or "/v1/alarms" or "/v1/ledger/bodies");
        Assert.Contains(
            reads, read => read is { Client: "console/console1", User: "bob" } && read.Details!.GetValueOrDefault("where") == Where);
        var shown = reads.FindAll(read => read.Client == "operator/operator" && read.Details!["route"] == AlarmApi.Events.Path);
        Assert.InRange(shown.Count, 2, 4);
        Assert.Distinct(shown.Select(read => read.Claimant));

        var export = entries.Single(entry => entry.Record.Action == AuditAction.Export).Index.ToString(null, null);
        await it.RunAsync("ledger", "prove", "--entry", export, "--out", it.At("proof"));
        Assert.Contains(Where, await VerifyAsync(it), StringComparison.Ordinal);
        var ofBob = await it.RunAsync("ledger", "ls", "--user", "bob", "--since", "1h");
        Assert.Contains($"console/console1: bob export where=\"{Where}\"", ofBob, StringComparison.Ordinal);
        Assert.DoesNotContain("operator/operator", ofBob, StringComparison.Ordinal);
        var restricted = await InProcess.RunAsync("ledger", "ls", "--kind", "audit", "--domain", Path.Combine(it.Home, "clients", "eve"));
        Assert.All(restricted.Output.TrimEnd().Split('\n'), line => Assert.EndsWith("(body unavailable)", line, StringComparison.Ordinal));
    }

    [Fact]
    public async Task Reading_an_event_from_the_ledger_is_recorded()
    {
        await using var it = new LiveDomain(options => options with { Replicas = 1, Relays = 0 });
        await it.StartAllHereAsync();
        var next = Domain.DomainText.Of(it.Description).Replace("{name: events,", "{name: events, ledger: true,", StringComparison.Ordinal);
        await File.WriteAllTextAsync(it.At("next.yaml"), next);
        await it.ChangeAsync("domain", "apply", it.At("next.yaml"));
        await Senders.SendAsync(it.Listener("syslog-tcp"), ["<13>1 - db-1 app - - - secret"]);
        await Wait.UntilAsync(
            async () => (await it.RunAsync("ledger", "ls", "--kind", "event")).Contains("edge1/", StringComparison.Ordinal),
            () => "the event");
        await Wait.UntilAsync(
            async () => (await ListAsync(it)).Exists(entry => entry.Record.Details?.GetValueOrDefault("route") == LedgerApi.Bodies.Path),
            () => "the record of the read");
    }

    private static Task JoinAsync(HttpClient browser, Uri link) =>
        PostAsync(browser, "/join/password", new { key = link.Query["?key=".Length..], password = Password }, HttpStatusCode.NoContent);

    private static async Task PostAsync(HttpClient browser, string path, object form, HttpStatusCode expected)
    {
        using var response = await browser.PostAsJsonAsync(path, form);
        Assert.Equal(expected, response.StatusCode);
    }

    private static async Task<List<(long Index, AuditRecord Record)>> ListAsync(LiveDomain it) =>
    [
        .. (await InProcess.RunAsync("ledger", "ls", "--kind", "audit", "--json", "--domain", it.Home)).Output.Split('\n')[..^1]
            .Select(line => JsonSerializer.Deserialize<JsonElement>(line))
            .Where(entry => entry.GetProperty("body").GetString() is not null)
            .Select(entry => (
                entry.GetProperty("index").GetInt64(), AuditRecord.Read(Encoding.UTF8.GetBytes(entry.GetProperty("body").GetString()!))!)),
    ];

    private static async Task<string> VerifyAsync(LiveDomain it)
    {
        var (code, output, error) = await InProcess.RunAsync("verify", it.At("proof"), "--policy", it.At("policy"));
        Assert.True(code == 0, error);
        return output;
    }
}
