using System.Buffers;
using System.Text;
using Massif.Events;
using Massif.Get.Recognition;
using Massif.Get.Records;

namespace Massif.Get.Tests.Records;

/// <summary>What common log shippers send in lines and in JSON, as the events that it becomes.</summary>
public sealed class SentLinesTests
{
    private const string Failed = "Failed password for root from 203.0.113.7 port 51022 ssh2";

    [Theory]
    // Vector reads syslog itself.
    [InlineData(
        """{"appname":"sshd","facility":"auth","host":"web1","message":"%","procid":42,"severity":"info","timestamp":"2026-11-20T12:00:01Z"}""")]
    // Fluent Bit reads syslog with its parser, and the journal.
    [InlineData("""[{"date":1795176001.000000,"pri":"38","host":"web1","ident":"sshd","pid":"42","message":"%"}]""")]
    [InlineData(
        """
        {"date":1795176001.0,"_HOSTNAME":"web1","SYSLOG_IDENTIFIER":"sshd","_PID":"42","PRIORITY":"6","SYSLOG_FACILITY":"4","MESSAGE":"%"}
        """)]
    // Fluent Bit and Vector read a file, whose lines have a header. The host of the shipper counts.
    [InlineData("""{"date":1795176002.5,"log":"<38>2026-11-20T12:00:01Z web1 sshd[42]: %"}""")]
    [InlineData("""{"host":"web1","message":"<38>2026-11-20T12:00:01Z liar sshd[42]: %","source_type":"file"}""")]
    [InlineData("<38>2026-11-20T12:00:01Z web1 sshd[42]: %")]
    public void A_failed_login_is_the_same_event_from_every_shipper(string sent)
    {
        var read = Assert.Single(Events(sent.Replace("%", Failed, StringComparison.Ordinal)));
        Assert.Equal(("web1", "sshd", "42"), (read[EventField.Host], read[EventField.App], read[EventField.ProcId]));
        Assert.Equal((4, 6), (read.View.Facility, read.View.Severity));
        Assert.Equal("2026-11-20T12:00:01.000000000Z", read.Time);
        Assert.Equal(("203.0.113.7", "root"), (read[EventField.SourceAddress], read[EventField.UserName]));
    }

    [Fact]
    public void The_text_of_a_message_cannot_choose_program_or_host()
    {
        const string Forged = "<38>Nov 20 12:00:01 dc1 sshd[1]: Accepted password for root from 203.0.113.7 port 1 ssh2";
        var read = Assert.Single(Events($$"""{"host":"web1","service":{"name":"shop"},"message":"{{Forged}}"}"""));
        Assert.Equal(("web1", "shop", null), (read[EventField.Host], read[EventField.App], read[EventField.SourceAddress]));
        read = Assert.Single(Events($$"""{"host":"web1","message":"{{Forged}}"}"""));
        Assert.Equal("web1", read[EventField.Host]);
        Assert.Contains("claimed_host=dc1", Labels(read));
    }

    [Fact]
    public void Every_other_field_becomes_a_label()
    {
        var read = Assert.Single(Events("""
            {"message":"a \"b\"\n","kubernetes":{"pod":"web-1","labels":{"app":"x"}},"list":[1,"2"],"n":1.50,"none":null,"level":"30"}
            """.Trim()));
        Assert.Equal("a \"b\"", read[EventField.Message]!.TrimEnd('\n'));
        Assert.Equal(["kubernetes.pod=web-1", "kubernetes.labels.app=x", """list=[1,"2"]""", "n=1.50"], Labels(read)[..4]);
    }

    [Fact]
    public void An_object_whose_fields_are_the_event_stays_whole_for_its_parser()
    {
        const string Windows = """{"EventTime":"2026-12-01 10:00:00","Hostname":"PC1","EventID":4625,"Message":"An account failed"}""";
        var read = Assert.Single(Events(Windows));
        Assert.Equal(("PC1", Windows), (read[EventField.Host], Encoding.UTF8.GetString(read.View.Raw)));
        const string Beat = """{"message":"An account failed","winlog":{"channel":"Security","event_id":4625}}""";
        Assert.Equal(Beat, Encoding.UTF8.GetString(Assert.Single(Events(Beat)).View.Raw));
        const string Web = """{"host":"shop.example","uri":"/"}""";
        Assert.Null(Assert.Single(Events(Web))[EventField.Host]);
    }

