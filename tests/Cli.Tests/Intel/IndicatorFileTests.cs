using System.Text;
using System.Text.Json;
using Massif.Admin;

namespace Massif.Cli.Tests;

public sealed class IndicatorFileTests
{
    private const string Md5 = "0123456789abcdef0123456789abcdef";

    [Theory]
    [InlineData("# a, b\n\n 192.0.2.1 # scanner, twice\n192.0.2.1\nevil[.]example", "192.0.2.1 evil.example")]
    [InlineData("; list\n192.0.2.0/24 ; case 1\n224.0.0.0/3 ; case 2\n10.0.0.0/8\n", "192.0.2.0/24")]
    [InlineData("# IP\treports\n192.0.2.1\t7\n", "192.0.2.1")]
    [InlineData("127.0.0.1\tlocalhost\n127.0.0.1\ta.example\n127.0.0.1\tb.example\n", "a.example b.example")]
    [InlineData("0.0.0.0 a.example b.example\n*.Bücher.example\n", "a.example b.example xn--bcher-kva.example")]
    [InlineData("http://a.example/x,y\nhttp://a.example/z\n", "a.example/x,y a.example/z")]
    [InlineData("192.0.2.1:a bot, twice\n192.0.2.2:\na.example:7 days\n", "192.0.2.1 192.0.2.2 a.example")]
    [InlineData("198.51.100.:\n\"2001:db8::1\":x\n2001:db8::\n", "198.51.100.0/24 2001:db8:: 2001:db8::1")]
    [InlineData("IP address\n192.0.2.1\n", "192.0.2.1")]
    [InlineData("Export\n\nnote;Indicator;expires\n\"a;\nb\";192.0.2.1;2031-01-01\n;192.0.2.2;2020-01-01\n;;\n", "192.0.2.1 2031")]
    [InlineData("# id,url,link\n\"1\", \"http://a.example/x\", \"https://feed.example/1\"\n", "a.example/x")]
    [InlineData("type,value,to_ids\nfilename,a.exe,1\nip-dst|port,192.0.2.1|80,1\ndomain,a.example,0\n", "192.0.2.1")]
    [InlineData("# Export, all\n\n192.0.2.1;a bot, twice\n192.0.2.2;a, b\n", "192.0.2.1 192.0.2.2")]
    [InlineData("192.0.2.1\ta, b, c\n192.0.2.2\td, e, f\n", "192.0.2.1 192.0.2.2")]
    [InlineData("ip|tags\n192.0.2.1|a,b,c\n", "192.0.2.1")]
    [InlineData("7,192.0.2.1,=1+1\n8,192.0.2.2,<b>\n", "192.0.2.1 192.0.2.2")]
    [InlineData("""
        {"response": [{"Event": {"Attribute": [{"type": "ip-src", "value": "192.0.2.1", "to_ids": false}], "Object": [
          {"deleted": true, "Attribute": [{"type": "domain", "value": "gone.example", "to_ids": true}]},
          {"Attribute": [{"type": "domain|ip", "value": "a.example|192.0.2.2", "to_ids": true}]}]}}]}
        """, "192.0.2.2 a.example")]
    [InlineData("""
        {"objects": [
          {"type": "indicator", "id": "a", "modified": "2021-01-01T00:00:00Z", "revoked": true, "pattern": "[ipv4-addr:value='192.0.2.1']"},
          {"type": "indicator", "id": "a", "modified": "2020-01-01T00:00:00Z", "pattern": "[ipv4-addr:value = '192.0.2.1']"},
          {"type": "indicator", "id": "b", "valid_until": "2031-01-01T00:00:00Z", "pattern": "[ipv4-addr:value='192.0.2.2']"}]}
        """, "192.0.2.2 2031")]
    [InlineData("https://a.example/get;id=7/x|y,z\n", "a.example/get;id=7/x|y,z")]
    [InlineData("url\nhttps://a.example/x,y\n", "a.example/x,y")]
    [InlineData("url,tag\nhttps://a.example/x;y;z,kit\n", "a.example/x;y;z")]
    [InlineData("#ip,ioc\n192.0.2.1,A beacon\n", "192.0.2.1")]
    [InlineData("domain_name,ip_address\na.example,192.0.2.1\nb.example,\n", "192.0.2.1 a.example b.example")]
    [InlineData("a.example,A bot,https://feed.example/bot\n", "a.example")]
    [InlineData("ip,url\n192.0.2.1,https://feed.example/1\n192.0.2.2,https://feed.example/2\n", "192.0.2.1 192.0.2.2")]
    [InlineData("source.ip,feed.name\n192.0.2.1,x\n", "192.0.2.1")]
    [InlineData("192.0.2.1 - 192.0.2.4\n2001:db8::-2001:db8::ff\n", "192.0.2.1 192.0.2.2/31 192.0.2.4 2001:db8::/120")]
    [InlineData("Start\tEnd\temail\n192.000.002.000\t192.000.002.255\tabuse@isp.example\n", "192.0.2.0/24")]
    [InlineData("192.0.2.0\t192.0.2.255\t24\t7\tA, Inc.\tSE\tabuse@isp.example\n", "192.0.2.0/24")]
    [InlineData($"ExitNode {Md5}01234567\nPublished 2026-01-01 10:00:00\nExitAddress 192.0.2.1 2026-01-01 10:00:00\n", "192.0.2.1")]
    [InlineData($"{Md5}  a,b.exe\n{Md5} *c.exe\nMD5 (d e.exe) = {Md5}\n", Md5)]
    [InlineData("[Adblock]\n! A, b\n||a.example^\n||b.example^$domain=c.example|d.example\ne.example##a[b='/']\n/ads/*\n", "a.example")]
    [InlineData("$TTL 60\n:127.0.0.2:See, https://feed.example/\n.a.example\n192.0.2.1 :127.0.0.3:x\n!192.0.2.2\n", "192.0.2.1 a.example")]
    [InlineData("address=/a.example/b.example/0.0.0.0\nserver=/c.example/192.0.2.53\n", "a.example b.example")]
    [InlineData("server:\nlocal-zone: \"a.example.\" refuse\nlocal-zone: \"b.example\" transparent\n", "a.example")]
    [InlineData("""
        $ORIGIN rpz.example.
        @ IN SOA localhost. root.localhost. (
          1 2 3 4 5 )
          NS localhost.
        a.example CNAME . ; a bot
        *.b.example.rpz.example. 60 IN CNAME rpz-drop.
        c.example CNAME rpz-passthru.
        24.0.2.0.192.rpz-ip CNAME .
        """, "192.0.2.0/24 a.example b.example")]
    [InlineData("""["192.0.2.1", "a.example"]""", "192.0.2.1 a.example")]
    [InlineData("{\"cidr\": \"192.0.2.0/24\"}\n{\"type\": \"metadata\", \"terms\": \"https://feed.example/\"}\n", "192.0.2.0/24")]
    [InlineData("""[{"ip_address": "192.0.2.1", "hostname": "c1.isp.example"}]""", "192.0.2.1")]
    [InlineData("""{"7": [{"ioc_value": "192.0.2.1:80", "malware": "win.bot", "reference": "https://feed.example/7"}]}""", "192.0.2.1")]
    [InlineData("""{"urls": [{"url": "http://a.example/x", "host": "a.example", "details": [{"ip": "192.0.2.1"}]}]}""", "a.example/x")]
    [InlineData("""{"url": "https://feed.example/", "data": [{"ipAddress": "192.0.2.1"}]}""", "192.0.2.1")]
    [InlineData("""{"192.0.2.1": {"url": "https://feed.example/1"}}""", "192.0.2.1")]
    [InlineData("""
        {"results": [{"references": ["https://feed.example/"], "indicators": [{"indicator": "a.exe", "type": "FilePath"},
          {"indicator": "a.example", "expiration": "2031-01-01T00:00:00"}, {"indicator": "b.example", "is_active": "false"}]}]}
        """, "a.example 2031")]
    [InlineData("""{"ips": ["192.0.2.1"], "urls": ["http://a.example/x"]}""", "192.0.2.1 a.example/x")]
    [InlineData("ip,prefix\n192.0.2.0,24\n", "192.0.2.0/24")]
    [InlineData("domain,status\na.example,online\nb.example,false_positive\n", "a.example")]
    public void A_file_has_the_same_indicators_however_it_was_saved(string text, string expected)
    {
        Assert.Equal(expected, Read(Encoding.UTF8.GetBytes(text)));
        foreach (var encoding in new[] { Encoding.UTF8, Encoding.Unicode })
            Assert.Equal(expected, Read(encoding.GetBytes($"\ufeff{text.ReplaceLineEndings("\r\n")}")));
    }

