using Massif.Domain;
using Massif.Ledger;
using Massif.Reb.Protocol;
using Massif.Replicated.Ledgers;

namespace Massif.Mis.Core.Tests.Ledgers;

public sealed class EarlySealTests
{
    private const long Millisecond = 1_000_000, Start = 1_800_000_000_000 * Millisecond;

    private TestState _test = new(DomainAt(FeatureLevels.Newest));

    private AgreedLedger Ledger => _test.State.Ledger!;

    private List<long> SealTimes =>
        [.. _test.Ledger.Leaves.Where(leaf => leaf.Kind == LeafKind.Seal).Select(leaf => (leaf.Time - Start) / Millisecond)];

    [Fact]
    public void A_request_closes_its_own_block_and_no_later_one()
    {
        Cut(0);
        var request = Ledger.SealRequest;
        Cut(10, request);
        Cut(500, request);
        Assert.Equal([10], SealTimes);
    }

    [Fact]
    public void An_empty_block_is_not_sealed()
    {
        Cut(0);
        Cut(10, Ledger.SealRequest, addsLeaf: false);
        Assert.Equal((null, null), (Ledger.SealRequest, Ledger.Deadline));
    }

    [Fact]
    public void Early_seals_are_200_ms_apart_even_if_a_cut_is_late()
    {
        Cut(0);
        foreach (var time in (long[])[10, 20, 209, 290, 300, 489, 490]) Cut(time, Ledger.SealRequest);
        Assert.Equal([10, 290, 490], SealTimes);
    }

    [Fact]
    public void A_greedy_reader_gets_a_burst_and_then_one_seal_in_five_seconds_also_across_a_restore()
    {
        for (var time = 0; time < 60_000; time += 100) Cut(time, Ledger.SealRequest);
        Assert.Equal(EarlySealAccount.Burst, SealTimes.Count(time => time <= 12_000));

        var snapshot = _test.Snapshot();
        _test = new(DomainAt(FeatureLevels.Newest));
        _test.Restore(snapshot);
        for (var time = 60_000; time < 160_000; time += 100) Cut(time, Ledger.SealRequest);
        Assert.InRange(SealTimes.Count, 51, 50 + 20);
    }

    [Fact]
    public void A_reset_of_time_does_not_block_early_seals()
    {
        const long Wrong = 1_000_000_000;
        Cut(Wrong);
        Cut(Wrong + 10, Ledger.SealRequest);
        Ledger.BeginCut(Start);
        Ledger.ResetTime(new(Start + ((Wrong + 10) * Millisecond), Start));
        Cut(300, Ledger.SealRequest);
        Assert.Equal(300, SealTimes[^1]);
    }

    [Fact]
    public void Level_3_ignores_a_request()
    {
        Cut(0);
        var request = Ledger.SealRequest;
        _test = new(DomainAt(FeatureLevels.Level3));
        Cut(0);
        Cut(10, request);
        Assert.Empty(SealTimes);
    }

    private static DomainDescription DomainAt(int level)
    {
        using var keys = NodeKeys.Create();
        var core = new DomainNode(new(0), "core1", NodeRole.Core, [], null, default, keys.Public);
        return new("test", 0, 0, 0, 1, false, [core], [new("events", StreamClass.Bulk, ChannelPaths.One)], new(), level);
    }

    private void Cut(long milliseconds, CoreStatement? statement = null, bool addsLeaf = true)
    {
        var time = Start + (milliseconds * Millisecond);
        foreach (var application in _test.State.Applications) application.BeginCut(time);
        if (statement is { } confirmed) Ledger.Confirm(confirmed, time);
        if (addsLeaf) _test.Feed.Accuse(new(time, 1, "core1", "equivocation", ["core1"], true));
        foreach (var application in _test.State.Applications) application.EndCut();
    }
}
