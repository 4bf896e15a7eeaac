using System.Text.RegularExpressions;

namespace Massif.Integration.Tests.Up;

/// <summary>A collector in a real edge.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class CollectorTests
{
    private const int Records = 600;

    [Fact]
    public async Task Records_arrive_once_across_kills_and_a_revoked_token_raises_an_alarm()
    {
        await using var okta = new OktaMock { PageSize = 10 };
        await using var it = new LiveDomain(options => options with { Replicas = 1, Relays = 0 });
        var token = it.At("token");
        await File.WriteAllTextAsync(token, okta.Token);
        var collector = $"{{name: idp, type: okta, url: '{okta.Url}', token_file: {token}, every_seconds: 1}}";
        it.Edit("edge1", "\nedge:\n", $"\nedge:\n  collectors: [{collector}]\n");
        okta.Add([.. Enumerable.Range(0, Records).Select(number => $"record-{number}")]);
        await it.StartHereAsync("core1");
        for (var kill = 0; kill < 2; kill++)
        {
            var requests = okta.Requests.Count;
            var edge = it.StartProcess("edge1");
            await Wait.UntilAsync(() => okta.Requests.Count > requests + 5);
            edge.Kill();
        }

        okta.Add("record-last");
        it.StartProcess("edge1");
        await it.DeliveredAsync("record-last", 1, "core1");
        var lines = await it.LinesAsync("core1", "record-");
        Assert.Equal((Records + 1, Records + 1), (lines.Count, lines.Distinct().Count()));

        okta.Token = "00second-okta-secret";
        await UntilAsync("collector-failing", "alarm", "ls", "--json");
        await UntilAsync("collector error at edge1: idp: .*HTTP 401", "status");
        await UntilAsync("collectors.*HTTP 401", "check");
        Assert.Contains(
            "# TYPE massif_collector_failed_rounds gauge", (await it.AskAsync("edge1", "metrics")).Text, StringComparison.Ordinal);
        await File.WriteAllTextAsync(token, okta.Token);
        await it.DeliveredAsync("the collector has caught up", 1, "core1");
        Assert.Empty(await it.LinesAsync("core1", "okta-secret"));
        Assert.DoesNotContain("okta-secret", await File.ReadAllTextAsync(it.Process("edge1").LogFile), StringComparison.Ordinal);

        async Task UntilAsync(string pattern, params string[] command)
        {
            var text = "";
            await Wait.UntilAsync(
                async () =>
                {
                    var (_, output, error) = await it.CommandAsync(command);
                    text = output + error;
                    return Regex.IsMatch(text, pattern);
                },
                () => text);
        }
    }
}
