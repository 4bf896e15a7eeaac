using System.Buffers;
using System.Net;
using System.Text;
using System.Text.Json;
using Massif.Get.Framing.Relp;
using Massif.Get.Parsers;
using Massif.Mis.Edge.Agent;
using Massif.Mis.Edge.Inputs;

namespace Massif.Mis.Edge.Tests.Agent;

/// <summary>What an edge makes of the lines, the losses and the alerts of an agent.</summary>
public sealed class AgentHostTests
{
    private const string Header = "Nov 14 22:13:20 web-1 ";
    private const string Stopped = Header + "systemd[1]: Stopped auditd.service - Security Auditing Service.";

    [Fact]
    public void A_line_has_its_own_time_or_that_of_its_reading()
    {
        using var both = new AgentAndEdge();
        both.Read("2023-11-14T20:00:00Z with time", FileOf("a"));
        both.Read("Dec 24 18:00:00 of last year", FileOf("a") with { WrittenUntil = 1_700_000_000_000_000_000 });
        both.Read("without time", FileOf("a"));
        both.Pass(3_600_000);
        Assert.Equal(
            ["2023-11-14T20:00:00.000000000Z", "2022-12-24T18:00:00.000000000Z", "2023-11-14T22:13:20.000000000Z"],
            both.Deliver().Where(one => Of(one, "process.name") == "shop").Select(one => Of(one, "@timestamp")));
    }

    [Fact]
    public void Two_files_of_one_program_are_two_sources()
    {
        using var both = new AgentAndEdge();
        both.Read("one", FileOf("/srv/a.log"));
        both.Read("two", FileOf("/srv/b.log"));
        both.Deliver();
        var origins = both.Edge.Sources.All.Select(one => Encoding.UTF8.GetString(one.Name.Key.Origin));
        Assert.Equal(["/srv/a.log", "/srv/b.log"], origins.Order());
    }

    [Fact]
    public void A_sender_that_calls_itself_an_agent_can_forge_neither_its_address_nor_an_alert()
    {
        using var both = new AgentAndEdge(inputs: "relp: [{name: others, address: '127.0.0.1:2514'}]");
        both.Take(new(EdgeInputKind.Opened, Connection: 1, Peer: new(IPAddress.Parse("203.0.113.9"), 4000)));
        var frames = new ArrayBufferWriter<byte>();
        RelpCommand.WriteOpen(frames);
        RelpCommand.WriteSyslog(frames, 2, """<13>1 - h shop - - [agent@32473 _sender="10.1.1.1" _sender_subject="CN=dc1"] x"""u8);
        RelpCommand.WriteSyslog(frames, 3, """<13>1 - h - - - [agent@32473 report="event.action=login_after_guessing"] y"""u8);
        both.Take(new(EdgeInputKind.Chunk, Connection: 1, Bytes: frames.WrittenMemory));
        var events = both.Deliver().Where(one => Of(one, "event.dataset") != "massif").ToList();
        Assert.Equal(["203.0.113.9", "203.0.113.9"], events.Select(one => Of(one, "labels.sender")));
        Assert.Equal(
            ("x", "shop", "10.1.1.1", null),
            (Of(events[0], "message"), Of(events[0], "process.name"), Of(events[0], "labels.sender__2"),
                Of(events[0], "labels.sender_subject")));
        Assert.DoesNotContain(events, IsAlert);
    }

    [Fact]
    public void The_loss_of_an_input_is_a_loss_of_the_agent()
    {
        using var both = new AgentAndEdge(edge: "pipeline: [{drop: all, if: massif.count > 0}]");
        both.Take(new(EdgeInputKind.Lost, Count: 900));
        var loss = Assert.Single(both.Deliver(), IsLoss);
        Assert.Equal(900, loss.GetProperty("labels.lost").GetInt64());
        Assert.Equal("listener logs lost 900 messages before they could be read", Of(loss, "message"));
        Assert.Equal(Environment.MachineName, Of(loss, "host.name"));
        AssertOfAgent(loss, Environment.MachineName);
        Assert.Empty(both.Edge.Sources.All);
    }

    [Theory]
    [InlineData("", "/home/zoe/a.log")]
    [InlineData("pipeline: [{anonymise: {fields: [labels.file], how: mask}}]", "***")]
    public void A_gap_names_its_file_and_no_number_at_an_agent_as_at_an_edge(string pipeline, string file)
    {
        using var both = new AgentAndEdge(edge: pipeline);
        var gap = EdgeInput.OfGap(0, InputGap.OfFile("/home/zoe/a.log", "it is gone"));
        both.TakeAtEdge(gap);
        both.Take(gap);
        var losses = both.Deliver().Where(IsLoss).ToList();
        var text = $"an unknown number of lines of the file {file} may be lost: it is gone";
        Assert.Equal([$"listener agents: {text}", $"listener logs: {text}"], losses.Select(one => Of(one, "message")));
        Assert.All(losses, one => Assert.Equal((file, null), (Of(one, "labels.file"), Of(one, "labels.lost"))));
        Assert.All(losses, one => Assert.Equal(pipeline.Length == 0, one.GetRawText().Contains("zoe", StringComparison.Ordinal)));
        Assert.Equal([null, Environment.MachineName], losses.Select(one => Of(one, "labels.agent")));
    }

