using Massif.Admin;
using Massif.Analysis.Policies;
using Massif.Client;
using Massif.Query;

namespace Massif.Integration.Tests.Response;

[Collection(CommonDomain.Collection)]
[Trait(Tier.Name, Tier.System)]
public sealed class ResponseMessageTests(CommonDomain common)
{
    [Fact]
    public async Task The_commands_say_in_advance_what_would_not_take_effect()
    {
        var it = common.Domain;
        var api = it.Description.Find("core1")!.ApiAddress;
        var (file, host, port) = (it.At("policy.yaml"), $"{api?.Address}", api?.Port);
        await File.WriteAllTextAsync(file, Policy(host));
        await ExpectAsync(2, $":6: rules: would cut off core1 ({host} tcp/{port}) from 'any'", "response", "apply", file);
        await ExpectAsync(1, "nothing was changed: the command policy never suspends root", "command", "suspend", "root", "--yes");

        await File.WriteAllTextAsync(file, Policy("192.0.2.5"));
        await ExpectAsync(0, "Applied", "response", "apply", file);
        await Senders.SendAsync(it.Listener("syslog-tcp"), Enumerable.Range(0, 9).Select(i => $"<38>1 - web-1 sshd 81{i} - - "
            + $"{(i < 8 ? "Failed" : "Accepted")} password for alice from 203.0.113.9 port 4000{i} ssh2"));
        await Wait.UntilAsync(async () => (await RunAsync("response", "status")).Output.Length > 0, () => "the context");
        await ExpectAsync(0, "it would await approval", "response", "status");
        await ExpectAsync(0, "were only simulated", "response", "end", "taken");

        await ExpectAsync(0, "192.0.2.5", "command", "policy", "--never", "192.0.2.5");
        foreach (var (verb, argument) in new[] { ("check", file), ("apply", file), ("try", "taken") })
            await ExpectAsync(0, "Warning: the context 'taken' cannot take effect", "response", verb, argument);

        var alarms = await it.Client.GetAlarmsAsync(default);
        var replayed = alarms.Alarms.Select(one => one.Json.Replace("\"replayed\":false", "\"replayed\":true", StringComparison.Ordinal));
        alarms = alarms with { Alarms = [.. alarms.Alarms, .. replayed.Select(AlarmInfo.Parse)] };
        var sources = TrialSources.Of(it.Client) with { Alarms = _ => Task.FromResult(alarms) };
        var trial = new ContextTrial(PolicyReader.Parse(file, Policy("192.0.2.5"), Assets.None, new())!, Assets.None, sources);
        var result = await trial.RunAsync("taken", null, DateTimeOffset.UtcNow.AddDays(-1), default);
        Assert.EndsWith("this context (1 from replayed logs).", Assert.Single(result.Alarms).Summarize(), StringComparison.Ordinal);

        string Policy(string address) => $$$"""
            organization: test
            activities: {api: [tcp/{{{port}}}]}
            views: {server: {addresses: [{{{address}}}]}}
            contexts: {taken: {alarm: login-after-guessing, approval: true}}
            rules:
              - {prohibit: any, activity: api, view: server, context: taken}
            """;

        async Task<(int Code, string Output, string Error)> RunAsync(params string[] arguments) =>
            await it.TryAsync(arguments);

        async Task ExpectAsync(int exitCode, string text, params string[] arguments)
        {
            var (code, output, error) = await RunAsync(arguments);
            Assert.True(code == exitCode && (output + error).Contains(text, StringComparison.Ordinal), $"{code}: {output}{error}");
        }
    }
}
