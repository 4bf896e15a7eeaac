using System.Text;
using Massif.Events;
using Massif.Get.Records;
using Massif.Mis.Edge.Processing.Parsers;

namespace Massif.Mis.Edge.Tests.Parsers;

/// <summary>Events of Windows in the forms of Fluent Bit and of NXLog with GELF.</summary>
public sealed class WindowsRecordTests
{
    private const int BytesMax = 65_536;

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

    [Theory]
    [InlineData("fluent", " ", 22_000, true)]
    [InlineData("fluent", @"\\", 17_000, true)]
    [InlineData("fluent", "中", 32_000, false)]
    [InlineData("nxlog", @"\\", 17_000, true)]
    [InlineData("winlogbeat", @"\\", 17_000, true)]
    [InlineData("winlogbeat", "中", 32_000, false)]
    [InlineData("gelf", @"\\", 17_000, true)]
    [InlineData("gelf_tcp", @"\\", 32_000, false)]
    [InlineData("syslog", @"\\", 17_000, false)]
    [InlineData("xml", "&amp;", 17_000, false)]
    public void A_padded_command_line_leaves_host_action_and_program(string form, string padding, int count, bool hasCommandLine)
    {
        var command = "p.exe " + string.Concat(Enumerable.Repeat(padding, count));
        var data = $"\"NewProcessName\":\"p.exe\",\"CommandLine\":\"{command}\"";
        var nxlog = $$"""{"Hostname":"dc-1","EventID":4688,"Channel":"Security","Message":"New: {{command}}",{{data}}}""";
        var gelf = Encoding.UTF8.GetBytes(Gelf(4688, data).Replace("What happened.", "New: " + command, StringComparison.Ordinal));
        var read = Translate(form switch
        {
            "fluent" => Line(FluentBit(4688, data).Replace("What happened.", "New: " + command, StringComparison.Ordinal)
                .Replace("[\"a\"", $"[\"{command}\"", StringComparison.Ordinal)),
            "nxlog" => Line(nxlog),
            "winlogbeat" => Line($$$"""
                {"message":"{{{command}}}","winlog":{"event_data":{"CommandLine":"{{{command}}}","NewProcessName":"p.exe"},
                "channel":"Security","computer_name":"dc-1","event_id":"4688"}}
                """),
            "gelf" => GelfMessage.Read(gelf),
            "gelf_tcp" => GelfMessage.Read(gelf.AsMemory(0, BytesMax + (32 * 1024))),
            "syslog" => Line("<13>Dec  1 10:00:00 relay nxlog: " + nxlog),
            _ => Line("<Event xmlns='x'><System><EventID>4688</EventID><TimeCreated SystemTime='2026-12-01T10:00:00Z'/>"
                + "<Channel>Security</Channel><Computer>dc-1</Computer></System><EventData><Data Name='NewProcessName'>p.exe</Data>"
                + $"<Data Name='CommandLine'>{command}</Data></EventData></Event>"),
        });
        Assert.Equal(("dc-1", "process_started"), (Text(read, EventField.Host), read.Action?.Text));
        Assert.Equal(("p.exe", hasCommandLine), (Text(read, EventField.ProcessExecutable), read.Has(EventField.ProcessCommandLine)));
        Assert.True(read.Flags.HasFlag(EventFlags.Truncated));
    }

