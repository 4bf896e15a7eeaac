namespace Massif.Reb.Protocol.Tests.Presence;

/// <summary>When one replica states that a node is down or up (T16).</summary>
public sealed class PresenceWatchTests
{
    private const ushort Edge = 6;

    private readonly PresenceWatch _watch = new([(Edge, HasRelays: true)], default);
    private IReadOnlyList<CoreStatement> _held = [];
    private NodePhase _phase;
    private Instant _now;
    private ulong _nonce;

    [Fact]
    public void A_node_that_never_connects_is_down_after_the_timeout()
    {
        Assert.Empty(Pass(59));
        Assert.Equal([new(StatementKind.NodeDown, Edge, default)], Pass(1));
    }

    [Fact]
    public void Short_restarts_do_not_add_up()
    {
        for (var i = 0; i < 5; i++)
        {
            Assert.Empty(Pass(50));
            _watch.OnLink(Edge, isUp: true, _now);
            Assert.Empty(Pass(100));
            _watch.OnLink(Edge, isUp: false, _now);
        }
    }

    [Fact]
    public void A_node_that_returns_before_the_others_agree_is_not_down()
    {
        Assert.Single(Pass(60));
        _watch.OnLink(Edge, isUp: true, _now);
        Assert.Empty(Pass(0));
    }

    [Fact]
    public void An_edge_that_responds_through_a_relay_is_not_down()
    {
        for (var i = 0; i < 30; i++)
        {
            Assert.Empty(Pass(10));
            _watch.OnProbeResponse(Edge, _nonce, _now);
        }

        Assert.Empty(Pass(59));
        Assert.Single(Pass(1));
    }

    [Fact]
    public void A_response_that_a_relay_held_back_does_not_count()
    {
        Pass(50);
        _watch.OnProbeResponse(Edge, _nonce - 1, _now);
        Assert.Single(Pass(10));
    }

    [Fact]
    public void A_node_can_stop_return_and_stop_again()
    {
        var first = Assert.Single(Pass(60));
        Assert.Empty(Agree());
        Assert.Empty(Pass(600));
        _watch.OnLink(Edge, isUp: true, _now);
        Assert.Equal(StatementKind.NodeUp, Assert.Single(Pass(0)).Kind);
        Assert.Empty(Agree());
        _watch.OnLink(Edge, isUp: false, _now);
        var second = Assert.Single(Pass(60));
        Assert.Equal(StatementKind.NodeDown, second.Kind);
        Assert.NotEqual(first, second);
    }

    /// <summary>For example after this replica has restarted, or when the others reached the timeout a moment earlier.</summary>
    [Fact]
    public void A_node_is_not_up_just_because_it_has_not_timed_out_here()
    {
        Assert.Empty(Agree());
        Pass(10);
        _watch.OnProbeResponse(Edge, _nonce, _now);
        Assert.Equal(StatementKind.NodeUp, Assert.Single(Pass(0)).Kind);
        Assert.Empty(Pass(20));
    }

    [Fact]
    public void One_absence_is_stated_once_although_other_replicas_see_the_node()
    {
        Assert.Single(Pass(60));
        Agree();
        Assert.Empty(Agree());
        Assert.Empty(Pass(600));
    }

    /// <summary>The replicas that saw the node may have lost it since, and may be too few to confirm that alone.</summary>
    [Fact]
    public void A_continuing_absence_is_stated_again_after_an_hour()
    {
        Assert.Single(Pass(60));
        Agree();
        Agree();
        Assert.Empty(Pass(3_500));
        Assert.Equal(_phase.EndedBy(Edge), Assert.Single(Pass(100)));
    }

    /// <summary>A cut ends the current phase.</summary>
    private IReadOnlyList<CoreStatement> Agree()
    {
        _phase = _phase.Next;
        return _held = _watch.Evaluate(_now, _ => _phase, _ => ++_nonce);
    }

    /// <summary>Evaluates only at the watch's own deadlines, as the host does in an idle domain.</summary>
    private IReadOnlyList<CoreStatement> Pass(int seconds)
    {
        var end = _now.PlusMilliseconds(seconds * 1_000L);
        while (_watch.NextDeadline is { } due && due <= end) _held = _watch.Evaluate(due, _ => _phase, _ => ++_nonce);
        _now = end;
        return _held;
    }
}
