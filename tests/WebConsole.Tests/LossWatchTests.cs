using Massif.Client;
using Massif.Contracts;

namespace Massif.WebConsole.Tests;

public sealed class LossWatchTests
{
    private static readonly DateTimeOffset Noon = new(2026, 12, 1, 12, 0, 0, TimeSpan.Zero);

    [Fact]
    public async Task A_loss_is_shown_until_the_cores_confirm_that_it_is_gone()
    {
        var loss = new HistoryLoss("payments", 1, 9, Noon, Noon) { Events = 12 };
        var listings = new Queue<DomainLosses>([new([loss], IsKnown: true), new([], IsKnown: false), new([], IsKnown: true)]);
        var time = new ManualTime();
        var watch = new LossWatch(_ => Task.FromResult(listings.Dequeue()), time);

        var finding = Assert.Single(await FindAsync(TimeSpan.Zero));
        Assert.Equal(("bad", "History is lost"), (finding.Kind, finding.What));
        Assert.Contains("12 events of channel payments", finding.Why, StringComparison.Ordinal);
        Assert.Single(await FindAsync(TimeSpan.FromSeconds(1)));
        Assert.Single(await FindAsync(TimeSpan.FromMinutes(1)));
        Assert.Empty(await FindAsync(TimeSpan.FromMinutes(1)));

        async Task<IReadOnlyList<Finding>> FindAsync(TimeSpan later)
        {
            time.Pass(later);
            return DomainFindings.Of(await watch.CompleteAsync(new("test", 1, true, [], []), default), null, Noon);
        }
    }
}
