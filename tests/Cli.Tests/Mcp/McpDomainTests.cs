using System.Text.Json;
using Massif.Mis.Edge.Settings;

namespace Massif.Cli.Tests;

/// <summary><c>massif mcp</c> with two real domains, which have one alarm each.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class McpDomainTests
{
    [Fact]
    public async Task The_tools_cover_all_domains_and_name_the_one_that_is_missing()
    {
        await using var both = await TwoDomains.StartAsync(withEdges: true);
        await Task.WhenAll(AttackAsync(both.Eu, "198.51.100.7"), AttackAsync(both.Us, "198.51.100.8"));
        const string Query = "failed | stats count() as n by massif.domain | sort massif.domain";
        Assert.Equal(["eu", "us"], ValuesOf(await CallAsync("search", new { query = Query }), "rows", "massif.domain"));
        Assert.Equal(["us"], ValuesOf(await CallAsync("search", new { query = Query, domains = "us" }), "rows", "massif.domain"));
        Assert.Equal(["eu", "us"], ValuesOf(await CallAsync("incidents", new { }), "incidents", "domain").Order());
        Assert.Equal("eu", $"{(await CallAsync("rule", new { id = "guessing" })).GetProperty("domain")}");

        var alarms = await CallAsync("alarms", new { about = "198.51.100.8" });
        Assert.Equal(["us"], ValuesOf(alarms, "alarms", "domain"));
        var id = ValuesOf(alarms, "alarms", "id").Single();
        foreach (var tool in new[] { "alarm", "incident", "proof" })
        {
            var found = await CallAsync(tool, new { id });
            Assert.Equal("us", $"{found.GetProperty("domain")}");
            Assert.DoesNotContain("eu:", $"{found}", StringComparison.Ordinal);
            Assert.Contains("eu: ", await FailAsync(tool, new { id, domain = "eu" }), StringComparison.Ordinal);
        }

        var one = ValuesOf(await CallAsync("alarm", new { id }), "events", "event.id").First();
        Assert.Contains("massif.domain", await FailAsync("proof", new { id = one }), StringComparison.Ordinal);
        var proof = $"{(await CallAsync("proof", new { id = one, domain = "us" })).GetProperty("proof")}";
        Assert.Equal("us", $"{(await CallAsync("verify_proof", new { proof })).GetProperty("domain")}");
        Assert.Contains("not valid", await FailAsync("verify_proof", new { proof, domain = "eu" }), StringComparison.Ordinal);
        Assert.Contains("no domain 'asia'", await FailAsync("alarms", new { domains = "asia" }), StringComparison.Ordinal);
        Assert.Contains("eu is given more", await FailAsync("alarms", new { domains = "eu,eu" }), StringComparison.Ordinal);

        await both.Eu.StopHereAsync("core1");
        (string, object)[] calls = [("search", new { query = Query }), ("alarms", new { }), ("incidents", new { }), ("alarm", new { id })];
        foreach (var (tool, arguments) in calls)
        {
            var (isError, text) = await McpLines.CallAsync(tool, arguments, both.Options);
            Assert.False(isError, text);
            Assert.Matches("(?s)The answer is incomplete.*\"warnings\":\\[\"[^\"]*\\beu\\b", text);
        }

        async Task<JsonElement> CallAsync(string tool, object arguments)
        {
            var (isError, text) = await McpLines.CallAsync(tool, arguments, both.Options);
            Assert.False(isError, text);
            return JsonElement.Parse(text.Split('\n')[^2]);
        }

        async Task<string> FailAsync(string tool, object arguments)
        {
            var (isError, text) = await McpLines.CallAsync(tool, arguments, both.Options);
            Assert.True(isError, text);
            return text;
        }
    }

    private static async Task AttackAsync(LiveDomain domain, string address)
    {
        var listener = EdgeOptions.Of(domain["edge1"]).Inputs.OfType<SyslogTcpOptions>().First(one => one.Messages.Mode == InputMode.Live);
        await Senders.SendAsync(listener.Address, Senders.BruteForce(address).Take(1));
        await domain.ArchivedAsync("failed", 1);
        await domain.AgreeAsync(alarms: 1);
    }

    private static IEnumerable<string> ValuesOf(JsonElement data, string rows, string member) =>
        data.GetProperty(rows).EnumerateArray().Select(row => $"{row.GetProperty(member)}");
}
