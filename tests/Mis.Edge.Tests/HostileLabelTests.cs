using System.Net;
using System.Text;
using System.Text.Json;
using Massif.Configuration;
using Massif.Get.Parsers;
using Massif.Get.Records;
using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Tests.Agent;
using Massif.Mis.Edge.Tests.Pipeline;

namespace Massif.Mis.Edge.Tests;

/// <summary>A sender can neither forge nor displace the labels of an edge or agent, and no label is lost without a tag.</summary>
public sealed class HostileLabelTests
{
    private static readonly MessageFacts OfFile = new() { MayHaveHeader = true, Labels = [MessageLabel.Of("file", "/srv/a.log")] };

    public static TheoryData<string> Objects =>
    [
        $$"""{"message":"x","stack":"{{new string('S', 3_200)}}","user":"alice"}""",
        $$"""{"message":"x","stack":"{{new string(']', 12_000)}}","user":"alice"}""",
        $$"""{"message":"x",{{string.Concat(Enumerable.Range(0, 1_300).Select(i => $"\"={i:x}\":\"]\","))}}"user":"alice"}""",
    ];

    [Theory]
    [MemberData(nameof(Objects), DisableDiscoveryEnumeration = true)]
    public void An_agent_passes_on_all_labels_that_an_input_has_taken(string json)
    {
        var labels = Labels(AssertSameThroughAgent(Sent(json).Facts!));
        Assert.Equal("labels.user=alice", labels[^1]);
    }

    [Fact]
    public void A_label_that_is_too_long_is_cut_and_tagged_with_an_agent_as_without()
    {
        var action = MessageLabel.Of("action", new string(']', 70_000));
        var one = AssertSameThroughAgent(new() { Labels = [action, MessageLabel.Of("id", "7")] });
        Assert.Equal("7", Of(one, "labels.id"));
        Assert.True(IsOverLimit(one));
    }

