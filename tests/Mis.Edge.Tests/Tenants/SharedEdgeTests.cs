using System.Buffers;
using System.Text;
using Massif.Configuration;
using Massif.Get.Framing.Relp;
using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Settings;
using Massif.Mis.Edge.Sources;
using Massif.Reb.Overlay;
using Massif.Reb.Wire;

namespace Massif.Mis.Edge.Tests.Tenants;

/// <summary>An edge that serves several tenants keeps their events and all state about them apart.</summary>
public sealed class SharedEdgeTests
{
    [Fact]
    public void The_input_decides_the_tenant_of_an_event_and_of_a_loss()
    {
        using var edge = new SharedEdge();
        for (var i = 0; i < 6; i++) edge.Send(i % 3, $"tenant=t2 line {i}");
        edge.Step(new(EdgeInputKind.Lost, InputNumber: 1, Count: 17));
        edge.Host.Flush(edge.Now);
        Assert.Equal(["edge started", "tenant=t2 line 0", "tenant=t2 line 3", "edge stopped"], edge.MessagesOf(0));
        Assert.Equal(
            ["tenant=t2 line 1", "tenant=t2 line 4", "listener t1 lost 17 messages before they could be read"],
            edge.MessagesOf(1));
        Assert.Equal(["tenant=t2 line 2", "tenant=t2 line 5"], edge.MessagesOf(2));
    }

    [Fact]
    public void The_enrollment_decides_the_tenant_of_an_agent()
    {
        using var edge = new SharedEdge();
        foreach (var (connection, subject) in new[] { (1, "t2/CN=web-1"), (2, "CN=web-2") })
        {
            var frames = new ArrayBufferWriter<byte>();
            RelpCommand.WriteOpen(frames);
            RelpCommand.WriteSyslog(frames, RelpCommand.OpenTransaction + 1,
                Encoding.UTF8.GetBytes($"<13>1 - h a - - - of {connection}"));
            edge.Step(new(EdgeInputKind.Opened, InputNumber: 3, Connection: connection, Peer: SharedEdge.Peer, Subject: subject));
            edge.Step(new(EdgeInputKind.Chunk, Connection: connection, Bytes: frames.WrittenMemory));
        }

        edge.Pass(300);
        Assert.Equal(["edge started", "of 2"], edge.MessagesOf(0));
        Assert.Equal(["of 1"], edge.MessagesOf(2));
    }

    [Fact]
    public void The_subject_of_a_certificate_names_no_tenant()
    {
        var listener = new RelpOptions("relp", SharedEdge.Peer) { Tenant = "t1" };
        Assert.Equal(("t1", "t2/CN=web-1"), TenantGates.SenderOf(listener, "t2/CN=web-1"));
    }

    [Theory]
    [InlineData("limit: {events: 1, seconds: 60, key: [host.name]}", 1)]
    [InlineData("sample: 4", 1)]
    [InlineData("aggregate: {seconds: 1, key: [host.name]}", 2)]
    public void Each_tenant_has_its_own_state_of_a_step(string step, int passing)
    {
        using var edge = new SharedEdge(settings: $"pipeline:\n  - {step}");
        for (var i = 0; i < 6; i++) edge.Send(1 + (i % 2), $"of t{1 + (i % 2)}");
        edge.Pass(1_100);
        Assert.Equal(Enumerable.Repeat("of t1", passing), edge.MessagesOf(1));
        Assert.Equal(Enumerable.Repeat("of t2", passing), edge.MessagesOf(2));
    }

    [Fact]
    public void A_probe_sees_one_tenant_and_alerts_only_that_one()
    {
        const string Session = "pam_unix(sshd:session): session opened for user root(uid=0) by (uid=0)";
        using var edge = new SharedEdge(settings: "probes: [ssh-session]");
        edge.Send(1, "Accepted password for root from 203.0.113.9 port 4711 ssh2", "sshd");
        edge.Send(2, Session, "sshd"); // For this tenant, it has no login before it.
        edge.Send(1, Session, "sshd");
        edge.Pass(100);
        Assert.Equal((1, 2, 2), (edge.MessagesOf(0).Count, edge.MessagesOf(1).Count, edge.MessagesOf(2).Count));
        Assert.Equal(Session, edge.MessagesOf(1)[1]);
    }