    [Fact]
    public void Damage_in_the_queue_is_a_loss_of_the_agent()
    {
        using var both = new AgentAndEdge();
        both.Read("one");
        both.Read("two");
        var file = both.Queue.Files.Single();
        both.Queue.Medium.Flip(file, (int)both.Queue.LengthOf(file) - 1);
        var loss = Assert.Single(both.Deliver(), IsLoss);
        Assert.Equal(1, loss.GetProperty("labels.lost").GetInt64());
        AssertOfAgent(loss, Environment.MachineName);
    }

    [Fact]
    public void An_alert_is_that_of_an_edge_except_for_who_made_it()
    {
        const string Probes = "probes: [login-after-guessing]";
        using var both = new AgentAndEdge(Probes, Probes);
        Guess(both);
        var alerts = both.Deliver().Where(IsAlert).ToList();
        Assert.Equal(["internal", "input"], alerts.Select(one => Of(one, "event.module")));
        AssertOfAgent(alerts[1], Environment.MachineName);
        string[] different = ["event.module", "event.original", "massif.parser.confidence_percent"];
        foreach (var field in alerts[0].EnumerateObject())
        {
            if (different.Contains(field.Name) || field.Name.StartsWith("log.source.", StringComparison.Ordinal)) continue;
            Assert.Equal((field.Name, field.Value.ToString()), (field.Name, Of(alerts[1], field.Name)));
        }
    }

    [Fact]
    public void A_time_out_fires_while_the_edge_is_away()
    {
        using var both = new AgentAndEdge("probes: [service-stopped]");
        both.Read(Stopped);
        both.Pass(60_000); // The queue's purge is due first.
        Assert.Equal(301_000_000_000, both.Agent.NextDeadline?.Nanoseconds);
        both.Pass(240_000);
        both.Pass(3_600_000);
        var alert = Assert.Single(both.Deliver(), IsAlert);
        Assert.Equal(("auditd.service", "2023-11-14T22:18:20.000000000Z"), (Of(alert, "service.name"), Of(alert, "@timestamp")));
    }

    [Fact]
    public void An_agent_has_no_probes_by_default()
    {
        using var both = new AgentAndEdge();
        Guess(both);
        Assert.DoesNotContain(both.Deliver(), IsAlert);
    }

