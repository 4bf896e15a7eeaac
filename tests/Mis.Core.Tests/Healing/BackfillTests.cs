using Massif.Archive;
using Massif.Archive.Blocks;
using Massif.Archive.Copies;
using Massif.Mis.Core.Healing;

namespace Massif.Mis.Core.Tests.Healing;

public sealed class BackfillTests
{
    private static readonly Dictionary<string, Func<ArchiveCopy, ArchiveCopy>> Lies = new()
    {
        ["changed event"] = copy => Change(copy, batch => TestHistory.Place(batch.Position, TestHistory.BatchOf(batch.Position, "fake"))),
        ["changed time"] = copy => Change(copy, batch => batch with { Time = batch.Time + 1 }),
        ["changed edge"] = copy => Change(copy, batch => batch with { Edge = "edge2" }),
        ["changed deadline"] = copy => Change(copy, batch => batch with { DeadlineMilliseconds = 9_000 }),
        ["moved batch"] = copy => Change(copy, batch => batch with { Position = batch.Position + 1 }),
        ["omitted batch"] = copy => copy with { Batches = [.. copy.Batches.SkipLast(1)] },
        ["repeated batch"] = copy => copy with { Batches = [.. copy.Batches, copy.Batches[^1]] },
        ["added batch"] = copy => copy with { Batches = [.. copy.Batches, copy.Batches[^1] with { Position = 40 }] },
        ["nothing at all"] = copy => copy with { Batches = [] },
        ["position outside"] = copy => copy with { First = 0 },
    };

    public static TheoryData<string, ulong> LiesAndLevels =>
        Lies.Keys.Aggregate(new TheoryData<string, ulong>(), (data, lie) => { data.Add(lie, 1); data.Add(lie, 49); return data; });

