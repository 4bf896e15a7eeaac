using System.Text;
using System.Text.Json;
using Massif.Get.Parsers;
using Massif.Mis.Edge.Inputs;

namespace Massif.Mis.Edge.Tests.Agent;

/// <summary>The steps anonymise and aggregate on an agent give the same events as on its edge.</summary>
public sealed class AgentChangeTests
{
    private const string Aggregate = "{aggregate: {seconds: 10, key: [source.ip]}}";
    private const string Mask = "{anonymise: {fields: [user.name, source.ip], how: mask}}";
    private const string Drop = "{anonymise: {fields: [user.name, source.ip, host.name], how: drop}}";

    [Theory]
    [InlineData("alice", Mask)]
    [InlineData("alice", Drop)]
    [InlineData("Failed", Mask)]
    [InlineData("Nov", Mask)]
    [InlineData("alice", $"{Mask}, {Aggregate}")]
    [InlineData("alice", $"{Aggregate}, {Aggregate}, {Mask}")]
    public void The_clear_values_are_not_queued_and_the_events_are_those_of_an_edge(string user, string steps)
    {
        var path = MessageLabel.Of("file", $"/home/{user}/auth.log");
        var facts = new MessageFacts { MayHaveHeader = true, Host = Encoding.UTF8.GetBytes(user), Origin = path.Value, Labels = [path] };
        var sent = Compare(steps, facts, [.. Enumerable.Range(0, 5).Select(second => Login(user, second))]);
        Assert.All(sent, message => Assert.DoesNotMatch($@"{user}|203\.0\.113\.7", message));
    }

    [Fact]
    public void A_withheld_line_keeps_its_other_fields()
    {
        var sent = Compare(
            "{anonymise: {fields: [process.command_line], how: mask}}",
            new() { MayHaveHeader = true },
            "type=SYSCALL msg=audit(1700000000.000:7): syscall=59 type=EXECVE msg=audit(1700000000.000:7): argc=2 a0=cat a1=\"secret\"");
        Assert.EndsWith("(withheld)", Assert.Single(sent), StringComparison.Ordinal);
        Assert.DoesNotContain("secret", sent[0], StringComparison.Ordinal);
    }

    [Fact]
    public void Alerts_the_text_of_a_record_and_the_messages_of_other_agents_are_anonymous()
    {
        using var both = new AgentAndEdge(
            $"probes: [login-after-guessing]\npipeline: [{Mask}]", inputs: "relp: [{name: in, address: '127.0.0.1:2514'}]");
        for (var i = 0; i < 20; i++) both.Read(Login("alice"));
        both.Read(Login("alice").Replace("Failed", "Accepted", StringComparison.Ordinal));
        both.Read($$"""{"log":"{{Login("alice")}}"}""", new() { MayHaveHeader = true, Text = Encoding.UTF8.GetBytes(Login("alice")) });
        var session = new System.Buffers.ArrayBufferWriter<byte>();
        Get.Framing.Relp.RelpCommand.WriteOpen(session);
        Get.Framing.Relp.RelpCommand.WriteSyslog(session, 2, OfAgent());
        both.Take(new(EdgeInputKind.Opened, Connection: 1, Peer: new(System.Net.IPAddress.Loopback, 4000)));
        both.Take(new(EdgeInputKind.Chunk, Connection: 1, Bytes: session.WrittenMemory));

        var datasets = both.Deliver().Select(one => one.GetProperty("event.dataset").GetString()).ToList();
        Assert.Equal((23, 1), (datasets.Count(one => one == "sshd"), datasets.Count(one => one == "massif.probe")));
        Assert.All(both.Sent, message => Assert.DoesNotMatch(@"alice|203\.0\.113\.7", message));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Held_messages_are_queued_before_a_position_is_saved_or_a_sender_is_acknowledged(bool isPosition)
    {
        using var both = new AgentAndEdge($"pipeline: [{Aggregate}]");
        for (var round = 1; round <= 2; round++)
        {
            for (var i = 0; i < 5; i++) both.Read(Login("alice"));
            both.Take(new(EdgeInputKind.Durable, Count: round) { CanWait = isPosition });
            if (isPosition)
            {
                both.Pass(9_000);
                Assert.False(both.Agent.TryTakeDurable(out _));
                both.Pass(1_000);
            }

            Assert.True(both.Agent.TryTakeDurable(out _));
            Assert.Equal(5 * round, Total(both));
        }
    }

    [Fact]
    public void Held_messages_are_queued_at_a_stop()
    {
        using var both = new AgentAndEdge($"pipeline: [{Aggregate}]");
        for (var i = 0; i < 5; i++) both.Read(Login("alice"));
        both.Agent.Flush(default);
        Assert.Equal(5, Total(both));
    }

    [Theory]
    [InlineData("dataset=massif")]
    [InlineData("dataset=container_ledger")]
    [InlineData("log.source.address=192.0.2.9")]
    [InlineData("massif.channel=urgent")]
    [InlineData("count=0")]
    [InlineData("pri=192")]
    [InlineData("category=200")]
    [InlineData("labels.=x")]
    public void The_edge_ignores_a_change_that_is_invalid_or_reserved(string change)
    {
        using var both = new AgentAndEdge();
        both.Send(OfAgent());
        both.Send(OfAgent($" set=\"{change}\""));
        var events = Received(both).Select(Values).ToList();
        Assert.Equal(events[0], events[1]);
    }

    private static string Login(string user, int second = 0) =>
        $"Nov 14 22:13:1{second} shop-1 sshd[9]: Failed password for {user} from 203.0.113.7 port 4000 ssh2";

    private static byte[] OfAgent(string parameters = "") =>
        Encoding.UTF8.GetBytes($"<13>1 - - - - - [agent@32473 header=\"yes\"{parameters}] {Login("alice")}");

    private static IEnumerable<JsonElement> Received(AgentAndEdge both) =>
        both.Deliver().Where(one => one.TryGetProperty("log.source.address", out _));

    private static int Total(AgentAndEdge both) =>
        Received(both).Sum(one => one.TryGetProperty("massif.count", out var count) ? count.GetInt32() : 1);

    // The other values describe how the edge received and read the line.
    private static List<string> Values(JsonElement one) =>
    [
        .. one.EnumerateObject()
            .Where(value => value.Name is not ("event.id" or "event.created" or "event.module" or "massif.parser.confidence_percent"))
            .Select(value => value.ToString().Replace("\"tz_assumed\",", "", StringComparison.Ordinal)).Order(StringComparer.Ordinal),
    ];

    private static List<string> Compare(string steps, MessageFacts facts, params string[] lines)
    {
        using AgentAndEdge onAgent = new($"pipeline: [{steps}]"), onEdge = new(edge: $"pipeline: [{steps}]");
        var (expected, actual) = (Run(onEdge), Run(onAgent));
        Assert.NotEmpty(expected);
        Assert.True(expected.SequenceEqual(actual), string.Join('\n', [.. expected.Except(actual), "but:", .. actual.Except(expected)]));
        return onAgent.Sent;

        List<string> Run(AgentAndEdge both)
        {
            foreach (var line in lines) both.Read(line, facts);
            both.Deliver();
            for (var window = 0; window < 2; window++) both.Pass(10_000);
            return [.. Received(both).SelectMany(Values)];
        }
    }
}
