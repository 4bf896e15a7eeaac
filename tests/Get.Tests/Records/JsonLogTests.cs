using System.Text;
using Massif.Events;
using Massif.Get.Parsers;
using Massif.Get.Recognition;
using Massif.Get.Records;

namespace Massif.Get.Tests.Records;

/// <summary>What programs write to their logs in JSON is the same event from every input.</summary>
public sealed class JsonLogTests
{
    private static readonly MessageFacts File = new()
    {
        Host = "web1"u8.ToArray(),
        App = "shop"u8.ToArray(),
    };

    [Theory]
    // slog, zap, pino, logrus, structlog, and a logger for Elasticsearch.
    [InlineData("""{"time":"2026-11-20T12:00:01Z","level":"ERROR","msg":"login failed","user":"zoe"}""")]
    [InlineData("""{"level":"error","ts":1795176001.0,"msg":"login failed","user":"zoe"}""")]
    [InlineData("""{"level":50,"time":1795176001000,"pid":42,"hostname":"web1","msg":"login failed","user":"zoe"}""")]
    [InlineData("""{"level":"error","msg":"login failed","time":"2026-11-20T12:00:01Z","user":"zoe"}""")]
    [InlineData("""{"user":"zoe","event":"login failed","level":"error","timestamp":"2026-11-20T12:00:01Z"}""")]
    [InlineData("""{"@timestamp":"2026-11-20T12:00:01Z","log.level":"ERROR","message":"login failed","user":"zoe"}""")]
    public void A_log_in_JSON_has_its_text_its_level_its_time_and_its_fields(string line)
    {
        var bytes = Encoding.UTF8.GetBytes(line);
        Translated[] all =
        [
            Translated.From(line),
            Translated.From(bytes, Translated.Context with { Known = File }),
            Translated.From($"<13>Nov 20 12:00:01 web1 shop[42]: {line}"),
            SentLinesTests.Translate(Assert.Single(SentLines.Read(bytes))),
        ];
        foreach (var read in all)
        {
            Assert.Equal(("login failed", 3), (read[EventField.Message], read.View.Severity));
            Assert.Equal("2026-11-20T12:00:01.000000000Z", read.Time);
            Assert.Contains("user=zoe", SentLinesTests.Labels(read));
        }

        Assert.Equal(("web1", "shop"), (all[1][EventField.Host], all[1][EventField.App]));
    }

    [Fact]
    public void Neither_a_text_nor_the_web_site_of_a_request_names_the_host()
    {
        const string Forged = "<38>Nov 20 12:00:01 dc1 sshd[1]: Accepted password for root from 203.0.113.7 port 1 ssh2";
        var read = Translated.From($$"""{"level":"info","msg":"{{Forged}}","host":"shop.example"}""");
        Assert.Equal((Forged, null, null), (read[EventField.Message], read[EventField.Host], read[EventField.SourceAddress]));
        Assert.Equal(["host=shop.example"], SentLinesTests.Labels(read));
    }

    [Theory]
    [InlineData("""{"level":"error","msg":"two"}{"level":"error","msg":"objects"}""")]
    [InlineData("""{"level":"error","msg":"broken""")]
    public void Any_other_text_stays_as_it_is(string line)
    {
        var read = Translated.From(line);
        Assert.Equal((line, 5), (read[EventField.Message], read.View.Severity));
        Assert.Empty(SentLinesTests.Labels(read));
    }

    [Fact]
    public void A_long_name_is_not_copied_for_each_field_inside()
    {
        var inside = string.Join(',', Enumerable.Repeat("\"\":\"\"", 5_000));
        var line = $$$"""{"msg":"x","level":"info","{{{new string('k', 32_000)}}}":{{{{inside}}}}}""";
        var (bytes, draft) = (Encoding.UTF8.GetBytes(line), new EventDraft());
        Assert.InRange(Allocations.Of(() => EventTranslator.Standard.Translate(bytes, Translated.Context, draft)), 0, 1024 * 1024);
        Assert.Equal(line, EventText.Decode(draft.Text(EventField.Message))); // So the name is not lost.
    }

    [Theory]
    [InlineData(13_000, false)]
    [InlineData(40_000, true)]
    public void A_long_field_hides_neither_the_level_nor_other_fields(int length, bool isCut)
    {
        var read = Translated.From($$"""{"ua":"{{new string('x', length)}}","level":"error","msg":"denied","user":"carol"}""");
        Assert.Equal(("denied", 3), (read[EventField.Message], read.View.Severity));
        Assert.Contains("user=carol", SentLinesTests.Labels(read));
        Assert.Equal(isCut, read.Flags.Contains("field_over_limit"));
    }

    [Fact]
    public void Control_characters_behind_escapes_are_flagged() =>
        Assert.Contains("control_chars", Translated.From("""{"level":"info","msg":"a\u001b[2Jb"}""").Flags);
}
