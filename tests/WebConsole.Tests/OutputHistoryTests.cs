namespace Massif.WebConsole.Tests;

public sealed class OutputHistoryTests
{
    [Fact]
    public void A_counter_that_vanishes_and_returns_causes_no_spike() =>
        Assert.Equal([2, 0, 0, 1], Rates([900, 930, 0, 930, 945]));

    [Fact]
    public void The_history_is_bounded() => Assert.Equal(120, Rates(new ulong[500]).Length);

    private static double[] Rates(ulong[] counters)
    {
        var history = OutputHistory.Empty;
        foreach (var (index, records) in counters.Index())
            history = history.Add(DateTimeOffset.UnixEpoch + (index * OutputHistory.Step), [new("siem", Records: records)]);
        return [.. history.Of("siem").Select(point => point.Rate)];
    }
}
