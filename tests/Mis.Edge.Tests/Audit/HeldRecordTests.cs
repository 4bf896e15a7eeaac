using System.Text;
using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Sources;
using Massif.Mis.Edge.Tests.Agent;
using Massif.Mis.Edge.Tests.Tenants;
using Massif.Storage.Marks;
using static Massif.Mis.Edge.Tests.Audit.AuditLog;

namespace Massif.Mis.Edge.Tests.Audit;

/// <summary>Edges and agents join records, and neither a mark nor an acknowledgment passes one that they hold.</summary>
public sealed class HeldRecordTests
{
    private static readonly UInt128 Origin = SourceMark.OriginOf("files", "audit.log");

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public void A_crash_loses_no_record_that_later_lines_have_overtaken(int tenant)
    {
        using var edge = new SharedEdge();
        string[] lines = [.. Command("a", 7), Command("b", 8)[0], "plain", .. Command("c", 9), .. Command("b", 8)[1..]];
        Feed(edge, tenant, lines[..^2]);
        edge.Pass(500);

        edge.Restart();
        Assert.Equal(3, edge.Host.StoredNumber(tenant, Origin));
        Feed(edge, tenant, lines);
        edge.Pass(500);

        Assert.Equal(lines.Length, edge.Host.StoredNumber(tenant, Origin));
        Assert.Single(edge.MessagesOf(tenant), string.Join('\n', Command("a", 7)));
        Assert.Single(edge.MessagesOf(tenant), string.Join('\n', Command("b", 8)));
    }

    [Theory]
    [InlineData(false, 5)]
    [InlineData(true, 2_000)]
    public void A_question_waits_for_a_held_record_but_only_briefly_if_a_sender_does(bool isPosition, int milliseconds)
    {
        using var both = new AgentAndEdge();
        foreach (var input in new[] { Message(0, Call()), new(EdgeInputKind.Durable, Count: 5) { CanWait = isPosition } })
        {
            both.Take(input);
            both.TakeAtEdge(input);
        }

        both.Pass(milliseconds - 4);
        for (var turn = 0; turn < 3; turn++) both.Pass(1);
        Assert.Equal((false, false, 0), (both.Edge.TryTakeDurable(out _), both.Agent.TryTakeDurable(out _), both.Agent.Waiting));
        for (var turn = 0; turn < 4; turn++) both.Pass(20);
        Assert.Equal((true, true, 1), (both.Edge.TryTakeDurable(out _), both.Agent.TryTakeDurable(out _), both.Agent.Waiting));
    }

    [Fact]
    public void An_agent_sends_one_message_and_its_pipeline_sees_the_whole_event()
    {
        using var both = new AgentAndEdge("pipeline: [{drop: noise, if: process.command_line == \"cat b\"}]");
        foreach (var record in Command("a", 7).Concat(Command("b", 8))) both.Read(record);
        var only = Assert.Single(both.Deliver(), one => one.GetProperty("event.dataset").GetString() == "auditd");
        Assert.Equal("cat a", only.GetProperty("process.command_line").GetString());
        Assert.Single(both.Sent);
    }

    [Fact]
    public void A_held_record_keeps_back_no_mark_of_another_file()
    {
        using var edge = new SharedEdge();
        var other = SourceMark.OriginOf("files", "auth.log");
        Feed(edge, 0, [Call()]);
        edge.Step(Message(0, "plain") with { Mark = new(other, 9) });
        edge.Pass(500);
        edge.Restart();
        Assert.Equal((0, 9), (edge.Host.StoredNumber(0, Origin), edge.Host.StoredNumber(0, other)));
    }

    [Fact]
    public void An_edge_that_stops_stores_what_it_holds()
    {
        using var edge = new SharedEdge();
        Feed(edge, 0, [Call()]);
        edge.Host.Flush(edge.Now);
        edge.Pass(0);
        Assert.Contains(Call(), edge.MessagesOf(0));
    }

    [Fact]
    public void A_source_shows_which_audit_rules_its_host_has()
    {
        using var edge = new SharedEdge();
        (bool, bool) After(params string[] records)
        {
            foreach (var record in records) edge.Step(Message(0, record));
            edge.Pass(3_000);
            var source = Assert.Single(SourcePage.Of(edge.Host.Sources, default).Sources);
            return (source.AuditsCommands, source.AuditsFiles);
        }

        Assert.Equal((false, false), After(Record("USER_CMD", "pid=9 msg='cmd=\"id\" res=success'", 6)));
        Assert.Equal((true, false), After(Command("a")));
        Assert.Equal((true, true), After(Call("syscall=85", 8)));
    }

    private static EdgeInput Message(int input, string line) =>
        new(EdgeInputKind.Message, InputNumber: input, Bytes: Encoding.UTF8.GetBytes(line));

    private static void Feed(SharedEdge edge, int input, string[] lines)
    {
        foreach (var (number, line) in lines.Index()) edge.Step(Message(input, line) with { Mark = new(Origin, number + 1) });
    }
}
