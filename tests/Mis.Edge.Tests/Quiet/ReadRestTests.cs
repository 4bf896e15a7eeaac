using Massif.Mis.Edge.Inputs;
using Microsoft.Extensions.Time.Testing;

namespace Massif.Mis.Edge.Tests.Quiet;

/// <summary>When an edge lets lines wait before it reads them (H12).</summary>
public sealed class ReadRestTests
{
    private const long Millisecond = 1_000_000;

    [Theory]
    [InlineData(200, 300, true)]
    [InlineData(0, 300, false)]
    [InlineData(20_000, 300, false)]
    [InlineData(200, 40, false)]
    public void Only_a_trickle_that_is_far_from_its_round_rests(int bytes, int slackMilliseconds, bool rests)
    {
        var time = new FakeTimeProvider();
        var rest = new ReadRest(time);
        rest.OnRead(bytes);
        rest.EndTurn(slackMilliseconds * Millisecond);
        Assert.Equal(rests, !rest.End.IsCompleted);
        time.Advance(TimeSpan.FromMilliseconds(ReadRest.Milliseconds));
        Assert.True(rest.End.IsCompleted);
    }
}
