using System.Buffers;
using System.Text;
using System.Text.Json;
using Massif.Events;
using Massif.Get.Framing.Relp;
using Massif.Get.Parsers;
using Massif.Get.Records;

namespace Massif.Get.Tests.Records;

/// <summary>A message that goes through an agent becomes the same event as one that an input of the edge has read.</summary>
public sealed class AgentMessageTests
{
    private const long ReadAt = Translated.Received - 5_000;

    public static TheoryData<string, MessageFacts> Messages => new()
    {
        { "Nov 20 12:00:01 web1 sshd[1]: Failed password for root from 203.0.113.7 port 51022 ssh2", File("sshd", "/var/log/auth.log") },
        { "Failed password for root from 203.0.113.7 port 51022 ssh2", File("sshd", "/var/log/a \"b\" [c] \\d é.log") },
        { "  two lines\n\tand a tab ", File("", "/srv/app.log") },
        { "] [agent@32473 x=\"y\"] - ", File("my program", "x") with { Host = "Büro"u8.ToArray() } },
        { "", File("", "x") },
        {
            "<38>Nov 20 12:00:01 dc1 sshd[1]: Accepted password for root from 203.0.113.7 port 1 ssh2",
            new()
            {
                Host = "host1"u8.ToArray(),
                App = "sshd"u8.ToArray(),
                ProcId = "42"u8.ToArray(),
                Time = ReadAt,
                Severity = 6,
                Labels = [MessageLabel.Of("unit", "ssh.service"), MessageLabel.Of("k8s.pod/name=x", "1"), MessageLabel.Of("uid", "0")],
            }
        },
        { "<13>Nov 20 12:00:01 b x: y", File("", "x") with { Host = "a"u8.ToArray(), HostCounts = true, Facility = 4, Severity = 2 } },
    };

    [Theory]
    [MemberData(nameof(Messages), DisableDiscoveryEnumeration = true)]
    public void The_event_is_the_same(string text, MessageFacts facts)
    {
        var bytes = Encoding.UTF8.GetBytes(text);
        var sent = Write(bytes, new(facts));
        Assert.True(AgentMessage.TryRead(sent, out var read, out var known));
        Assert.Equal(text, Encoding.UTF8.GetString(read));
        Assert.Equal(
            Json(Translated.From(bytes, Translated.Context with { Known = facts })),
            Json(Translated.From(read, Translated.Context with { Known = known.Facts })));
    }

    [Fact]
    public void Every_fact_arrives()
    {
        var facts = new MessageFacts
        {
            MayHaveHeader = true,
            Host = "web1"u8.ToArray(),
            HostCounts = true,
            Forbidden = ForbiddenFields.Parse("source.ip @timestamp"),
            PeerSubject = "CN=printer"u8.ToArray(),
            App = "shop"u8.ToArray(),
            ProcId = "42"u8.ToArray(),
            Time = Translated.Received + 123_456_789,
            WrittenUntil = Translated.Received - 987_654_321,
            Facility = 4,
            Severity = 2,
            Origin = "/srv/a \"b\" [c].log"u8.ToArray(),
            Labels = [MessageLabel.Of("unit", "shop.service")],
            Changes = [MessageLabel.Of("count", "2")],
            LeftOutBytes = 7,
            RecordChannel = "billing"u8.ToArray(),
            Forwarded = "{}"u8.ToArray(),
            IsShipped = true,
            TimeCounts = true,
            IsTimeLocal = true,
            Text = "a \"text\""u8.ToArray(),
            Years = new(2020, 0),
        };
        Assert.True(AgentMessage.TryRead(Write("x"u8, new(facts) { ReadAt = ReadAt }), out _, out var known));

        // The subject in an event is the one that the edge has checked. Bytes that were left out are counted at the agent.
        // Only replayed logs have years, and an agent replays none. Only an edge makes signed records or accepts other domains.
        string[] stay =
        [
            nameof(MessageFacts.PeerSubject), nameof(MessageFacts.LeftOutBytes), nameof(MessageFacts.Years),
            nameof(MessageFacts.RecordChannel), nameof(MessageFacts.Forwarded),
        ];
        foreach (var property in typeof(MessageFacts).GetProperties().Where(one => one.CanWrite))
        {
            var (none, sent) = (Shown(property.GetValue(new MessageFacts())), Shown(property.GetValue(facts)));
            Assert.True(none != sent, $"This test needs a value for {property.Name}.");
            var arrived = Shown(property.GetValue(known.Facts));
            Assert.Equal((property.Name, stay.Contains(property.Name) ? none : sent), (property.Name, arrived));
        }

        static string Shown(object? value) => value switch
        {
            ReadOnlyMemory<byte> bytes => Encoding.UTF8.GetString(bytes.Span),
            IEnumerable<MessageLabel> labels => string.Join(' ', labels.Select(label => $"{Shown(label.Name)}={Shown(label.Value)}")),
            _ => $"{value}",
        };
    }

