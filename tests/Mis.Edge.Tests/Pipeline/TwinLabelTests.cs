using System.Text;
using Massif.Get.Parsers;
using Massif.Get.Records;

namespace Massif.Mis.Edge.Tests.Pipeline;

/// <summary>A value of a structured log can be both a field and a label. Anonymizing one hides the other.</summary>
public sealed class TwinLabelTests
{
    private const string Ecs = """{"message":"hello","source":{"ip":"192.0.2.77","port":54321},"user.name":"alice"}""";
    private const string Web = """{"message":"hello","remote_addr":"192.0.2.77:80","request":"GET /a?secret HTTP/1.1"}""";

    [Theory]
    [InlineData(Ecs, "source.ip", "192.0.2.77")]
    [InlineData(Ecs, "labels.source.ip", "192.0.2.77")]
    [InlineData(Ecs, "labels.source.port", "54321")]
    [InlineData(Ecs, "user.name", "alice")]
    [InlineData(Ecs, "labels.user.name", "alice")]
    [InlineData(Web, "source.ip", "192.0.2.77")]
    [InlineData(Web, "labels.remote_addr", "192.0.2.77")]
    [InlineData(Web, "labels.request", "secret")]
    [InlineData(Web, "url.query", "secret")]
    public void No_copy_is_left(string line, string name, string value)
    {
        var shipped = SentLines.Read(Encoding.UTF8.GetBytes(line)).Single().Facts;
        (string, MessageFacts?)[] ways = [(line, null), ("hello", shipped)];
        foreach (var (text, known) in ways)
        {
            var one = new TestPipeline($"pipeline: [anonymise: {{fields: [{name}], how: mask}}]") { Known = known }.Take(text)!.Value;
            Assert.DoesNotContain(value, one.GetRawText(), StringComparison.Ordinal);
            Assert.Equal("hello", one.GetProperty("message").GetString());
        }
    }

    [Fact]
    public void A_forbidden_value_is_hidden_too()
    {
        var known = new MessageFacts { Forbidden = ForbiddenFields.Parse("user.name") };
        var pipeline = new TestPipeline("pipeline: [anonymise: {fields: [user.name], how: drop}]") { Known = known };
        Assert.DoesNotContain("alice", pipeline.Take(Ecs)!.Value.GetRawText(), StringComparison.Ordinal);
    }
}
