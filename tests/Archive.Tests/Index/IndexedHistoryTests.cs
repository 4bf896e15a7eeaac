using static Massif.Archive.Tests.IndexRig;

namespace Massif.Archive.Tests;

/// <summary>The index while the history of two channels is adopted, restored, repaired and deleted.</summary>
public sealed class IndexedHistoryTests : IDisposable
{
    private const int Batches = 24;

    private static readonly TimeSpan ReviewInterval = TimeSpan.FromMinutes(10);

    private readonly MemoryStore _store = new();
    private readonly ColdCore _old;

    public IndexedHistoryTests()
    {
        _old = new(_store);
        Fill(_old, firstWord: 0);
    }

    public void Dispose() => _old.Dispose();

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_replaced_core_finds_the_same_events_at_each_step_of_indexing_its_cold_history(bool keepsApart)
    {
        _old.Archive.BuildIndex();
        _old.Offload();
        using var added = new ColdCore(_store, keepsApart);
        added.Archive.BuildIndex();
        await added.AdoptFromAsync(_old);
        added.HealFrom(_old);
        added.Settle();
        var steps = 0;
        for (; added.Open.Indexer.Step(long.MaxValue, defersWork: false, default); steps++)
            AssertFinds(added, steps % (2 * Batches));

        Assert.True(steps > 4);
        AssertIsIndexed(added);
    }

    [Fact]
    public void Events_that_are_restored_from_a_backup_are_found_at_once_and_indexed_afterwards()
    {
        _old.Archive.BuildIndex();
        var backup = ArchiveView.Open(_old.Archive.Directory);
        using var restored = new ColdCore(_store);
        restored.Open.SkipTo(_old.Open.Next);
        Assert.Equal(0, restored.Archive.BuildIndex().Events);
        for (var steps = 0; restored.Open.Repair.FindGaps() is [var gap, ..]; steps++)
        {
            Assert.True(steps < 500);
            restored.Archive.BuildIndex();
            if (restored.Open.Repair.BeginGap(gap.Channels, restored.Now) is not { } patch) continue;
            while (patch.Wanted is { } span) patch.Prepend(backup.Copy(span)!);
            Assert.True(restored.Open.Repair.Store(patch));
        }

        AssertFindsAll(restored);
        restored.Archive.BuildIndex();
        AssertIsIndexed(restored);
    }

    /// <summary>As when the archive's files, but not its index, come back from a snapshot of the disk.</summary>
    [Fact]
    public void The_index_of_other_events_at_the_same_positions_hides_nothing_and_is_replaced()
    {
        using var other = new ColdCore(new MemoryStore());
        Fill(other, firstWord: 1_000);
        other.Offload();
        other.Archive.BuildIndex();
        _old.Offload();
        Directory.Move(Path.Combine(other.Archive.Directory, "index"), Path.Combine(_old.Archive.Directory, "index"));
        _old.Archive.Reopen();
        AssertFindsAll(_old);

        _old.Archive.BuildIndex();
        _old.Archive.Time.Pass(ReviewInterval);
        _old.Archive.BuildIndex();
        _old.Archive.Time.Pass(TimeSpan.FromHours(1));
        _old.Archive.BuildIndex();
        AssertIsIndexed(_old);
    }

    [Fact]
    public void A_lost_object_fails_the_searches_for_its_words_until_it_is_repaired()
    {
        using var peer = new ColdCore(new MemoryStore());
        Fill(peer, firstWord: 0);
        _old.Offload();
        _old.Archive.BuildIndex();
        var lost = _old.Objects.Single(entry => entry is { Channel: "", First: 1 });
        Assert.True(_store.Objects.TryRemove(lost.Name, out _));
        Assert.Throws<IOException>(() => _old.Archive.Events(_old.Archive.All(Word(0))));
        AssertFinds(_old, 1); // It is in the other channel.

        _old.Archive.Time.Pass(TimeSpan.FromHours(2));
        _old.Settle();
        Assert.NotEqual(0, _old.HealFrom(peer));
        AssertFindsAll(_old);
        _old.Offload();
        _old.Archive.BuildIndex();
        _old.Archive.Time.Pass(ReviewInterval);
        _old.Archive.BuildIndex();
        AssertIsIndexed(_old);
    }

    [Fact]
    public void Evicting_the_local_copies_keeps_their_index()
    {
        _old.Archive.BuildIndex();
        var files = _old.Archive.IndexFiles();
        _old.Settle(limitBytes: 0);
        _old.Offload();
        Assert.Equal(0, _old.Open.Range.Bytes);
        _old.Archive.Time.Pass(ReviewInterval);
        _old.Archive.BuildIndex();
        Assert.Equal(files, _old.Archive.IndexFiles());
        AssertIsIndexed(_old);
    }

    [Fact]
    public void A_channel_with_a_longer_retention_keeps_its_index_when_the_others_expire()
    {
        _old.Offload();
        _old.Archive.BuildIndex();
        _old.Archive.Time.Pass(TimeSpan.FromDays(40));
        _old.Archive.Ordered += TimeSpan.FromDays(40).Ticks * 100;
        _old.Archive.AddNumbered(2 * Batches, 1);
        _old.Offload();
        var status = _old.Archive.BuildIndex();
        Assert.Equal((Batches + 1, 0), (status.Events, status.UnindexedEvents));
        Assert.Equal(0, _old.Archive.BlocksFor("nowhere"));
        for (var batch = 0; batch < Batches; batch++)
        {
            Assert.Empty(_old.Archive.Events(_old.Archive.All(Word(2 * batch))));
            AssertFinds(_old, (2 * batch) + 1);
        }
    }

    /// <summary>Each event has a word of its own. Those with odd numbers are in the channel of payments.</summary>
    private static void Fill(ColdCore core, int firstWord)
    {
        for (var word = firstWord; word < firstWord + (2 * Batches); word += 2)
            core.Archive.AddBlock([$"<13>1 - web app - - - {Word(word)}", $"<13>1 - host2 app - - - {Word(word + 1)}"]);
        core.Open.EndObjectsAfter(Batches);
        core.Open.Tidy(core.Now, long.MaxValue);
    }

    private void AssertFinds(ColdCore core, int word)
    {
        var scanned = Assert.Single(_old.Archive.Expected($"event.original contains \"{Word(word)}\""));
        Assert.Equal([scanned], core.Archive.Events(core.Archive.All(Word(word))));
    }

    private void AssertFindsAll(ColdCore core) => Assert.All(Enumerable.Range(0, 2 * Batches), word => AssertFinds(core, word));

    private void AssertIsIndexed(ColdCore core)
    {
        var status = core.Open.Indexer.Status;
        Assert.Equal((2 * Batches, 0), (status.Events, status.UnindexedEvents));
        Assert.Equal(0, core.Archive.BlocksFor("nowhere"));
        AssertFindsAll(core);
    }
}
