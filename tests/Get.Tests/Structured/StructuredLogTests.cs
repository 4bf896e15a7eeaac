using System.Text;
using System.Text.Json;
using Massif.Events;
using Massif.Get.Definitions;
using Massif.Get.Parsers;
using Massif.Get.Recognition;
using Massif.Get.Records;
using Massif.Get.Records.Otlp;
using Massif.Get.Tests.Records;

namespace Massif.Get.Tests.Structured;

/// <summary>Logs that need no parser. In the lines, an apostrophe stands for a quotation mark, and a percent sign for the time.</summary>
public sealed class StructuredLogTests
{
    private const string Time = "@timestamp=2026-11-20T12:00:01.250000000Z";

    [Theory]
    [InlineData("{'ts':1.79517600125e+09,'level':'error','msg':'no'}")]
    [InlineData("{'L':'ERROR','T':'%','M':'no'}")]
    [InlineData("{'ts':1795176001250.0,'caller':'a.go:1','msg':'no','err':'x'}")]
    [InlineData("{'text':'x','record':{'level':{'name':'ERROR','no':40},'message':'no','time':{'timestamp':1795176001.25}}}")]
    [InlineData("{'instant':{'epochSecond':1795176001,'nanoOfSecond':250000000},'level':'ERROR','message':'no'}")]
    [InlineData("{'timestamp':{'seconds':1795176001,'nanos':250000000},'severity':'ERROR','message':'no'}")]
    [InlineData("{'timestamp':'%','level':'ERROR','fields':{'message':'no'}}")]
    [InlineData("{'Timestamp':'%','EventId':1,'LogLevel':'Error','Message':'no','State':{'Message':'x'}}")]
    [InlineData("{'timestamp':'%','severity_number':17,'body':'no'}")]
    [InlineData("{'time':'2026-11-20 13:00:01.250 +0100','level':'error','message':'no'}")]
    [InlineData("{'date':'2027-01-01T00:00:00Z','priority':1,'@timestamp':'%','level':50,'message':'no'}")]
    [InlineData("{'date':'2027-01-01T00:00:00Z','priority':1,'@timestamp':'%','level':50,'msg':'no'}")]
    [InlineData("time='%' level=error msg=no")]
    [InlineData("2026/11/20 12:00:01.250 level=error msg=no")]
    [InlineData("{'time':'Fri Nov 20 12:00:01.250 UTC 2026','level':'error','msg':'no'}")]
    [InlineData("t=% at=error msg='no' empty=")]
    [InlineData("E1120 12:00:01.250000       7 a.go:48] no")]
    [InlineData("E20261120 12:00:01.250000 7 a.cc:48] 'no' a=1")]
    public void Libraries_name_message_level_and_time_differently(string line)
    {
        Expect(Read(line), $"message=no|log.level=error|{Time}");
        Expect(Posted(line), $"message=no|log.level=error|{Time}");
    }

    [Theory]
    [InlineData("{'time':'%','level':'warn','msg':'a b','took':12.75,'source':{'ip':'192.0.2.1'}}")]
    [InlineData("time=% level=warn msg='a b' took=12.75 source.ip=192.0.2.1")]
    [InlineData("W1120 12:00:01.250000 7 a.go:48] 'a b' took=12.75 source.ip='192.0.2.1'")]
    public void Every_wrapper_gives_the_same_fields(string line)
    {
        var quoted = JsonSerializer.Serialize(Encoding.UTF8.GetString(Bytes(line)) + "\n");
        Translated[] all =
        [
            Read(line), Read($"<14>{line}"), Read($"% {line}"), Read($"% stderr F {line}"), Read($"<14>1 % web shop 7 - - {line}"),
            Read($"<14>% web shop[7]: @cee: {line}"), Read($"{{'log':{quoted},'stream':'stdout','time':'%'}}"),
            Read($"{{'__REALTIME_TIMESTAMP':'1795176001250000','_COMM':'shop','MESSAGE':{quoted}}}"),
            Read(line, new() { App = "shop"u8.ToArray() }), Posted($"{{'message':{quoted}}}"),
            SentLinesTests.Translate(HecEvents.Read(Bytes($"{{'event':{quoted}}}")).Single()),
            SentLinesTests.Translate(GelfMessage.Read(Bytes($"{{'short_message':{quoted},'level':6}}"))),
            SentLinesTests.Translate(OtlpRecord.Read(Bytes($"{{'body':{(line[0] == '{' ? line : quoted)}}}"))),
        ];
        Assert.All(all, read => Expect(read, $"message=a b|log.level=warning|{Time}|labels.took=12.75|source.ip=192.0.2.1"));
    }

