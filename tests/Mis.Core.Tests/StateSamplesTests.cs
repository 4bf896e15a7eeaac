using Massif.Mis.Core.Renewals;

namespace Massif.Mis.Core.Tests;

public sealed class StateSamplesTests
{
    [Theory]
    [InlineData(0, 0)]
    [InlineData(98, 50)]
    public void Cores_sample_the_same_cuts_whenever_they_start(long start, long lag) =>
        Assert.Equal(["182", "245", "301"], Sample(start, lag));

    [Fact]
    public void A_core_that_is_catching_up_hashes_nothing() => Assert.Empty(Sample(0, lag: 61));

    private static IEnumerable<string> Sample(long start, long lag)
    {
        var samples = new StateSamples(60);
        for (var time = start; time < 330; time += 7) samples.OnCut(time, time + lag, () => new((ulong)time, $"{time}", ""));
        return samples.All.Select(digest => digest.Chain);
    }
}
