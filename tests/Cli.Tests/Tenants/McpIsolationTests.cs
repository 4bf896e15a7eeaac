using System.Text.Json;
using Massif.Contracts;
using ModelContextProtocol.Client;
using ModelContextProtocol.Protocol;

namespace Massif.Cli.Tests.Tenants;

/// <summary>Every tool on real cores, with a tenant's key and with its token on the provider's console.</summary>
[Collection(MarkedDomain.Collection)]
[Trait(Tier.Name, Tier.System)]
public sealed class McpIsolationTests(MarkedDomain domain)
{
    private delegate Task<(bool IsError, string Text)> CallTool(string name, Dictionary<string, object?> arguments);

    [Fact]
    public async Task A_key_investigates_only_its_tenant_and_the_ledger_has_its_query()
    {
        await InvestigateAsync((name, arguments) => McpLines.CallAsync(name, arguments, "--domain", domain.HomeOf(domain.Acme.Admin)));
        await domain.Live.PrintsAsync("mcp-audit-word", "ledger", "ls", "--user", domain.Acme.Admin);
    }

    [Fact]
    public async Task A_token_investigates_only_its_tenant()
    {
        var secret = (await domain.RunAsync(domain.Acme, "token", "create", "assistant", "--alarms")).Split('\n')[0];
        await using var console = await TestConsole.StartPersonalAsync(domain.HomeOf(domain.Provider.Admin));
        await using var transport = new HttpClientTransport(new()
        {
            Endpoint = new(console.Address, "/mcp"),
            AdditionalHeaders =
                new Dictionary<string, string> { ["Authorization"] = $"Bearer {secret}", [ApiEndpoint.TenantHeader] = domain.Acme.Name },
        });
        await using var client = await McpClient.CreateAsync(transport);
        await InvestigateAsync(async (name, arguments) =>
        {
            var result = await client.CallToolAsync(name, arguments);
            return (result.IsError == true, ((TextContentBlock)result.Content[0]).Text);
        });
    }

    private async Task InvestigateAsync(CallTool call)
    {
        var (acme, other) = (domain.Acme, domain.Globex);
        var (found, marked) = ("", acme.Mark("event"));
        await Wait.UntilAsync(
            async () => (found = (await call("search", new() { ["query"] = "failed" })).Text).Contains(marked, StringComparison.Ordinal),
            () => found);
        await ExpectAsync("no events", "search", "query", "failed mcp-audit-word");
        await ExpectAsync(marked, "search", "query", "SELECT user_name FROM events LIMIT 1000000000");
        await ExpectAsync(marked, "fields", "query", "failed");
        await ExpectAsync(acme.Alarm, "alarms", "all", true);
        await ExpectAsync(acme.Event, "alarm", "id", acme.Alarm[..8]);
        await ExpectAsync(MarkedDomain.Attacker, "incidents", "all", true);
        await ExpectAsync(acme.Mark("note"), "incident", "id", acme.Alarm);
        await ExpectAsync(acme.Mark("rule"), "rules", "about", "mark-rule");
        await ExpectAsync("user.name == nobody", "rule", "id", "own");
        foreach (var id in new[] { acme.Event, acme.Alarm })
        {
            var data = JsonElement.Parse((await ExpectAsync("is valid", "proof", "id", id)).Split('\n')[^2]);
            var proof = data.GetProperty("proof").GetString()!;
            await ExpectAsync(id, "verify_proof", "proof", proof);
            await RefuseAsync("verify_proof", "proof", proof.Replace("\nindex ", "\nindex 1", StringComparison.Ordinal));
        }

        foreach (var tool in new[] { "alarm", "incident", "proof" }) await RefuseAsync(tool, "id", other.Alarm);
        await RefuseAsync("proof", "id", other.Event);
        await RefuseAsync("proof", "id", "1");

        async Task<string> ExpectAsync(string expected, string tool, string name, object value)
        {
            var (isError, text) = await call(tool, new() { [name] = value });
            Assert.True(!isError && text.Contains(expected, StringComparison.Ordinal), $"{tool}: {text}");
            Assert.DoesNotContain(domain.Foreign, word => text.Contains(word, StringComparison.Ordinal));
            return text;
        }

        async Task RefuseAsync(string tool, string name, string value)
        {
            var (isError, text) = await call(tool, new() { [name] = value });
            Assert.True(isError, $"{tool}: {text}");
        }
    }
}
