using System.Text;
using Massif.Cep.Probes;
using Massif.Configuration;
using Massif.Events;
using Massif.Get.Parsers;
using Massif.Mis.Edge.Processing.Parsers;
using Massif.Mis.Edge.Processing.Probes;

namespace Massif.Mis.Edge.Tests.Probes;

/// <summary>The states of the keys of a probe: time, limits, and alerts that would repeat.</summary>
public sealed class ProbeTableTests
{
    private const long Second = 1_000_000_000;
    private const int Day = 86_400, Now = 100 * Day;
    private const string Burst =
        "shut: {allow: {badge: {times: 3, next: open}, opened: shut}, after: {seconds: 600, next: shut}}\n  open: {allow: {badge: open}}";

    private readonly EventDraft _draft = new();
    private readonly EncodedEvent _seen = new();
    private PossibleEvents? _events;

    [Fact]
    public void A_key_raises_one_alert_and_the_next_one_after_its_pause()
    {
        var table = Open("shut: {allow: {badge: open}}\n  open: {allow: {badge: open, opened: shut}}");
        foreach (var second in new[] { 0, 1, 59, 60, 61 }) Take(table, "opened", second);
        Assert.Equal(["opened 0", "opened 60"], Alerts(table));
        Assert.Equal(3, table.Suppressed);
        table.Advance(120 * Second);
        Assert.Equal(0, table.Count);
    }

    [Fact]
    public void A_key_that_may_not_stay_in_a_state_raises_an_alert_when_its_time_has_passed()
    {
        var table = Open("shut: {allow: {badge: open, opened: shut}}\n  open: {allow: {badge: open, opened: shut}, after: {seconds: 10}}");
        Take(table, "badge", 0, host: "a");
        Take(table, "badge", 1, host: "b");
        Take(table, "badge", 9, host: "a"); // Changes nothing: the state began before.
        Take(table, "opened", 9, host: "b");
        Assert.Equal(10 * Second, table.NextDeadline);
        table.Advance((10 * Second) - 1);
        Assert.Empty(Alerts(table));
        table.Advance(10 * Second);
        Assert.Equal(["badge 0"], Alerts(table));
        table.Advance(100 * Second);
        Assert.Empty(Alerts(table));
        Assert.Equal(0, table.Count);
    }

    [Fact]
    public void Long_events_of_other_keys_do_not_push_out_a_key()
    {
        var table = Open("shut: {allow: {badge: open}}\n  open: {allow: {badge: open}, after: {seconds: 10}}", 8 * 1024 * 1024);
        var padded = "badge " + new string('é', 32_000);
        for (var i = 0; i < 2_000; i++) Take(table, padded, 0, host: $"h{i}");
        Assert.Equal(0, table.Forgotten);
        table.Advance(10 * Second);
        Assert.True(table.TryRead(out var alert));
        Assert.Same(alert.First, alert.Last);
        Assert.Matches("^h[0-9]+$", Encoding.UTF8.GetString(alert.Last.View.Text(EventField.Host)));
        Assert.Matches("^<13>Dec .* badge é+…$", Encoding.UTF8.GetString(alert.Last.View.Raw));
    }

    [Fact]
    public void Events_count_only_within_the_time_of_the_state()
    {
        var table = Open(
            "shut: {allow: {badge: {times: 3, next: open}, opened: shut}, after: {seconds: 10, next: shut}}\n" +
            "  open: {allow: {badge: open}}");
        foreach (var second in new[] { 0, 5, 10, 15 }) Take(table, "badge", second);
        Take(table, "opened", 16);
        Assert.Empty(Alerts(table));
        Take(table, "badge", 17);
        Take(table, "opened", 18);
        Assert.Equal(["badge 10", "opened 18"], AllLines(table));
    }

    [Theory]
    [InlineData(Day, 0)]
    [InlineData(-Day, 0)]
    [InlineData(1, 1)]
    [InlineData(-1, 1)]
    public void A_backlog_is_a_burst_only_by_its_own_times(int step, int alerts)
    {
        var table = Open(Burst);
        for (var i = 0; i < 12; i++) Take(table, "badge", (50 * Day) + (i * step), arrival: Now);
        Take(table, "opened", (50 * Day) + (12 * step), arrival: Now);
        Assert.Equal(alerts, Alerts(table).Count);
    }

    [Fact]
    public void A_backlog_and_live_events_of_one_key_do_not_disturb_each_other()
    {
        var table = Open(Burst);
        foreach (var (i, what) in new[] { "badge", "badge", "badge", "opened" }.Index())
        {
            Take(table, what, Now + i);
            Take(table, what, Day + i, arrival: Now + i);
        }

        Assert.Equal([$"opened {Now + 3}", $"opened {Day + 3}"], Alerts(table));
    }

