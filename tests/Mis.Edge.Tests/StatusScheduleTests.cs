using Massif.Contracts;
using Massif.Reb.Protocol;

namespace Massif.Mis.Edge.Tests;

/// <summary>When an edge reports its members and its partner.</summary>
public sealed class StatusScheduleTests
{
    private readonly StatusSchedule _schedule = new();

    [Fact]
    public void Changes_are_reported_at_once_and_counters_once_a_minute()
    {
        var member = new MemberReport("p1", Batches: 1) { Mode = "active" };
        Assert.Equal(0, Events(0, null));
        Assert.Equal(2, Events(1, null, member, member with { Id = "p2" }));
        Assert.Equal(1, Events(2, null, member));
        Assert.Equal(0, Events(3, null, member with { Batches = 9, Load = 50 }));
        Assert.Equal(1, Events(62, null, member));
        _schedule.OnLinkUp();
        Assert.Equal(1, Events(63, null, member));
        Assert.Equal(1, Events(64, null, member with { Trouble = "is unreachable" }));
    }

    [Fact]
    public void The_end_of_an_error_is_reported_once()
    {
        Assert.Equal(1, Events(0, "is not responding"));
        Assert.Equal(1, Events(1, null));
        _schedule.OnLinkUp();
        Assert.Equal(0, Events(100, null));
    }

    private int Events(int second, string? pairError, params MemberReport[] members) =>
        _schedule.Check(1, pairError, members, default(Instant).PlusMilliseconds(second * 1000)).Count;
}
