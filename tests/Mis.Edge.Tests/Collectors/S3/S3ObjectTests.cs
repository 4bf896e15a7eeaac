using System.Text;
using Massif.Events;
using Massif.Mis.Edge.Collectors;
using Massif.Mis.Edge.Processing.Parsers;

namespace Massif.Mis.Edge.Tests.Collectors.S3;

/// <summary>How the S3 collector turns objects into records.</summary>
public sealed class S3ObjectTests : S3Rig
{
    [Theory]
    [InlineData("""{"Records":[{"a":"}\"{"},{"b":{"c":["\\"]}}]}""", """{"a":"}\"{"}""", """{"b":{"c":["\\"]}}""")]
    [InlineData("\uFEFF{\r\n \"Records\" : [\r\n {\"a\":1} ,\r\n {}\r\n ]\r\n}\r\n", """{"a":1}""", "{}")]
    [InlineData("""{"Records":[]}{"Records":[{"a":1}]} {"Records":[{"b":1}]}""", """{"a":1}""", """{"b":1}""")]
    [InlineData("\uFEFFone\r\n\r\n{\"two\":2}", "one", """{"two":2}""")]
    [InlineData("dstaddr srcaddr\n10.0.0.1 -\n- 10.0.0.2\n", """{"dstaddr":"10.0.0.1"}""", """{"srcaddr":"10.0.0.2"}""")]
    public async Task Plain_and_compressed_objects_are_split(string text, string first, string second)
    {
        Bucket.Put("a", text);
        Bucket.Put("b", FakeBucket.Gzip(text));
        Bucket.Put("AWSLogs/1/CloudTrail-Digest/r/a.json.gz", text);
        await CollectAsync();
        Assert.Equal([first, second, first, second], Stored);
        Assert.Empty(Gaps);
    }

    [Theory]
    [InlineData("aws.cloudtrail logging_disabled", """
        {"Records":[{"eventVersion":"1.11","userIdentity":{"type":"IAMUser","userName":"alice"},"eventTime":"2026-12-01T10:00:00Z",
        "eventSource":"cloudtrail.amazonaws.com","eventName":"StopLogging","sourceIPAddress":"203.0.113.9"}]}
        """)]
    [InlineData("aws.guardduty alert", """
        {"schemaVersion":"2.0","type":"Trojan:EC2/DropPoint","service":{"serviceName":"guardduty"},"severity":5}
        """)]
    [InlineData("aws.vpcflow denied", """
        version account-id interface-id srcaddr dstaddr srcport dstport protocol packets bytes start end action log-status
        2 111122223333 eni-0a1 203.0.113.9 10.1.1.9 40001 22 6 20 4249 1796119200 1796119260 REJECT OK
        """)]
    [InlineData("aws.vpcflow denied", "vpc-id action dstport srcaddr dstaddr\nvpc-0a1 REJECT 22 203.0.113.9 10.1.1.9\n")]
    [InlineData("sshd login", "Dec  1 10:00:00 web1 sshd[7]: Accepted password for alice from 203.0.113.9 port 40001 ssh2\n")]
    public async Task The_logs_of_aws_are_parsed(string parsed, string text)
    {
        Bucket.Put("a.gz", FakeBucket.Gzip(text));
        await CollectAsync();
        var draft = new EventDraft();
        ParserSet.Standard.Translator.Translate(Encoding.UTF8.GetBytes(Stored.Single()), new() { Known = Facts.Single() }, draft);
        Assert.Equal(parsed, $"{draft.Dataset?.Text} {draft.Action?.Text}");
    }

    [Fact]
    public async Task A_long_record_is_cut_and_costs_no_other()
    {
        Bucket.Put("a", $$"""{"Records":[{"a":"{{new string('x', 1_000_000)}}"},{"b":1}]}""");
        await CollectAsync();
        Assert.Equal([Options.Messages.BytesMax + 1, 7], Stored.Select(text => text.Length));
    }

    [Fact]
    public async Task Objects_that_can_never_be_read_are_named_once_and_delay_no_other()
    {
        Bucket.Put("archived", "a");
        Bucket.Errors["archived"] = (403, "InvalidObjectState");
        Bucket.Put("bomb", Bomb());
        Bucket.Put("cut.gz", FakeBucket.Gzip("a line")[..^6]);
        Bucket.Put("cut.json", """{"Records":[{"a":1},{"b""");
        Bucket.Put("deleted", "a");
        Bucket.Errors["deleted"] = (404, "NoSuchKey");
        Bucket.Put("escape/../../other/a", "a");
        Bucket.Put("flows.parquet", "PAR1\u0015\u0004");
        Bucket.Put("good", "good");
        await CollectAsync();
        await CollectAsync();
        Assert.Equal(["""{"a":1}""", "good"], Stored);
        string[] causes =
        [
            "archived is in an archive", "bomb exceeds the limit", "cut.gz is truncated", "cut.json is truncated", "deleted was deleted",
            "other/a has . or ..", "flows.parquet is in the Parquet",
        ];
        Assert.Equal(causes.Length, Gaps.Count);
        Assert.All(causes.Zip(Gaps), pair => Assert.Contains(pair.First, pair.Second, StringComparison.Ordinal));
    }

    [Fact]
    public async Task An_object_is_read_up_to_the_limit()
    {
        Options = Options with { ObjectBytesMax = 1 << 20 };
        Bucket.Put("a", string.Concat(Enumerable.Repeat(new string('x', 1023) + "\n", 3000)));
        await CollectAsync();
        Assert.InRange(Stored.Count(), 900, 1024);
        Assert.Contains("max_object_mib", Assert.Single(Gaps), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_download_continues_where_it_broke_off()
    {
        var lines = Enumerable.Range(0, 30_000).Select(i => $"{i} {Guid.NewGuid()}").ToList();
        Bucket.Put("a", FakeBucket.Gzip(string.Join('\n', lines)));
        Bucket.BytesPerDownload = 200_000;
        await CollectAsync();
        Assert.Equal(lines, Stored);
        Assert.InRange(Bucket.Fetched.Count, 3, 20);
    }

    [Fact]
    public async Task A_download_that_keeps_breaking_is_not_taken_for_a_corrupt_object()
    {
        Bucket.Put("a", FakeBucket.Gzip("a"));
        Bucket.BytesPerDownload = 0;
        await FailsAsync(CollectorFailure.Response, "broke off");
        Bucket.BytesPerDownload = int.MaxValue;
        await CollectAsync();
        Assert.Equal(["a"], Stored);
        Assert.Empty(Gaps);
    }

    private static byte[] Bomb()
    {
        var blanks = FakeBucket.Gzip(new string(' ', 4 << 20));
        return [.. FakeBucket.Gzip("""{"Records":["""), .. Enumerable.Repeat(blanks, 250).SelectMany(member => member)];
    }
}