    [Fact]
    public void Every_delivery_in_order_raises_the_alerts_of_the_live_log()
    {
        const string States = "shut: {allow: {badge: {times: 2, next: ajar}, opened: shut}, after: {seconds: 40, next: shut}}\n"
            + "  ajar: {allow: {badge: ajar}, after: {seconds: 20, next: open}}\n"
            + "  open: {allow: {badge: open, opened: shut}, after: {seconds: 30}}";
        var (random, time) = (new Random(1), 0);
        var log = Enumerable.Range(0, 600)
            .Select(_ => (Time: time += random.Next(1, 25), What: random.Next(4) == 0 ? "opened" : "badge", Host: random.Next(2))).ToList();
        var expected = Deliver((second, _) => second);
        Assert.InRange(expected.Count, 30, 600);
        Assert.Equal(expected, Deliver((_, _) => Now));
        Assert.Equal(expected, Deliver((_, host) => Now + (host * Day)));
        Assert.Equal(expected, Deliver((second, host) => second + (host * 3_600)));
        Assert.Equal(expected, Deliver((second, _) => Math.Max(second, 5_000 + (second / 10))));

        List<long> Deliver(Func<int, int, int> arrivalOf)
        {
            var (table, times) = (Open(States), new List<long>());
            foreach (var (second, what, host) in log.OrderBy(line => arrivalOf(line.Time, line.Host)))
            {
                table.Advance(arrivalOf(second, host) * Second);
                Take(table, what, second, $"h{host}", arrivalOf(second, host));
            }

            table.Advance(2L * Now * Second);
            while (table.TryRead(out var alert)) times.Add(alert.Time);
            return [.. times.Order()];
        }
    }

    [Theory]
    [InlineData("badge badge badge opened", 1)]
    [InlineData("opened opened badge badge badge", 0)]
    public void A_shuffled_backlog_raises_the_alerts_of_the_live_log(string log, int alerts)
    {
        var lines = log.Split(' ').Index().ToArray();
        for (var seed = 0; seed < 20; seed++)
        {
            var backlog = new ProbeBacklog(Parse(Burst), 1 << 20);
            new Random(seed).Shuffle(lines);
            foreach (var (place, (second, what)) in lines.Index())
            {
                backlog.Advance((Now + place) * Second);
                if (Encode(what, Day + (130 * second), "gate", Now + place) is { } number)
                    backlog.Take(number, _seen, _seen.View, _draft.TimeObserved, () => _seen);
            }

            backlog.Advance(backlog.NextDeadline!.Value);
            Assert.Equal(alerts, Alerts(backlog.Table).Count);
        }
    }

    [Fact]
    public void A_flood_of_late_events_reuses_its_copies_and_raises_all_alerts()
    {
        const int Bursts = 2_000;
        var (backlog, allocated) = (new ProbeBacklog(Parse(Burst), 100_000), 0L);
        Func<EncodedEvent> show = () => _seen;
        for (var i = 0; i < 40 * Bursts; i++)
        {
            var number = Encode(i % 40 == 39 ? "opened" : "badge", (i / 40 * 200) + (i % 40 / 10), "gate", 50 * Day)!.Value;
            var before = GC.GetAllocatedBytesForCurrentThread();
            backlog.Take(number, _seen, _seen.View, Now * Second, show);
            allocated += GC.GetAllocatedBytesForCurrentThread() - before;
        }

        backlog.Advance(backlog.NextDeadline!.Value);
        Assert.Equal(Enumerable.Range(0, Bursts).Select(burst => $"opened {(burst * 200) + 3}"), Alerts(backlog.Table));
        Assert.InRange(allocated / (40 * Bursts), 0, 200);
    }

    [Fact]
    public void A_live_event_follows_the_backlog_of_its_key()
    {
        var backlog = new ProbeBacklog(Parse(Burst), 1 << 20);
        foreach (var (what, age) in new[] { ("badge", 300), ("badge", 290), ("badge", 280), ("opened", 0) })
            backlog.Take(Encode(what, Now - age, "gate", Now)!.Value, _seen, _seen.View, Now * Second, () => _seen);
        Assert.Equal([$"opened {Now}"], Alerts(backlog.Table));
    }

    [Fact]
    public void Time_outs_that_form_a_cycle_survive_a_gap_of_years()
    {
        var table = Open("shut: {allow: {badge: open}}\n  open: {allow: {}, after: {seconds: 1, next: ajar}}\n"
            + "  ajar: {allow: {}, after: {seconds: 1, next: open}}");
        Take(table, "badge", 0, arrival: int.MaxValue);
        Take(table, "opened", int.MaxValue);
        Assert.Single(Alerts(table));
    }