    [Fact]
    public void A_silent_source_is_reported_to_its_tenant_although_another_has_the_same_name()
    {
        using var edge = new SharedEdge();
        for (var i = 0; i < 70; i++)
        {
            if (i < 60) edge.Send(1, "tick");
            edge.Send(2, "tick");
            edge.Pass(50);
            edge.Sleep(60_000);
        }

        Assert.Contains(edge.MessagesOf(1), text => text.Contains("silent for", StringComparison.Ordinal));
        Assert.Equal(["tick"], edge.MessagesOf(2).Distinct());
        Assert.Equal(["edge started"], edge.MessagesOf(0));
        Assert.Equal(["t2", "t1"], SourcePage.Of(edge.Host.Sources, edge.Now.Now).Sources.Select(source => source.Tenant));
    }

    [Fact]
    public void An_event_is_acknowledged_only_when_the_batch_of_its_tenant_is_durable()
    {
        using var edge = new SharedEdge();
        edge.Send(1, "line");
        edge.Ask(1, question: 7);
        edge.Pass(1);
        Assert.Empty(edge.Answers());
        edge.Syncs = false;
        edge.Pass(10);
        Assert.Equal(["line"], edge.MessagesOf(1));
        Assert.Empty(edge.Answers());
        edge.Syncs = true;
        edge.Pass(0);
        Assert.Equal([7], edge.Answers());
    }

    [Fact]
    public void The_batch_of_a_tenant_does_not_acknowledge_an_event_of_the_owner()
    {
        using var edge = new SharedEdge();
        edge.Send(1, "first");
        edge.Pass(3);
        edge.Send(0, "awaited");
        edge.Ask(0, question: 7);
        edge.Pass(3);
        Assert.Equal(["first"], edge.MessagesOf(1));
        Assert.Equal([7], edge.Answers());
        Assert.Contains("awaited", edge.MessagesOf(0));
    }

    [Fact]
    public void Many_busy_tenants_share_a_budget_of_batches_and_a_quiet_one_overtakes_them()
    {
        const int Busy = 200, Rounds = 60, RoundMilliseconds = 50, Events = 3;
        using var edge = new SharedEdge(tenants: Busy + 1);
        for (var round = 0; round < Rounds; round++)
        {
            for (var i = 0; i < Busy * Events; i++) edge.Send(1 + (i / Events), "line");
            if (round == Rounds - 8) edge.Send(Busy + 1, "rare"); // It waits for one round, the others for five seconds.
            edge.Pass(RoundMilliseconds);
        }

        Assert.Equal(["rare"], edge.MessagesOf(Busy + 1));
        Assert.InRange(edge.Batches().Count, Busy, (3 * ServedBatches.BatchesPerSecond) + 30);
        edge.Pass((Busy + 10) * ServedBatches.LaggingMilliseconds);
        var batches = edge.Batches();
        Assert.All(Enumerable.Range(1, Busy), tenant =>
            Assert.Equal(Rounds * Events, batches.Where(one => one.Header.Tenant == tenant).Sum(one => one.Messages.Count)));
        Assert.Equal(batches.Select(one => one.Header.WallNanoseconds).Order(),
            batches.Select(one => one.Header.WallNanoseconds));
    }

    [Fact]
    public void While_the_cores_lag_the_batches_of_busy_tenants_grow_unless_a_sender_waits()
    {
        const int Busy = 50, Rounds = 20, RoundMilliseconds = 50;
        using var edge = new SharedEdge(tenants: Busy); // No core answers it.
        SendForASecond();
        var before = edge.Host.Source.NextSeq;
        SendForASecond();
        Assert.InRange(edge.Host.Source.NextSeq - before, 1UL, (1_000UL / ServedBatches.LaggingMilliseconds) + 1);

        for (var tenant = 1; tenant <= Busy; tenant++) edge.Send(tenant, "awaited");
        for (var tenant = 1; tenant <= Busy; tenant++) edge.Ask(tenant, question: tenant);
        edge.Pass((Busy + 5) * 1_000 / ServedBatches.BatchesPerSecond);
        Assert.Equal(Busy, edge.Answers().Count);

        void SendForASecond()
        {
            for (var round = 0; round < Rounds; round++)
            {
                for (var i = 0; i < Busy * BatchTimer.BusyEvents; i++) edge.Send(1 + (i / BatchTimer.BusyEvents), "line");
                edge.Pass(RoundMilliseconds);
            }
        }
    }

