using System.Globalization;
using System.Text.Json;
using Massif.Domain;

namespace Massif.Integration.Tests.BadDays;

/// <summary>From a real Docker engine in Swarm mode to histories, bills and proofs.</summary>
[Trait(Tier.Name, Tier.Deep)]
public sealed class ContainerLedgerTests : IAsyncLifetime
{
    private LiveDomain It { get; } = new();

    public Task InitializeAsync() => It.StartAllHereAsync();

    public async Task DisposeAsync() => await It.DisposeAsync();

    [ToolFact("dockerd", asRoot: true, also: "busybox")]
    public async Task A_scaled_service_and_a_paused_container_are_billed_as_the_engine_ran_them()
    {
        using var directory = new TemporaryDirectory();
        await using var docker = await OwnDocker.StartAsync(directory.Path);
        await docker.RunAsync("swarm", "init", "--advertise-addr", "127.0.0.1", "--listen-addr", "127.0.0.1");
        await ConnectAsync(docker);

        await docker.RunAsync(
            "service", "create", "--detach", "--no-resolve-image", "--name", "web", "--stop-signal", "KILL", OwnDocker.Image,
            "/busybox", "sleep", "600");
        await HistoryAsync("web", "start", 1);
        await docker.RunAsync("service", "scale", "--detach", "web=3");
        await HistoryAsync("web", "start", 3);
        await docker.RunAsync("service", "rm", "web");
        var history = await HistoryAsync("web", "destroy", 3);
        Assert.Equal(
            ["create  ", "update 1 3", "remove  "],
            history.Where(one => Text(one, "type") == "service")
                .Select(one => $"{Text(one, "action")} {Text(one, "replicas_old")} {Text(one, "replicas_new")}"));
        var lives = history.Where(one => Text(one, "type") == "container").GroupBy(one => Text(one, "task")).ToList();
        Assert.Equal(3, lives.Count);
        Assert.All(lives, life => Assert.Equal(
            ["create", "start", "die", "destroy"], life.Select(one => Text(one, "action")).Except(["kill", "stop"])));

        // The pause happens while the edge is down, so the engine has to replay it.
        await docker.RunAsync("run", "--detach", "--name", "hand", "--network", "none", OwnDocker.Image, "/busybox", "sleep", "600");
        await HistoryAsync("hand", "start", 1);
        await It.StopHereAsync("edge1");
        await docker.RunAsync("pause", "hand");
        await It.StartHereAsync("edge1");
        await HistoryAsync("hand", "pause", 1);
        await docker.RunAsync("unpause", "hand");
        await docker.RunAsync("stop", "-t", "1", "hand");
        var hand = await HistoryAsync("hand", "stop", 1);
        Assert.Equal(
            ["create", "start", "pause", "unpause", "die", "stop"], hand.Select(one => Text(one, "action")).Where(one => one != "kill"));

        var bill = await It.RunAsync("ledger", "usage", "--json");
        var rows = JsonSerializer.Deserialize<JsonElement>(bill).GetProperty("rows").EnumerateArray().ToList();
        Assert.Equal([(null, 1), ("web", 3)], rows.Select(row => (Text(row, "name"), row.GetProperty("containers").GetInt32())));
        Assert.All(rows, row => Assert.Equal(row.GetProperty("least_seconds").GetDouble(), row.GetProperty("most_seconds").GetDouble()));
        var times = (await docker.RunAsync("inspect", "--format", "{{.State.StartedAt}} {{.State.FinishedAt}}", "hand")).Split(' ');
        var paused = hand.Where(one => Text(one, "action") is "pause" or "unpause").Select(one => Text(one, "time")!).ToArray();
        Assert.Equal(Seconds(times) - Seconds(paused), rows[0].GetProperty("least_seconds").GetDouble(), tolerance: 0.5);

        await CheckProofAsync(Text(hand[1], "event_id")!, bill);
        await It.RunAsync("ledger", "erase", Text(hand[1], "event_id")!, "--yes");
        var (code, output, _) = await It.TryAsync("ledger", "usage");
        Assert.Equal(1, code);
        Assert.Contains("the body was erased", output, StringComparison.Ordinal);
    }

    private static string? Text(JsonElement of, string name) => of.GetProperty(name).GetString();

