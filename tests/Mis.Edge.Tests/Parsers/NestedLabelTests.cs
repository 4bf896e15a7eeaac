using System.Text;
using Massif.Get.Parsers;
using Massif.Get.Records;
using Massif.Mis.Edge.Tests.Pipeline;

namespace Massif.Mis.Edge.Tests.Parsers;

/// <summary>The members of objects inside a label are labels too.</summary>
public sealed class NestedLabelTests
{
    private const string Mail = """{"message":"sent","to":[{"addr":"kim@example.org"},{"addr":"lee@example.org"}]}""";

    [Theory]
    [InlineData("""[{"addr":"a\u00fc"}]""", "to.addr", "aü")]
    [InlineData("""[ {"addr": "a"}, {"x":1}, {"addr":null}, {"addr":""}, 7, {"addr":2.50} ]""", "to.addr", """["a",2.50]""")]
    [InlineData("""[[{"a":{"b":[true,{"c":"d"}]},"e":"f"}]]""", "to.a.b", "true")]
    [InlineData("""[[{"a":{"b":[true,{"c":"d"}]},"e":"f"}]]""", "to.a.b.c", "d")]
    [InlineData("""[[{"a":{"b":[true,{"c":"d"}]},"e":"f"}]]""", "to.e", "f")]
    [InlineData("""[{"\u00e4":1}]""", "to.ä", "1")]
    public void The_array_stays_and_its_members_are_added(string array, string name, string value)
    {
        foreach (var read in InLineAndShipped($$"""{"message":"sent","to":{{array}}}"""))
            Assert.Equal((array, value), (read["labels.to"], read[$"labels.{name}"]));
    }

    [Fact]
    public void A_member_takes_neither_the_name_nor_the_room_of_another_label()
    {
        var many = string.Join(',', Enumerable.Range(0, 500).Select(number => $"\"member-{number:d3}\":\"{new string('v', 6)}\""));
        var line = $$"""{"message":"sent","to":[{"addr":"inner",{{many}}}],"to.addr":"outer","last":"{{new string('z', 600)}}"}""";
        foreach (var read in InLineAndShipped(line))
        {
            Assert.Equal(("outer", "", 600), (read["labels.to.addr"], read["labels.to.addr__2"], read["labels.last"].Length));
            Assert.Equal(("vvvvvv", ""), (read["labels.to.member-000"], read["labels.to.member-499"]));
            Assert.DoesNotContain("field_over_limit", read["tags"], StringComparison.Ordinal);
        }
    }

    [Theory]
    [InlineData("""[{"addr":"a"},{"addr"}]""")]
    [InlineData("""{"addr":"a"} {}""")]
    [InlineData("{'addr': 'a'}")]
    public void Other_text_has_no_members(string text)
    {
        var read = new ParsedLine("sent", known: new() { Labels = [MessageLabel.Of("to", text)] });
        Assert.Equal((text, ""), (read["labels.to"], read["labels.to.addr"]));
    }

    [Fact]
    public void A_string_in_a_line_cannot_choose_names() =>
        Assert.Equal("", new ParsedLine("""{"msg":"sent","to":"[{\"addr\":\"a\"}]"}""")["labels.to.addr"]);

    [Fact]
    public void A_member_does_not_bypass_a_forbidden_field()
    {
        var known = new MessageFacts { Labels = [MessageLabel.Of("client", """{"ip":"192.0.2.7"}""")] };
        var read = new ParsedLine("sent", known: known with { Forbidden = ForbiddenFields.Parse("source.ip") });
        Assert.Equal(("", "192.0.2.7"), (read["labels.client.ip"], read["labels.client.ip__2"]));
    }

    [Theory]
    [InlineData("labels.to")]
    [InlineData("labels.to.addr")]
    public void Anonymizing_the_array_or_the_member_leaves_no_copy(string name)
    {
        var shipped = SentLines.Read(Encoding.UTF8.GetBytes(Mail)).Single().Facts;
        foreach (var (text, known) in new (string, MessageFacts?)[] { (Mail, null), ("sent", shipped) })
        {
            var one = new TestPipeline($"pipeline: [anonymise: {{fields: [{name}], how: mask}}]") { Known = known }.Take(text)!.Value;
            Assert.DoesNotContain("@example.org", one.GetRawText(), StringComparison.Ordinal);
        }
    }

    private static ParsedLine[] InLineAndShipped(string json) =>
        [new(json), new("sent", known: SentLines.Read(Encoding.UTF8.GetBytes(json)).Single().Facts)];
}
