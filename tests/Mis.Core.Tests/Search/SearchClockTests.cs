using Massif.Events;

namespace Massif.Mis.Core.Tests;

/// <summary>What the parameter <c>clock</c> means. Below feature level 5, it must mean what it does in release 0.4.0.</summary>
public sealed class SearchClockTests
{
    [Theory]
    [InlineData(null, false, EventClock.Arrival)]
    [InlineData("arrival", false, EventClock.Arrival)]
    [InlineData("event", false, EventClock.Own)]
    [InlineData(null, true, EventClock.Event)]
    [InlineData("arrival", true, EventClock.Arrival)]
    [InlineData("event", true, EventClock.Event)]
    public void The_event_clock_is_the_default_from_level_5(string? name, bool hasEventTimes, EventClock expected) =>
        Assert.Equal(expected, SearchQuery.ClockOf(name, hasEventTimes));
}
