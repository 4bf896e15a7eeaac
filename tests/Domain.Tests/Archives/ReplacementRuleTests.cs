namespace Massif.Domain.Tests.Archives;

public sealed class ReplacementRuleTests
{
    private static readonly DateTimeOffset Now = DateTimeOffset.UnixEpoch.AddDays(20_000);
    private static readonly DomainArchive Long = new(400) { Cold = new("s3://logs", "") };

    [Fact]
    public void A_successor_must_keep_as_much()
    {
        ArchiveCoverage[] others = [Core(Long, 40), Core(Long, 40), Core(Long, 40)];
        Assert.Null(Reason(Core(Long, 40), Long, others));
        Assert.Null(Reason(Core(Long, 40), new(500) { Cold = new("s3://other", "") }, others));
        Assert.Equal(
            "the new core would keep 30 days instead of 400, and no cold store instead of s3://logs",
            Reason(Core(Long, 40), DomainArchive.Default, others));
        Assert.Equal(
            "the new core would keep debug for 3 days instead of 400",
            Reason(Core(Long, 40), Long with { Channels = new Dictionary<string, int> { ["debug"] = 3 } }, others));
        Assert.NotNull(ReplacementRule.Refusal(Core(Long, 40), Core(null, 0), others, 1, Now));
    }

    [Fact]
    public void Held_events_count_beyond_the_retention()
    {
        ArchiveCoverage[] others = [Core(new(30), 30), Core(new(30), 30), Core(new(30), 90)];
        var held = new Dictionary<string, DateTimeOffset> { [""] = Now.AddDays(-100) };
        Assert.Null(Reason(Core(new(30), 90), new(30), others));
        Assert.NotNull(Reason(Core(new(30), 90) with { HeldSince = held }, new(30), others));
    }

    [Fact]
    public void A_core_is_removed_only_if_enough_others_keep_as_much()
    {
        var brief = Core(DomainArchive.Default, 10);
        Assert.Null(Reason(Core(Long, 10), null, Core(Long, 10), Core(Long, 10), brief));
        Assert.NotNull(Reason(Core(Long, 10), null, Core(Long, 10), brief, brief));
    }

    [Theory]
    [InlineData(100, 100, false, true)]
    [InlineData(100, 95, false, true)] // A file expires, or is evicted, whole.
    [InlineData(100, 95, true, false)]
    [InlineData(100, 80, false, false)]
    [InlineData(440, 400, true, true)] // The rest has expired.
    public void Enough_remaining_cores_must_cover_the_span(int leaving, int second, bool hasGap, bool isAllowed)
    {
        ArchiveCoverage[] others = [Core(Long, leaving), Core(Long, second) with { HasGap = hasGap }, Core(Long, 1)];
        Assert.Equal(isAllowed, Reason(Core(Long, leaving), Long, others) is null);
    }

    [Theory]
    [InlineData(3, false)]
    [InlineData(4, true)] // Even without a liar, f + 1 have the events.
    public void A_gap_that_the_others_do_not_fill_makes_their_claims_doubtful(int remaining, bool isAllowed)
    {
        var unfilled = Core(Long, 10) with { Core = "core2", HasGap = true };
        var reason = Reason(Core(Long, 100), Long, [unfilled, .. Enumerable.Repeat(Core(Long, 100), remaining - 1)]);
        Assert.Equal(isAllowed, reason is null);
        if (!isAllowed) Assert.StartsWith("core2 has not been able to copy the events", reason, StringComparison.Ordinal);
    }

    [Fact]
    public void A_channel_with_its_own_files_must_be_covered_too()
    {
        var keeps = new DomainArchive(30) { Channels = new Dictionary<string, int> { ["audit"] = 400 } };
        var evicted = Audit(50) with { HasEvicted = true };
        Assert.Null(Reason(Audit(300), keeps, Audit(300), Audit(50), evicted));
        Assert.Contains("the events of audit", Reason(Audit(300), keeps, Audit(300), evicted, evicted), StringComparison.Ordinal);
        ArchiveCoverage[] others = [Audit(300), evicted, evicted];
        Assert.NotNull(Reason(ReplacementRule.Assume("core", others, 1), keeps, others));

        ArchiveCoverage Audit(int age) =>
            Core(keeps, 30) with { OldestByChannel = new Dictionary<string, DateTimeOffset> { ["audit"] = Now.AddDays(-age) } };
    }

    [Fact]
    public void A_dead_core_may_be_the_second_that_has_the_history()
    {
        ArchiveCoverage[] others = [Core(DomainArchive.Default, 30), Core(Long, 100), Core(DomainArchive.Default, 30)];
        var dead = ReplacementRule.Assume("core", others, 1);
        Assert.Equal(Core(Long, 100), dead);
        Assert.Contains("only 1 would have the events", Reason(dead, Long, others), StringComparison.Ordinal);
        Assert.Equal(Core(DomainArchive.Default, 30), ReplacementRule.Assume("core", others, 2));
    }

    private static ArchiveCoverage Core(DomainArchive? keeps, int age) => new("core", keeps, Now.AddDays(-age));

    private static string? Reason(ArchiveCoverage leaving, DomainArchive? successor, params ArchiveCoverage[] remaining) =>
        ReplacementRule.Refusal(leaving, successor is null ? null : Core(successor, 0), remaining, 1, Now)?.Reason;
}
