namespace Massif.Reb.Protocol.Tests;

/// <summary>The backpressure from archives to a source (R15).</summary>
public sealed class ArchiveCreditTests
{
    private const int Batch = 100_000;
    private const long Mebibyte = 1024 * 1024;

    private readonly SourceEffects _effects = new();

    [Theory]
    [InlineData(4, 0, 1, 100)]
    [InlineData(4, 0, 2, 1)]
    [InlineData(6, 1, 2, 100)]
    [InlineData(6, 1, 3, 1)]
    public void Batches_wait_only_if_more_than_f_plus_k_replicas_have_no_room(int replicas, int recovering, int lagging, ulong sent)
    {
        var source = Open(Quorums.For(replicas, 1, recovering));
        for (byte i = 0; i < replicas; i++) Report(source, i, durable: 1, credit: i < lagging ? 0 : long.MaxValue - 1);
        Assert.Equal((sent, sent == 1), (HighestSent(), source.WaitsForCredit));
    }

    [Fact]
    public void A_repeated_status_adds_no_credit_and_progress_does()
    {
        var source = Open(Quorums.For(4, 1));
        for (var round = 0; round < 3; round++)
            for (byte i = 0; i < 4; i++) Report(source, i, durable: 1, credit: 3 * Batch);
        Assert.Equal(4UL, HighestSent());
        for (byte i = 0; i < 4; i++) Report(source, i, durable: 3, credit: 3 * Batch);
        Assert.Equal(6UL, HighestSent());
    }

    [Theory]
    [InlineData(16, 1)]
    [InlineData(16, 8)]
    [InlineData(100, 50)]
    [InlineData(10_240, 50)]
    public void The_budget_and_everything_in_flight_fit_into_what_a_journal_retains(long mebibytes, int edges)
    {
        const int BatchMax = 512 * 1024;
        var budget = new ArchiveBudget(mebibytes * Mebibyte, edges, BatchMax);
        Assert.InRange(budget.SafeJournalBytes, 0, mebibytes * Mebibyte);
        var inFlight = 2 * edges * (budget.CreditAt(0) + BatchMax); // Each edge may be a pair.
        Assert.InRange(budget.Bytes + inFlight, 0, mebibytes * Mebibyte * 7 / 8);
        Assert.Equal((false, true), (budget.IsLimiting(budget.Bytes / 2), budget.IsLimiting(budget.Bytes)));
        Assert.Equal(0, budget.CreditAt(budget.Bytes));
    }

    [Fact]
    public void Only_recurring_waits_count_as_a_hold_and_it_outlasts_short_pauses()
    {
        var watch = new HoldWatch();
        int[] waits = [0, 5, 6, 7, 12];
        var holding = Enumerable.Range(0, 30).Where(second => watch.Look(waits.Contains(second), new(second * 1_000_000_000L))).ToList();
        Assert.Equal(Enumerable.Range(7, 16), holding);
        Assert.All(Enumerable.Range(3_000, 1_000), tick => Assert.False(watch.Look(tick % 2 == 0, new(tick * 10_000_000L))));
    }

    private BroadcastSource Open(Quorums quorums)
    {
        var options = new SourceOptions { UsesCredit = true, BytesUnderWayMax = long.MaxValue };
        var source = new BroadcastSource(new(new(9, StreamClass.Bulk), 1), quorums, options, 1, 0, _ => Batch);
        for (byte i = 0; i < quorums.Replicas; i++) source.OnReplicaReachable(new(i), true, default, _effects);
        source.OnBatchDurable(100, default, _effects);
        return source;
    }

    private void Report(BroadcastSource source, byte replica, ulong durable, long credit) =>
        source.OnStatus(new(replica), new(1, source.Incarnation, durable + 1, durable + 257, durable, default), default, _effects, credit);

    private ulong HighestSent() => _effects.Items.ToArray().Where(one => one.Kind == SourceEffectKind.SendInitial).Max(one => one.Seq);
}