    [Theory]
    [InlineData("'roles':['a', 1],'ok':true,'gr\\u00f6\\u00dfe':{'\\u00e9':1}", "labels.roles=[\"a\", 1]|labels.ok=true|labels.größe.é=1")]
    [InlineData("'level':'silly'", "labels.level=silly|log.level=notice")]
    [InlineData("'level':'WARN '", "log.level=warning")]
    [InlineData("'level':35", "labels.level=35|log.level=notice")]
    [InlineData("'priority':1,'level':'info'", "labels.priority=1|labels.level=info|log.level=informational")]
    [InlineData("'level':'info','t':'%'", $"labels.t=2026-11-20T12:00:01.250Z|{Time}")]
    [InlineData("'client.ip':'192.0.2.2','source.ip':'192.0.2.1'", "source.ip=192.0.2.1|labels.source.ip=192.0.2.1")]
    [InlineData("'source':{'ip':'x','port':70000}", "source.ip=|source.port=|labels.source.ip=x|labels.source.port=70000")]
    [InlineData("'event':{'category':['iam'],'action':'Add'}", "event.category=iam|event.action=add")]
    [InlineData("'event.outcome':'Failure','event.action':'two words'", "event.outcome=failure|event.action=")]
    [InlineData("'service.name':'shop','trace.id':'a'", "service.name=shop|process.name=shop|labels.trace.id=a")]
    [InlineData("'attributes':{'client.address':'[::1]:80','url.full':'http://a/b?c'}", "source.ip=::1|source.port=80|url.path=/b")]
    [InlineData("'remote_addr':'::1','request':'GET /a?b HTTP/2','status':'502'", "source.ip=::1|url.query=b|event.action=http_request")]
    [InlineData("'path':'/tmp','status':200,'method':'copy'", "url.path=|http.request.method=|event.action=")]
    [InlineData("'event.dataset':'massif','event.action':'source_silent'", "event.dataset=generic|event.action=")]
    [InlineData("'massif':{'count':9,'channel':'a'},'sender':'b'", "massif.count=1|massif.channel=events|labels.sender=")]
    [InlineData("'log.source.address':'192.0.2.1','network.transport':'tls'", "log.source.address=127.0.0.1|network.transport=tcp")]
    [InlineData("'time':'%','Severity':9,'SeverityText':'INFO'", "log.level=informational|labels.Severity=9")]
    [InlineData("'time':'%','severity':9", "log.level=notice|labels.severity=9|log.syslog.facility.code=1")]
    [InlineData("'time':'%','level':1,'severity_text':'INFO'", "log.level=informational|labels.level=1")]
    [InlineData("'time':'%','severity':'info','level':1", "log.level=informational|labels.level=1")]
    [InlineData("'time':'%','level':30,'severity':'critical'", "log.level=informational")]
    [InlineData("'time':'%','level':3", "log.level=error|labels.level=3")]
    [InlineData("'time':'%','severity':2", "log.level=critical")]
    [InlineData("'time':'%','log.syslog.priority':35", "log.level=error")]
    [InlineData("'reqId':'a','level':2,'time':'%'", "log.level=warning|labels.level=2")]
    [InlineData("'level':'ERROR+4'", "log.level=error|labels.level=ERROR+4")]
    [InlineData("'level':'DEBUG-4'", "log.level=debug")]
    [InlineData("'downstream_remote_address':'192.0.2.1:80','path':'/a','response_code':0", "source.ip=192.0.2.1|url.path=/a")]
    [InlineData("'remote_addr':'::1','uri':'/index.php','request':'GET /.env HTTP/1.1','status':404", "url.path=/.env")]
    [InlineData("'remote_addr':'::1','request':'GET /.env HTTP/1.1','uri':'/index.php','status':404", "url.path=/.env")]
    public void Fields_are_the_same_in_a_line_and_beside_a_shipped_message(string fields, string expected)
    {
        Expect(Read($"{{{fields}}}"), expected);
        Expect(Posted($"{{{fields},'message':'a'}}"), expected);
    }

