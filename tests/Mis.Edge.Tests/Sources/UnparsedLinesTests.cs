using System.Net;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Massif.Events;
using Massif.Get.Parsers;
using Massif.Get.Sources;
using Massif.Mis.Edge.Processing.Parsers;
using Massif.Mis.Edge.Settings;
using Massif.Mis.Edge.Sources;
using Massif.Reb.Protocol;
using Massif.Telemetry;

namespace Massif.Mis.Edge.Tests.Sources;

/// <summary>The share of lines that no parser understood: in the source list, in metrics, and as an event.</summary>
public sealed class UnparsedLinesTests
{
    private const long Second = 1_000_000_000;
    private const string Known = "Failed password for a from 192.0.2.1 port 22 ssh2";
    private const string Unknown = "a new format";

    private readonly Counters _counters = new();
    private readonly EventDraft _draft = new();
    private readonly EncodedEvent _event = new();
    private SourceWatch _watch;
    private long _now;

    public UnparsedLinesTests() => _watch = New();

    private Instant Now => new(_now * Second);

    [Fact]
    public void The_list_and_the_metrics_show_the_share_of_each_source()
    {
        Send(30, Known);
        Send(10, Unknown);
        Send(5, Known, "web2");
        Send(999, Unknown, "web3");
        Check();
        Assert.Equal(
            [("web1", 10, 25), ("web2", 0, 0), ("web3", 999L, (int?)100)],
            Page().OrderBy(source => source.Host).Select(source => (source.Host, source.Unparsed, source.UnparsedPercent)));
        Assert.Equal(1009, _counters.Of("massif_listener_unparsed_events_total{listener=\"udp\"}").Value);
        Assert.Equal(
            [("web3", 1), ("web1", 0.25)],
            _watch.UnparsedShares.Samples.Select(series => (series.Labels.Single(label => label.Name == "host").Value, series.Value)));
    }

    [Fact]
    public void The_metric_has_a_bounded_number_of_series()
    {
        for (var i = 0; i < 3 * SourceWatch.SeriesMax; i++) Send(1, Unknown, $"host{i}");
        Check();
        Assert.Equal(SourceWatch.SeriesMax, _watch.UnparsedShares.Samples.Length);
    }

    [Fact]
    public void Samples_are_the_latest_unparsed_lines_and_are_truncated()
    {
        foreach (var text in new[] { "one", "two", Known, "\u001b[2Jthree", new string('é', 500) })
        {
            _now++;
            Send(1, text);
        }

        var samples = Assert.Single(Page()).UnparsedSamples;
        Assert.Equal([Line("two"), Line("\u001b[2Jthree"), Line(new string('é', 112)) + "..."], samples);
        Assert.DoesNotContain((byte)27, SourcePage.Of(_watch, Now, withheld: null).ToJson());
    }

    [Fact]
    public void A_source_with_dropped_events_has_no_samples()
    {
        Send(1, "secret").Dropped++;
        var source = Assert.Single(Page());
        Assert.Equal((0, SamplesWithheld.Dropped), (source.UnparsedSamples.Count, source.SamplesWithheld));
    }

    [Fact]
    public void A_jump_is_one_event_however_long_it_lasts()
    {
        Send(100, Known);
        Send(100, Unknown);
        var report = Assert.Single(Check());
        _draft.Reset("x"u8);
        report.AddTo(_draft);
        Assert.Equal(("source_unparsed", "web1"), (report.Action.Text, Encoding.UTF8.GetString(_draft.Text(EventField.Host))));
        Assert.EndsWith("from 0 % to 100 %", report.Message, StringComparison.Ordinal);
        for (var hour = 0; hour < 24; hour++)
        {
            _now += 3600;
            Send(100, Unknown);
            Assert.Empty(Check());
        }
    }