    [Theory]
    [InlineData("[ipv4-addr:value IN ('192.0.2.1', '192.0.2.2')] OR [ipv6-addr:value ISSUBSET 'fe80::/10']",
        "192.0.2.1 192.0.2.2 fe80::/10")]
    [InlineData("[network-traffic:dst_ref.type = 'ipv4-addr' AND network-traffic:dst_ref.value = '192.0.2.1/32']", "192.0.2.1")]
    [InlineData($"[file:name = 'a.exe' AND file:size = 7 AND file:hashes.'MD5' = '{Md5}']", Md5)]
    [InlineData(@"[url:value = 'http://a.example/it\'s']", "a.example/it's")]
    [InlineData("[url:value = '192.0.2.1/8']", "192.0.2.1/8")]
    [InlineData("[ipv4-addr:value != '192.0.2.1']", "")]
    [InlineData("[ipv4-addr:value NOT = '192.0.2.1']", "")]
    [InlineData("[ipv4-addr:value = '192.0.2.1'] REPEATS 5 TIMES", "")]
    [InlineData("[domain-name:value = 'a.example'] AND [process:name = 'x']", "")]
    public void A_STIX_pattern_yields_only_values_that_are_suspicious_on_their_own(string pattern, string expected)
    {
        const string Live = "[domain-name:value = 'zz.example']";
        object[] objects = [new { type = "indicator", pattern }, new { type = "indicator", pattern = Live }];
        Assert.Equal($"{expected} zz.example".Trim(), Read(JsonSerializer.SerializeToUtf8Bytes(new { objects })));
    }

