using Massif.Mis.Edge.Inputs;
using Massif.Reb.Protocol;

namespace Massif.Mis.Edge.Tests;

/// <summary>How much of its time a loaded edge gives to urgent events.</summary>
public sealed class BulkPauseTests
{
    [Fact]
    public void A_pause_ends_when_the_urgent_batch_is_ordered() => Assert.Equal(40, PausedMilliseconds(time => time < 40 ? 1UL : null));

    [Fact]
    public void A_batch_that_is_never_ordered_causes_one_pause() => Assert.Equal(BulkPause.MaxMilliseconds, PausedMilliseconds(_ => 1));

    [Fact]
    public void Endless_urgent_events_take_half_of_the_time() =>
        Assert.InRange(PausedMilliseconds(time => (ulong)time / 30), 4_900, 5_000 + BulkPause.MaxMilliseconds);

    private static int PausedMilliseconds(Func<int, ulong?> urgentBatchAt)
    {
        var pause = new BulkPause();
        return Enumerable.Range(0, 10_000).Count(time =>
        {
            pause.Update(urgentBatchAt(time), isUnderLoad: true, default(Instant).PlusMilliseconds(time));
            return pause.Until is not null;
        });
    }
}
