using System.Text;
using Massif.Mis.Edge.Processing.LogFiles;
using Massif.Mis.Edge.Settings;
using Massif.Mis.Edge.Tests.Parsers;

namespace Massif.Mis.Edge.Tests.Inputs.Files;

/// <summary>Zeek's tab-separated logs and VPC flow logs. In the rows of this class, a bar stands for a tab.</summary>
public sealed class TableLogTests : IDisposable
{
    private const string Connection = "1796119200.250000|C1|10.1.1.7|40001|10.1.1.9|445|";
    private const string JsonConnection =
        """{"ts":1796119200.250000,"uid":"C1","id.orig_h":"10.1.1.7","id.orig_p":40001,"id.resp_h":"10.1.1.9","id.resp_p":445,""";

    private const string Header = "#separator \\x09\n#path|ssl\n#fields|ts|uid|resumed|established|server_name\n"
        + "#types|time|string|bool|bool|string\n";

    private readonly string _directory = Directory.CreateTempSubdirectory("massif-table-").FullName;
    private readonly MessageSink _sink = new();
    private readonly ForwardTime _time = new();

    private string Log => Path.Combine(_directory, "0.log");

    [Theory]
    [InlineData("conn", "tcp|ssl,http|0.5|75|178|SF|T|T|0|Dd|1|103|1|206|-|6",
        """ "proto":"tcp","service":"ssl,http","duration":0.5,"orig_bytes":75,"resp_bytes":178,"conn_state":"SF"}""")]
    [InlineData("dns", "udp|15|0.1|a.example|1|C_INTERNET|1|A|0|NOERROR|F|F|T|T|0|192.0.2.1,192.0.2.2|9.0,9.0|F",
        """ "proto":"udp","trans_id":15,"query":"a.example","qtype_name":"A","rcode_name":"NOERROR","Z":0,"rejected":false,"""
        + """ "answers":["192.0.2.1","192.0.2.2"]}""")]
    [InlineData("http", "1|GET|a.example|/a\",\"uid\":\"\\x09|-|1.1|curl|-|0|39|200|OK|-|-|(empty)|-|-|-|-|-|-|F1|-|text/plain",
        """ "method":"GET","host":"a.example","uri":"/a\",\"uid\":\"\t","user_agent":"curl","request_body_len":0,"status_code":200,"""
        + """ "resp_mime_types":["text/plain"]}""")]
    [InlineData("ssh", "2|F|3|-|SSH-2.0-a|SSH-2.0-b|aes|mac|none|kex|rsa|aa:bb",
        """ "auth_success":false,"auth_attempts":3,"client":"SSH-2.0-a","server":"SSH-2.0-b"}""")]
    [InlineData("smb_files", @"-|SMB::FILE_OPEN|\\\\fs\\C$|a\\x41.exe|9|-|-|-|-|-",
        """ "action":"SMB::FILE_OPEN","path":"\\\\fs\\C$","name":"a\\x41.exe","size":9}""")]
    [InlineData("kerberos", "TGS|ann/CORP|cifs/fs|T|-|-|2136422885.0|rc4-hmac|T|T|-|-|-|-",
        """ "request_type":"TGS","client":"ann/CORP","service":"cifs/fs","success":true,"cipher":"rc4-hmac"}""")]
    [InlineData("ssl", "TLSv13|AES|x25519|a.example|F|-|-|T|Cs|-|-|-",
        """ "version":"TLSv13","server_name":"a.example","resumed":false,"established":true}""")]
    [InlineData("rdp", "ann|encrypted|HYBRID|-|-|-|-|-|-|-|-|-|0|-|-|-",
        """ "cookie":"ann","result":"encrypted","security_protocol":"HYBRID","cert_count":0}""")]
    [InlineData("notice", "-|-|-|tcp|Site::Odd|It is odd|-|10.1.1.7|10.1.1.9|445|-|-|Notice::ACTION_LOG|(empty)|3600.0|-|-|-|-|-",
        """ "proto":"tcp","note":"Site::Odd","msg":"It is odd","actions":["Notice::ACTION_LOG"]}""")]
    [InlineData("dce_rpc", "0.000200|135|svcctl|CreateServiceW",
        """ "named_pipe":"135","endpoint":"svcctl","operation":"CreateServiceW"}""")]
    public void A_row_without_its_header_means_the_same_as_its_JSON(string log, string values, string json)
    {
        var expected = new ParsedLine(JsonConnection + json);
        Assert.Equal($"zeek.{log}", expected["event.dataset"]);
        var row = Tabs(Connection + values);
        const string Syslog = "<134>Dec  1 11:00:00 ids-1 zeek: ";
        foreach (var line in new[] { row, Syslog + row, Syslog + row.Replace("\t", "#011", StringComparison.Ordinal) })
            Assert.Null(expected.DifferenceTo(new ParsedLine(line), "@timestamp"));
    }

    [Fact]
    public void A_row_of_an_unknown_log_stays_generic() =>
        Assert.Equal("generic", new ParsedLine(Tabs(Connection + "bad_TCP_checksum|-|F|zeek|TCP"))["event.dataset"]);