    [Fact]
    public void A_second_jump_is_reported_after_six_hours_and_only_if_it_lasts()
    {
        foreach (var host in new[] { "lasts", "recovers" })
        {
            Send(500, Known, host);
            Send(100, Unknown, host);
        }

        Assert.Equal(2, Check().Count);
        foreach (var host in new[] { "lasts", "recovers" })
        {
            Send(100, Known, host);
            Send(100, Unknown, host);
        }

        Send(100, Known, "recovers");
        Assert.Empty(Check());
        _now += 6 * 3600;
        Assert.Contains("on lasts ", Assert.Single(Check()).Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Sources_that_were_never_understood_vary_randomly_or_have_a_short_burst_raise_no_event()
    {
        Send(1_000, Unknown, "never");
        Send(100, Known, "burst");
        Send(30, Unknown, "burst");
        Send(100, Known, "burst");
        var random = new Random(1);
        for (var i = 0; i < 50_000; i++) Send(1, random.Next(3) == 0 ? Unknown : Known, "mixed");
        Assert.Empty(Check());
    }

    [Fact]
    public void Old_logs_raise_no_event()
    {
        _watch = New(InputMode.Replay);
        Break("web1");
        Assert.Empty(Check());
    }

    [Fact]
    public void Many_jumps_are_few_events_that_count_the_others()
    {
        for (var i = 0; i < 50; i++) Break($"host{i}");
        var reports = Check();
        Assert.Equal(10, reports.Count);
        Assert.Contains("and 40 other sources", reports[^1].Message, StringComparison.Ordinal);
        Break("late1");
        Break("late2");
        _now += 299;
        Assert.Empty(Check());
        _now++;
        Assert.Contains("and 1 other source", Assert.Single(Check()).Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void The_usual_share_survives_a_restart_and_a_file_without_it_opens(bool isOfFirstRelease)
    {
        for (; _now < 3600; _now++) Send(1, Known);
        var saved = JsonSerializer.SerializeToNode(_watch.Save(Now))!;
        var source = (JsonObject)saved["Sources"]![0]!;
        if (isOfFirstRelease) Assert.True(source.Remove("UnparsedPercent") && source.Remove("UsualUnparsedPercent"));
        _watch = New();
        _watch.Restore(saved.Deserialize<SavedSources>()!, Now);
        Assert.Equal(0, Assert.Single(Page()).UnparsedPercent);
        Send(50, Unknown);
        Assert.Equal(isOfFirstRelease ? 0 : 1, Check().Count);
    }

    [Fact]
    public void An_unparsed_line_allocates_nothing()
    {
        Send(200, Unknown);
        var context = Context();
        var before = GC.GetAllocatedBytesForCurrentThread();
        for (var i = 0; i < 10_000; i++) _watch.Take(_watch.Own, _event, _event.View, 0, context, new(i * Second / 100));
        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 9_999); // Less than a byte per line.
    }

    private static string Line(string text, string host = "web1") => $"<38>Nov 20 12:00:01 {host} sshd: {text}";

    private SourceWatch New(InputMode mode = InputMode.Live) =>
        new([new SyslogUdpOptions("udp", new(IPAddress.Loopback, 1)) { Messages = new() { Mode = mode } }], ParserSet.Standard, _counters);

    private IReadOnlyList<SourceEntry> Page() => SourcePage.Parse(SourcePage.Of(_watch, Now, withheld: null).ToJson()).Sources;

    private IReadOnlyList<SourceReport> Check() => _watch.Check(Now, _now * Second);

    private ReceiveContext Context() => new() { Trusted = new(_now * Second, null, TimeQuality.Sync, false), Failures = _watch.Failures };

    private void Break(string host)
    {
        Send(50, Known, host);
        Send(50, Unknown, host);
    }

    private Source Send(int count, string text, string host = "web1")
    {
        _watch.Translate(Encoding.UTF8.GetBytes(Line(text, host)), Context(), _draft, EventFlags.None);
        _event.Set(_draft);
        for (var i = 1; i < count; i++) _watch.Take(_watch.Own, _event, _event.View, 0, Context(), Now);
        return _watch.Take(_watch.Own, _event, _event.View, 0, Context(), Now);
    }
}
