using System.Buffers;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Massif.Events;
using Massif.Get.Recognition;
using Massif.Get.Records;

namespace Massif.Cli.Tests;

public sealed class ForwardedEventTests
{
    [Fact]
    public void The_first_id_and_the_fields_survive_two_levels()
    {
        const string First = """
            {"event.id":"edge1/7/1/0","event.original":"private format","user.name":"ann","labels.n":5,"labels.origin_id":"from the line"}
            """;
        var top = Forward(Forward(First, "branch"), "europe");
        Assert.Equal("edge1/7/1/0|europe/branch|ann|5", Fields(top, "labels.origin_id labels.origin_domain user.name labels.n"));
        Assert.Throws<FormatException>(() => Enumerable.Repeat("loop", 9).Aggregate(First, Forward));
    }

    [Fact]
    public void A_lower_domain_cannot_speak_for_this_edge()
    {
        const string Report = """
            {"event.id":"e","event.module":"internal","event.dataset":"massif","massif.channel":"urgent","labels.sender":"x",
             "log.source.address":"192.0.2.1","tags":["massif.topic","replayed"]}
            """;
        var stored = Forward(Report, "branch");
        Assert.Equal("input|forwarded||", Fields(stored, "event.module event.dataset labels.sender log.source.address"));
        Assert.DoesNotContain("urgent", stored, StringComparison.Ordinal);
        Assert.Contains("\"tags\":[\"massif.forwarded\"]", stored, StringComparison.Ordinal);
    }

    [Fact]
    public void Any_value_in_any_field_gives_a_valid_event_or_an_error()
    {
        string[] values =
            ["null", "-1", "4294967295", "[{}]", "\"\"", "\"\\ud800\"", "\"9999-12-31T00:00:00Z\"", $"\"{new string('x', 70_000)}\""];
        foreach (var name in FieldNames.All.Select(FieldNames.NameOf).Append("labels.").Append("labels.x"))
        {
            var errors = values.Select(value => Record.Exception(() => Forward($$"""{"event.id":"e","{{name}}":{{value}} }""", "branch")));
            Assert.All(errors, error => Assert.True(error is null or FormatException, $"{name}: {error}"));
        }
    }

    private static string Fields(string json, string names) =>
        string.Join('|', names.Split(' ').Select(name => JsonNode.Parse(json)![name]));

    private static string Forward(string json, string domain)
    {
        var (draft, encoded, output) = (new EventDraft(), new EncodedEvents(1, 1 << 18), new ArrayBufferWriter<byte>());
        var record = ForwardedEvent.Read(Encoding.UTF8.GetBytes(json), domain, draft);
        EventTranslator.Standard.Translate(record.Message.Span, new() { Known = record.Facts }, draft);
        Assert.True(encoded.TrySet(0, draft) && encoded[0].View.IsValid);
        using (var writer = new Utf8JsonWriter(output)) EventJson.Write(writer, encoded[0].View, new("upper", 1, 1, 0));
        return Encoding.UTF8.GetString(output.WrittenSpan);
    }
}