    [Theory]
    [InlineData(" ", 1_000, "", true)]
    [InlineData("}", 1_000, "", true)]
    [InlineData(@"\\", 1_000, @"\", true)] // In the middle of an escape.
    [InlineData(" ", 1_000, "\"}}", true)]
    [InlineData(" ", 1_000, "\"}}}", false)]
    [InlineData(" ", 1_000, "\"}}} and more", false)]
    [InlineData(" ", 1_000, "\" and no JSON", false)]
    [InlineData(" ", 10, "", false)]
    public void A_line_that_a_relay_has_cut_before_its_channel_is_truncated(string padding, int count, string end, bool isCut)
    {
        var line = """<13>Dec  1 10:00:00 pc-7 winlogbeat: {"winlog":{"event_data":{"CommandLine":"p.exe """
            + string.Concat(Enumerable.Repeat(padding, count)) + end;
        var read = Translate(Line(line));
        Assert.Equal((Datasets.Generic, isCut), (read.Dataset, read.Flags.HasFlag(EventFlags.Truncated)));
    }

    [Theory]
    [InlineData(""" "x\"Channel":"Security" """)]
    [InlineData(""" "a":{"Channel":"Security"} """)]
    [InlineData(""" "a":{"Channel":"System"} """)]
    [InlineData(""" "a":{"Channel":"Microsoft-Windows-Sysmon/Operational"} """)]
    [InlineData(""" "a":{"Channel":"Microsoft-Windows-PowerShell/Operational"} """)]
    [InlineData(""" "a":{"channel":"Security"} """)]
    [InlineData(""" "a":{"channel":"System"} """)]
    [InlineData(""" "a":{"channel":"Microsoft-Windows-Sysmon/Operational"} """)]
    [InlineData(""" "a":{"channel":"Microsoft-Windows-PowerShell/Operational"} """)]
    [InlineData(""" "task":"User Account Management" """)]
    [InlineData(""" "task":"Security Group Management" """)]
    [InlineData(""" "Channel":"Security" """)]
    [InlineData(""" "winlog":{"channel":"Security","event_id":"1102"} """)]
    [InlineData(""" "flow_id":"1","event_type":"alert","src_ip":"10.1.1.3" """)]
    [InlineData(""" "conn_state":"S0","named_pipe":"a","trans_id":1,"request_body_len":1,"request_type":"AS","cert_count":1 """)]
    [InlineData(""" "actions":["Notice::a"],"action":"SMB::a","auth_attempts":1,"ssl_history":"a","certificate.serial":"1" """)]
    public void The_data_of_an_event_cannot_choose_its_channel(string data)
    {
        string[] lines =
        [
            FluentBit(1102, data).Replace("\"Channel\":\"Security\",", "\"Channel\":\"Application\",", StringComparison.Ordinal),
            $$$"""{"winlog":{"channel":"Application","computer_name":"dc-1","event_id":"1102",{{{data}}}}}""",
        ];
        Assert.All(lines, line => Assert.Equal("windows.eventlog", Translate(Line(line)).Dataset.Text));
    }

    [Theory]
    [InlineData(""" "Channel":"Security" """)]
    [InlineData(""" "a":{"Channel":"Security"} """)]
    public void The_first_channel_of_NXLog_decides_also_for_changes_of_accounts(string data)
    {
        var line = $$"""
            {"EventTime":"2026-12-01 10:00:00","Hostname":"dc-1","Task":0,"EventID":4720,"Channel":"Application",{{NewUser}},{{data}}}
            """;
        Assert.Equal("windows.eventlog", Translate(Line(line)).Dataset.Text);
    }

    [Fact]
    public void Another_program_with_an_event_and_a_channel_keeps_its_parser()
    {
        var record = GelfMessage.Read("""
            {"version":"1.1","host":"h","short_message":"Failed password for root from 203.0.113.7 port 5 ssh2","_appname":"sshd",
            "_env":"prod","_EventID":7,"_Channel":"web"}
            """u8.ToArray());
        Assert.Equal(Datasets.Sshd, Translate(record).Dataset);
        Assert.Contains(record.Facts!.Labels, label => label.Name.Span.SequenceEqual("env"u8));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Half_a_character_in_a_name_hides_no_other_field(bool isGelf)
    {
        const string Data = Failure + @",""\ud800 and more"":""x""";
        var read = Translate(isGelf ? GelfMessage.Read(Encoding.UTF8.GetBytes(Gelf(4625, Data))) : Line(FluentBit(4625, Data)));
        Assert.Equal(("dc-1", 1_795_176_001_000_000_000), (Text(read, EventField.Host), read.Time));
        Assert.Equal(("alice", true), (Text(read, EventField.UserName), read.Has(EventField.SourceAddress)));
    }

    [Theory]
    [InlineData(@"\ud800")]
    [InlineData("é")] // One byte, as an agent writes it in Windows-1252.
    public void A_bad_character_leaves_no_other_escape_in_a_command_line(string bad)
    {
        var line = $$"""{"Hostname":"dc-1","EventID":4688,"Channel":"Security","CommandLine":"reg save hklm\\sam {{bad}}"}""";
        var read = Translate(new(Encoding.Latin1.GetBytes(line), null));
        Assert.StartsWith(@"reg save hklm\sam ", Text(read, EventField.ProcessCommandLine), StringComparison.Ordinal);
    }

    private static SentRecord Line(string text) => SentLines.Read(Encoding.UTF8.GetBytes(text)).Single();

    // The parsers set the flag of a cut themselves, so it is not given here.
    private static EventDraft Translate(SentRecord record)
    {
        var (message, facts) = record.CutTo(BytesMax);
        var draft = new EventDraft();
        ParserSet.Standard.Translator.Translate(message.Span[..Math.Min(message.Length, BytesMax)], new() { Known = facts }, draft);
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
        "_SourceName":"Microsoft-Windows-Security-Auditing","_RecordNumber":7,
        "short_message":"What","full_message":"What happened.","_{{data[1..].Replace(",\"", ",\"_", StringComparison.Ordinal)}}}
        """;
}
