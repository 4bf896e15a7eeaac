using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Massif.Contracts;

namespace Massif.Client.Tests;

/// <summary>A Byzantine replica changes any part of what a correct one would answer.</summary>
public sealed class LiesTests : IAsyncLifetime
{
    private const string Half = "half a character";

    private static readonly string[] Values =
    [
        "null", "true", "-1", "9223372036854775807", "18446744073709551616", "1e999", "0.5", "\"\"", "\"x\"", $"\"{Half}\"", "[]", "{}",
        "[null]", "[[]]", "[{}]", "\"2026-01-01T00:00:00Z\"", "\"9999-99-99T00:00:00Z\"",
    ];

    private TestReplicas _replicas = null!;

    public async Task InitializeAsync() => _replicas = await TestReplicas.StartAsync();

    public async Task DisposeAsync() => await _replicas.DisposeAsync();

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task Whatever_one_replica_answers_the_client_says_what_the_others_do()
    {
        for (ulong seq = 1; seq <= 3; seq++) _replicas.Deliver(seq, FakeReplica.Logins((long)seq * 100, 2, $"192.0.2.{seq}"));
        for (var i = 0; i < 4; i++) await _replicas.ArchiveAsync(i, last: 6);
        foreach (var replica in _replicas.Replicas) replica.Rules = ("rules: []\n", 1);
        using var truth = new ReplicaConnection(_replicas.Options.Replicas[3], _replicas.Options);
        var random = new Random(1);
        async Task<byte[]> LieAsync(string question)
        {
            var answer = await truth.AskAsync(question, default);
            using (answer.Document)
            {
                var text = answer.Document?.RootElement.GetRawText() ?? "{}";
                lock (random) return Encoding.UTF8.GetBytes(Change(text, random));
            }
        }

        await using var liar = await LyingReplica.StartAsync(_replicas.Domain.Certificate("core", "core4"), LieAsync);
        var options = _replicas.Options;
        options = options with { Replicas = [.. options.Replicas.Take(3), options.Replicas[3] with { Port = liar.Port }] };
        using var client = new VotingClient(options);
        var work = default(AlarmWork);
        var memory = new AlarmMemory();
        var shown = new HashSet<string>();
        for (var round = 0; round < 50; round++)
        {
            Assert.Equal(3UL, Assert.Single((await client.GetStatusAsync(default)).Streams).Seq);
            var alarms = await client.GetAlarmsAsync(default);
            Assert.Equal(3, alarms.Alarms.Count);
            var more = await client.GetAlarmsAsync(memory, default);
            shown.UnionWith(more.Alarms.Select(alarm => alarm.RevisionId));
            shown.ExceptWith(more.Gone);
            Assert.Equal(3, shown.Count);
            Assert.Equal(2, (await client.GetAlarmAsync(alarms.Alarms[0].Id, default)).Events.Count);
            Assert.Equal("rules: []\n", await client.GetRulesAsync(default));
            Assert.NotNull(await client.GetPeopleAsync(default));
            Assert.NotNull(await client.GetOutputsAsync(default));
            Assert.NotNull(await client.GetHistoryAsync(default));
            work = await client.GetAlarmWorkAsync(work, default);
            Assert.True(work.Answered);
            foreach (var kind in (SearchKind[])[SearchKind.Count, SearchKind.Events])
            {
                var found = await client.SearchAsync(new() { Kind = kind }, default);
                Assert.True(found.Json is not null, found.Error);
                Assert.Equal((1UL, 6UL), (found.Scope.First, found.Scope.Last));
            }
        }
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_status_that_lacks_a_part_is_read_without_it_or_not_at_all(bool isNull)
    {
        var whole = JsonSerializer.Serialize(
            new ReplicaReport
            {
                StreamTroubles = ["x"],
                Warnings = ["x"],
                EdgeTroubles = [new("edge1", "x")],
                Streams = [new() { Edge = "edge1", Delivered = 1, Chain = [new(1, "d")] }],
                Peers = [new("edge1", "edge", true)],
                Reasons = [new("x", 1)],
                Evidence = [new("x", "edge1", "edge1/7/1", "d", "e")],
                Outputs = [new() { Name = "x", Gateway = "gateway1" }],
            },
            ClientJsonContext.Default.ReplicaReport);
        var parts = PartsOf(JsonNode.Parse(whole)!).Count;
        Assert.InRange(parts, 50, 100);
        for (var i = 0; i < parts; i++)
        {
            var root = JsonNode.Parse(whole)!;
            var part = PartsOf(root)[i];
            if (part.Parent is JsonArray list) list[part.GetElementIndex()] = null;
            else if (isNull) part.Parent![part.GetPropertyName()] = null;
            else part.Parent!.AsObject().Remove(part.GetPropertyName());
            using var document = JsonDocument.Parse(root.ToJsonString());
            if (ClientJsonContext.TryRead(document) is not { } report) continue;
            JsonSerializer.Serialize(report, ClientJsonContext.Default.ReplicaReport); // Fails if something is null that must not be.
            StatusVote.Count(_replicas.Options, [.. Enumerable.Repeat((report, ReplicaState.Agrees, default(string)), 4)]);
        }
    }

    private static string Change(string json, Random random)
    {
        var root = JsonNode.Parse(json)!;
        var all = PartsOf(root);
        for (var changes = random.Next(3); changes >= 0 && all.Count > 0; changes--)
        {
            var node = all[random.Next(all.Count)];
            var value = random.Next(6) == 0 ? null : JsonNode.Parse(Values[random.Next(Values.Length)]);
            if (node.Parent is JsonObject parent)
            {
                if (random.Next(5) == 0) parent.Remove(node.GetPropertyName());
                else parent[node.GetPropertyName()] = value;
            }
            else if (node.Parent is JsonArray list)
            {
                if (random.Next(3) == 0) list.Add(node.DeepClone());
                else list[node.GetElementIndex()] = value;
            }

            all.Remove(node);
        }

        return root.ToJsonString().Replace(Half, "\\ud800", StringComparison.Ordinal);
    }

    private static List<JsonNode> PartsOf(JsonNode node)
    {
        var parts = (node switch
        {
            JsonObject map => map.Select(one => one.Value),
            JsonArray list => list,
            _ => [],
        }).OfType<JsonNode>();
        return [.. parts.SelectMany(part => PartsOf(part).Prepend(part))];
    }
}
