using System.Text;
using Massif.Contracts;
using Massif.Domain;
using Massif.Get.Parsers;
using Massif.Mis.Edge.Inputs;

namespace Massif.Mis.Edge.Tests.Agent;

/// <summary>No token of Massif reaches the queue of an agent or the events of an edge.</summary>
public sealed class SecretMaskTests
{
    public static TheoryData<string, string> Tokens => new()
    {
        { SecretText.Prefix, new string('a', 64) },
        { SecretText.Prefix, "Zq3vK8mWx1Lr7TbN5cYd2HsJ9fGp4UeA" },
        { "massif1_", "m6R-GSxbucbu_Zq3vK8mWx1Lr7TbN5cYd2HsJ9" },
        { "massif-agent-1.", new AgentToken(new byte[32], new('7', 64), 1, 1, default, "edge1", "web", new("edge1", 2515)).Encode()[15..] },
    };

    [Theory]
    [MemberData(nameof(Tokens))]
    public void A_token_is_masked_in_lines_labels_and_encoded_command_lines(string prefix, string secret)
    {
        using var both = new AgentAndEdge();
        var command = $"massif join {prefix}{secret} --install";
        string[] lines = [command, $"type=PROCTITLE msg=audit(1700000000.123:459): proctitle={Hex(command.Replace(' ', '\0'))}"];
        var known = new MessageFacts { MayHaveHeader = true, Labels = [MessageLabel.Of("cmdline", command)] };
        foreach (var input in lines.Select(line => new EdgeInput(EdgeInputKind.Message, Bytes: Encoding.UTF8.GetBytes(line), Known: known)))
        {
            both.Take(input);
            both.TakeAtEdge(input);
        }

        both.Pass(2_000); // The title waits for the rest of its event, first at the agent and then at the edge.
        both.Deliver();
        both.Pass(2_000);
        var events = both.Deliver().Where(one => one.TryGetProperty("labels.cmdline", out _)).ToList();
        var masked = $"massif join {prefix}{new string('*', secret.Length)} --install";
        Assert.Equal([masked, masked, masked, masked], events.Select(
            one => (one.TryGetProperty("process.command_line", out var line) ? line : one.GetProperty("event.original")).GetString()));
        foreach (var text in both.Sent.Concat(events.Select(one => one.GetRawText())))
            Assert.DoesNotMatch($"{secret[..12]}|{Hex(secret[..12])}", text);

        static string Hex(string text) => Convert.ToHexString(Encoding.ASCII.GetBytes(text));
    }

    [Fact]
    public void Names_with_the_same_prefixes_stay_and_a_new_secret_does_not()
    {
        const string Names = "massif_listener_acknowledged_messages_total massif-agent-1.example.org massif1_db_1 massif";
        using var both = new AgentAndEdge();
        both.Read($"{SecretText.New()} {Names}");
        var lines = both.Deliver().Select(one => one.GetProperty("event.original").GetString());
        Assert.Contains($"massif_{new string('*', 64)} {Names}", lines);
    }
}