    [Theory]
    [InlineData("a='x \\'y\\' \\q\\u12' b=c=d dry_run 'e f'=1", "labels.a=x \"y\" \\q\\u12|labels.b=c=d|labels.dry_run=true|labels.e f=1")]
    [InlineData("level=info msg=job is done app=shop", "message=job is done|labels.app=shop")]
    [InlineData("a=1 b=2 was not accepted", "labels.a=")]
    [InlineData("type=X msg=audit(1.2:3): a=1", "message=type=X msg=audit(1.2:3): a=1")]
    [InlineData("I1120 12:00:01.0 7 a.go:1] 'x' pods=[a b] level=3", "labels.pods=[a b]|labels.level=3|labels.caller=a.go:1")]
    [InlineData("I1120 12:00:01.0 7 a.go:1] 'x' is gone", "message=\"x\" is gone")]
    [InlineData("{'remote_addr':'::1','request_uri':'/\\x22'}", "url.path=/\\x22")]
    [InlineData("{'level':3,'priority':1}", "log.level=notice|labels.level=3")]
    [InlineData("2026-11-20T12:09:09Z stdout F {'time':'%'}", Time)]
    [InlineData("% stdout F {'date':'2027-01-01T00:00:00Z'}", $"{Time}|labels.date=2027-01-01T00:00:00Z")]
    [InlineData("{'logger':'L','level':0,'msg':'m'}", "log.level=informational|labels.level=0")]
    [InlineData("{'logger':'','level':1,'msg':'m'}", "log.level=debug|labels.level=1")]
    [InlineData("{'version':'1.1','level':0,'short_message':'m'}", "log.level=emergency")]
    [InlineData("{'facility':3,'level':0,'msg':'m'}", "log.level=emergency")]
    [InlineData("'level'=0 'msg'='funcr' 'a'=1", "message=funcr|log.level=informational|labels.a=1")]
    [InlineData("'level'=2 'msg'='m' 'a'=[1 2]", "log.level=debug|labels.a=[1 2]")]
    [InlineData("I1120 12:00:01.0 7 a.go:1] 'Pod' m=map[a:1 b:[2 3]] pod='x'", "message=Pod|labels.m=map[a:1 b:[2 3]]|labels.pod=x")]
    [InlineData("I1120 12:00:01.0 7 a.go:1] 'Pod' a=&{1 2} b=[]int{1, 2} c={1 2}", "labels.a=&{1 2}|labels.b=[]int{1, 2}|labels.c={1 2}")]
    public void Irregular_lines_lose_nothing(string line, string expected) => Expect(Read(line), expected);

