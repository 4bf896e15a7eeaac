namespace Massif.Client.Tests;

public sealed class AlarmLinesTests
{
    private static readonly AlarmInfo Alarm = new()
    {
        Id = "one",
        Rule = "guess",
        Title = "Guess",
        Severity = "high",
        Edge = "edge1",
        Channels = [],
        Key = [],
        First = "",
        Last = "",
        Count = 5,
        Events = ["1", "2", "3", "4", "5"],
        EventsOmitted = 0,
        Json = "",
    };

    [Fact]
    public void The_first_line_and_the_last_two_are_shown()
    {
        var events = Alarm.Events.Select(id => $$"""{"event.id":"{{id}}","host.name":"web","message":"line {{id}}"}""");
        var shown = AlarmLines.Of(new(Alarm, [.. events], [], null));
        Assert.Equal(["web: line 1", "web: line 4", "web: line 5"], shown.Lines.Select(line => line.Text));
        Assert.Null(shown.Note);
    }

    [Fact]
    public void An_outage_is_not_called_an_expiry()
    {
        var expired = new AlarmDetail(Alarm, [], Alarm.Events, null);
        Assert.Matches("expired.*5 of 5", AlarmLines.Of(expired).Note);
        Assert.False(AlarmLines.Of(expired).HasFailed);
        Assert.True(AlarmLines.Of(expired with { Outage = "down" }) is { Note: "down", HasFailed: true });
    }
}
