using Massif.Domain;
using Massif.Ledger;
using Massif.Mis.Core.Ledgers;

namespace Massif.Mis.Core.Tests;

public sealed class SealRetentionTests
{
    private const int Today = 100;

    // A seal of day n is at position n. The archive keeps 30 days, and the channel "audit" as long as a row says.
    [Theory]
    [InlineData(71, 0, 1, 95, 99, true)] // Within the retention, so a gap may still be filled.
    [InlineData(70, 0, 1, 95, 99, false)]
    [InlineData(90, 90, 1, 95, 99, false)] // Evicted.
    [InlineData(91, 90, 1, 95, 99, true)]
    [InlineData(90, 90, 60, 95, 99, true)] // Evicted, but not from the other channel.
    [InlineData(10, 90, 1, 10, 99, true)] // Expired by the clock, but still in the archive.
    [InlineData(10, 90, 1, 95, 10, true)] // Or in the journal.
    public void A_seal_stays_as_long_as_its_events(int day, int evicted, int auditDays, int firstArchived, int oldestInJournal, bool stays)
    {
        var settings = new ArchiveSettings("", 30, 1) { Channels = [new("audit", auditDays, null, null!)] };
        var cutoffs = SealRetention.CutoffsOf(settings, new Dictionary<string, ulong> { [""] = (ulong)evicted }, days => Day(Today - days));
        Assert.Equal(stays, new SealRetention(cutoffs, (ulong)firstArchived, Day(oldestInJournal)).Keeps(SealOf(day)));
    }

    [Fact]
    public void While_a_store_is_unknown_an_old_seal_is_neither_deleted_nor_fetched()
    {
        var known = new SealRetention([(Day(70), 0)], 95, Day(99));
        Assert.All(
            [known with { FirstArchived = null }, known with { OldestInJournal = null }],
            unknown => Assert.Equal((true, false), (unknown.Keeps(SealOf(10)), unknown.Needs(SealOf(10)))));
    }

    private static DateTimeOffset Day(int day) => DateTimeOffset.UnixEpoch.AddDays(day);

    private static Leaf SealOf(int day) => new(LeafKind.Seal, day * 86_400_000_000_000, (ulong)day, [], null);
}