    private static double Seconds(string[] times) => (
        DateTimeOffset.Parse(times[1], CultureInfo.InvariantCulture) - DateTimeOffset.Parse(times[0], CultureInfo.InvariantCulture))
        .TotalSeconds;

    /// <summary>The pipeline would drop everything except imitations, which it puts into the ledger channel.</summary>
    private async Task ConnectAsync(OwnDocker docker)
    {
        await It.RunAsync("domain", "add", "channel", "billing", "--ledger", "--yes");
        await It.RunAsync("domain", "add", "operator", "customer", "--role", "analyst", "--channel", "billing", "--yes");
        await It.RunAsync("domain", "add", "operator", "provider", "--role", "holder", "--yes");
        await It.RunAsync("domain", "add", "operator", "auditor", "--role", "holder", "--yes");
        await It.ChangeAsync("domain", "add", "operator", "tenant", "--role", "holder", "--channel", "billing");
        await It.StopHereAsync("edge1");
        await File.AppendAllTextAsync(It.NodeFile("edge1"), $$$"""
              containers: [{name: docker, socket: {{{docker.Socket}}}, ledger: {channel: billing}}]
              pipeline: [{channel: events},
                {drop: all, if: not message contains imitation}, {channel: billing, if: message contains imitation}]

            """);
        await It.StartHereAsync("edge1");
        await Wait.UntilAsync(async () => (await It.TryAsync("ledger", "usage")).Code == 0, () => "the input has not connected");
    }

    private async Task CheckProofAsync(string id, string bill)
    {
        await It.RunAsync("ledger", "policy", "--out", It.At("policy"));
        await It.RunAsync("ledger", "prove", id, "--out", It.At("proof"));
        string[] verify = ["verify", It.At("proof"), "--policy", It.At("policy"), "--edge-key"];
        var (code, output, _) = await InProcess.RunAsync([.. verify, KeyOf("edge1")]);
        Assert.Equal(0, code);
        Assert.Contains($"signed by    edge1, key {KeyOf("edge1")}", output, StringComparison.Ordinal);
        Assert.Equal(1, (await InProcess.RunAsync([.. verify, KeyOf("core1")])).Code);

        // A sender imitates the event. The rows stay the same, and a customer reproduces the earlier bill.
        var imitation = output.Split('\n')[^2].Replace("hand", "imitation", StringComparison.Ordinal);
        await Senders.SendAsync(It.Listener("syslog-tcp"), [$"<30>1 - edge1 massif - - - {imitation}"]);
        await Wait.UntilAsync(
            async () => (await It.RunAsync("ledger", "ls", "--kind", "event", "--json")).Contains("imitation", StringComparison.Ordinal),
            () => "the imitation is not in the ledger");
        var (before, after) = (JsonElement.Parse(bill), JsonElement.Parse(await It.RunAsync("ledger", "usage", "--json")));
        Assert.Equal(before.GetProperty("rows").GetRawText(), after.GetProperty("rows").GetRawText());
        string[] same = ["ledger", "usage", "--json", "--size", before.GetProperty("size").GetRawText()];
        Assert.Equal(bill, (await InProcess.RunAsync([.. same, "--domain", Path.Combine(It.Home, "clients", "customer")])).Output);
        foreach (var holder in new[] { "provider", "auditor", "tenant" })
        {
            string[] own = ["--domain", Path.Combine(It.Home, "clients", holder)];
            var kept = await InProcess.RunAsync(["ledger", "keep", It.At(holder), "--once", .. own]);
            Assert.True(kept.Code == 0, kept.Error);
            Assert.Equal(bill, (await InProcess.RunAsync([.. same, "--copy", It.At(holder), .. own])).Output);
        }

        string KeyOf(string node) => SignedRecord.TextOf(It.Description.Find(node)!.EndToEndKeys.Signature);
    }

    private async Task<List<JsonElement>> HistoryAsync(string name, string action, int count)
    {
        List<JsonElement> records = [];
        await Wait.UntilAsync(
            async () =>
            {
                var lines = (await It.TryAsync("ledger", "history", name, "--json")).Output.Split('\n')[..^1];
                records = [.. lines.Select(line => JsonElement.Parse(line))];
                return records.Count(one => Text(one, "action") == action) >= count;
            },
            () => $"{name} has no {action}: {string.Join(", ", records)}");
        return records;
    }
}
