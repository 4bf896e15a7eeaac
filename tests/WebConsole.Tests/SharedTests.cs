using System.Text.Json;
using Massif.Client;
using Massif.Contracts;
using Massif.WebConsole.Status.Pages;

namespace Massif.WebConsole.Tests;

/// <summary>The calculations behind the pages.</summary>
public sealed class SharedTests
{
    private static readonly DateTimeOffset Noon = new(2026, 12, 1, 12, 0, 0, TimeSpan.Zero);

    [Fact]
    public void A_liar_cannot_raise_the_rate_of_events()
    {
        var rate = new EventRate(oneCorrect: 2);
        Assert.Empty(rate.Add(Noon, Counters(100, 100, 100, 0)));
        Assert.Equal(50, Assert.Single(rate.Add(Noon.AddSeconds(2), Counters(200, 200, 180, 1_000_000))).PerSecond);
    }

    [Fact]
    public void A_replica_that_was_started_again_has_no_rate_until_its_second_answer()
    {
        var rate = new EventRate(oneCorrect: 1);
        rate.Add(Noon, Counters(100));
        Assert.Empty(rate.Add(Noon.AddSeconds(1), [Replica("core1", new() { ProcessId = 2, EventsDelivered = 700 })]));
    }

    [Fact]
    public void A_replica_is_behind_only_when_it_stays_so()
    {
        var lag = new ShortLag();
        var behind = new DomainStatus("test", 1, true, [new("core1", ReplicaState.Behind, "2 batches behind", null)], []);
        Assert.Equal(ReplicaState.Agrees, lag.Settle(behind, Noon).Replicas[0].State);
        Assert.Equal(ReplicaState.Behind, lag.Settle(behind, Noon.AddSeconds(10)).Replicas[0].State);
        lag.Settle(behind with { Replicas = [new("core1", ReplicaState.Agrees, null, null)] }, Noon.AddSeconds(11));
        Assert.Equal(ReplicaState.Agrees, lag.Settle(behind, Noon.AddSeconds(12)).Replicas[0].State);
    }

    [Fact]
    public void Alarms_are_counted_by_time_and_severity_and_limited_to_channels()
    {
        AlarmInfo[] alarms =
            [Alarm("1", "low", "a", 0), Alarm("2", "high", "b", 10), Alarm("3", "high", "a", 20), Alarm("4", "low", "a", 30)];
        var known = new KnownAlarms();
        var early = known.In(["payments"]);
        known.Take(new([.. alarms], new Dictionary<string, IReadOnlyList<string>>(), [], true, 0));
        var index = known.All;
        foreach (var some in (AlarmIndex[])[early, known.In(["payments", "other"])])
            Assert.Equal("2", Assert.Single(some.Entries()).Alarm.Id);
        Assert.Equal(4, index.Entries().Count);
        Assert.Equal(2, index.CountIn(Noon, Noon.AddMinutes(20)));
        Assert.Equal(1, index.CountSeriousIn(Noon.AddMinutes(11), DateTimeOffset.MaxValue));

        known.Take(new([], new Dictionary<string, IReadOnlyList<string>>(), [], true, 2) { Gone = new HashSet<string> { "4/1", "2/1" } });
        Assert.Equal((0, 2, 2), (early.Count, index.Entries().Count, index.CountIn(Noon, DateTimeOffset.MaxValue)));
    }

    [Fact]
    public void A_late_alarm_counts_when_it_was_reported()
    {
        var index = new AlarmIndex();
        index.Change([Alarm("late", "high", "a", 0) with { Timing = new(3 * 86_400) }, Alarm("old", "high", "b", 0)], []);
        Assert.Equal(1, index.CountSeriousIn(Noon.AddDays(2), DateTimeOffset.MaxValue));
        var rows = new Alarms.Pages.AlarmQuery(Range: "24h").Run(index, _ => AlarmState.Open, Noon.AddDays(3).AddMinutes(1)).Rows;
        Assert.Equal("late", Assert.Single(rows).Lead.Id);
    }

