using Massif.Get.Records;
using Massif.Get.Records.Shippers;
using static Massif.Benchmarks.ShipperBodies;

namespace Massif.Mis.Edge.Tests.Inputs.Shippers;

public sealed class LokiTests
{
    [Fact]
    public async Task Both_encodings_carry_labels_metadata_and_tenant()
    {
        await using var edge = new ShipperEdge();
        edge.Client.DefaultRequestHeaders.Add("X-Scope-OrgID", "blue");
        byte[] entry = [.. LokiEntry("a\nb"), .. Field(3, [.. Field(1, "trace"), .. Field(2, "7")])];
        var stream = LokiStream("""{host="web-1", path="C:\\a, \"b\"}",sender="x"}""", entry, LokiEntry("c"));
        Assert.Equal((204, ""), await edge.PostAsync((LokiPath, Protobuf, Snappy(stream))));
        Assert.Equal((204, ""), await edge.PostAsync((LokiPath, Json, Utf8("""
            {"streams": [{"values": [ ["1795176001000000000", "a\nb", {"trace": "7"}] , ["1795176001000000000", "c"] ],
              "stream": {"host": "web-1", "path": "C:\\a, \"b\"}", "sender": "x"}}]}
            """))));
        const string Labels = """tenant=blue path=C:\a, "b"} sender__2=x""";
        Assert.Equal(["a\nb", "c", "a\nb", "c"], edge.Sink.Texts);
        Assert.Equal([Labels + " trace=7", Labels, Labels + " trace=7", Labels], Enumerable.Range(0, 4).Select(edge.LabelsOf));
        foreach (var (_, _, known) in edge.Sink.Messages)
            Assert.Equal(("web-1", Seconds * 1_000_000_000L), (ShipperEdge.Text(known!.Host), known.Time));
    }

    [Theory]
    [InlineData("""{"streams":[{"values":[["x","a"],7,{"a":[]},["1"],["1",2],["1","b"]]}]}""", 1)]
    [InlineData("""{"streams":[{"stream":7,"values":[["1","a"]]},{"values":[["1","b"]]}]}""", 1)]
    [InlineData("""{"streams":[{"values":[["1","a"]]}""", 0)]
    [InlineData("""{"streams":[{"values":[["1","a"]]}]}{}""", 0)]
    [InlineData("""{"streams":[{"entries":[{"line":"a"}]}]}""", 0)]
    [InlineData("""{"message":"a"}""", 0)]
    public async Task What_is_not_stored_is_reported(string body, int stored)
    {
        await using var edge = new ShipperEdge();
        Assert.Equal((400, stored), ((await edge.PostAsync((LokiPath, Json, Utf8(body)))).Status, edge.Sink.Messages.Count));
    }

    [Theory]
    [InlineData("""message="say \"hi\" to C:\\new" """, """say "hi" to C:\new""", "")] // Fluentd's default.
    [InlineData("""message={\"a\":\"C:\\\\b\"}""", """{"a":"C:\\b"}""", "")] // It quotes only a text with a blank or '='.
    [InlineData("""message=\"a\" """, "\"a\"", "")]
    [InlineData("""app=shop log={\"a\":1}""", """{"a":1}""", "shop")]
    [InlineData("ident=cron message=started", "started", "cron")]
    [InlineData("""host=web-1 ident=sshd pid=7 message="Failed password" """, "Failed password", "sshd")]
    [InlineData("""{"message":"say \"hi\""}""", """say "hi" """, "")]
    [InlineData("""log="say "hi" to \\server" """, """say "hi" to \\server""", "")] // Fluent Bit escapes nothing.
    [InlineData("""log="to \\server" """, """to \\server""", "")]
    [InlineData("""app="shop" log="paid" """, "paid", "shop")]
    [InlineData(""" "say \"hi\"" """, """say "hi" """, "")]
    public void The_line_is_taken_out_of_a_shippers_record(string sent, string line, string program)
    {
        var (message, facts) = ReadLine(sent.Trim());
        Assert.Equal((line.Trim(), program), (ShipperEdge.Text(message), ShipperEdge.Text(facts!.App)));
    }

    [Theory]
    [InlineData("""level=info message="paid" """)]
    [InlineData("""message="paid" user="eve" """)]
    [InlineData("""{"message":"paid","user":"eve"}""")]
    [InlineData(""" "GET /" 200 "curl" """)]
    [InlineData("""a= b="c" """)]
    [InlineData("""a="b\" """)]
    [InlineData("""log=" """)]
    [InlineData("level=info log=app.log")]
    [InlineData("message=paid message=twice")]
    public void The_line_of_a_program_stays_whole(string sent) =>
        Assert.Equal(sent.Trim(), ShipperEdge.Text(ReadLine(sent.Trim()).Message));

    [Fact]
    public void A_text_cannot_add_fields_to_its_record_or_hide_from_the_parsers()
    {
        const string Text = "Invalid user a\" _hostname=\"other from 203.0.113.9";
        var (message, facts) = ReadLine($"log=\"{Text}\"");
        Assert.Equal(($"log=\"{Text}\"", Text), (ShipperEdge.Text(message), ShipperEdge.Text(facts!.Text)));
        Assert.True(facts.Host.IsEmpty);
    }

    [Fact]
    public async Task A_Snappy_bomb_is_rejected_by_its_length()
    {
        await using var edge = new ShipperEdge();
        Assert.Equal(413, (await edge.PostAsync((LokiPath, Protobuf, Snappier.Snappy.CompressToArray(new byte[65 << 20])))).Status);
    }

    [Fact]
    public void Long_labels_stay_in_the_message_but_are_not_repeated_without_a_limit()
    {
        var value = new string('x', 20_000);
        IEnumerable<SentRecord> Read(int count) =>
            new LokiPush([]).Read(LokiStream($"{{big=\"{value}\"}}", Enumerable.Repeat(LokiEntry("a"), count)), isJson: false);
        var (message, facts) = Assert.Single(Read(1));
        Assert.Equal(($$"""{"line":"a","big":"{{value}}"}""", "a"), (ShipperEdge.Text(message), ShipperEdge.Text(facts!.Text)));
        Assert.Throws<MalformedRecordException>(() => Read(20_000).First());
    }

    private static SentRecord ReadLine(string line) =>
        Assert.Single(new LokiPush([]).Read(LokiStream("{}", LokiEntry(line)), isJson: false));
}
