using System.Buffers;
using System.Text.Json;
using Massif.Cep;
using Massif.Contracts;
using Massif.Replicated.Alarms;

namespace Massif.Client.Tests;

/// <summary>A client that asks again and again has the alarms that the replicas keep, whatever they drop.</summary>
public sealed class DroppedAlarmsTests : IDisposable
{
    private readonly ApiDomain _domain = new();
    private readonly ClientOptions _options;
    private readonly string?[] _errors = new string?[4];
    private AlarmMemory _memory = new();
    private HashSet<string> _shown = [];

    public DroppedAlarmsTests()
    {
        ReplicaAddress[] replicas = [.. Enumerable.Range(1, 4).Select(i => new ReplicaAddress($"core{i}", "", 1))];
        _options = new("test", 1, replicas, _domain.Operator(), "default");
    }

    public void Dispose() => _domain.Dispose();

    /// <summary>One edge has short alarms, another one long ones. Which of them a full replica drops depends on the bytes.</summary>
    [Fact]
    public void Of_short_and_long_alarms_the_client_forgets_those_that_the_replicas_drop()
    {
        AlarmStore[] stores = [.. Enumerable.Range(0, 4).Select(_ => new AlarmStore(1_000, 100_000))];
        foreach (var alarm in TestAlarms.MakeOf(1, 40, "good").Concat(TestAlarms.MakeOf(60, 100, "evil")))
        {
            foreach (var store in stores) store.Add(alarm);
            Ask(stores);
        }

        Assert.Equal(Kept(stores[0]), _shown);
        Assert.InRange(stores[0].Dropped, 10, 130);
    }

    /// <summary>Replicas are apart, restart from a snapshot and do not answer, and the last one lies.</summary>
    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public void Whatever_one_replica_says_the_client_has_what_the_others_keep()
    {
        Alarm[] alarms = [.. TestAlarms.MakeOf(1, 150, "one"), .. TestAlarms.MakeOf(9, 60, "two"), .. TestAlarms.MakeOf(30, 40, "three")];
        for (var seed = 0; seed < 100; seed++)
        {
            var random = new Random(seed);
            random.Shuffle(alarms);
            (_memory, _shown) = (new(), []);
            AlarmStore[] stores = [.. Enumerable.Range(0, 4).Select(_ => new AlarmStore(30, 15_000))];
            var reached = new int[4];
            while (reached.Take(3).Any(place => place < alarms.Length))
            {
                for (var i = 0; i < 4; i++)
                {
                    var some = Math.Min(alarms.Length, reached[i] + random.Next(9));
                    while (reached[i] < some) stores[i].Add(alarms[reached[i]++]);
                    if (random.Next(20) == 0) stores[i] = Restart(stores[i]);
                }

                _errors[random.Next(3)] = random.Next(4) == 0 ? "silent" : null;
                Ask(stores, random);
            }

            Array.Clear(_errors);
            for (var i = 0; i < 4; i++) Ask(stores, random); // Two may be needed to read everything again.
            for (var i = 1; i < 3; i++) Assert.True(Kept(stores[0]).SetEquals(Kept(stores[i])), $"seed {seed}: replica {i} keeps others");
            var (more, less) = (_shown.Except(Kept(stores[0])).Count(), Kept(stores[0]).Except(_shown).Count());
            Assert.True((more, less) == (0, 0), $"seed {seed}: {more} too many, {less} missing");
        }
    }

    private static AlarmStore Restart(AlarmStore store)
    {
        var (bytes, restarted) = (new ArrayBufferWriter<byte>(), new AlarmStore(30, 15_000));
        store.Snapshot(bytes);
        restarted.Restore(bytes.WrittenSpan);
        return restarted;
    }

    private static HashSet<string> Kept(AlarmStore store) => [.. store.After(0, 1_000).Alarms.Select(one => $"{one.Id}/{one.Revision}")];

    private void Ask(AlarmStore[] stores, Random? lies = null)
    {
        _memory.Begin(_options);
        for (var i = 0; i < stores.Length; i++)
        {
            for (var isLast = false; !isLast && _errors[i] is null;)
            {
                var request = _memory.RequestFor(i, 7);
                var page = stores[i].After(request.After, (int)request.Limit, request.Dropped);
                if (i == 3 && lies is not null) page = Lie(page, lies);
                using var json = Write(page);
                Assert.Null(_memory.Take(i, ApiJson.TryRead<AlarmsResponse>(json.RootElement)!, out isLast));
            }
        }

        var list = _memory.End(_options, _errors);
        if (!list.Answered) return;
        _shown.UnionWith(list.Alarms.Select(alarm => alarm.RevisionId));
        _shown.ExceptWith(list.Gone);
    }

    private static AlarmPage Lie(AlarmPage page, Random random) => random.Next(5) switch
    {
        0 => page with { Gone = null, Dropped = long.MaxValue },
        1 => page with { Gone = [.. Enumerable.Range(1, 250).Select(one => (long)one)] },
        2 => page with { Dropped = 0 },
        3 => page with { Alarms = [.. page.Alarms.Select(one => one with { Ordinal = one.Ordinal + 1 })] },
        _ => page,
    };

    private static JsonDocument Write(AlarmPage page)
    {
        var bytes = new ArrayBufferWriter<byte>();
        using (var json = new Utf8JsonWriter(bytes))
        {
            json.WriteStartObject();
            json.WriteNumber("next", page.Next);
            json.WriteNumber("oldest", page.Oldest);
            json.WriteNumber("dropped", page.Dropped);
            json.WriteStartArray("alarms");
            foreach (var one in page.Alarms)
            {
                json.WriteStartObject();
                json.WriteNumber("ordinal", one.Ordinal);
                json.WritePropertyName("alarm");
                AlarmJson.Write(json, one.Read());
                json.WriteEndObject();
            }

            json.WriteEndArray();
            if (page.Gone is { } gone)
            {
                json.WritePropertyName("gone");
                JsonSerializer.Serialize(json, gone);
            }

            json.WriteEndObject();
        }

        return JsonDocument.Parse(bytes.WrittenMemory);
    }
}
