using System.Net;
using System.Text;
using System.Text.Json;
using Massif.Configuration;
using Massif.Events;
using Massif.Get.Parsers;
using Massif.Get.Recognition;
using Massif.Get.Sources;
using Massif.Mis.Edge.Processing.Parsers;
using Massif.Mis.Edge.Settings;
using Massif.Mis.Edge.Sources;
using Massif.Reb.Protocol;
using Massif.Telemetry;

namespace Massif.Mis.Edge.Tests.Sources;

/// <summary>What an edge says of its sources: events, metrics and the page behind <c>massif sources -c</c>.</summary>
public sealed class SourceWatchTests
{
    private const long Second = 1_000_000_000;

    private static readonly string Padded = $"<38>Nov 20 12:00:01 web1 doord: {string.Concat(Enumerable.Repeat("x at ", 200))}y end";

    private readonly Counters _counters = new();
    private readonly EventDraft _draft = new();
    private SourceWatch _watch;
    private long _now;

    public SourceWatchTests() => _watch = New();

    [Fact]
    public void A_silent_source_is_an_event_about_its_host()
    {
        for (; _now < 3600; _now++) Line("<38>Nov 20 12:00:01 web1 sshd[42]: Failed password for a from 192.0.2.1 port 22 ssh2");
        _now += 400;
        var report = Assert.Single(Check());
        Assert.Equal(
            "sshd on web1 (192.0.2.7) of listener udp: silent for 7 min; the longest previous gap was 1 s", report.Message);
        _draft.Reset("x"u8);
        report.AddTo(_draft);
        Assert.Equal(("source_silent", "web1"), (report.Action.Text, Encoding.UTF8.GetString(_draft.Text(EventField.Host))));
        Assert.Equal((1, 1), (_counters.Of("massif_sources").Value, _counters.Of("massif_sources_silent").Value));
        Line("<38>Nov 20 12:00:01 web1 sshd[42]: x");
        Assert.Equal("source_back", Assert.Single(Check()).Action.Text);
        Assert.Empty(Check());
    }

    [Fact]
    public void The_state_survives_a_restart_as_json()
    {
        for (; _now < 3600; _now++) Line("<38>Nov 20 12:00:01 web1 sshd[42]: Failed password for a from 192.0.2.1 port 22 ssh2");
        var json = JsonSerializer.SerializeToUtf8Bytes(_watch.Save(new(_now * Second)));
        var next = New();
        next.Restore(JsonSerializer.Deserialize<SavedSources>(json)!, new(0));
        var source = Assert.Single(SourcePage.Of(next, new(0)).Sources);
        Assert.Equal(("web1", "sshd", 100, 300.0), (source.Host, source.Dataset, source.ConfidencePercent, source.SilentAfterSeconds));
        Assert.Single(next.Check(new(310 * Second), (_now + 310) * Second));
    }

    [Fact]
    public void The_page_is_read_as_it_was_written_whatever_senders_choose_as_their_names()
    {
        Line("<38>1 2001-02-03T04:05:06Z \u001b[31m\"h\" a\u202eb - - - text");
        var page = SourcePage.Of(_watch, new(_now * Second));
        var json = page.ToJson();
        var source = Assert.Single(SourcePage.Parse(json).Sources);
        Assert.Equivalent(page.Sources[0], source, strict: true);
        Assert.Equal(("\u001b[31m\"h\"", "a\u202eb", "192.0.2.7"), (source.Host, source.Application, source.Address));
        Assert.DoesNotContain((byte)27, json);
    }

    [Fact]
    public void The_failure_of_a_parser_is_an_event_and_a_metric_and_its_line_stays()
    {
        Line("<38>Nov 20 12:00:01 web1 app: boom");
        Assert.Equal("boom", Encoding.UTF8.GetString(_draft.Text(EventField.Message)));
        Assert.Null(_draft.ParserName);
        Assert.Equal(1, _counters.Of("massif_parser_failures_total{parser=\"broken\"}").Value);
        var report = Assert.Single(Check());
        Assert.Equal(("parser_failed", "parser broken failed on 1 line (InvalidOperationException)"), (report.Action.Text, report.Message));
        Assert.Equal(new FailedParser("broken", 1, false), Assert.Single(SourcePage.Of(_watch, new(0)).FailedParsers));
    }