    [Fact]
    public void At_the_limit_the_key_that_was_idle_longest_is_forgotten()
    {
        var table = Open("shut: {allow: {badge: open}}\n  open: {allow: {badge: open, opened: shut}}", bytesMax: 10_000);
        Take(table, "badge", 0, host: "first");
        Take(table, "badge", 0, host: "second");
        for (var i = 0; i < 100; i++)
        {
            Take(table, "badge", 1, host: $"other{i}");
            Take(table, "badge", 1, host: "first");
        }

        Assert.InRange(table.Count, 5, 40);
        Assert.Equal(102, table.Count + table.Forgotten);
        Take(table, "opened", 2, host: "first");
        Assert.Empty(Alerts(table));
        Take(table, "opened", 2, host: "second");
        Assert.Single(Alerts(table));
    }

    [Fact]
    public void An_alert_keeps_its_events_when_its_key_is_reused()
    {
        var table = Open("shut: {allow: {badge: open}}\n  open: {allow: {badge: open}}", bytesMax: 1_000);
        Take(table, "badge", 1, host: "a");
        Take(table, "opened", 2, host: "a");
        table.Advance(100 * Second);
        for (var i = 3; i < 20; i++) Take(table, "badge", i, host: $"h{i}");
        Assert.Equal(["badge 1", "opened 2"], AllLines(table));

        Take(table, "opened", 20, host: "h19"); // A reused key is not suppressed by the alert of its predecessor.
        Assert.Equal(["badge 19", "opened 20"], AllLines(table));
    }

    [Fact]
    public void Deadlines_that_move_do_not_fill_the_memory()
    {
        var deadlines = new ProbeDeadlines();
        var keys = Enumerable.Range(0, 10).Select(_ => new ProbeKey()).ToList();
        for (var i = 0; i < 10_000; i++)
        {
            deadlines.Set(keys[i % 10], 1_000_000 - i);
            Assert.InRange(deadlines.Entries, 1, 100);
        }

        foreach (var key in keys.Take(9)) deadlines.Remove(key);
        Assert.True(deadlines.TryTake(1_000_000, out var last));
        Assert.Same(keys[9], last);
        Assert.False(deadlines.TryTake(2_000_000, out _));
    }

    [Fact]
    public void Deadlines_end_at_their_time_however_they_were_moved_and_removed()
    {
        var (deadlines, random, expected) = (new ProbeDeadlines(), new Random(1), new Dictionary<ProbeKey, long>());
        var keys = Enumerable.Range(0, 50).Select(_ => new ProbeKey()).ToList();
        for (var now = 0L; now < 10_000; now++)
        {
            var (moved, removed) = (keys[random.Next(keys.Count)], keys[random.Next(keys.Count)]);
            deadlines.Set(moved, expected[moved] = now + random.Next(60));
            deadlines.Remove(removed);
            expected.Remove(removed);
            while (deadlines.TryTake(now, out var key)) Assert.True(expected.Remove(key, out var time) && time == now);
            Assert.DoesNotContain(expected, one => one.Value <= now);
        }
    }

    private ProbeTable Open(string states, long bytesMax = 1_000_000) => new(Parse(states), bytesMax);

    private Probe Parse(string states)
    {
        var errors = new ConfigErrors();
        var text = $$"""
            probe: door
            title: A door
            alert: door_forced
            key: [host.name]
            events:
              badge: message starts_with badge
              opened: message starts_with opened
            states:
              {{states}}
            examples: [{lines: [x], alerts: []}]
            """;
        var probe = ProbeFile.Parse("door.yaml", text, errors);
        Assert.Empty(errors.Items);
        _events = new(probe!.Probe);
        return probe.Probe;
    }

    private static List<string> Alerts(ProbeTable table)
    {
        var alerts = new List<string>();
        while (table.TryRead(out var alert)) alerts.Add(MessageOf(alert.Last));
        return alerts;
    }

    private static List<string> AllLines(ProbeTable table) =>
        table.TryRead(out var alert) ? [MessageOf(alert.First), MessageOf(alert.Last)] : [];

    private static string MessageOf(EncodedEvent one) => Encoding.UTF8.GetString(one.View.Text(EventField.Message));

    private void Take(ProbeTable table, string what, int second, string host = "gate", int? arrival = null)
    {
        if (Encode(what, second, host, arrival) is { } number) table.Take(number, _seen.View, _draft.TimeObserved, () => _seen);
    }

    private int? Encode(string what, int second, string host, int? arrival)
    {
        var line = Encoding.UTF8.GetBytes($"<13>Dec  1 10:00:00 {host} doord: {what} {second}");
        ParserSet.Standard.Translator.Translate(line, new ReceiveContext(), _draft);
        (_draft.Time, _draft.TimeObserved) = (second * Second, (arrival ?? second) * Second);
        _seen.Set(_draft);
        return _events!.NumberOf(_seen.View);
    }
}
