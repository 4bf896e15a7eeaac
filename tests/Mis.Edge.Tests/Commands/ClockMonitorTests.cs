using Massif.Events;

namespace Massif.Mis.Edge.Tests.Commands;

public sealed class ClockMonitorTests : IDisposable
{
    private readonly OrderedEdge _edge = new();

    public void Dispose() => _edge.Dispose();

    [Fact]
    public void A_drifting_clock_is_reported_within_a_minute_and_again_when_it_is_right()
    {
        _edge.ConnectRelays();
        Assert.Empty(RunFor(60, second => second * 16));
        Assert.Equal(TimeQuality.Sync, QualityOfALine());

        var skewed = Assert.Single(RunFor(60, second => 1_001 + second));
        Assert.Equal(("clock_skewed", TimeQuality.Unsync), (skewed.Action, skewed.Quality));
        Assert.Matches(@"^the system clock claims to be synchronized, but is 1\.0\d\d s ahead of the cores$", skewed.Message);
        Assert.Equal(TimeQuality.Unsync, QualityOfALine());
        Assert.Contains("ahead of the cores", _edge.Host.Modules.Commands.ClockWarning, StringComparison.Ordinal);
        Assert.Equal(1, _edge.Counters.Of("massif_edge_clock_skewed").Value);

        var recovered = Assert.Single(RunFor(60, _ => 3));
        Assert.Equal(("clock_recovered", TimeQuality.Sync), (recovered.Action, recovered.Quality));
        Assert.Equal(TimeQuality.Sync, QualityOfALine());
        Assert.Null(_edge.Host.Modules.Commands.ClockWarning);
        Assert.Equal(0, _edge.Counters.Of("massif_edge_clock_skewed").Value);
    }

    /// <summary>core1 always lies by an hour. Returns the events about the clock.</summary>
    private List<SeenEvent> RunFor(int seconds, Func<int, int> millisecondsAhead)
    {
        var events = new List<SeenEvent>();
        for (var second = 0; second < seconds; second++)
        {
            _edge.Pass(1_000);
            _edge.AnswerWithTime(3_600_000, -millisecondsAhead(second), -millisecondsAhead(second));
            events.AddRange(_edge.Events());
        }

        return events.FindAll(one => one.Action.StartsWith("clock_", StringComparison.Ordinal));
    }

    private TimeQuality QualityOfALine()
    {
        _edge.Send("<13>host app: a line");
        return _edge.Events().Single(one => one.Dataset != "massif").Quality;
    }
}
