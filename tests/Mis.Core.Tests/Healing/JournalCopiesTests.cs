using Massif.Archive;
using Massif.Mis.Core.Api;
using Massif.Mis.Core.Search;

namespace Massif.Mis.Core.Tests.Healing;

public sealed class JournalCopiesTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_gap_in_all_archives_is_filled_as_far_as_the_journal_reaches(bool hasChannel)
    {
        using var history = new TestHistory();
        var core = history.Core(
            position => position <= 40,
            options => hasChannel ? options with { Channels = [new KeptChannel("payments", 30, null)] } : options);
        core.Heal(JournalCopies.SourceOf(new Feed(history, first: 11)));
        Assert.Equal(11UL, core.Archive.Range.First);
        core.Heal(JournalCopies.SourceOf(new Feed(history, first: 1)));
        Assert.Equal(history.Core().Search(), core.Search());
        Assert.Empty(history.Rejected);
    }

    private sealed class Feed(TestHistory history, ulong first) : IFeedReader
    {
        public Task<FeedPart> ReadAsync(ulong position, CancellationToken cancel) => Task.FromResult(position < first
            ? new FeedPart(first, true, [])
            : new(position + 5, false,
            [
                .. history.Batches.Where(one => one.Position >= position && one.Position < position + 5).Select(one =>
                    new FoundEntry(one.Position, new(new(one.Edge, 0, one.Incarnation), one.Seq, one.Batch), default)
                    {
                        Tenant = 0,
                        Time = one.Time,
                        DeadlineMilliseconds = one.DeadlineMilliseconds,
                    }),
            ]));

        public Task<(ulong Position, bool MayLack)> FindAsync(long? time, CancellationToken cancel) => throw new NotSupportedException();

        public Task<long?> CountEventsAsync(ulong position, CancellationToken cancel) => throw new NotSupportedException();

        public Task ReachAsync(ulong position, CancellationToken cancel) => throw new NotSupportedException();
    }
}