    [Theory]
    [InlineData(null, "1x2 3x1 4x1")]
    [InlineData("rule", "1x3 4x1")]
    [InlineData("source", "1x3 3x1")]
    [InlineData("target", "1x3 3x1")]
    [InlineData("none", "1x1 2x1 3x1 4x1")]
    public void A_row_leads_with_its_most_severe_alarm_and_expands_to_exactly_its_alarms(string? group, string expected)
    {
        var index = new AlarmIndex();
        index.Change(
            [
                Alarm("1", "high", "a", 0), Alarm("2", "low", "a", 1), Alarm("3", "low", "", 2) with { Key = [new("source.ip", "::2")] },
                Alarm("4", "low", "a", 3) with { Rule = "other" }, Alarm("closed", "critical", "a", 4),
            ],
            []);
        static AlarmState StateOf(string id) => id == "closed" ? AlarmState.Closed : AlarmState.Open;
        var query = new Alarms.Pages.AlarmQuery(Group: group);
        var rows = query.Run(index, StateOf, DateTimeOffset.UtcNow).Rows;
        Assert.Equal(expected, string.Join(' ', rows.Select(row => $"{row.Lead.Alarm.Id}x{row.Alarms.Count}")));
        if (group != "none")
            Assert.All(rows, row => Assert.Equal(
                row.Alarms, query.Expand(row).Run(index, StateOf, DateTimeOffset.UtcNow).Rows.Select(one => one.Lead)));
    }

    private static AlarmInfo Alarm(string id, string severity, string host, int minute) => new()
    {
        Id = id,
        Rule = "r",
        Title = "t",
        Severity = severity,
        Edge = "edge1",
        Channels = [host == "b" ? "payments" : "events"],
        Key = [new("host.name", host)],
        First = "",
        Last = $"2026-12-01T12:{minute:00}:00Z",
        Count = 1,
        Events = [],
        EventsOmitted = 0,
        Json = "",
    };

    [Fact]
    public void What_is_wrong_comes_with_help_and_the_worst_first()
    {
        var status = new DomainStatus(
            "test",
            1,
            true,
            [
                new("core1", ReplicaState.Behind, "9 batches of edge1 behind", null),
                new("core2", ReplicaState.Differs, "has another digest of edge1 at seq 4", null),
                Replica("core3", new() { Peers = [new("edge1", "edge", false), new("relay1", "relay", false)] }),
                Replica("core4", new() { Peers = [new("edge1", "edge", false)] }),
            ],
            []);
        Assert.Equal(
            ["core2 contradicts the others", "core1 is behind", "edge1 has no link to 2 replicas"],
            DomainFindings.Of(status, null, Noon).Select(finding => finding.What));
        Assert.All(DomainFindings.Of(status, null, Noon), finding => Assert.NotEmpty(finding.Help));
    }

    [Fact]
    public void Parts_of_the_time_without_events_are_counted_as_empty()
    {
        using var answer = JsonDocument.Parse("""{"times":[{"time":"2026-12-01T12:01:00Z","count":7}]}""");
        var counts = new TimeAxis(new(Noon.AddSeconds(5), Noon.AddHours(1))).Read(answer.RootElement);
        Assert.Equal([0L, 7, .. new long[58]], counts.Select(part => part.Count));
    }

    [Fact]
    public void Weeks_begin_where_the_replicas_begin_them()
    {
        using var answer = JsonDocument.Parse("""{"times":[{"time":"2026-11-26T00:00:00Z","count":7}]}""");
        var counts = new TimeAxis(new(Noon.AddDays(-90), Noon)).Read(answer.RootElement);
        Assert.Equal([0L, 7], counts.TakeLast(2).Select(part => part.Count));
    }

    [Theory]
    [InlineData(null, null, null, "2026-12-01 11:00:00 to 2026-12-01 12:00:00 UTC", 60)]
    [InlineData(null, null, "24h", "2026-11-30 12:00:00 to 2026-12-01 12:00:00 UTC", 1800)]
    [InlineData("2026-12-01T10:00:00Z", "2026-12-01T10:00:30Z", "24h", "2026-12-01 10:00:00 to 2026-12-01 10:00:30 UTC", 1)]
    [InlineData("2026-12-01T10:00:00Z", "2026-12-01T09:00:00Z", null, "2026-12-01 08:00:00 to 2026-12-01 09:00:00 UTC", 60)]
    [InlineData("rubbish", "rubbish", "rubbish", "2026-12-01 11:00:00 to 2026-12-01 12:00:00 UTC", 60)]
    [InlineData("yesterday", "now-1h30m", null, "2026-11-30 00:00:00 to 2026-12-01 10:30:00 UTC", 3600)]
    public void A_search_looks_in_the_time_that_the_address_names(string? since, string? until, string? range, string span, int step)
    {
        var read = SearchSpan.Read(since, until, range, Noon);
        Assert.Equal((span, step), (read.ToString(), (int)read.Step.TotalSeconds));
    }

