namespace Massif.Reb.Protocol.Tests.Presence;

public sealed class StartWatchTests
{
    private const ushort Edge = 7;
    private const int Grace = StartWatch.GracePeriods * StartWatch.PeriodMs / 1_000;

    private readonly StartWatch _watch = new();
    private StartStanding? _standing = Announcing(1);
    private Instant _now;
    private ulong _height;
    private int _requests;

    [Fact]
    public void An_unannounced_start_is_stated_after_the_grace_period_and_an_announced_one_costs_nothing()
    {
        Connect(1);
        Assert.False(StatesAfter(10 * Grace));
        Assert.Equal((0, null), (_requests, _watch.NextDeadline));
        Connect(2);
        Assert.False(StatesAfter(Grace - 1));
        Assert.True(StatesAfter(1));
        _standing = Announcing(1, 2);
        Assert.False(StatesAfter(0));
    }

    [Fact]
    public void Time_without_cuts_does_not_count()
    {
        Connect(2);
        Assert.False(StatesAfter(10 * Grace, hasCuts: false));
        Assert.NotEqual(0, _requests);
        Assert.False(StatesAfter(Grace - 1));
    }

    [Fact]
    public void A_brief_link_counts_although_the_real_node_has_replaced_it()
    {
        Connect(2);
        _watch.OnLinkDown(Edge);
        Connect(1);
        Assert.True(StatesAfter(Grace));
    }

    [Fact]
    public void Ever_new_IDs_do_not_put_off_the_statement()
    {
        for (var second = 0UL; second < Grace; second++)
        {
            Connect(100 + second);
            StatesAfter(1);
        }

        Assert.True(StatesAfter(0));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_node_that_ran_before_its_warden_counts_only_while_it_stays(bool isRequired)
    {
        _standing = isRequired ? Announcing() : null;
        Connect(2);
        _standing = Announcing(1);
        Assert.True(StatesAfter(Grace + 1));
        Connect(1);
        Assert.False(StatesAfter(0));
    }

    [Fact]
    public void An_alarm_settles_what_was_seen_before_it()
    {
        Connect(2);
        Assert.True(StatesAfter(Grace));
        _watch.OnLinkDown(Edge);
        _standing = Announcing(1, 3) with { Alarms = 1 };
        Assert.False(StatesAfter(2 * Grace));
    }

    private static StartStanding Announcing(params ulong[] starts) =>
        new([.. starts], 0, new(StatementKind.UnattestedStart, Edge, default));

    private void Connect(ulong start)
    {
        _watch.OnLinkUp(Edge, start, _standing);
        States();
    }

    private bool StatesAfter(int seconds, bool hasCuts = true)
    {
        for (var second = 0; second < seconds; second++)
        {
            _now = _now.PlusMilliseconds(1_000);
            if (hasCuts) _height++;
            States();
        }

        return States();
    }

    private bool States() => _watch.Evaluate(_now, _height, _ => _standing, () => _requests++).Count > 0;
}