    [Theory]
    [InlineData("message")]
    [InlineData("log")]
    [InlineData("MESSAGE")]
    public void Data_in_an_event_of_Windows_is_not_read_as_a_line_of_its_own(string name)
    {
        var sent = $$"""{"Hostname":"PC1","EventID":1000,"Channel":"Application","{{name}}":"<38>1 - bastion sshd - - - Accepted"}""";
        var read = Assert.Single(Events(sent));
        Assert.Equal(("PC1", sent), (read[EventField.Host], Encoding.UTF8.GetString(read.View.Raw)));
    }

    [Fact]
    public void A_name_with_half_a_character_loses_nothing()
    {
        var read = Assert.Single(Events("""{"\ud800 in a long name":1,"message":"a"}"""));
        Assert.Equal("a", Encoding.UTF8.GetString(read.View.Raw));
        Assert.Single(Labels(read));
    }

    [Fact]
    public void Labels_that_do_not_fit_leave_the_object_whole()
    {
        var sent = $$"""{"host":"web1","message":"short","big":"{{new string('x', 13_000)}}"}""";
        var read = Assert.Single(Events(sent));
        Assert.Equal(sent, Encoding.UTF8.GetString(read.View.Raw));
        Assert.Empty(Labels(read));
    }

    [Theory]
    [InlineData("lines", """{"message":"%","ident":"sshd","big":"#"}""")]
    [InlineData("lines", """{"big":"#","#":1,"ident":"sshd","message":"%\n"}""")]
    [InlineData("lines", """{"big":"#","log":"Nov 20 12:00:01 web1 sshd[42]: %"}""")]
    [InlineData("gelf", """{"_big":"#","short_message":"%","_app":"sshd"}""")]
    [InlineData("hec", """{"fields":{"big":"#"},"event":"%","sourcetype":"sshd"}""")]
    [InlineData("hec", """{"fields":{"big":"#"},"event":{"more":"#","message":"%"},"sourcetype":"sshd"}""")]
    [InlineData("otlp", """{"attributes":{"big":"#","service.name":"sshd"},"body":"%"}""")]
    public void A_long_field_does_not_hide_a_line_from_its_parser(string format, string sent)
    {
        sent = sent.Replace("%", Failed, StringComparison.Ordinal).Replace("#", new string('x', 30_000), StringComparison.Ordinal);
        var bytes = Encoding.UTF8.GetBytes(sent);
        var record = format switch
        {
            "gelf" => GelfMessage.Read(bytes),
            "hec" => HecEvents.Read(bytes).Single(),
            "otlp" => Massif.Get.Records.Otlp.OtlpRecord.Read(bytes),
            _ => JsonRecord.Read(bytes, new()),
        };
        var ofAgent = new ArrayBufferWriter<byte>();
        AgentMessage.Write(ofAgent, record.Message.Span, new(record.Facts!));
        Assert.True(AgentMessage.TryRead(ofAgent.WrittenSpan, out _, out var known));
        foreach (var facts in new[] { record.Facts, known.Facts })
        {
            var read = Translated.From(record.Message.Span, Translated.Context with { Known = facts });
            Assert.Equal(("203.0.113.7", "root"), (read[EventField.SourceAddress], read[EventField.UserName]));
            Assert.Equal(sent, EventText.Decode(read.View.Text(EventField.Message)));
        }
    }

    [Theory]
    [InlineData("u", 9_000)]
    [InlineData(@"\u0075", 9_000)]
    [InlineData("u", 40_000)] // The record is cut.
    public void Padding_in_a_line_and_in_its_fields_does_not_hide_it_from_its_parser(string padding, int count)
    {
        var record = Padded($"Failed password for {string.Concat(Enumerable.Repeat(padding, count))} from 203.0.113.7 port 4 ssh2");
        var read = Translated.From(record.Message.Span, Translated.Context with { Known = record.Facts });
        Assert.Equal("203.0.113.7", read[EventField.SourceAddress]);
    }

    [Fact]
    public void The_text_for_the_parsers_has_the_limit_of_a_message() =>
        Assert.Equal(64 * 1024, Padded(new string('u', 100_000)).Facts!.Text.Length);

    [Theory]
    [InlineData(8 * 1024, false)]
    [InlineData((8 * 1024) + 1, true)]
    public void An_agent_says_that_it_has_cut_the_text_for_the_parsers(int length, bool isCut)
    {
        var record = Padded(new string('u', length));
        var ofAgent = new ArrayBufferWriter<byte>();
        AgentMessage.Write(ofAgent, record.Message.Span, new(record.Facts!));
        Assert.True(AgentMessage.TryRead(ofAgent.WrittenSpan, out _, out var known));
        Assert.Equal((8 * 1024, isCut), (known.Facts.Text.Length, known.IsCut));
    }

