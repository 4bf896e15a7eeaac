using System.Buffers;
using System.Text;
using Massif.Get.Records;

namespace Massif.Mis.Edge.Tests.Parsers;

/// <summary>A shipper's record with a time without a zone is in the zone of its input, like the same line in a file.</summary>
public sealed class LocalRecordTimeTests
{
    [Theory]
    [InlineData("2026-12-01 11:00:00", "2026-12-01T09:00:00.000000000Z")]
    [InlineData("2026-12-01T11:00:00Z", "2026-12-01T11:00:00.000000000Z")]
    [InlineData("1796122800", "2026-12-01T11:00:00.000000000Z")]
    public void The_zone_of_the_input_applies_at_the_edge_and_behind_an_agent(string written, string expected)
    {
        var json = $$"""{"timestamp":"{{written}}","message":"started"}""";
        var record = Assert.Single(SentLines.Read(Encoding.UTF8.GetBytes(json)));
        var sent = new ArrayBufferWriter<byte>();
        AgentMessage.Write(sent, record.Message.Span, new(record.Facts!));
        Assert.True(AgentMessage.TryRead(sent.WrittenSpan, out _, out var relayed));

        Assert.Equal(expected, new ParsedLine(json, offsetMinutes: 120)["@timestamp"]);
        Assert.Equal(expected, new ParsedLine("started", offsetMinutes: 120, known: record.Facts)["@timestamp"]);
        Assert.Equal(expected, new ParsedLine("started", offsetMinutes: 120, known: relayed.Facts)["@timestamp"]);
    }
}
