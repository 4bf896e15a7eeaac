using System.Text;
using Massif.Events;
using Massif.Get.Records;
using Massif.Get.Records.Otlp;

namespace Massif.Get.Tests.Records;

/// <summary>Logs of OpenTelemetry. The tests of the edge send them with the exporter of OpenTelemetry itself.</summary>
public sealed class OtlpTests
{
    private const string Line = "<38>2026-11-20T12:00:01Z web1 sshd[42]: Failed password for root from 203.0.113.7 port 51022 ssh2";

    [Fact]
    public void Attributes_of_the_resource_and_of_the_record_count()
    {
        var read = Assert.Single(Events("""
            {"resourceLogs":[{"scopeLogs":[{"logRecords":[{"body":{"stringValue":"disk full"},"severityNumber":17,"severityText":"Info",
              "timeUnixNano":"1795176001250000000","traceId":"5b8e","attributes":[{"key":"n","value":{"intValue":"7"}},
              {"key":"list","value":{"arrayValue":{"values":[{"boolValue":true},{"doubleValue":1.5}]}}}]}],"scope":{"name":"store"}}],
              "resource":{"attributes":[{"key":"service.name","value":{"stringValue":"shop"}},
              {"key":"host.name","value":{"stringValue":"web1"}},{"key":"region","value":{"stringValue":"eu"}}]}}]}
            """));
        Assert.Equal(("web1", "shop", "disk full"), (read[EventField.Host], read[EventField.App], read[EventField.Message]));
        Assert.Equal(("2026-11-20T12:00:01.250000000Z", 3), (read.Time, read.View.Severity));
        Assert.Equal(
            ["service.name=shop", "region=eu", "n=7", "list=[true,1.5]", "trace_id=5b8e", "otel.scope.name=store"],
            SentLinesTests.Labels(read));
    }

    [Theory]
    [InlineData("""{"stringValue":"%"}""", "[]")] // The collector reads a file.
    [InlineData( // Its receiver for syslog keeps the header in the body.
        """{"stringValue":"%"}""",
        """
        [{"key":"appname","value":{"stringValue":"sshd"}},{"key":"hostname","value":{"stringValue":"web1"}},
         {"key":"message","value":{"stringValue":"Failed password for root from 203.0.113.7 port 51022 ssh2"}}]
        """)]
    [InlineData( // Its receiver for the journal.
        """
        {"kvlistValue":{"values":[{"key":"_HOSTNAME","value":{"stringValue":"web1"}},
         {"key":"SYSLOG_IDENTIFIER","value":{"stringValue":"sshd"}},
         {"key":"MESSAGE","value":{"stringValue":"Failed password for root from 203.0.113.7 port 51022 ssh2"}}]}}
        """,
        "[]")]
    public void A_failed_login_is_recognised_from_every_receiver_of_the_collector(string body, string attributes)
    {
        var record = $$"""{"body":{{body.Replace("%", Line, StringComparison.Ordinal)}},"attributes":{{attributes}}}""";
        var read = Assert.Single(Events($$"""{"resourceLogs":[{"scopeLogs":[{"logRecords":[{{record}}]}]}]}"""));
        Assert.Equal(("web1", "sshd", "root"), (read[EventField.Host], read[EventField.App], read[EventField.UserName]));
    }

    [Fact]
    public void Attributes_that_do_not_fit_into_labels_are_in_the_message()
    {
        var big = new string('x', 13_000);
        var record = $$$"""{"body":{"stringValue":"a"},"attributes":[{"key":"big","value":{"stringValue":"{{{big}}}"}}]}""";
        var read = Assert.Single(Events($$"""{"resourceLogs":[{"scopeLogs":[{"logRecords":[{{record}}]}]}]}"""));
        Assert.Contains(big, Encoding.UTF8.GetString(read.View.Raw), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("hello")]
    [InlineData("{\"resourceLogs\":[")]
    public void What_is_not_JSON_is_refused(string sent) => Assert.Throws<MalformedRecordException>(() => Events(sent));

    [Fact]
    public void Deep_values_and_broken_bytes_are_refused()
    {
        byte[] value = [10, 1, (byte)'a'];
        for (var depth = 0; depth < 40; depth++) value = Field(5, Field(1, value)); // A list in a list, and so on.
        var deep = Field(1, Field(2, Field(2, Field(5, value))));
        Assert.Throws<MalformedRecordException>(() => OtlpProtobuf.Read(deep).Count());
        Assert.Throws<MalformedRecordException>(() => OtlpProtobuf.Read(deep.AsMemory(0, deep.Length - 5)).Count());
        var random = new Random(7);
        for (var i = 0; i < 20_000; i++)
        {
            var bytes = Field(1, Field(2, Field(2, [.. Enumerable.Range(0, 12).Select(_ => (byte)random.Next(60))])));
            try
            {
                foreach (var one in OtlpProtobuf.Read(bytes)) Assert.False(one.Message.IsEmpty && one.Facts is null);
            }
            catch (MalformedRecordException)
            {
                // That is the only exception allowed.
            }
        }
    }

    [Fact]
    public void A_long_resource_is_not_repeated_for_any_number_of_records()
    {
        var name = new string('r', 1024 * 1024);
        var records = string.Join(',', Enumerable.Repeat("{}", 1_000));
        var sent = $$$"""
            {"resourceLogs":[{"resource":{"attributes":[{"key":"{{{name}}}"}]},"scopeLogs":[{"logRecords":[{{{records}}}]}]}]}
            """;
        Assert.InRange(CountUntilRefused(OtlpJson.Read(Encoding.UTF8.GetBytes(sent))), 200, 256);

        var resource = Field(1, Field(1, Field(1, Encoding.UTF8.GetBytes(name))));
        byte[] scope = [.. Enumerable.Repeat(Field(2, []), 1_000).SelectMany(record => record)];
        Assert.InRange(CountUntilRefused(OtlpProtobuf.Read(Field(1, [.. resource, .. Field(2, scope)]))), 200, 256);
    }

    [Fact]
    public void A_scope_with_millions_of_fields_is_read_once_and_not_for_each_record()
    {
        // Reading it for each record would need 400 billion steps.
        byte[] scope = [.. Field(1, "store"u8.ToArray()), .. Enumerable.Repeat(Field(9, []), 4_000_000).SelectMany(field => field)];
        byte[] records = [.. Enumerable.Repeat(Field(2, []), 100_000).SelectMany(record => record)];
        var read = OtlpProtobuf.Read(Field(1, Field(2, [.. Field(1, scope), .. records]))).ToList();
        Assert.Equal(100_000, read.Count);
        Assert.Equal("store"u8, Assert.Single(read[^1].Facts!.Labels).Value.Span);
    }

    private static int CountUntilRefused(IEnumerable<SentRecord> records)
    {
        using var record = records.GetEnumerator();
        var count = 0;
        Assert.Throws<MalformedRecordException>(() =>
        {
            while (record.MoveNext()) count++;
        });
        return count;
    }

    private static byte[] Field(int number, byte[] bytes)
    {
        var field = new List<byte> { (byte)((number << 3) | 2) };
        var length = bytes.Length;
        for (; length > 127; length >>= 7) field.Add((byte)((length & 127) | 128));
        return [.. field, (byte)length, .. bytes];
    }

    private static Translated[] Events(string sent) =>
        [.. OtlpJson.Read(Encoding.UTF8.GetBytes(sent)).Select(SentLinesTests.Translate)];
}