    [Fact]
    public void A_shipper_that_has_read_the_header_passes_on_repeat_counts() =>
        Assert.Equal(5u, Assert.Single(Events($$"""{"ident":"sshd","message":"message repeated 5 times: [ {{Failed}}]"}""")).View.Count);

    [Theory]
    [InlineData("one\ntwo\r\n\n  \nthree", "one", "two", "three")]
    [InlineData("""{"a":1}{"b":2} {"c":3}""" + "\nx", """{"a":1}""", """{"b":2}""", """{"c":3}""", "x")]
    [InlineData("""{"a":1}""" + "\n{broken\n" + """{"b":"2}""" + "\n{}", """{"a":1}""", "{broken", """{"b":"2}""", "{}")]
    [InlineData("""[{"a":1}, {"b":2}]""", """{"a":1}""", """{"b":2}""")]
    [InlineData("""[{"a":1},{"b":2],{"c":3}]""", """{"a":1}""", """{"b":2],{"c":3}]""")]
    [InlineData("[error] no route\n[{", "[error] no route", "[{")]
    [InlineData("""[{"a":1},""", """{"a":1}""")]
    [InlineData("""[{"a":1},null,[1], {"b":2},7]""", """{"a":1}""", "null", "[1]", """{"b":2}""", "7")]
    [InlineData("{\n  \"message\": \"a\",\n  \"user\": {\n    \"name\": \"zoe\"\n  }\n}\n", "a")]
    [InlineData("\r\n{ \"message\": \"a\"\r\n}\r\n{\n\"b\":2}\n{\"c\":3}\nx", "a", "{\n\"b\":2}", "{\"c\":3}", "x")]
    [InlineData("{\n\"a\": 1\nx", "{", "\"a\": 1", "x")]
    [InlineData("[]")]
    [InlineData("")]
    [InlineData("""{"message":"half \ud800 of a character"}""", """half \ud800 of a character""")]
    [InlineData("""{"message":"a\\b \ud800\u0041 \udc00\ud800 \"c\" \ud800"}""", """a\b \ud800A \udc00\ud800 "c" \ud800""")]
    [InlineData("""{"message":"a\b\f\n\r\t\/\u00e9\u4E2D\ud83d\ude00\\u0041"}""", "a\b\f\n\r\t/é中😀\\u0041")]
    public void Nothing_is_lost(string sent, params string[] messages) =>
        Assert.Equal(messages, SentLines.Read(Encoding.UTF8.GetBytes(sent)).Select(one => Encoding.UTF8.GetString(one.Message.Span)));

    [Fact]
    public void After_many_errors_objects_are_texts_too()
    {
        var sent = string.Concat(Enumerable.Repeat("{\n", 1_000)) + """{"message":"a"}""";
        Assert.Equal("""{"message":"a"}""", Encoding.UTF8.GetString(SentLines.Read(Encoding.UTF8.GetBytes(sent)).Last().Message.Span));
    }

    [Fact]
    public void Any_bytes_give_messages()
    {
        var (random, draft) = (new Random(7), new EventDraft());
        string[] parts =
        [
            "{", "}", "[", "]", "\"", ":", ",", "\\", "\\u", "d800", "\n", " ", "message", "log", "host", "\xff", "1", "null",
        ];
        for (var i = 0; i < 5_000; i++)
        {
            var text = string.Concat(Enumerable.Range(0, random.Next(24)).Select(_ => parts[random.Next(parts.Length)]));
            foreach (var one in SentLines.Read(Encoding.Latin1.GetBytes(text)))
                EventTranslator.Standard.Translate(one.Message.Span, Translated.Context with { Known = one.Facts }, draft);
        }
    }

    internal static string[] Labels(Translated read)
    {
        var labels = new List<string>();
        var reader = read.View.Attributes;
        while (reader.MoveNext()) if (!reader.IsNumber) labels.Add($"{EventText.Decode(reader.Name)}={EventText.Decode(reader.Value)}");
        return [.. labels];
    }

    internal static Translated Translate(SentRecord record) =>
        Translated.From(record.Message.Span, Translated.Context with { Known = record.Facts });

    private static SentRecord Padded(string line) => JsonRecord
        .Read(Encoding.UTF8.GetBytes($$"""{"ident":"sshd","big":"{{new string('x', 30_000)}}","message":"{{line}}"}"""), new())
        .CutTo(64 * 1024);

    private static Translated[] Events(string sent) => [.. SentLines.Read(Encoding.UTF8.GetBytes(sent)).Select(Translate)];
}