    [Fact]
    public void Each_header_of_concatenated_logs_names_the_columns_after_it()
    {
        var events = Read($"{Header}{Row("a")}#close|2026-12-01\n#separator \\x09\n#fields|ts|conn_state|uid\n1796119200.1|REJ|C2\n");
        Assert.Equal(["zeek.ssl", "zeek.conn"], events.Select(one => one["event.dataset"]));
        Assert.Equal(["success", "failure"], events.Select(one => one["event.outcome"]));
        Assert.Equal("a", events[0]["destination.domain"]);
    }

    [Theory]
    [InlineData("#fields|ts|uid|id.orig_h|id.orig_p|id.resp_h|id.resp_p|rtt|named_pipe|endpoint|operation",
        Connection + "0.000200|135|svcctl|CreateServiceW")]
    [InlineData("version account-id interface-id srcaddr dstaddr srcport dstport protocol packets bytes start end action log-status",
        "2 123456789012 eni-1 203.0.113.9 10.1.1.9 40001 22 6 1 60 1796119200 1796119260 REJECT OK")]
    public void A_row_with_the_default_columns_is_stored_as_it_was_written(string header, string row)
    {
        var parsed = Assert.Single(Read($"{header}\n{row}\n"));
        Assert.Equal((Tabs(row), "10.1.1.9"), (parsed["event.original"], parsed["destination.ip"]));
    }

    [Fact]
    public void A_flow_log_has_the_columns_of_its_header()
    {
        var flow = Assert.Single(Read("action dstport dstaddr srcaddr vpc-id\nREJECT 22 10.1.1.9 203.0.113.9 -\n"));
        Assert.Equal(("denied", "203.0.113.9", "22"), (flow["event.action"], flow["source.ip"], flow["destination.port"]));
    }

    [Fact]
    public void Each_header_of_IIS_names_the_fields_after_it()
    {
        const string Usual = "2026-12-01 10:00:00 192.0.2.80 GET /a - 443 - 203.0.113.9 curl/8 - 200 0 0 15";
        const string Last = "sc-status sc-substatus sc-win32-status time-taken";
        var events = Read($"""
            #Software: Microsoft Internet Information Services 10.0
            #Fields: date time c-ip cs-username cs-uri-stem sc-bytes sc-status sc-win32-status
            2026-12-01 10:00:00 203.0.113.9 CORP\x41vier /owa 200 401 1326
            #Fields: date time s-ip cs-method cs-uri-stem cs-uri-query s-port cs-username c-ip cs(User-Agent) cs(Referer) {Last}
            {Usual}
            """);
        string[] fields = ["event.action", "event.outcome", "user.name", "source.ip", "http.response.status_code", "network.bytes"];
        Assert.Equal(["login", "failure", @"CORP\x41vier", "203.0.113.9", "401", "200"], fields.Select(field => events[2][field]));
        Assert.Equal((Usual, "200"), (events[4]["event.original"], events[4]["http.response.status_code"]));
    }

    [Theory]
    [InlineData("first\nsrcaddr dstaddr\ntwo words\n", "first", "srcaddr dstaddr", "two words")]
    [InlineData("#fields|ts|a\nMSWinEventLog|1\n", "MSWinEventLog|1")]
    [InlineData("#path|a\n#close|b\n", "#path|a", "#close|b")]
    [InlineData(Header + "1796119200.250000|C1\n", "1796119200.250000|C1")]
    public void Other_lines_are_left_alone(string text, params string[] lines) =>
        Assert.Equal(lines.Select(Tabs), Read(text).Select(one => one["event.original"]));

    [Fact]
    public async Task The_columns_survive_a_restart_but_not_a_rotation()
    {
        await File.WriteAllTextAsync(Log, Tabs(Header + Row("a")));
        await using (Start()) await _sink.WaitAsync(1);
        await File.AppendAllTextAsync(Log, Tabs(Row("b")));
        await using (Start()) await _sink.WaitAsync(2);
        await File.WriteAllTextAsync(Log, Tabs(Row("c")));
        await using (Start()) await _sink.WaitAsync(3);
        Assert.Equal(["a", "b", ""], _sink.Texts.Select(text => new ParsedLine(text)["destination.domain"]));
    }

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    private static string Row(string server) => $"1796119200.250000|C1|F|T|{server}\n";

    private static string Tabs(string text) => text.Replace('|', '\t');

    private static List<ParsedLine> Read(string text)
    {
        using var stream = new MemoryStream(Encoding.UTF8.GetBytes(Tabs(text)));
        using var reader = new LineReader(stream, 1_000);
        var events = new List<ParsedLine>();
        while (reader.TryRead(out var line)) events.Add(new(Encoding.UTF8.GetString(line.Span)));
        return events;
    }

    private RunningInput Start() => new(new FilesOptions("logs") { Paths = [new(Log)] }, _sink, Path.Combine(_directory, "state"), _time);
}