    [Fact]
    public void Labels_that_do_not_fit_into_the_message_of_an_agent_leave_a_tag()
    {
        using var both = new AgentAndEdge();
        both.Read("x", new() { Labels = [.. "abcde".Select(name => MessageLabel.Of($"{name}", new string(']', 15_000)))] });
        Assert.Contains("truncated", Of(Assert.Single(both.Deliver(), IsSent), "tags"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("192.0.2.9", "192.0.2.9")]
    [InlineData("127.0.0.1", null)]
    public void Only_the_agent_names_the_sender(string peer, string? sender)
    {
        using var both = new AgentAndEdge();
        var record = Sent($$"""{"message":"x","sender":"10.1.1.1","sender_subject":"CN=dc1","p":"{{new string('P', 3_100)}}"}""");
        both.Take(new(EdgeInputKind.Message, Bytes: record.Message, Known: record.Facts, Peer: new(IPAddress.Parse(peer), 1)));
        var one = Assert.Single(both.Deliver(), IsSent);
        Assert.Equal((sender, null), (Of(one, "labels.sender"), Of(one, "labels.sender_subject")));
        Assert.Equal(("10.1.1.1", "CN=dc1"), (Of(one, "labels.sender__2"), Of(one, "labels.sender_subject__2")));
    }

    [Theory]
    [InlineData("""{"level":"info","msg":"a","file":"/var/log/auth.log"}""", "labels.file__2=/var/log/auth.log")]
    [InlineData("""{"level":"info","msg":"a","file":"b","file__2":"c"}""", "labels.file__2=b labels.file__3=c")]
    [InlineData("""{"level":"info","msg":"a","file":"/srv/a.log","n":1}""", "labels.n=1")]
    [InlineData("""{"level":"info","msg":"a","sender":"b","claimed_host":"c"}""", "labels.sender__2=b labels.claimed_host__2=c")]
    public void The_label_of_the_input_keeps_its_name(string line, string others) =>
        Assert.Equal($"labels.file=/srv/a.log {others}", string.Join(' ', Labels(Take("", line, OfFile))));

    [Fact]
    public void No_name_is_twice_among_many_labels()
    {
        var fields = string.Concat(Enumerable.Range(0, 1_000).Select(i => $",\"n{i % 100}\":{i}"));
        var one = Take("", $$"""{"level":"info","msg":"a"{{fields}}}""", OfFile);
        Assert.Distinct(one.EnumerateObject().Select(field => field.Name));
        Assert.Equal(("99", "499", null), (Of(one, "labels.n99"), Of(one, "labels.n99__5"), Of(one, "labels.n99__6")));
        Assert.True(IsOverLimit(one));
    }

    [Fact]
    public void Names_that_differ_only_in_invalid_bytes_stay_different()
    {
        byte[][] names = [[0x61, 0xFF], [.. "a\uFFFD__2"u8], [0x61, 0xFE], [.. "a\uFFFD"u8]];
        var known = new MessageFacts { Labels = [.. names.Select((name, i) => new MessageLabel(name, Encoding.UTF8.GetBytes($"{i}")))] };
        Assert.Equal(
            ["labels.a\uFFFD=0", "labels.a\uFFFD__2=1", "labels.a\uFFFD__3=2", "labels.a\uFFFD__4=3"], Labels(Take("", "x", known)));
    }

    [Fact]
    public void A_label_does_not_take_the_name_of_a_field()
    {
        var one = Take("", Sent("""{"message":"Failed password for a from 192.0.2.7 port 4 ssh2","appname":"sshd","method":"key"}"""));
        Assert.Distinct(one.EnumerateObject().Select(field => field.Name));
        Assert.Equal(("password", "key"), (Of(one, "labels.method"), Of(one, "labels.method__2")));
    }

    [Fact]
    public void The_user_of_the_journal_is_not_the_number_of_a_new_account()
    {
        var known = new MessageFacts { App = "useradd"u8.ToArray(), Facility = 10, Labels = [MessageLabel.Of("uid", "0")] };
        var one = Take("", "new user: name=zoe, UID=1002, GID=1002, home=/home/zoe, shell=/bin/sh", known);
        Assert.Equal(("0", "1002"), (Of(one, "labels.uid"), Of(one, "labels.new_uid")));
    }

    [Theory]
    [InlineData("")]
    [InlineData("{anonymise: {fields: [labels.n0], how: mask}},")]
    public void The_labels_of_the_pipeline_always_fit(string between)
    {
        var steps = $"{{label: {{zone: office}}}}, {between} {{label: {{site: north}}}},"
            + " {channel: secret, if: labels.zone == office and labels.site == north}";
        var known = new MessageFacts { Labels = [.. Enumerable.Range(0, 3_000).Select(i => MessageLabel.Of($"n{i}", "a"))] };
        Assert.Equal("secret", Of(Take(steps, "x", known), "massif.channel"));
    }

    [Fact]
    public void A_pipeline_cannot_have_more_labels_than_always_fit()
    {
        var errors = new ConfigErrors();
        var steps = Enumerable.Range(0, 11).Select(i => $"{{label: {{n{i % 10}: {new string('v', 256)}}}}}").ToList();
        TestPipeline.Read($"pipeline: [{string.Join(", ", steps[..9])}, {steps[10]}]", errors);
        Assert.Empty(errors.Items);
        TestPipeline.Read($"pipeline: [{string.Join(", ", steps)}]", errors);
        Assert.Single(errors.Items);
    }

    [Fact]
    public void Every_value_of_a_label_becomes_anonymous()
    {
        var record = Sent("""{"message":"{\"level\":\"info\",\"msg\":\"hi\",\"user\":\"secretbob\"}","user":"shipper"}""");
        var one = Take("{anonymise: {fields: [labels.user], how: mask}}", record);
        Assert.DoesNotContain("secretbob", one.GetRawText(), StringComparison.Ordinal);
        Assert.Equal(["labels.user=***", "labels.user__2=***"], Labels(one));
    }

    [Theory]
    [InlineData("user.name")]
    [InlineData("labels.repeated_message")]
    public void No_part_of_a_value_stays_readable_where_a_text_was_cut(string field)
    {
        var line = $"<38>Nov 14 22:13:20 a sshd[1]: message repeated 1 times: [ Failed password for {new string('u', 16_290)}"
            + " from 192.0.2.7 port 4 ssh2]";
        var one = Take($"{{anonymise: {{fields: [{field}], how: mask}}}}", line, null);
        Assert.DoesNotContain("uuu", field == "user.name" ? one.GetRawText() : Of(one, "event.original"), StringComparison.Ordinal);
    }

    [Fact]
    public void Padding_removes_neither_a_command_line_nor_the_fields_after_it()
    {
        var padding = new string('中', 11_000);
        var line = $$"""
            {"EventTime":"2023-11-14 10:00:00","Hostname":"pc-7","EventID":1,"SourceName":"Microsoft-Windows-Sysmon",
            "Channel":"Microsoft-Windows-Sysmon/Operational","CommandLine":"cmd /c \"vssadmin delete\" {{padding}}",
            "ParentImage":"C:\\{{padding}}","User":"EX\\alice"}
            """.ReplaceLineEndings("");
        var one = Take("", line, null);
        Assert.Matches("^cmd /c \"vssadmin delete\" 中+…$", Of(one, "process.command_line"));
        Assert.Matches(@"^C:\\中+…$", Of(one, "process.parent.executable"));
        Assert.Equal(@"EX\alice", Of(one, "user.name"));
        Assert.True(IsOverLimit(one));
    }

    private static JsonElement AssertSameThroughAgent(MessageFacts known)
    {
        using var both = new AgentAndEdge();
        both.Read("x", known);
        var (direct, passed) = (Take("", "x", known), Assert.Single(both.Deliver(), IsSent));
        Assert.Equal(Labels(direct), Labels(passed));
        Assert.Equal(IsOverLimit(direct), IsOverLimit(passed));
        return passed;
    }

    private static SentRecord Sent(string json) => SentLines.Read(Encoding.UTF8.GetBytes(json)).Single();

    private static JsonElement Take(string steps, SentRecord record) =>
        Take(steps, Encoding.UTF8.GetString(record.Message.Span), record.Facts);

    private static JsonElement Take(string steps, string line, MessageFacts? known) =>
        new TestPipeline($"pipeline: [{steps}]") { Known = known }.Take(line)!.Value;

    private static List<string> Labels(JsonElement one) =>
    [
        .. one.EnumerateObject()
            .Where(field => field.Name.StartsWith("labels.", StringComparison.Ordinal))
            .Select(field => $"{field.Name}={field.Value}"),
    ];

    private static bool IsOverLimit(JsonElement one) => Of(one, "tags")!.Contains("field_over_limit", StringComparison.Ordinal);

    private static bool IsSent(JsonElement one) => Of(one, "message") == "x";

    private static string? Of(JsonElement one, string field) => one.TryGetProperty(field, out var value) ? value.ToString() : null;
}
