using System.Text;
using Massif.Events;
using Massif.Get.Records;

namespace Massif.Mis.Edge.Tests.Parsers;

/// <summary>The EventData and UserData values of Windows events become labels.</summary>
public sealed class EventDataTests
{
    private const string Xml = "<Event><System><EventID>9</EventID><Channel>System</Channel><Computer>pc</Computer></System>";
    private const string Nxlog = """{"Hostname":"pc","EventType":"INFO","EventID":9,"Channel":"System",""";
    private const string FluentBit = """{"EventID":9,"TimeCreated":"2026-12-01 11:00:00 +0100","Channel":"System","Computer":"pc",""";
    private const string Winlogbeat = """{"a":"b","winlog":{"channel":"System","computer_name":"pc","event_id":"9",""";

    [Theory]
    [InlineData(Xml + "<UserData><Cleared xmlns='x'> <A>1 &lt; 2</A><B><n:C>c</n:C></B></Cleared></UserData></Event>", "A=1 < 2|C=c")]
    [InlineData(Xml + "<EventData Name='x'><Data>a</Data><Data/><Data>c</Data></EventData></Event>", "param1=a|param3=c")]
    [InlineData(Xml + "<EventData/><RenderingInfo><Task>a</Task></RenderingInfo></Event>", "")]
    [InlineData(Xml + "<EventData><Data Name='A b'>a</Data><Data Name='C'>-</Data><Data Name='D'>cu", "Ab=a")]
    [InlineData(Nxlog + """ "Message":"m","A":1.5,"B":null,"UserData":"<X><C>c</C></X>","D":"cu""", "A=1.5|C=c")]
    [InlineData(Nxlog + """ "source":"forged","sender":"forged","SourceName":"s"}""", "source=s|source__2=forged|sender__2=forged")]
    [InlineData(FluentBit + """ "StringInserts":["a"],"EventData":{"Computer":"a","Category":"b"}}""", "Computer=a|Category=b")]
    [InlineData(FluentBit + """ "StringInserts":["a",2]}""", "param1=a|param2=2")]
    [InlineData(
        Winlogbeat + """ "user_data":{"A":"a"},"event_data":{"EventID":["x","y"]},"api":"a","task":"t"}}""",
        """winlog.channel=System|winlog.task=t|A=a|EventID=["x","y"]""")]
    public void Only_the_data_and_what_describes_the_event_become_labels(string line, string labels)
    {
        Assert.Equal(labels, LabelsOf(line));
        Assert.Equal(labels, LabelsOf(Encoding.UTF8.GetString(SentLines.Read(Encoding.UTF8.GetBytes(line)).Single().Message.Span)));
    }

    [Theory]
    [InlineData("ImagePath", false)]
    [InlineData("Other", true)]
    public void A_long_value_crowds_out_no_other_and_is_flagged_only_if_no_field_has_it(string name, bool isFlagged)
    {
        var read = new ParsedLine($$"""{{Nxlog}}"{{name}}":"{{new string('a', 20_000)}}","Last":"{{new string('b', 5_000)}}"}""");
        Assert.Equal((5_000, isFlagged), (read["labels.Last"].Length, read.View.Flags.HasFlag(EventFlags.FieldOverLimit)));
    }

    private static string LabelsOf(string line)
    {
        var (read, labels) = (new ParsedLine(line), new List<string>());
        Assert.Equal("windows.system", read["event.dataset"]);
        for (var one = read.View.Attributes; one.MoveNext();) labels.Add($"{EventText.Decode(one.Name)}={EventText.Decode(one.Value)}");
        return string.Join('|', labels);
    }
}
