using System.Text.Json.Nodes;
using Massif.Cli;

namespace Massif.Integration.Tests.Topics;

[Collection(CommonDomain.Collection)]
[Trait(Tier.Name, Tier.System)]
public sealed class PubSubTests(CommonDomain common)
{
    private static readonly string[] Protections = ["identity", "hash", "signature", "encryption"];

    private LiveDomain It => common.Domain;

    [Fact]
    public async Task Messages_arrive_with_each_protection_and_a_session_resumes_where_it_stopped()
    {
        foreach (var client in Objects(await It.RunAsync("topic", "client", "add", "dam", "hmi", "--new-keys", It.At("keys"), "--json")))
            await File.WriteAllTextAsync(It.At($"{client["name"]}.password"), $"{client["password"]}\n");
        Assert.Equal("600\n", (await Shell.RunAsync("stat", ["-c", "%a", It.At("keys/dam.pem")])).Output);
        foreach (var protect in Protections)
            await It.RunAsync("topic", "add", $"plant/{protect}", "--publish", "dam", "--subscribe", "hmi", "--protect", protect);
        await It.RunAsync("topic", "add", "ready", "--publish", "dam");
        await File.WriteAllTextAsync(It.At("topics.yaml"), await It.RunAsync("topic", "show"));
        await Wait.UntilAsync(async () => (await It.CommandAsync(["pub", "ready", "x", .. As("dam")])).Code == 0, () => "no table yet");

        string[] sub = ["sub", "plant/#", "--session", "panel", .. As("hmi")];
        using (var first = new TestProcess(It.At("sub.log"), [.. sub, "--domain", It.Home]))
        {
            await Wait.UntilAsync(
                () => Task.FromResult(first.LastWords().Contains("Subscribed", StringComparison.Ordinal)), first.LastWords);
            Assert.Equal(0, await first.TerminateAsync());
        }

        foreach (var protect in Protections) await It.RunAsync(["pub", $"plant/{protect}", $"by {protect}", .. As("dam")]);
        var unsigned = await SensorAsync("echo x", "plant/signature", "--user", "dam", "--password-file", It.At("dam.password"));
        Assert.Equal(1, unsigned.Code);
        Assert.Contains("Message 1 was rejected", unsigned.Error, StringComparison.Ordinal);
        var lines = await SensorAsync(@"seq 600; printf '\033[2J'", ["plant/encryption", "--table", It.At("topics.yaml"), .. As("dam")]);
        Assert.True(lines.Code == 0, lines.Error);

        Assert.Equal(
            Protections.Select(protect => $"dam {protect} by {protect}"),
            Objects(await It.RunAsync([.. sub, "--count", "4", "--json", "--timeout", "2m"]))
                .Select(message => $"{message["publisher"]} {message["protection"]} {message["payload"]}"));
        Assert.Equal(
            string.Join('\n', Enumerable.Range(1, 600)) + "\n\\u001b[2J\n",
            await It.RunAsync([.. sub, "--count", "601", "--timeout", "2m"]));
    }

    private static IEnumerable<JsonNode> Objects(string lines) => lines.TrimEnd().Split('\n').Select(line => JsonNode.Parse(line)!);

    private string[] As(string name) => ["--user", name, "--password-file", It.At($"{name}.password"), "--keys", It.At($"keys/{name}.pem")];

    /// <summary>Publishes the output of a script, without access to the domain directory.</summary>
    private Task<ShellResult> SensorAsync(string script, params string[] arguments) => Shell.RunAsync(
        "sh", ["-c", $"({script}) | \"$@\"", "sh", .. SelfCommand.Line, "pub", .. arguments, "--broker", $"{It["gateway1"].Mqtt!.Listen}"]);
}
