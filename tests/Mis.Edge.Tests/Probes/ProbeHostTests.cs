using System.Net;
using System.Text;
using System.Text.Json;
using Massif.Configuration;
using Massif.Domain;
using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Settings;
using Massif.Reb.Kernel;
using Massif.Reb.Source;

namespace Massif.Mis.Edge.Tests.Probes;

/// <summary>The host of an edge with probes: what they see, and what their alerts show.</summary>
public sealed class ProbeHostTests : IDisposable
{
    private static readonly IPEndPoint Peer = new(IPAddress.Loopback, 4000);

    private readonly TestDomain _test = new();
    private readonly DomainDescription _domain;
    private readonly PairwiseKeys _keys;
    private readonly FakeLinks _links = new FakeLinks().With([TestDomain.Index("core1")]);
    private readonly HostDisk _disk = new();
    private ClockReading _now = new(new(1_000_000_000), 1_700_000_000_000_000_000, ClockQuality.Sync, 100);

    public ProbeHostTests()
    {
        _domain = _test.Describe();
        _keys = new(_domain, TestDomain.Index("edge1"), _test.KeysOf("edge1").Agreement);
    }

    [Fact]
    public void Probes_see_what_the_pipeline_drops()
    {
        var host = Open("probes: [ssh-session]\npipeline: [{drop: pam, if: event.dataset == pam}]");
        Datagram(host, "sshd[12]: pam_unix(sshd:session): session opened for user root(uid=0) by (uid=0)");
        var alert = Assert.Single(Events(host), IsAlert);
        Assert.Equal("session_without_login", alert.GetProperty("event.action").GetString());
        Assert.Equal("web-1", alert.GetProperty("host.name").GetString());
        Assert.Equal("root", alert.GetProperty("user.name").GetString());
        Assert.Equal("warning", alert.GetProperty("log.level").GetString());
        Assert.DoesNotContain(Events(host), one => one.GetProperty("event.dataset").GetString() == "pam");
    }

