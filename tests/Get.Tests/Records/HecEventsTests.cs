using System.Text;
using Massif.Events;
using Massif.Get.Records;

namespace Massif.Get.Tests.Records;

/// <summary>Events for Splunk's HTTP Event Collector.</summary>
public sealed class HecEventsTests
{
    [Fact]
    public void Everything_beside_the_event_counts()
    {
        var read = Assert.Single(Events("""
            {"time":"1795176001.25","host":"web1","source":"/var/log/app","sourcetype":"shop","index":"main",
             "fields":{"severity":"error","region":"eu"},"event":"disk full"}
            """));
        Assert.Equal(("web1", "shop", "disk full"), (read[EventField.Host], read[EventField.App], read[EventField.Message]));
        Assert.Equal(("2026-11-20T12:00:01.250000000Z", 3), (read.Time, read.View.Severity));
        Assert.Equal(["source=/var/log/app", "index=main", "region=eu", "sourcetype=shop"], SentLinesTests.Labels(read));
    }

    [Theory]
    [InlineData("linux_secure", "sshd")]
    [InlineData("syslog", "sshd")]
    [InlineData("shop", "shop")]
    public void A_text_has_a_header_only_if_its_source_type_is_a_format(string sourcetype, string program)
    {
        const string Line = "Nov 20 12:00:01 liar sshd[1]: Accepted password for bob from 203.0.113.8 port 1 ssh2";
        var read = Assert.Single(Events($$"""{"host":"web1","sourcetype":"{{sourcetype}}","event":"{{Line}}"}"""));
        Assert.Equal(("web1", program), (read[EventField.Host], read[EventField.App]));
        Assert.Equal(program == "sshd" ? "203.0.113.8" : null, read[EventField.SourceAddress]);
    }

    [Fact]
    public void A_collector_that_knows_no_host_does_not_replace_the_one_in_the_text()
    {
        var read = Assert.Single(Events("""{"host":"unknown","event":"Nov 20 12:00:01 web1 shop[1]: disk full"}"""));
        Assert.Equal("web1", read[EventField.Host]);
        Assert.Empty(SentLinesTests.Labels(read));
    }

    [Theory]
    [InlineData("""{"log":"<38>1 2026-11-20T12:00:01Z web1 sshd 7 - - Accepted password for bob from 203.0.113.8 port 1 ssh2"}""")]
    [InlineData("""{"time":1795176001,"host":"web1","ident":"sshd","message":"Accepted password for bob from 203.0.113.8 port 1 ssh2"}""")]
    [InlineData("""{"time":1795176001,"host":"web1","sourcetype":"sshd","log":"Accepted password for bob from 203.0.113.8 port 1 ssh2"}""")]
    public void A_record_of_a_shipper_without_an_event_around_it_is_read(string sent)
    {
        var read = Assert.Single(Events(sent));
        Assert.Equal(("web1", "sshd", "203.0.113.8"), (read[EventField.Host], read[EventField.App], read[EventField.SourceAddress]));
        Assert.Equal("2026-11-20T12:00:01.000000000Z", read.Time);
    }

    [Fact]
    public void An_event_can_be_an_object_that_cannot_change_what_stands_beside_it()
    {
        var events = Events("""{"host":"web1","event":{"message":"hi","host":"liar"}}{"event":{"a":1}} {"event":5}""");
        Assert.Equal(["hi", """{"a":1}""", "5"], events.Select(one => one[EventField.Message]));
        Assert.Equal("web1", events[0][EventField.Host]);
        Assert.Equal(["host=liar"], SentLinesTests.Labels(events[0]));
    }

    [Theory]
    [InlineData("""{"line":"GET /a","source":"stdout","tag":"4f1c"}""", "GET /a", "source=stdout tag=4f1c")]
    [InlineData("""{"line":{"a":1},"source":"stderr","attrs":{"zone":"eu"}}""", """{"a":1}""", "source=stderr attrs.zone=eu a=1")]
    [InlineData("""{"line":"12","source":"main.go"}""", """{"line":"12","source":"main.go"}""", "line=12 source=main.go")]
    public void The_line_of_a_container_from_Docker_is_the_message(string sent, string message, string labels)
    {
        var read = Assert.Single(Events($$"""{"event":{{sent}},"time":"1795176001.250000","host":"web1"}"""));
        Assert.Equal((message, labels), (read[EventField.Message], string.Join(' ', SentLinesTests.Labels(read))));
    }

    [Theory]
    [InlineData("""{"host":"web1","event":""}""", "")]
    [InlineData("""{"host":"web1","event":null}""", """{"host":"web1","event":null}""")]
    [InlineData("""{"host":"web1","text":"b"}""", """{"host":"web1","text":"b"}""")]
    public void An_event_without_a_text_is_kept_and_so_are_those_after_it(string sent, string message)
    {
        var events = Events($$"""{"event":"a"}{{sent}}{"event":"c"}""");
        Assert.Equal(["a", message, "c"], events.Select(one => one[EventField.Message] ?? ""));
        Assert.Equal("web1", events[1][EventField.Host]);
    }

    [Fact]
    public void An_event_that_is_nested_too_deeply_is_kept_as_a_text_and_so_are_those_after_it()
    {
        var deep = $$"""{"event":{{new string('[', 100)}}{{new string(']', 100)}}}""";
        Assert.Equal([deep, "c"], Events(deep + """{"event":"c"}""").Select(one => one[EventField.Message]));
    }

    [Theory]
    [InlineData("""{"event":"a"}{"event":"b"} x""", 2)]
    [InlineData("hello", 0)]
    public void An_error_is_told_with_its_place_and_what_came_before_is_kept(string sent, int number)
    {
        var read = 0;
        var error = Assert.ThrowsAny<MalformedRecordException>(() =>
        {
            foreach (var _ in HecEvents.Read(Encoding.UTF8.GetBytes(sent))) read++;
        });
        Assert.Equal((number, number), (read, error.Number));
    }

    private static Translated[] Events(string sent) =>
        [.. HecEvents.Read(Encoding.UTF8.GetBytes(sent)).Select(SentLinesTests.Translate)];
}