    [Theory]
    [InlineData("0001-01-01T00:00:00Z", "2026-12-01T12:00:00Z")]
    [InlineData("0001-01-01T00:00:00Z", "0001-01-01T00:00:01Z")]
    [InlineData("1970-01-01T00:00:00Z", "1970-01-01T00:05:00Z")]
    [InlineData("2026-12-01T10:00:00Z", "9999-12-31T23:59:59Z")]
    [InlineData("2026-12-01T10:00:00Z", null)]
    public void Zooming_out_ends_at_the_beginning_of_time(string since, string? until)
    {
        using var nothing = JsonDocument.Parse("""{"times":[]}""");
        var (span, zone) = (SearchSpan.Read(since, until, null, Noon), TimeZoneInfo.FindSystemTimeZoneById("Asia/Kathmandu"));
        for (var i = 0; i < 60; i++)
        {
            Assert.NotEmpty(new TimeAxis(span.On(null, zone)).Read(nothing.RootElement));
            span = span.Wider(Noon);
        }

        Assert.Equal((DateTimeOffset.UnixEpoch, Noon), (span.Since, span.Until));
    }

    [Theory]
    [InlineData("plain", "plain")]
    [InlineData("a,b", "\"a,b\"")]
    [InlineData("say \"hi\"", "\"say \"\"hi\"\"\"")]
    [InlineData("=HYPERLINK(1)", "'=HYPERLINK(1)")]
    [InlineData("@SUM(1,2)", "\"'@SUM(1,2)\"")]
    [InlineData("\t=1", "'\\u0009=1")]
    [InlineData("a;=1;b;;-2", "a;'=1;b;;'-2")]
    [InlineData(";@x", ";'@x")]
    [InlineData("a; \"+1", "\"a;' \"\"+1\"")]
    [InlineData(" =1", "' =1")]
    [InlineData("a\t=1", "a\\u0009=1")]
    [InlineData("a\u001b[2J\nb", "a\\u001b[2J\\u000ab")]
    public void An_exported_cell_cannot_become_a_formula(string text, string cell) => Assert.Equal(cell, Events.CsvText.Cell(text));

    [Fact]
    public void A_replica_that_repeats_a_peer_or_a_stream_draws_nothing_twice()
    {
        var (edge, stream) = (new PeerReport("edge1", "edge", true), Stream("true"));
        ReplicaStatus[] replicas =
        [
            .. Enumerable.Range(1, 3).Select(i => Replica($"core{i}", new() { Peers = [edge], Streams = [stream] })),
            Replica("core4", new() { Peers = [.. Enumerable.Repeat(edge, 99)], Streams = [.. Enumerable.Repeat(Stream("false"), 99)] }),
        ];
        var status = new DomainStatus("test", 1, true, replicas, []);
        Assert.Equal(4, new DomainMap(new(TimeSpan.MaxValue) { Status = status, Replicas = replicas }, []).Links.Count);
        Assert.Equal("false", Assert.Single(Contradiction.Of(replicas[3], status)).Own);
        Assert.Empty(Contradiction.Of(replicas[0], status with { Replicas = [replicas[0], replicas[3]] }));
    }

    private static StreamReport Stream(string digest) => new() { Edge = "edge1", Delivered = 1, Chain = [new(1, digest)] };

    private static ReplicaStatus Replica(string id, ReplicaReport report) => new(id, ReplicaState.Agrees, null, report);

    private static ReplicaStatus[] Counters(params long[] events) =>
        [.. events.Select((count, i) => Replica($"core{i + 1}", new() { ProcessId = 1, EventsDelivered = count }))];
}
