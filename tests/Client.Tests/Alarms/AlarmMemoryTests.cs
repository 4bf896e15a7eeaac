using System.Globalization;
using System.Text.Json;
using Massif.Contracts;

namespace Massif.Client.Tests;

public sealed class AlarmMemoryTests : IDisposable
{
    private readonly ApiDomain _domain = new();
    private readonly ClientOptions _options;

    public AlarmMemoryTests()
    {
        ReplicaAddress[] replicas = [.. Enumerable.Range(1, 4).Select(i => new ReplicaAddress($"core{i}", "", 1))];
        _options = new("test", 1, replicas, _domain.Operator(), "default");
    }

    public void Dispose() => _domain.Dispose();

    [Theory]
    [InlineData(7, 1_000_000, 7, 5, 6)] // One may lie: at least one correct replica dropped 7.
    [InlineData(0, 1_000_000, 0, 0, 0)]
    [InlineData(3, 3, 3, null, null)]
    [InlineData(0, 3, null, null, null)] // One answer proves nothing.
    public void Alarms_that_are_no_longer_kept_are_counted_as_f_plus_1_replicas_say(long expected, params int?[] dropped) =>
        Assert.Equal(expected, Ask(new(), [.. dropped.Select(count => count is { } some ? Page(0, some) : null)]).Dropped);

    [Fact]
    public void An_alarm_that_one_replica_tells_otherwise_counts_as_the_others_say()
    {
        var memory = new AlarmMemory();
        var list = Ask(memory, Page(1, 0, ("a", 7)), Page(1, 0, ("a", 5)), Page(1, 0, ("a", 5)), Page(1, 0, ("a", 5)));
        Assert.Equal(5, Assert.Single(list.Alarms).Count);
        Assert.Equal((ReplicaState.Differs, "reports alarm a/1 differently"), (list.Replicas[0].State, list.Replicas[0].Note));
        Assert.Equal(ReplicaState.Differs, Ask(memory, Page(1, 0), Page(1, 0), Page(1, 0), Page(1, 0)).Replicas[0].State);
    }

    /// <summary>Late events can take an event from an alarm and give it back, so that two revisions list it.</summary>
    [Fact]
    public void An_event_of_two_revisions_is_shown_once()
    {
        var memory = new AlarmMemory();
        memory.Begin(_options);
        for (var replica = 0; replica < 4; replica++)
        {
            Take(replica, revision: 1, """ "edge1/7/1/0", "edge1/7/1/1" """);
            Take(replica, revision: 2, """ "edge1/7/1/1", "edge1/7/2/0" """);
        }

        var alarm = Assert.Single(memory.End(_options, [null, null, null, null]).Alarms);
        Assert.Equal(["edge1/7/1/0", "edge1/7/1/1", "edge1/7/2/0"], alarm.Events);

        void Take(int replica, int revision, string events)
        {
            using var page = JsonDocument.Parse(Page(revision, 0, ("a", 3))
                .Replace("\"revision\":1", $"\"revision\":{revision}", StringComparison.Ordinal)
                .Replace("\"events\":[]", $"\"events\":[{events}]", StringComparison.Ordinal));
            Assert.Null(memory.Take(replica, ApiJson.TryRead<AlarmsResponse>(page.RootElement)!, out _));
        }
    }

    /// <summary>What was deleted before a slow replica told it must not look like an invention of this one.</summary>
    [Fact]
    public void A_replica_that_tells_late_what_others_have_deleted_tells_nothing_new()
    {
        var memory = new AlarmMemory();
        var some = Page(2, 0, ("a", 1), ("b", 1));
        Assert.Equal(2, Ask(memory, some, some, some, null).Alarms.Count);
        var full = PageWith([1], 3, 1, ("c", 1));
        var later = Ask(memory, full, full, full, null);
        Assert.Equal(("c", "a/1"), (Assert.Single(later.Alarms).Id, Assert.Single(later.Gone)));
        var last = Ask(memory, PageWith([], 3, 1), PageWith([], 3, 1), PageWith([], 3, 1), Page(3, 0, ("a", 1), ("b", 1), ("c", 1)));
        Assert.Empty(last.Alarms);
        Assert.Empty(last.Unconfirmed);
        Assert.Equal(
            [ReplicaState.Agrees, ReplicaState.Agrees, ReplicaState.Agrees, ReplicaState.Behind], last.Replicas.Select(one => one.State));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public void A_replica_cannot_fill_the_memory_with_inventions()
    {
        var memory = new AlarmMemory();
        memory.Begin(_options);
        using var page = JsonDocument.Parse(Page(1_001, 0, [.. Enumerable.Range(0, 1_001).Select(i => ($"x{i}", 1))]));
        Assert.Null(memory.Take(0, ApiJson.TryRead<AlarmsResponse>(page.RootElement)!, out _));
        var error = default(string);
        for (var i = 1; i < 200 && error is null; i++)
        {
            var number = i;
            using var next = JsonDocument.Parse(Page(i, 0, [.. Enumerable.Range(0, 1_001).Select(j => ($"x{number}-{j}", 1))]));
            error = memory.Take(0, ApiJson.TryRead<AlarmsResponse>(next.RootElement)!, out _);
        }

        Assert.Equal("too many alarms in the response", error);
    }

    private AlarmList Ask(AlarmMemory memory, params string?[] pages)
    {
        memory.Begin(_options);
        for (var i = 0; i < pages.Length; i++)
        {
            if (pages[i] is not { } text) continue;
            using var page = JsonDocument.Parse(text);
            Assert.Null(memory.Take(i, ApiJson.TryRead<AlarmsResponse>(page.RootElement)!, out _));
        }

        return memory.End(_options, [.. pages.Select(page => page is null ? "silent" : null)]);
    }

    private static string Page(long next, long dropped, params (string Id, int Count)[] alarms) => PageWith(null, next, dropped, alarms);

    private static string PageWith(long[]? gone, long next, long dropped, params (string Id, int Count)[] alarms)
    {
        var items = alarms.Select((one, i) => string.Create(
            CultureInfo.InvariantCulture,
            $$"""
            {"ordinal":{{next - alarms.Length + i + 1}},"alarm":{"id":"{{one.Id}}","revision":1,"rule":"r","title":"t",
            "version":1,"class":"bulk","edges":[],"replayed":false,
            "severity":"low","edge":"edge1","channels":["events"],"key":{},"first":"","last":"","closes":"2026-01-01T00:00:00Z",
            "events":[],"events_omitted":0,"count":{{one.Count}} } }
            """));
        return string.Create(
            CultureInfo.InvariantCulture,
            $$"""
            {"alarms":[{{string.Join(',', items)}}],"next":{{next}},"oldest":1,"dropped":{{dropped}}
             {{(gone is null ? "" : $",\"gone\":[{string.Join(',', gone)}]")}} }
            """);
    }
}