    [Fact]
    public void While_the_cores_lag_a_tenant_that_sends_in_bursts_does_not_overtake_the_others()
    {
        const int Busy = 100, Bursty = Busy + 1;
        using var edge = new SharedEdge(tenants: Bursty); // No core answers it.
        SendBursts(Bursty);
        edge.Pass(Bursty * ServedBatches.LaggingMilliseconds);
        SendBursts(Busy);
        edge.Pass(1_500);
        edge.Send(Bursty, "next");
        edge.Pass(100);
        Assert.DoesNotContain("next", edge.MessagesOf(Bursty));
        edge.Pass(Bursty * ServedBatches.LaggingMilliseconds);
        Assert.Contains("next", edge.MessagesOf(Bursty));

        void SendBursts(int tenants)
        {
            for (var i = 0; i < tenants * BatchTimer.BusyEvents; i++) edge.Send(1 + (i / BatchTimer.BusyEvents), "line");
        }
    }

    [Fact]
    public void Events_of_any_size_keep_their_order_through_full_batches()
    {
        using var edge = new SharedEdge();
        var lines = Enumerable.Range(0, 5_000)
            .Select(i => $"{i} {new string('x', i % 97 == 0 ? 12 * i : 1 + (i % 50))}x").ToList();
        lines.ForEach(line => edge.Send(1, line));
        edge.Pass(100);
        Assert.Equal(lines, edge.MessagesOf(1));
    }

    [Fact]
    public void A_tenant_above_its_rate_is_paused_and_loses_nothing_while_another_is_not()
    {
        using var edge = new SharedEdge(rate: 100);
        for (var step = 0; step < 1_000; step++)
        {
            for (var i = 0; i < 10 && !edge.Host.IsPaused("t1"); i++) edge.Send(1, "flood");
            Assert.False(edge.Host.IsPaused("t2"));
            edge.Send(2, "line");
            edge.Pass(10);
        }

        edge.Pass(Reb.Protocol.Rounds.PeriodMilliseconds + 100);
        var messages = edge.MessagesOf(1);
        Assert.InRange(messages.Count(text => text == "flood"), 1_050, 1_110); // Ten seconds, and the burst of one.
        Assert.Single(messages, text => text.Contains("exceeds its rate quota", StringComparison.Ordinal));
        Assert.Equal(1_000, edge.MessagesOf(2).Count);
        Assert.True(((IInputHost)edge.Host).TryTakePause(out var change));
        Assert.Equal(new("t1", IsPaused: false), change);
    }

    [Fact]
    public void An_epoch_that_takes_a_tenant_away_stops_its_input_and_keeps_the_tenant_of_spooled_batches()
    {
        using var edge = new SharedEdge();
        edge.Send(2, "spooled");
        edge.Pass(50);
        edge.ServeOnly("t2");
        edge.Send(1, "late");
        edge.Ask(1, question: 7);
        edge.Pass(2_000);
        Assert.Equal(["edge started", "spooled", edge.Host.TenantWarning], edge.Batches().SelectMany(batch => batch.Messages));
        Assert.Empty(edge.Answers());
        Assert.Equal(1, edge.Counters.Of("massif_tenant_dropped_events_total{tenant=\"t1\"}").Value);
        Assert.Contains("the domain does not list t1", edge.Host.TenantWarning, StringComparison.Ordinal);
        Assert.True(((IInputHost)edge.Host).TryTakePause(out var change));
        Assert.Equal(new("t1", IsPaused: true), change);

        var sentAgain = new HashSet<ushort>();
        foreach (var (_, frame) in edge.Links.Sent)
        {
            if (!Envelope.TryOpen(frame.Span, out var envelope) || !InitialMessage.TryRead(envelope.Body, out var initial))
                continue;
            if (initial.Header.Instance.Epoch == edge.Domain.Epoch) sentAgain.Add(initial.Header.Tenant);
        }

        Assert.Equal([0, 2], sentAgain.Select(tenant => (int)tenant).Order());
    }