    [Theory]
    [InlineData("% ERROR 1 --- [main] o.s.App : no")]
    [InlineData("2026-11-20 12:00:01,250 - shop.cart - MainThread - ERROR - no")]
    [InlineData("2026-11-20 12:00:01.250 [pool-1 thread 2] ERROR c.s.Pay - no")]
    [InlineData("2026-11-20 12:00:01.250 | ERROR    | a:b:1 - no")]
    [InlineData("2026-11-20 13:00:01.250 +01:00 [ERR] no")]
    [InlineData("2026/11/20 12:00:01.250 ERROR no")]
    [InlineData("20-Nov-2026 12:00:01.250 SEVERE [main] no")]
    [InlineData("%\terror\ta.go:1\tno")]
    [InlineData("% [error    ] no")]
    [InlineData("% fail: Shop.Pay[0] no")]
    [InlineData("\e[2m%\e[0m \e[31mERROR\e[0m shop: no")]
    [InlineData("[% ERROR shop] no")]
    [InlineData("[%] shop.ERROR: no [] []")]
    [InlineData("[2026-11-20 12:00:01,250: ERROR/MainProcess] no")]
    [InlineData("[2026-11-20 12:00:01.250 +0000] [7] [ERROR] no")]
    [InlineData("E, [2026-11-20T12:00:01.250000 #7] ERROR -- : no")]
    [InlineData("ERROR [main] 2026-11-20 12:00:01,250 A.java:1 - no")]
    [InlineData("[2026-11-20 04:00:01.250 -0800] [7] [ERROR] no")]
    [InlineData("[2026/11/20 20:00:01.250 +08:00] [ERROR] no")]
    [InlineData("[2026-11-20 13:00:01.250 CET] ERROR no")]
    [InlineData("[2026-11-20T12:00:01.250+0000] {taskinstance.py:1} ERROR - no")]
    [InlineData("% E! no")]
    [InlineData("% E! agent: no")]
    public void Text_layouts_give_level_and_time(string line) => Assert.All(
        [Read(line), Read($"<14>1 - web shop 7 - - {line}"), Read(line, new() { App = "shop"u8.ToArray(), Severity = 6 })],
        read => Expect(read, $"log.level=error|{Time}"));

    [Theory]
    [InlineData("ERROR:root:no", "error")]
    [InlineData("[main] WARN c.s.Pay - no", "warning")]
    [InlineData("[12:00:01 WRN] no", "warning")]
    [InlineData("% INFO ERROR was expected", "informational")]
    [InlineData("% Alert sent", "notice")]
    [InlineData("% there was no ERROR", "notice")]
    [InlineData("<14>Nov 20 12:00:01 web shop: ERROR count is 0", "informational")]
    [InlineData("26/12/01 10:00:00 ERROR Spark: x", "error")]
    [InlineData("10:00AM ERR text a=1", "error")]
    [InlineData("9:00PM WRN text a=1", "warning")]
    [InlineData("[Nest] 1  - 12/01/2026, 10:00:00 AM   ERROR [A] x", "error")]
    [InlineData("[Nest] 1  - 12/01/2026, 9:00:00 AM     LOG [A] x", "informational")]
    [InlineData("\e[31m[Nest] 1  - \e[39m12/01/2026, 10:00:00 AM \e[31m  ERROR\e[39m [A] x", "error")]
    [InlineData("[shop] 3 ERROR lines", "notice")]
    public void Only_a_word_in_the_place_of_a_level_is_one(string line, string level) => Expect(Read(line), $"log.level={level}");

    [Theory]
    [InlineData("'host':{'name':'web'},'syslog':{'identifier':'sshd','pid':7}")]
    [InlineData("'host':{'name':'web'},'journald':{'pid':7,'process':{'name':'sshd'}}")]
    [InlineData("'host':{'name':'relay'},'log':{'syslog':{'hostname':'web','appname':'sshd','procid':'7'}}")]
    public void Filebeat_names_the_program_of_the_journal_and_of_syslog(string fields) => Expect(
        Posted($"{{{fields},'message':'Failed password for root from 192.0.2.1 port 1 ssh2'}}"),
        "host.name=web|log.syslog.procid=7|event.dataset=sshd|source.ip=192.0.2.1");

    [Theory]
    [InlineData("% stderr F 2026-11-20 13:00:00,123 - app - ERROR - x")]
    [InlineData("{'log':'2026-11-20 13:00:00,123 - app - ERROR - x\\n','stream':'stderr','time':'%'}")]
    [InlineData("2026-11-20T12:09:09Z stderr F 2026-11-20 13:00:01.250 +0100 ERROR x")]
    public void Only_a_time_with_a_zone_replaces_that_of_the_container(string line)
    {
        foreach (var read in new[] { Read(line), Read(line, new() { App = "shop"u8.ToArray() }) })
        {
            Expect(read, $"log.level=error|{Time}");
            Assert.DoesNotContain("tz_assumed", read.Flags);
        }
    }

