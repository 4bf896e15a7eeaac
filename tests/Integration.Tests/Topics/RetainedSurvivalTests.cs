using System.Text.Json.Nodes;
using Massif.Integration.Tests.BadDays;

namespace Massif.Integration.Tests.Topics;

[Trait(Tier.Name, Tier.Deep)]
public sealed class RetainedSurvivalTests
{
    [ToolFact("mosquitto_pub")]
    public async Task Retained_messages_reach_a_new_gateway_and_outlast_a_restart_an_epoch_and_a_restore()
    {
        await using var rig = new RestoreRig(options => options with { Gateways = 2, MqttPort = 0 });
        var it = rig.It;
        await it.StartHereAsync(rig.Nodes.Except(["gateway2"]));
        await it.ReadyAsync(rig.Nodes.Except(["gateway2"]));
        var password = (string)JsonNode.Parse(await it.RunAsync("topic", "client", "add", "app", "--json"))!["password"]!;
        await it.RunAsync("topic", "client", "set", "app", "--retained-kib", "2");
        await it.RunAsync("topic", "add", "a/#", "--keep", "1s", "--publish", "app", "--subscribe", "app");
        await it.RunAsync("topic", "add", "z", "--keep", "1s", "--tolerate", "crash", "--publish", "app", "--subscribe", "app");
        await it.MetricAsync("gateway1", metrics => metrics.Sum("massif_mqtt_table_version") >= 4, "lacks the table");
        foreach (var (name, payload) in new[] { ("a/1", "old"), ("a/2", "deleted"), ("a/1", "new"), ("a/2", ""), ("z", "relayed") })
            Assert.Equal("", await PublishAsync(name, payload));
        Assert.Contains("Quota exceeded", await PublishAsync("a/1", new('x', 2_000)), StringComparison.Ordinal);

        await it.StartHereAsync("gateway2");
        await ExpectAsync("new");
        await rig.StopAsync(rig.Nodes);
        await it.StartAllHereAsync();
        await ExpectAsync("new");
        await it.ChangeAsync("domain", "rotate");
        await it.RunAsync("domain", "backup", rig.Backup);
        await rig.BackUpNodesAsync();
        await PublishAsync("a/1", "unsaved");
        await ExpectAsync("unsaved");

        await rig.LoseAsync(rig.Nodes.Except(["gateway1"]));
        await it.RunAsync("domain", "restore", rig.Backup, "--yes");
        await ExpectAsync("new");

        Task<ShellResult> RunAsync(string tool, string gateway, params string[] more)
        {
            var at = it[gateway].Mqtt!.Listen!;
            return Shell.RunAsync(tool, ["-h", $"{at.Address}", "-p", $"{at.Port}", "-V", "5", "-u", "app", "-P", password, .. more]);
        }

        async Task<string> PublishAsync(string name, string payload) =>
            (await RunAsync("mosquitto_pub", "gateway1", "-q", "1", "-r", "-t", name, "-m", payload)).Error;

        async Task ExpectAsync(string first)
        {
            string[] read = ["-t", "#", "-C", "2", "-W", "5", "-F", "%r %p"];
            foreach (var gateway in it.Description.Gateways)
            {
                var got = "";
                await Wait.UntilAsync(
                    async () => (got = (await RunAsync("mosquitto_sub", gateway.Id, read)).Output) == $"1 {first}\n1 relayed\n",
                    () => $"{gateway.Id} has: {got}");
            }
        }
    }
}
