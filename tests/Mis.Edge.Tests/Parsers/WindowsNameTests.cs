using System.Text;
using Massif.Get.Records;
using Massif.Mis.Edge.Processing.LogFiles;
using Massif.Query;

namespace Massif.Mis.Edge.Tests.Parsers;

/// <summary>Searches find the names in events of Windows as its administrators type them, in each form of these events.</summary>
public sealed class WindowsNameTests
{
    private const string Program = @"C:\Windows\System32\WindowsPowerShell\v1.0\PowerShell.exe";
    private const string Sysmon = "Microsoft-Windows-Sysmon/Operational";

    [Theory]
    [InlineData("process.name: powershell.exe", true)]
    [InlineData("process.name: (cmd.exe or POWERSHELL.EXE)", true)]
    [InlineData("process.name: power*.exe", true)]
    [InlineData("process_name=powershell.exe", true)]
    [InlineData("process.name != powershell.exe", false)]
    [InlineData("process.name: shell.exe", false)]
    [InlineData("process.name: *System32*", false)]
    [InlineData("process.name: explorer.exe", false)]
    [InlineData("host.name: DC01", true)]
    [InlineData("host.name: dc01.CORP.example", true)]
    [InlineData("host.name: DC0", false)]
    [InlineData("user.name: administrator", true)]
    [InlineData("user.name: admin", false)]
    [InlineData("process.parent.name: Explorer.exe", true)]
    [InlineData("process.parent.name: expl*", true)]
    [InlineData("process.parent.name: powershell.exe", false)]
    [InlineData(@"message:""C:\Windows\System32""", true)]
    [InlineData(@"message:*system32\\WindowsPower*", true)]
    [InlineData(@"message:""C:\System32""", false)]
    public void A_started_process_is_found(string search, bool isFound)
    {
        const string Parent = @"C:\Windows\explorer.exe";
        (string, string)[] security = [("SubjectUserName", "Administrator"), ("NewProcessName", Program), ("ParentProcessName", Parent)];
        (string, string)[] sysmon = [("Image", Program), ("User", @"CORP\Administrator"), ("ParentImage", Parent)];
        ParsedLine[] forms =
        [
            Xml("Security", 4688, security), Winlogbeat("Security", 4688, security), Xml(Sysmon, 1, sysmon), Winlogbeat(Sysmon, 1, sysmon),
        ];
        Assert.Equal(forms.Select(_ => isFound), forms.Select(form => Finds(search, form)));
    }

    [Theory]
    [InlineData("EventCode=4625 Status=0xC000006D", true)]
    [InlineData("winlog.event_data.Status:0XC000006D", true)]
    [InlineData("Status=0xC000006A", false)]
    [InlineData("winlog.channel:Security", true)]
    [InlineData("winlog.channel:System", false)]
    [InlineData("winlog.provider_name:P event.provider:P", true)]
    [InlineData("winlog.keywords:\"Audit Failure\" winlog.record_id:1084", true)]
    public void A_failed_logon_of_Winlogbeat_is_found(string search, bool isFound) => Assert.Equal(isFound, Finds(search, Winlogbeat(
        "Security", 4625, [("TargetUserName", "kim"), ("Status", "0xc000006d"), ("winlog.channel", "System"), ("event.provider", "Q")])));

    [Fact]
    public void A_record_of_an_evtx_file_is_found()
    {
        var chunk = new EvtxWriter().Event(("TargetUserName", 1, EvtxWriter.Utf16("Administrator"))).Chunk();
        using var reader = new LineReader(new MemoryStream(EvtxWriter.FileOf([chunk])), 100_000);
        Assert.True(reader.TryRead(out var line));
        Assert.True(Finds("host.name: DC-1 and user.name: administrator", new(Encoding.UTF8.GetString(line.Span))));
    }

    [Fact]
    public void Other_systems_keep_their_names()
    {
        var read = new ParsedLine(
            """<14>Dec  1 10:00:00 dc01.example shop: {"user.name":"Administrator","process.executable":"/bin/sh"}""");
        Assert.True(Finds("user.name: Administrator process.executable: /bin/sh", read));
        Assert.False(Finds("host.name: DC01 or user.name: administrator or process.name: sh", read));
    }

    private static bool Finds(string search, ParsedLine read)
    {
        Assert.True(EventFilter.TryParseSearch(search, out var filter, out var error), error);
        return filter.Holds(read.View);
    }

    private static ParsedLine Xml(string channel, int id, (string Name, string Value)[] data) => new(
        $"<Event xmlns='http://schemas.microsoft.com/win/2004/08/events/event'><System><Provider Name='P'/><EventID>{id}</EventID>"
        + $"<TimeCreated SystemTime='2026-12-01T10:00:00.0000000Z'/><Channel>{channel}</Channel><Computer>DC01.corp.example</Computer>"
        + $"</System><EventData>{string.Concat(data.Select(one => $"<Data Name='{one.Name}'>{one.Value}</Data>"))}</EventData></Event>");

    private static ParsedLine Winlogbeat(string channel, int id, (string Name, string Value)[] data)
    {
        var values = System.Text.Json.JsonSerializer.Serialize(data.ToDictionary(one => one.Name, one => one.Value));
        var record = SentLines.Read(Encoding.UTF8.GetBytes($$$"""
            {"@timestamp":"2026-12-01T10:00:00.000Z","message":"A new process has been created.","host":{"name":"DC01"},
            "winlog":{"channel":"{{{channel}}}","computer_name":"DC01.corp.example","event_id":"{{{id}}}","event_data":{{{values}}},
            "keywords":["Audit Failure"],"provider_name":"P","record_id":1084}}
            """.ReplaceLineEndings(""))).Single();
        return new(Encoding.UTF8.GetString(record.Message.Span), known: record.Facts);
    }
}
