using System.Net;
using System.Text;
using Massif.Configuration;
using Massif.Events;
using Massif.Get.Definitions;
using Massif.Get.Parsers;
using Massif.Get.Recognition;
using Massif.Get.Records;
using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Settings;
using Massif.Mis.Edge.Tests.Agent;

namespace Massif.Mis.Edge.Tests.Parsers;

/// <summary>An input can forbid its senders to set fields.</summary>
public sealed class ForbiddenFieldsTests
{
    private const string Login = "<38>2023-11-14T22:00:00Z dc sshd[7]: Failed password for kim from 192.0.2.1 port 5 ssh2";

    private static readonly IPEndPoint Peer = new(IPAddress.Parse("192.0.2.7"), 514);

    [Theory]
    [InlineData(Login, "source.ip", "192.0.2.1")]
    [InlineData(Login, "source.port", "5")]
    [InlineData(Login, "event.outcome", "failure")]
    [InlineData(Login, "@timestamp", "2023-11-14T22:00:00Z")]
    [InlineData(Login, "log.level", "informational", "notice")]
    [InlineData("""{"event":{"action":"login"}}""", "event.action", "login")]
    [InlineData("""{"message":"a","client.address":"192.0.2.1"}""", "source.ip", "192.0.2.1")]
    [InlineData("""{"message":"a","host":"dc"}""", "host.name", "dc")]
    public void The_value_becomes_a_label(string line, string field, string value, string left = "")
    {
        var record = SentLines.Read(Encoding.UTF8.GetBytes(line)).Single();
        var context = ContextOf(field, Peer) with { Known = record.Facts };
        Expect(record.Message.Span, context, new() { [field] = left, [$"labels.{field}"] = value, [$"labels.{field}__2"] = "" });
    }

    [Fact]
    public void Another_name_of_the_field_is_forbidden_too() => Expect(
        "a=b client.ip=192.0.2.1"u8, ContextOf("source.ip", Peer),
        new() { ["labels.client.ip"] = "", ["labels.client.ip__2"] = "192.0.2.1" });

    [Fact]
    public void What_a_local_input_knows_takes_its_place() => Expect(
        Encoding.UTF8.GetBytes(Login),
        ContextOf("host.name", null) with { Known = new() { MayHaveHeader = true, Host = "web"u8.ToArray() } },
        new() { ["host.name"] = "web", ["labels.host.name"] = "dc", ["user.name"] = "kim" });

    [Fact]
    public void The_edge_applies_the_setting_of_an_agent()
    {
        using var both = new AgentAndEdge(
            inputs: "syslog: [{name: devices, protocol: udp, address: '127.0.0.1:514', forbidden_fields: [source.ip, user.name]}]");
        both.Take(new(EdgeInputKind.Datagram, Bytes: Encoding.UTF8.GetBytes(Login), Peer: Peer));
        var one = both.Deliver().Single(one => one.GetProperty("event.dataset").GetString() == "sshd");
        Assert.False(one.TryGetProperty("source.ip", out _) || one.TryGetProperty("user.name", out _));
        Assert.Equal("192.0.2.1", one.GetProperty("labels.source.ip").GetString());
    }

    [Theory]
    [InlineData("sorce.ip", "did you mean 'source.ip'")]
    [InlineData("message", "is not a field that can be forbidden")]
    [InlineData("{a: b}", "is not a field that can be forbidden")]
    public void A_wrong_name_is_an_error(string name, string expected)
    {
        var errors = new ConfigErrors();
        MessageOptions.Read(YamlDocument.Parse("node.yaml", $"forbidden_fields: [{name}]", errors)!);
        Assert.Contains(expected, Assert.Single(errors.Items).ToString(), StringComparison.Ordinal);
    }

    private static ReceiveContext ContextOf(string field, IPEndPoint? peer)
    {
        var messages = MessageOptions.Read(YamlDocument.Parse("node.yaml", $"forbidden_fields: ['{field}']", new())!);
        return new InputState(new StandardInputOptions("in") { Messages = messages }, 0, new()).ContextOf(peer);
    }

    private static void Expect(ReadOnlySpan<byte> line, ReceiveContext context, Dictionary<string, string> fields)
    {
        var (draft, encoded) = (new EventDraft(), new EncodedEvent());
        EventTranslator.Standard.Translate(line, context, draft);
        encoded.Set(draft);
        Assert.Empty(ParserExample.Differences(encoded.View, fields));
    }
}