    [Fact]
    public void A_draining_tenant_loses_nothing_that_was_read_and_can_return_without_a_restart()
    {
        using var edge = new SharedEdge(settings: "pipeline:\n  - aggregate: {seconds: 60, key: [host.name]}");
        edge.Send(1, "first");
        edge.Send(1, "kept by the pipeline");
        edge.ServeOnly("t2", draining: "t1");
        edge.Pass(0);
        Assert.Equal(2, edge.MessagesOf(1).Count);
        AssertPause(isPaused: true);

        edge.Send(1, "on its way");
        edge.Ask(1, question: 7);
        edge.Pass(100);
        Assert.Equal([7], edge.Answers());
        Assert.Equal("on its way", edge.MessagesOf(1)[^1]);

        edge.ServeOnly("t2");
        Assert.Contains("does not list t1", edge.Host.TenantWarning, StringComparison.Ordinal);
        edge.ServeOnly("all");
        AssertPause(isPaused: false);
        Assert.Null(edge.Host.TenantWarning);

        void AssertPause(bool isPaused)
        {
            Assert.True(((IInputHost)edge.Host).TryTakePause(out var change));
            Assert.Equal(new("t1", isPaused), change);
        }
    }

    [Fact]
    public void A_tenant_that_was_cut_off_without_draining_returns_only_with_a_restart()
    {
        using var edge = new SharedEdge();
        edge.ServeOnly("t2");
        edge.ServeOnly("all");
        Assert.Equal((true, false), (edge.Host.IsPaused("t1"), edge.Host.IsPaused("t2")));
        Assert.Contains("need a restart", edge.Host.TenantWarning, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_paused_tenant_waits_at_the_gate_and_holds_up_no_other()
    {
        var gate = new InputGate(new());
        gate.Tenants.Inputs =
            [.. "12".Select(digit => new SyslogTcpOptions($"in{digit}", SharedEdge.Peer) { Tenant = $"t{digit}" })];
        gate.Tenants.Apply(new("t1", IsPaused: true));
        for (var i = 0; i < 6; i++) gate.Tenants.OnOpened(input: i < 5 ? 0 : 1, connection: 16 * i, subject: null); // One inbox.
        var waiting = Enumerable.Range(0, 5).Select(i => gate.Enter(16 * i).AsTask()).ToList();
        var message = gate.Message(0, new byte[1], null).AsTask();
        await gate.Enter(16 * 5).AsTask().WaitAsync(Wait.Hang);
        Datagram[] datagram = [new(SharedEdge.Peer, new byte[1])];
        Assert.Equal((0, 1), (gate.Datagrams(0, datagram), gate.Datagrams(1, datagram)));
        Assert.DoesNotContain(waiting.Append(message), task => task.IsCompleted);

        gate.Tenants.Apply(new("t1", IsPaused: false));
        await Task.WhenAll(Task.WhenAny(waiting), message).WaitAsync(Wait.Hang);
    }

    [Theory]
    [InlineData("agents: [{name: a, address: '127.0.0.1:1', tenant: t1}]", "the token of each agent decides")]
    [InlineData("gateways: [{name: a, address: '127.0.0.1:1', tenant: t1}]", "topics belong to the provider")]
    [InlineData("relp: [{name: a, address: '127.0.0.1:1', commands: true, tenant: t1}]", "cannot be combined with commands")]
    public void Some_inputs_cannot_have_a_tenant(string text, string reason)
    {
        var errors = new ConfigErrors();
        EdgeOptions.Read(YamlDocument.Parse("node.yaml", text, errors)!);
        Assert.Contains(reason, Assert.Single(errors.Items).Message, StringComparison.Ordinal);
    }
}