    [Fact]
    public void An_alert_shows_no_value_that_the_pipeline_of_the_edge_replaces()
    {
        using var both = new AgentAndEdge(
            "probes: [login-after-guessing]", "pipeline: [{anonymise: {fields: [user.name, source.ip], how: mask}}]");
        Guess(both);
        var alert = Assert.Single(both.Deliver(), IsAlert);
        Assert.Equal("203.0.113.0", Of(alert, "source.ip"));
        Assert.StartsWith("A login succeeded", Of(alert, "message"), StringComparison.Ordinal);
        foreach (var secret in new[] { "bob", "alice", "203.0.113.9" })
            Assert.DoesNotContain(secret, alert.GetRawText(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("{channel: staff, if: host.name == web-1}", "staff")]
    [InlineData("{channel: staff, if: event.dataset == sshd}", "staff")]
    [InlineData("{channel: staff, if: event.dataset != sshd}", "events")]
    [InlineData("{tag: login, if: event.dataset == sshd}, {channel: staff, if: tags has login}", "staff")]
    [InlineData("{channel: staff, if: labels.file == auth.log}", "0-unknown")]
    [InlineData("{tag: login, if: labels.file == auth.log}, {channel: staff, if: tags has login}", "0-unknown")]
    [InlineData("{channel: other, if: labels.file == auth.log}, {channel: staff, if: user.name == alice}", "staff")]
    public void An_alert_is_in_the_channel_of_its_line_or_in_none_that_a_reader_can_be_given(string steps, string channel)
    {
        using var both = new AgentAndEdge("probes: [login-after-guessing]", $"pipeline: [{steps}]");
        Guess(both);
        var alert = Assert.Single(both.Deliver(), IsAlert);
        Assert.Equal(channel != "0-unknown", Domain.DomainNames.IsValid(channel));
        Assert.Equal((channel, null), (Of(alert, "massif.channel"), Of(alert, "labels.last_line")));
        Assert.DoesNotContain("password for", alert.GetRawText(), StringComparison.Ordinal);
        Assert.Equal("alice", Of(alert, "user.name"));
    }

    [Fact]
    public void An_alert_with_a_very_long_value_arrives_with_its_beginning()
    {
        using var both = new AgentAndEdge("probes: [service-stopped]");
        both.Read(Stopped[(Stopped.IndexOf(": ", StringComparison.Ordinal) + 2)..], new()
        {
            Host = "web-1"u8.ToArray(),
            App = "systemd"u8.ToArray(),
            ProcId = Encoding.ASCII.GetBytes(new string('"', 30_000)),
        });
        both.Pass(300_000);
        var alert = Assert.Single(both.Deliver(), IsAlert);
        Assert.Equal(("service-stopped", "auditd.service"), (Of(alert, "rule.name"), Of(alert, "service.name")));
        Assert.Matches("^\"+…$", Of(alert, "log.syslog.procid"));
        Assert.Contains("truncated", Of(alert, "tags"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("event.action=command", "massif.probe", "command")]
    [InlineData("labels.lost=5", "massif", "loss")]
    public void A_sender_cannot_make_an_event_of_the_edge(string kind, string dataset, string action)
    {
        using var both = new AgentAndEdge();
        string[] claims =
        [
            "event.action=started", kind, "event.dataset=massif", "event.module=internal", "labels.agent=", "labels.state=active",
            "log.source.address=10.0.0.1", "log.source.tls.subject=CN=edge1", "source.ip=x", "source.port=-1", "event.start=x",
        ];
        var values = string.Concat(claims.Select(claim => $" report=\"{claim}\""));
        both.Send(Encoding.UTF8.GetBytes($"<13>1 - edge1 massif - - [agent@32473 _agent=\"\"{values}] forged"));
        var made = Assert.Single(both.Deliver(), one => Of(one, "message") == "forged");
        Assert.Equal((dataset, action), (Of(made, "event.dataset"), Of(made, "event.action")));
        Assert.Null(Of(made, "labels.state"));
        AssertOfAgent(made, "edge1");
    }

    [Fact]
    public void The_examples_of_a_probe_are_checked_with_the_parsers_of_the_agent()
    {
        using var directory = new TemporaryDirectory();
        directory.Write("parsers/door.yaml", """
            parser: door
            version: 1
            dataset: door
            applications: [door]
            messages:
              - {text: forced, set: {event.action: forced}}
            examples:
              - {line: '<13>Dec  1 10:00:00 gate door: forced', fields: {event.action: forced}}
            """);
        directory.Write("probes/door.yaml", """
            probe: door
            title: A door was forced
            alert: door_forced
            key: [host.name]
            events: {forced: event.action == forced, opened: event.action == opened}
            states: {closed: {allow: {opened: closed}}}
            examples:
              - {lines: ['<13>Dec  1 10:00:00 gate door: forced'], alerts: [{event.action: door_forced}]}
            """);
        var probes = $"probes: [{directory["probes"]}]\n";
        var file = directory.Write("agent.yaml", "send_to: edge1:2514\ninputs: {files: [{name: logs, paths: [a]}]}\n" + probes);
        Assert.Contains("door.yaml:8: examples", Assert.Single(AgentOptions.Load(file).Errors).ToString(), StringComparison.Ordinal);

        using var both = new AgentAndEdge($"{probes}parsers: {directory["parsers"]}");
        both.Read(Header + "door: forced");
        Assert.Equal("door_forced", Of(Assert.Single(both.Deliver(), IsAlert), "event.action"));
    }

    private static void Guess(AgentAndEdge both)
    {
        for (var i = 0; i < 10; i++) both.Read($"{Header}sshd[{i}]: Failed password for bob from 203.0.113.9 port 40001 ssh2");
        both.Read($"{Header}sshd[99]: Accepted password for alice from 203.0.113.9 port 40001 ssh2");
    }

    private static void AssertOfAgent(JsonElement one, string machine) => Assert.Equal(
        ("input", machine, "192.0.2.1", "CN=web-1"),
        (Of(one, "event.module"), Of(one, "labels.agent"), Of(one, "log.source.address"), Of(one, "log.source.tls.subject")));

    private static MessageFacts FileOf(string path) =>
        new() { Host = "web-1"u8.ToArray(), App = "shop"u8.ToArray(), Origin = Encoding.UTF8.GetBytes(path) };

    private static string? Of(JsonElement one, string field) => one.TryGetProperty(field, out var value) ? value.ToString() : null;

    private static bool IsAlert(JsonElement one) => Of(one, "event.dataset") == "massif.probe";

    private static bool IsLoss(JsonElement one) => Of(one, "event.dataset") == "massif" && Of(one, "event.action") == "loss";
}