    [Theory]
    [InlineData("", "no usable indicators")]
    [InlineData("indicator,expires\n192.0.2.1,2020-01-01T00:00:00Z\n", "no usable indicators")]
    [InlineData("""{"type": "bundle", "objects": [{"type": "indicator", "revoked": true}]}""", "no usable indicators")]
    [InlineData("<html>Not found</html>", "line 1: ")]
    [InlineData("192.0.2.1\n\u001b[2J192.0.2.300", "line 2: ")]
    [InlineData("192.0.2.9 - 192.0.2.1", "line 1: ")]
    [InlineData("192.0.2.1\n\0\0\0\0", "damaged")]
    [InlineData("{\"objects\": [\n{\"type\": ", "line 2: the JSON is invalid or truncated")]
    [InlineData("{\"a\": 1}", "none of its columns")]
    [InlineData("""{"error": "quota", "url": "https://feed.example/plans"}""", "none of its columns")]
    [InlineData("""{"type": "bundle", "objects": [{"type": "ipv4-addr", "value": "192.0.2.1"}]}""", "no usable")]
    [InlineData("{\"ip\": \"192.0.2.1\"}\n{\"ip\": \"192.0", "line 2: the JSON is invalid")]
    [InlineData("ip,note\n192.0.2.1,\"open\n192.0.2.2,x\n", "line 2: a quote is not closed")]
    [InlineData("ip,expires\n192.0.2.1,01/02/2031\n", "line 2: '01/02/2031' is not an expiry")]
    [InlineData("src_ip,dst_ip\n192.0.2.1,192.0.2.2\n", "--column")]
    [InlineData("name,reference\nx,https://feed.example/1\n", "--column")]
    [InlineData("url,tag\nhttp://a.example/x,y,kit\n", "more columns")]
    public void A_damaged_or_ambiguous_file_is_rejected_with_the_cause(string text, string cause)
    {
        var error = Assert.ThrowsAny<FormatException>(() => Read(Encoding.UTF8.GetBytes(text))).Message;
        Assert.Contains(cause, error, StringComparison.Ordinal);
        Assert.DoesNotContain('\u001b', error);
    }

    [Theory]
    [InlineData("192.0.2.16/28", true)]
    [InlineData("2001:db8::/32", true)]
    [InlineData("192.0.2.16/8", false)]
    public void A_network_with_host_bits_is_reported(string text, bool isExact) =>
        Assert.Equal(isExact, IndicatorFile.Read(Encoding.UTF8.GetBytes(text), DateTimeOffset.UnixEpoch).IsExact);

    private static string Read(byte[] file) => string.Join(' ', IndicatorFile.Read(file, new(2030, 1, 1, 0, 0, 0, default)).Set.Entries
        .Select(entry => $"{entry} {entry.ExpiresAt:yyyy}".Trim()).Order(StringComparer.Ordinal));
}
