using Massif.Archive;
using Massif.Archive.Blocks;
using Massif.Mis.Core.Healing;

namespace Massif.Mis.Core.Tests.Healing;

/// <summary>The archive of a core that has repaired its state.</summary>
public sealed class SuspectTests
{
    [Theory]
    [InlineData(1UL, false)]
    [InlineData(1UL, true)]
    [InlineData(37UL, false)]
    public void Shifted_events_are_replaced_despite_a_crash_and_stay_until_then(ulong sealedFrom, bool isApart)
    {
        using var history = new TestHistory(sealedFrom);
        var (whole, core) = (history.Core(), history.Core(change: isApart ? Apart : null, alter: Shift));
        CopySource[] peers = [whole.Source, history.Core().Source];
        var wrong = core.Search();
        Assert.NotEqual(whole.Search(), wrong);
        Open(core).Begin(generation: 7, core.Archive.Next);

        Assert.NotEmpty(Pass(history, core, peers));
        core.Heal();
        Assert.Equal(whole.Archive.Range.Events, core.Archive.Range.Events);
        core.Reopen();
        Assert.NotEmpty(Pass(history, core, peers));
        core.Heal(peers);
        Assert.Empty(Pass(history, core, peers));
        Assert.Equal(whole.Search(), core.Search());

        static ArchiveOptions Apart(ArchiveOptions options) => options with { Channels = [new("payments", 30, null)] };

        static PlacedBatch Shift(PlacedBatch batch) => batch.Position > 20 ? batch with { Position = batch.Position + 1 } : batch;
    }

    [Fact]
    public void Unsealed_blocks_pass_after_a_channel_got_its_own_files()
    {
        using var history = new TestHistory(37);
        var core = history.Core();
        core.Reopen(options => options with { Channels = [new("payments", 30, null)] });
        Open(core).Begin(generation: 7, core.Archive.Next);
        Assert.Empty(Pass(history, core, [history.Core().Source, history.Core().Source]));
    }

    [Fact]
    public void An_unsealed_block_stays_suspect_while_one_core_contradicts_it()
    {
        using var history = new TestHistory(37);
        var core = history.Core(alter: batch => batch.Position == 21 ? batch with { Seq = 999 } : batch);
        Open(core).Begin(generation: 7, core.Archive.Next);
        Assert.NotEmpty(Pass(history, core, [history.Core().Source]));
    }

    [Fact]
    public void Positions_that_the_domain_has_not_reached_stay_suspect()
    {
        using var history = new TestHistory();
        var core = history.Core();
        core.Archive.Add(TestHistory.Place(61, TestHistory.BatchOf(61, "early")));
        core.Archive.Commit(62);
        Open(core).Begin(generation: 7, core.Archive.Next);
        Assert.Equal([new(61, 61)], Pass(history, core, []));
    }

    [Fact]
    public void A_pass_that_began_before_a_repair_clears_nothing()
    {
        using var history = new TestHistory();
        var suspects = Open(history.Core());
        suspects.Begin(generation: 7, next: 10);
        var before = suspects.Current;
        suspects.Begin(generation: 9, next: 10);
        suspects.Narrow(before, []);
        suspects.Begin(generation: 0, next: 20);
        Assert.Equal([new(1, 9)], suspects.Current.Runs);
    }

    private static SuspectPositions Open(TestCore core) => new(core.Home, core.Archive.Next);

    private static IReadOnlyList<SuspectPositions.Run> Pass(TestHistory history, TestCore core, CopySource[] peers)
    {
        var seals = history.Seals();
        var check = new SuspectCheck(core.Archive, Open(core), seals, new(peers, 1, seals, (_, _) => { }), (_, _) => { });
        for (var hasMore = true; hasMore;) hasMore = check.Step(default);
        return Open(core).Current.Runs;
    }
}