    [Fact]
    public void A_parser_that_gives_up_is_reported_and_named_in_the_event_and_goes_on_for_the_same_sender()
    {
        _watch = New(Door("'<user.name> at <labels.door> at <labels.floor> at <source.port> end'"));
        for (var i = 0; i <= ParserFailures.LinesMax; i++) Line(Padded);
        Assert.Equal((null, "door"), (_draft.ParserName, OverLimit()));
        Assert.Equal(Padded, Encoding.UTF8.GetString(_draft.Raw));
        Assert.False(_watch.Failures.Any); // Otherwise every later line would cost more.
        Line("<38>Nov 20 12:00:01 web1 doord: bob at gate at first at 7 end");
        Assert.Equal(("door", null), (_draft.ParserName?.Text, OverLimit()));
        Line("<38>Nov 20 12:00:01 web1 doord: bob at gate");
        Assert.Equal((null, null), (_draft.ParserName, OverLimit()));
        Line(Padded[..^"end".Length]); // It takes as long, but could never fit.
        Assert.Equal((null, null), (_draft.ParserName, OverLimit()));
        Assert.Equal(1001, _counters.Of("massif_parser_failures_total{parser=\"door\"}").Value);
        Assert.Equal("parser door failed on 1001 lines (limit exceeded)", Assert.Single(Check()).Message);
    }

    [Fact]
    public void A_parser_that_gives_up_one_form_is_not_reported_if_a_later_one_fits()
    {
        _watch = New(Door("['<user.name> at <labels.door> at <labels.floor> at <source.port> end', '<_> end']"));
        Line(Padded);
        Assert.Equal(("door", null), (_draft.ParserName?.Text, OverLimit()));
        Assert.Empty(Check());
    }

    [Fact]
    public void No_parser_of_the_program_gives_up_an_example_of_any_of_them()
    {
        _watch = New(ParserSet.Standard);
        foreach (var one in ParserSet.Standard.Files.SelectMany(file => file.Examples)) Line(one.Example.Line);
        Assert.Empty(_watch.Failures.All);
    }

    private static ParserSet Door(string text)
    {
        var file = $$$"""
            parser: door
            version: 1
            dataset: door
            applications: [doord]
            messages: [{text: {{{text}}}}]
            examples: [{line: '<13>Dec  1 10:00:00 gate doord: a at b at c at 1 end', fields: {user.name: a}}]
            """;
        var errors = new ConfigErrors();
        var parser = ParserFile.Parse("door.yaml", file, errors);
        Assert.Empty(errors.Items);
        return ParserSet.Of([parser!]);
    }

    private string? OverLimit()
    {
        var labels = _draft.Attributes;
        return labels.Find("parser_over_limit"u8) ? Encoding.UTF8.GetString(labels.Value) : null;
    }

    private SourceWatch New(ParserSet parsers) => new([new SyslogUdpOptions("udp", new(IPAddress.Loopback, 1))], parsers, _counters);

    private SourceWatch New()
    {
        var parsers = ParserList.Standard with
        {
            Messages = [new(new BrokenParser(), Version: 1) { Name = EventWord.Of("broken") }, .. ParserList.Standard.Messages],
        };
        return New(new([], new(parsers)));
    }

    private IReadOnlyList<SourceReport> Check() => _watch.Check(new(_now * Second), _now * Second);

    private void Line(string line)
    {
        var context = new ReceiveContext
        {
            Trusted = new(_now * Second, null, TimeQuality.Sync, false),
            PeerAddress = IpAddress.TryParse("192.0.2.7"u8, out var peer) ? peer : null,
            Failures = _watch.Failures,
        };
        _watch.Translate(Encoding.UTF8.GetBytes(line), context, _draft, EventFlags.None);
        var encoded = new EncodedEvent();
        encoded.Set(_draft);
        _watch.Take(_watch.Own, encoded, encoded.View, 0, context, new Instant(_now * Second));
    }

    private sealed class BrokenParser : IMessageParser
    {
        public IReadOnlyList<string> Applications => [];

        public bool TryRead(ReadOnlySpan<byte> app, ReadOnlySpan<byte> message, scoped in ReceiveContext context, EventDraft draft) =>
            message.IndexOf("boom"u8) < 0 ? false : throw new InvalidOperationException("boom");
    }
}