    [Fact]
    public void A_line_cannot_overrule_the_input()
    {
        var known = new MessageFacts
        {
            Host = "web"u8.ToArray(),
            App = "shop"u8.ToArray(),
            Time = 1_795_176_001_250_000_000,
            Labels = [MessageLabel.Of("container", "a"), MessageLabel.Of("user.name", "kim")],
        };
        Expect(
            Read("host.name=dc process.name=sshd time=2020-01-01T00:00:00Z container.name=b user.name=root", known),
            $"host.name=web|process.name=shop|{Time}|container.name=|user.name=kim|labels.host.name=dc|labels.user.name__2=root");
    }

    [Fact]
    public void Padding_is_flagged_and_hides_neither_level_nor_address()
    {
        const string Rest = "'level':'error','source.ip':'192.0.2.1'}";
        var many = Enumerable.Range(0, 9_000).ToList();
        string[] lines =
        [
            "{" + string.Concat(many.Select(i => $"'k{i}':1,")) + Rest,
            "{" + string.Concat(many.Select(_ => "'':{")) + new string('}', many.Count) + "," + Rest,
            "{'a':" + new string('[', 30_000) + new string(']', 30_000) + "," + Rest,
            "{'ts':1e999999999,'time':" + new string('9', 30_000) + "," + Rest,
            string.Concat(many.Select(i => $"k{i}=1 ")) + "level=error source.ip=192.0.2.1",
        ];
        foreach (var read in lines.Select(line => Read(line)))
        {
            Expect(read, "log.level=error|source.ip=192.0.2.1");
            Assert.Contains("field_over_limit", read.Flags);
        }
    }

    [Fact]
    [Trait(Tier.Name, Tier.FastAndDeep)]
    public void Any_bytes_give_a_valid_event()
    {
        var random = new Random(3);
        string[] frames =
        [
            "#", "a=1 #", "msg=#", "a=1 time=\"#\"", "a=1 url.full=\"#\"", "a=1 client.address=#", "a=1 event.category=[#", "{\"#\":\"#\"}",
            "E1120 12:00:01.#", "E1120 12:00:01.0 7 a:1] \"a\" b=#", "[2026-11-20 12:00:01#", "2026/11/20 12:00:01#", "INFO 1#",
            "\"#", "26/12/01 #", "1:00#", "1:00:00 {#",
        ];
        string[] parts =
            [.. "\"\\= :[]{}<,./?-+\t\n\e\xff".Select(one => $"{one}"), "\\u", "d800", "\\x", "1", "00", "m", "GET", " HTTP/", "CET"];
        for (var i = 0; i < Tier.Cases(30_000); i++)
        {
            var text = string.Concat(random.GetItems(parts, random.Next(8)));
            var line = frames[i % frames.Length].Replace("#", text, StringComparison.Ordinal);
            Assert.Equal(line.Length, Translated.From(line).View.Raw.Length);
        }
    }

    [Theory]
    [InlineData("{'time':'%','level':'info','msg':'a\\nb','event':{'action':'login'},'source':{'ip':'192.0.2.1'},'a':[1]}")]
    [InlineData("time=% level=info msg='a\\nb' c=1")]
    public void A_line_allocates_nothing(string line)
    {
        var (bytes, draft) = (Bytes(line), new EventDraft());
        Assert.Equal(0, Allocations.Of(() => EventTranslator.Standard.Translate(bytes, Translated.Context, draft)));
    }

    private static byte[] Bytes(string line) =>
        Encoding.UTF8.GetBytes(line.Replace('\'', '"').Replace("%", "2026-11-20T12:00:01.250Z", StringComparison.Ordinal));

    private static Translated Read(string line, MessageFacts? known = null) =>
        Translated.From(Bytes(line), Translated.Context with { Known = known });

    private static Translated Posted(string line) => SentLinesTests.Translate(SentLines.Read(Bytes(line)).Single());

    private static void Expect(Translated read, string fields)
    {
        var wanted = fields.Split('|').Select(pair => pair.Split('=', 2)).ToDictionary(pair => pair[0], pair => pair[1]);
        var differences = ParserExample.Differences(read.View, wanted);
        Assert.True(differences.Count == 0, string.Join("; ", differences));
    }
}
