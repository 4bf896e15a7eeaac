using System.Text.Json;
using Massif.Mis.Edge.Settings;

namespace Massif.Integration.Tests.Tenants;

/// <summary>A provider shares rules, a tenant adds its own, and both kinds run on that tenant's events.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class TenantRuleTests : IAsyncLifetime
{
    private const string Scheduled = """
        rules:
          - id: own-search
            version: 1
            title: Lines with a marker
            search: 'marker | stats count by host.name'
            every: 10s
            over: 1h
            key: [host.name]

        """;

    private LiveDomain It { get; } = new();

    public Task InitializeAsync() => It.StartAllHereAsync();

    public async Task DisposeAsync() => await It.DisposeAsync();

    [Fact]
    public async Task A_tenant_runs_the_shared_rules_and_its_own_on_its_events()
    {
        await It.RunAsync("tenant", "add", "acme");
        await It.RunAsync("domain", "add", "edge", "acme1", "--address", It.Address, "--tenant", "acme", "--yes");
        It.ReadDescription();
        await It.StartHereAsync(["acme1"]);
        Assert.Equal("shared", (await OriginsAsync("acme"))["acme/ssh-bruteforce"]);

        await It.RunAsync("rules", "add", await WriteAsync(Scheduled), "--tenant", "acme", "--yes");
        await It.RunAsync("rules", "apply", await WriteAsync("rules:\n" + Rule("one") + Rule("two")), "--shared", "--yes");
        await It.RunAsync("rules", "add", await WriteAsync("rules:\n" + Rule("two", "other")), "--tenant", "acme", "--yes");
        var origins = await OriginsAsync("all");
        var ofAcme = origins.Where(rule => rule.Key.StartsWith("acme/", StringComparison.Ordinal))
            .Select(rule => $"{rule.Key} {rule.Value}");
        Assert.Equal(["acme/one shared", "acme/two override", "acme/own-search own"], ofAcme);
        Assert.DoesNotContain("default/one", origins.Keys);

        var (code, _, error) = await It.TryAsync("rules", "rm", "one", "--tenant", "acme", "--yes");
        Assert.Equal((1, true), (code, error.Contains("massif rules disable one", StringComparison.Ordinal)));
        await It.RunAsync("rules", "rm", "two", "--tenant", "acme", "--yes");
        Assert.Equal("shared", (await OriginsAsync("acme"))["acme/two"]);
        await It.RunAsync("rules", "rollback", "--tenant", "acme");
        Assert.Equal("override", (await OriginsAsync("acme"))["acme/two"]);

        await SendAsync("edge1", "provider-host");
        await SendAsync("acme1", "acme-host");
        var alarms = new List<string>();
        await Wait.UntilAsync(
            async () =>
            {
                var lines = await It.RunAsync("alarm", "ls", "--tenant", "acme", "--json");
                alarms = [.. lines.Split('\n', StringSplitOptions.RemoveEmptyEntries)];
                return Has("\"one\"") && Has("\"own-search\"");
            },
            () => string.Join('\n', alarms));
        Assert.Equal((true, false, false), (Has("acme-host"), Has("provider-host"), Has("\"two\"")));

        bool Has(string text) => alarms.Exists(alarm => alarm.Contains(text, StringComparison.Ordinal));
    }

    private static string Rule(string id, string word = "marker") =>
        $"  - {{id: {id}, version: 1, title: Word, where: message contains {word}, key: [host.name]}}\n";

    private async Task<string> WriteAsync(string rules)
    {
        await File.WriteAllTextAsync(It.At("added.yaml"), rules);
        return It.At("added.yaml");
    }

    private async Task<OrderedDictionary<string, string>> OriginsAsync(string tenant)
    {
        var lines = (await It.RunAsync("rules", "ls", "--tenant", tenant, "--json")).Split('\n', StringSplitOptions.RemoveEmptyEntries);
        return new(lines.Select(line => JsonElement.Parse(line)).Select(rule =>
            KeyValuePair.Create($"{rule.GetProperty("tenant")}/{rule.GetProperty("rule")}", $"{rule.GetProperty("origin")}")));
    }

    private async Task SendAsync(string edge, string host)
    {
        await It.ReadyAsync(edge);
        var listener = EdgeOptions.Of(It[edge]).Inputs.Single(input => input.Name == "syslog-tcp").Listens!.Address;
        await Senders.SendAsync(listener, [$"<13>1 - {host} app - - - marker"]);
    }
}