    [Fact]
    public void An_alert_shows_no_value_that_the_pipeline_replaces()
    {
        var host = Open("""
            probes: [login-after-guessing]
            pipeline:
              - anonymise: {fields: [user.name, source.ip], how: mask}
              - {drop: all, if: massif.count > 0}
            """);
        for (var i = 0; i < 10; i++) Datagram(host, $"sshd[{i}]: Failed password for bob from 203.0.113.9 port 40001 ssh2");
        Datagram(host, "sshd[99]: Accepted password for alice from 203.0.113.9 port 40001 ssh2");
        var alert = Assert.Single(Events(host), IsAlert);
        Assert.Equal("203.0.113.0", alert.GetProperty("source.ip").GetString());
        Assert.Contains("for *** from 203.0.113.0 port", alert.GetProperty("labels.first_line").GetString(), StringComparison.Ordinal);
        foreach (var secret in new[] { "bob", "alice", "203.0.113.9" })
            Assert.DoesNotContain(secret, alert.GetRawText(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("label: {zone: office}", "labels.zone == office")]
    [InlineData("channel: urgent", "massif.channel == urgent")]
    public void An_alert_is_anonymous_if_the_condition_for_it_depends_on_an_earlier_step(string step, string condition)
    {
        var host = Open($$"""
            probes: [ssh-session]
            pipeline:
              - {{step}}
              - anonymise: {fields: [user.name], how: mask}
                if: {{condition}}
            """);
        Datagram(host, "sshd[12]: pam_unix(sshd:session): session opened for user alice(uid=1001) by (uid=0)");
        var alert = Assert.Single(Events(host), IsAlert);
        Assert.Equal("***", alert.GetProperty("user.name").GetString());
        Assert.DoesNotContain("alice", alert.GetRawText(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("pay-bob", "pay-alice", "payments", true)]
    [InlineData("pay-bob", "alice", "events", false)]
    [InlineData("bob", "pay-alice", "payments", false)]
    [InlineData("bob", "alice", "events", true)]
    public void An_alert_is_in_the_channel_of_its_last_event_and_shows_no_line_of_another_one(
        string first, string last, string channel, bool showsFirst)
    {
        var host = Open("probes: [login-after-guessing]\npipeline: [{channel: payments, if: user.name starts_with pay-}]");
        for (var i = 0; i < 10; i++) Datagram(host, $"sshd[{i}]: Failed password for {first} from 203.0.113.9 port 40001 ssh2");
        Datagram(host, $"sshd[99]: Accepted password for {last} from 203.0.113.9 port 40001 ssh2");
        var alert = Assert.Single(Events(host), IsAlert);
        Assert.Equal(channel, alert.GetProperty("massif.channel").GetString());
        Assert.Equal(showsFirst, alert.GetRawText().Contains(first, StringComparison.Ordinal));
    }

    [Fact]
    public void An_event_without_a_field_does_not_hide_later_ones_from_a_probe()
    {
        var host = Open("probes: [service-stopped]");
        Datagram(host, "systemd[1]: Stopped -.");
        Datagram(host, "systemd[1]: Stopped auditd.service - Security Auditing Service.");
        Pass(host, 301_000);
        Assert.Single(Events(host), IsAlert);
    }

    [Fact]
    public void A_time_out_wakes_the_host()
    {
        var host = Open("probes: [service-stopped]");
        Datagram(host, "systemd[1]: Stopped auditd.service - Security Auditing Service.");
        Pass(host, 10);
        Assert.InRange(host.NextDeadline!.Value.Nanoseconds, 0, 301_000_000_000); // The bus can have an earlier one.
        Pass(host, 299_980);
        Assert.DoesNotContain(Events(host), IsAlert);
        Pass(host, 10);
        Pass(host, 5);
        var alert = Assert.Single(Events(host), IsAlert);
        Assert.Equal("auditd.service", alert.GetProperty("service.name").GetString());
    }

    [Fact]
    public void A_replayed_log_has_the_times_of_its_lines()
    {
        var host = Open("probes: [service-stopped]");
        Datagram(host, "systemd[1]: Stopped auditd.service - Security Auditing Service.", input: 1, time: "Nov 14 20:13:20");
        Pass(host, 200_000);
        Assert.DoesNotContain(Events(host), IsAlert);
        Datagram(host, "systemd[1]: Started auditd.service - Security Auditing Service.", input: 1, time: "Nov 14 20:23:20");
        Pass(host, 5_005);
        var alert = Assert.Single(Events(host), IsAlert);
        Assert.Equal("2023-11-14T20:18:20.000000000Z", alert.GetProperty("@timestamp").GetString());
        Assert.Contains("replayed", alert.GetProperty("tags").EnumerateArray().Select(tag => tag.GetString()));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(2_000)] // The probe keeps only a part of such an event.
    public void An_alert_is_as_far_ahead_as_its_replayed_line(int padding)
    {
        var host = Open("probes: [service-stopped]");
        var stopped = $"systemd[1]: Stopped auditd.service - Security Auditing Service{new string('x', padding)}.";
        Datagram(host, stopped, input: 1, time: "Nov 14 23:13:20");
        Datagram(host, "systemd[1]: Started auditd.service - Security Auditing Service.", input: 1, time: "Nov 14 23:23:20");
        Pass(host, 5);
        var alert = Assert.Single(Events(host), IsAlert);
        Assert.Equal(3_600_000_000_000, alert.GetProperty("labels.ahead_ns").GetInt64());
        Assert.Contains("future", alert.GetProperty("tags").EnumerateArray().Select(tag => tag.GetString()));
    }

    public void Dispose()
    {
        _keys.Dispose();
        _test.Dispose();
    }

    private static bool IsAlert(JsonElement one) => one.GetProperty("event.dataset").GetString() == "massif.probe";

    private EdgeHost Open(string settings)
    {
        const string Inputs = """

            syslog:
              - {name: udp, protocol: udp, address: "127.0.0.1:5514", mode: live}
              - {name: replay, protocol: udp, address: "127.0.0.1:5514", mode: replay}
            """;
        var errors = new ConfigErrors();
        var options = EdgeOptions.Read(YamlDocument.Parse("node.yaml", settings + Inputs, errors)!);
        Assert.Empty(errors.Items);
        var parts = new SourceParts(
            _domain, TestDomain.Index("edge1"), 0, _keys, _links, _disk, 1 << 30, 5, Guid.Empty, () => 4711, new());
        var host = new EdgeHost(options, parts, _now);
        host.Step(new(EdgeInputKind.Bus, HostInput.OfLinkUp(TestDomain.Index("core1"))), _now);
        return host;
    }

    private void Datagram(EdgeHost host, string text, int input = 0, string time = "Nov 14 22:13:20") => host.Step(
        new(EdgeInputKind.Datagram, InputNumber: input, Bytes: Encoding.UTF8.GetBytes($"<38>{time} web-1 {text}"), Peer: Peer), _now);

    /// <summary>Lets time pass, as the node does: the host is called when a deadline is due.</summary>
    private void Pass(EdgeHost host, int milliseconds)
    {
        _now = _now with
        {
            Now = _now.Now.PlusMilliseconds(milliseconds),
            WallNanoseconds = _now.WallNanoseconds + (milliseconds * 1_000_000L),
        };
        if (host.NextDeadline <= _now.Now) host.OnDeadline(_now);
        host.EndTurn(_now);
        AnswerDisk(host);
    }

    private void AnswerDisk(EdgeHost host)
    {
        if (_disk.Answer() is { } ticket) host.Step(new(EdgeInputKind.Bus, HostInput.OfSynced(ticket)), _now);
    }

    private List<JsonElement> Events(EdgeHost host)
    {
        Pass(host, 5);
        AnswerDisk(host);
        return SentEvents.Of(_links);
    }
}