    [Theory]
    [MemberData(nameof(LiesAndLevels))]
    public void A_false_copy_is_never_stored_and_correct_cores_fill_the_gap(string lie, ulong sealedFrom)
    {
        using var history = new TestHistory(sealedFrom);
        var (whole, core) = (history.Core(), history.Core(position => position <= 40));
        var liar = whole.Lying(Lies[lie]);
        core.Heal(liar);
        Assert.Equal(41UL, core.Archive.Range.First);
        if (sealedFrom == 1) Assert.Equal(["liar"], history.Rejected);

        core.Heal(liar, whole.Source);
        Assert.Equal(sealedFrom == 1 ? 1UL : 41UL, core.Archive.Range.First); // Without a seal, one copy proves nothing.
        core.Heal(whole.Source, liar, history.Core().Source);
        Assert.Equal(whole.Search(), core.Search());
        Assert.Equal(0UL, core.Archive.View.SingleCoreUntil);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public void Any_gaps_are_filled_whichever_channels_the_cores_keep_apart()
    {
        string[][] settings = [[], ["payments"], ["payments", "debug"], ["events"]];
        for (var seed = 0; seed < Tier.Cases(160); seed++)
        {
            var random = new Random(seed);
            using var history = new TestHistory(sealedFrom: random.Next(3) == 0 ? 25UL : 1);
            var gaps = Enumerable.Range(0, 3).Select(_ => (First: (ulong)random.Next(-5, 60), Length: (ulong)random.Next(1, 20))).ToList();
            var (one, other) = (history.Core(change: Apart), history.Core(change: Apart));
            var core = history.Core(position => gaps.Exists(gap => position - gap.First < gap.Length), Apart);
            if (random.Next(2) == 0) core.Reopen(Apart);
            core.Heal(one.Source, other.Source);
            Assert.True(core.Archive.Repair.FindGaps().Count == 0 && history.Rejected.Count == 0, $"seed {seed}");
            Assert.True(one.Search() == core.Search(), $"seed {seed}");
            core.Reopen();
            core.Heal(one.Source, other.Source);
            Assert.True(one.Search() == core.Search(), $"seed {seed}");
            Assert.Empty(core.Scrub());

            var next = history.Core(_ => true, Apart);
            next.Heal(core.Source, one.Source);
            Assert.True(one.Search() == next.Search() && history.Rejected.Count == 0, $"seed {seed}");

            ArchiveOptions Apart(ArchiveOptions options) =>
                options with { Channels = [.. settings[random.Next(settings.Length)].Select(name => new KeptChannel(name, 30, null))] };
        }
    }

    [Fact]
    public void A_batch_without_events_cannot_bring_a_false_time_that_makes_retention_end_the_backfill()
    {
        using var history = new TestHistory(sealedFrom: 49);
        var whole = history.Core();
        var liar = whole.Lying(copy => copy.Batches is [.., { Position: > 20 }] && copy.From(20) is var rest
            ? rest with { Batches = [new(20, 0, "edge1", 7, 20, default), .. rest.Batches] }
            : copy);
        foreach (var sources in new CopySource[][] { [liar, whole.Source, whole.Source], [whole.Source, liar, whole.Source] })
        {
            var core = history.Core(position => position <= 40);
            core.Heal(sources);
            Assert.Equal(whole.Search(), core.Search());
        }
    }

    [Fact]
    public void Only_the_gap_is_fetched_and_cores_with_different_gaps_complete_each_other()
    {
        using var history = new TestHistory();
        static ArchiveOptions Apart(ArchiveOptions options) => options with { Channels = [new("payments", 30, null)] };
        var (one, other) = (history.Core(position => position is > 8 and <= 20, Apart),
            history.Core(position => position is > 28 and <= 44, Apart));
        one.Heal(other.Source);
        Assert.Equal([(9UL, 20UL), (9UL, 20UL)], other.Requests.Select(span => (span.First, span.Last)));
        other.Heal(one.Source);
        Assert.Equal(history.Core().Search(), other.Search());
    }

    [Fact]
    public void Events_of_level_1_on_a_single_core_are_copied_with_a_mark_that_further_copies_keep()
    {
        using var history = new TestHistory(sealedFrom: 25);
        var (founder, second, third) = (history.Core(), history.Core(_ => true), history.Core(_ => true));
        second.Heal(founder.Source with { IsOldest = true }, new("down", (_, _) => new(null)));
        Assert.Equal((25UL, 0UL), (second.Archive.Range.First, second.Archive.View.SingleCoreUntil)); // That core may have them too.
        second.Heal(founder.Source with { IsOldest = true, Since = 2 }, third.Source);
        Assert.Equal(25UL, second.Archive.Range.First); // It joined after level 1, so it has only copies itself.
        second.Heal(founder.Source with { IsOldest = true }, third.Source);
        third.Heal(founder.Source, second.Source);
        third.Reopen();
        Assert.Equal((24UL, 24UL), (second.Archive.View.SingleCoreUntil, third.Archive.View.SingleCoreUntil));
        Assert.Equal(founder.Search(), third.Search());
    }

    [Fact]
    public void Without_the_lists_of_the_seals_even_the_oldest_core_needs_a_second_copy()
    {
        using var history = new TestHistory();
        var (whole, core) = (history.Core(), history.Core(_ => true));
        history.ForgetSeals();
        core.Heal(whole.Source with { IsOldest = true });
        Assert.Equal(0, core.Archive.Range.Events);
        core.Heal(whole.Source, history.Core().Source);
        Assert.Equal(whole.Search(), core.Search());
    }

    [Theory]
    [InlineData(1, false)]
    [InlineData(3, true)]
    public void Retention_ends_the_backfill_and_what_it_has_deleted_is_not_fetched_again(int days, bool isSmall)
    {
        using var history = new TestHistory();
        var whole = history.Core();
        // Nothing expires before a core has an event of its own.
        var core = history.Core(position => position < TestHistory.Last - 1, options => options with { Days = days });
        var (stingy, unlimited) = (whole.Lying(copy => copy.From(copy.Batches[^1].Position)), history.Core(_ => true));
        unlimited.Heal(stingy);
        if (isSmall) core.LimitBytes = unlimited.Archive.Range.Bytes / 2;
        core.Heal(stingy);
        var first = core.Archive.Range.First;
        Assert.InRange(first, 20UL, 58UL);
        Assert.Equal(whole.Search(first), core.Search(first));
        core.Heal(whole.Source);
        Assert.Empty(whole.Requests);
    }

    [Fact]
    public void A_backup_is_read_without_write_access_and_restores_events_that_no_core_has()
    {
        using var history = new TestHistory(sealedFrom: 25);
        var (whole, backup) = (history.Core(), history.Core(_ => true, options => options with { Channels = [new("debug", 30, null)] }));
        backup.Heal(whole.Source, history.Core().Source);
        var (view, core, exported) = (ArchiveView.Open(backup.Home), history.Core(_ => true), 0);
        core.Heal(CopySource.Of("of another origin", view) with { NeedsSeal = () => true });
        Assert.Equal(25UL, core.Archive.Range.First);
        core.Heal(CopySource.Of("the backup", view));
        Assert.Equal(whole.Search(), core.Search());
        view.Export(new(1, TestHistory.Last), _ => exported++, default);
        Assert.Equal((whole.Archive.Range.Events, false), (exported, view.HasGaps));
    }

    private static ArchiveCopy Change(ArchiveCopy copy, Func<PlacedBatch, PlacedBatch> change) =>
        copy with { Batches = [.. copy.Batches.SkipLast(1), change(copy.Batches[^1])] };
}