    [Fact]
    public void The_message_of_an_earlier_agent_is_read()
    {
        var sent = "<13>1 2026-11-20T12:29:59.999995Z web1 shop - - [agent@32473 pri=\"none\" _file=\"/srv/app.log\"] hello"u8;
        Assert.True(AgentMessage.TryRead(sent, out var text, out var known));
        var facts = File("shop", "/srv/app.log") with { MayHaveHeader = false };
        Assert.Equal(
            Json(Translated.From("hello"u8, Translated.Context with { Known = facts })),
            Json(Translated.From(text, known.ContextAt(Translated.Context))));
    }

    [Fact]
    public void Any_receiver_of_syslog_can_read_it()
    {
        var sent = Write("hello"u8, new(File("shop", "/srv/app.log") with { Severity = 3 }, OffsetMinutes: -90, IsCut: true));
        Assert.Equal(
            "<11>1 2026-11-20T12:29:59.999995Z web1 shop - - "
            + "[agent@32473 pri=\"severity\" header=\"yes\" offset=\"-90\" cut=\"yes\" _file=\"/srv/app.log\"] hello",
            Encoding.UTF8.GetString(sent));
        Assert.True(AgentMessage.TryRead(sent, out _, out var known));
        Assert.Equal((-90, true, 3, null), (known.OffsetMinutes, known.IsCut, known.Facts.Severity, known.Facts.Facility));
        var other = Translated.From(sent, Translated.Context);
        Assert.Equal(("web1", "shop", "hello"), (other[EventField.Host], other[EventField.App], other[EventField.Message]));
    }

    [Theory]
    [InlineData("<13>Nov 20 12:00:01 web1 sshd[1]: x")]
    [InlineData("<13>1 - - - - - [agent@32473 a=\"b")]
    [InlineData("<13>1 - - - - - [agent@32473]x")]
    [InlineData("<13>1 - - - - - - [agent@32473] x")]
    [InlineData("<999>1 - - - - - [agent@32473] x")]
    [InlineData(" - [agent@32473] x")]
    public void Another_form_is_not_read(string message) =>
        Assert.False(AgentMessage.TryRead(Encoding.ASCII.GetBytes(message), out _, out _));

    [Fact]
    public void Only_an_agent_is_believed()
    {
        Assert.True(IsOfAgent("massif-agent"));
        Assert.False(IsOfAgent("librelp,1.11.0,http://librelp.adiscon.com"));
    }

    private static bool IsOfAgent(string software)
    {
        var offers = $"relp_version=0\nrelp_software={software}\ncommands=syslog";
        var framing = new RelpFraming(8192, 8192);
        framing.Push(Encoding.ASCII.GetBytes($"1 open {offers.Length} {offers}\n2 syslog 1 x\n"));
        Assert.True(framing.TryRead(out var frame));
        return frame.IsOfAgent;
    }

    private static MessageFacts File(string app, string path) => new()
    {
        MayHaveHeader = true,
        Host = "web1"u8.ToArray(),
        App = Encoding.UTF8.GetBytes(app),
        Time = ReadAt,
        Labels = [MessageLabel.Of("file", path)],
    };

    private static byte[] Write(ReadOnlySpan<byte> text, in AgentFacts known)
    {
        var to = new ArrayBufferWriter<byte>();
        AgentMessage.Write(to, text, known);
        return to.WrittenSpan.ToArray();
    }

    private static string Json(Translated read)
    {
        var json = new ArrayBufferWriter<byte>();
        using (var writer = new Utf8JsonWriter(json)) EventJson.Write(writer, read.View, default);
        return Encoding.UTF8.GetString(json.WrittenSpan);
    }
}
