using System.Text.Json.Nodes;

namespace Massif.Mis.Edge.Tests.Parsers;

/// <summary>Lines as real senders and relays write them. In <c>real-lines.jsonl</c>, null means that a field must be absent.</summary>
public sealed class RealLineTests
{
    private static readonly Dictionary<string, JsonNode> Cases = File
        .ReadLines(Path.Combine(Checkout.Root, "tests/Mis.Edge.Tests/Parsers/real-lines.jsonl"))
        .Select(line => JsonNode.Parse(line)!)
        .ToDictionary(one => (string)one["id"]!);

    public static TheoryData<string> Ids { get; } = [.. Cases.Keys];

    [Theory]
    [MemberData(nameof(Ids))]
    public void A_line_has_the_expected_fields(string id)
    {
        var (parsed, expected) = (new ParsedLine((string)Cases[id]["input"]!), Cases[id]["expect"]!.AsObject());
        Assert.Equal(expected.Select(one => $"{one.Key}={one.Value}"), expected.Select(one => $"{one.Key}={parsed[one.Key]}"));
    }

    [Theory]
    [InlineData("""{"CreationTime":"2026-12-01T10:00:00","Operation":"X","OrganizationId":"1","RecordType":1,"Workload":"Exchange"}""")]
    [InlineData("2026-12-01 10:00:00 192.0.2.5 GET /a - 443 - 203.0.113.9 curl/8 - 200 0 0 15")]
    [InlineData("""{"time":"2026-12-01 11:00:00","level":"info","msg":"local time"}""")]
    public void The_zone_of_the_input_applies_unless_the_source_writes_UTC(string line) =>
        Assert.Equal("2026-12-01T10:00:00.000000000Z", new ParsedLine(line, offsetMinutes: 60)["@timestamp"]);
}
