using Massif.Contracts;

namespace Massif.Client.Tests;

/// <summary>One faulty core of four can neither invent a loss, nor hide or distort one.</summary>
public sealed class LossVoteTests
{
    private static readonly DateTimeOffset Noon = new(2026, 12, 1, 12, 0, 0, TimeSpan.Zero);
    private static readonly HistoryLoss Loss = new("", 10, 19, Noon, Noon.AddHours(1)) { Events = 100 };
    private static readonly HistoryLoss Everything = new("", 1, 1_000, Noon.AddYears(-1), Noon.AddYears(1)) { Events = long.MaxValue };
    private static readonly LossesResponse Whole = new([], [], false), Damaged = new([Loss], [], false), Gap = new([], [Loss], false);

    [Fact]
    public void One_core_invents_nothing() => Assert.Empty(Count(Whole, Whole, Whole, new([Everything, Everything], [Everything], false)));

    [Fact]
    public void One_core_neither_hides_nor_distorts_a_loss()
    {
        var narrow = Loss with { First = 12, Last = 12, Since = Loss.Until, Events = 1 };
        var invalid = Loss with { Last = ulong.MaxValue };
        LossesResponse[] lies = [Whole, new([Everything], [], false), new([], [narrow, invalid], true), new([narrow], [], false)];
        Assert.All(lies, lie => Assert.Equal([Loss], Count(Damaged, Damaged, Damaged, lie)));
        Assert.All(lies, lie => Assert.Equal([Loss], Count(Gap, Gap, Gap, lie)));
    }

    [Fact]
    public void A_gap_is_no_loss_while_enough_cores_have_it_or_the_others_still_copy_it()
    {
        var copying = Gap with { Backfilling = true };
        Assert.Empty(Count(Gap, Gap, Whole, Whole));
        Assert.Empty(Count(copying, copying, Gap, Whole));
        Assert.Equal([Loss], Count(copying, copying, copying, copying));
    }

    [Fact]
    public void A_new_core_does_not_widen_a_loss_to_all_that_it_lacks() =>
        Assert.Equal([Loss], Count(Damaged, Damaged, new([], [Loss with { First = 1 }], false), Gap));

    [Fact]
    public void Lists_that_are_cut_short_do_not_pass_for_complete_and_one_core_cannot_pretend_that()
    {
        var cut = Whole with { HasMore = true };
        Assert.True(LossVote.Summarize(new(1), [cut, Whole, Whole, Whole], spare: 1) is { IsKnown: true, HasMore: false });
        Assert.True(LossVote.Summarize(new(1), [cut, cut, Whole, Whole], spare: 1) is { IsKnown: false, HasMore: true });
    }

    [Fact]
    public void A_search_names_the_written_off_periods_that_it_touches()
    {
        var seals = Loss with { Channel = HistoryLoss.Seals };
        var writeOffs = new WriteOffsResponse([new(Loss, "", "", Noon, 1), new(seals, "", "", Noon, 1)], 1);
        Assert.Equal([Loss], WriteOffNotes.PeriodsWithin(writeOffs, null, null));
        Assert.Equal([Loss], WriteOffNotes.PeriodsWithin(writeOffs, Loss.Until, null));
        Assert.Empty(WriteOffNotes.PeriodsWithin(writeOffs, Loss.Until.AddTicks(1), null));
        Assert.Empty(WriteOffNotes.PeriodsWithin(writeOffs, null, Loss.Since));
    }

    private static List<HistoryLoss> Count(params LossesResponse[] cores) => LossVote.Count(new(1), cores);
}
