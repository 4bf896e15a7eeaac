using System.Text;
using Massif.Events;
using Massif.Get.Records;
using Massif.Mis.Edge.Parsers;

namespace Massif.Mis.Edge.Tests.Parsers;

/// <summary>Events of Windows in the forms of Fluent Bit and of NXLog with GELF.</summary>
public sealed class WindowsRecordTests
{
    private const string Failure = """
        "SubjectUserName":"-","TargetUserName":"alice","Status":"0xc000006d","IpAddress":"203.0.113.9"
        """;

    private const string NewUser = """
        "TargetUserName":"mallory","TargetSid":"S-1-5-21-1","SubjectUserName":"alice","SubjectDomainName":"EXAMPLE","SubjectLogonId":"0x1"
        """;

    [Theory]
    [InlineData("lines", 4625, Failure)]
    [InlineData("hec", 4625, Failure)]
    [InlineData("raw", 4625, Failure)]
    [InlineData("gelf", 4625, Failure)]
    [InlineData("lines", 4720, NewUser)]
    [InlineData("gelf", 4720, NewUser)]
    public void The_parsers_of_Windows_read_it(string protocol, int id, string data)
    {
        var read = Translate(protocol switch
        {
            "lines" => SentLines.Read(Encoding.UTF8.GetBytes(FluentBit(id, data))).Single(),
            "hec" => HecEvents.Read(Encoding.UTF8.GetBytes($$"""{"time":1795176999.5,"event":{{FluentBit(id, data)}}}""")).Single(),
            "raw" => HecEvents.Read(Encoding.UTF8.GetBytes(FluentBit(id, data))).Single(),
            _ => GelfMessage.Read(Encoding.UTF8.GetBytes(Gelf(id, data))),
        });
        Assert.Equal(("dc-1", 1_795_176_001_000_000_000), (Text(read, EventField.Host), read.Time));
        Assert.Equal(("alice", id == 4625), (Text(read, EventField.UserName), read.Has(EventField.SourceAddress)));
        Assert.Contains("What happened.", Text(read, EventField.Message), StringComparison.Ordinal);
    }

    [Fact]
    public void The_data_of_an_event_cannot_replace_what_Windows_says_of_it()
    {
        var sent = FluentBit(4625, Failure + ""","Hostname":"liar","EventID":4624""");
        var read = Translate(SentLines.Read(Encoding.UTF8.GetBytes(sent)).Single());
        Assert.Equal("dc-1", Text(read, EventField.Host));
        Assert.Contains(
            "\"EventData.Hostname\":\"liar\",\"EventData.EventID\":4624", Text(read, EventField.Message), StringComparison.Ordinal);
    }

    private static EventDraft Translate(SentRecord record)
    {
        var draft = new EventDraft();
        ParserSet.Standard.Translator.Translate(record.Message.Span, new() { Known = record.Facts }, draft);
        return draft;
    }

    private static string Text(EventDraft draft, EventField field) => Encoding.UTF8.GetString(draft.Text(field));

    private static string FluentBit(int id, string data) => $$"""
        {"date":1795176999.5,"ProviderName":"Microsoft-Windows-Security-Auditing","EventID":{{id}},"Level":0,
        "TimeCreated":"2026-11-20 13:00:01 +0100","Channel":"Security","Computer":"dc-1","Message":"What happened.",
        "EventData":{{{data}}},"StringInserts":["a",1]}
        """.ReplaceLineEndings("");

    private static string Gelf(int id, string data) => $$"""
        {"version":"1.1","timestamp":1795176001,"host":"dc-1","level":3,"_EventID":{{id}},"_Channel":"Security",
        "short_message":"What","full_message":"What happened.","_{{data[1..].Replace(",\"", ",\"_", StringComparison.Ordinal)}}}
        """;
}
