namespace Massif.Reb.Protocol.Tests.Commands;

/// <summary>An edge compares its clock with the time of four replicas (K14). Times are milliseconds.</summary>
public sealed class ClockCheckTests
{
    private const long Millisecond = 1_000_000;
    private const long Start = 1_800_000_000_000;

    private readonly AgreedClock _clock = new(Quorums.ForGroupOf(4));
    private readonly ClockCheck _check = new();
    private ulong _question;

    [Theory]
    [InlineData(1_000, 1, 0, false)]
    [InlineData(1_001, 1, 0, true)]
    [InlineData(-1_001, 1, 0, true)]
    [InlineData(2_500, 2_000, 500, false)]
    [InlineData(2_501, 2_000, 500, true)]
    public void A_clock_is_skewed_beyond_error_plus_round_trip_and_one_second(int offset, int error, int roundTrip, bool isSkewed)
    {
        Assert.Equal(isSkewed, Compare(offset, error, roundTrip));
        Assert.Equal((isSkewed, offset * Millisecond), (_check.IsSkewed, _check.Offset));
    }

    [Fact]
    public void A_clock_that_claims_nothing_is_not_skewed() => Assert.False(Compare(60_000, error: null));

    [Theory]
    [InlineData(3_600_000)]
    [InlineData(-3_600_000)]
    public void One_lying_replica_neither_accuses_nor_excuses(int lie)
    {
        Assert.False(Compare(0, lie: lie));
        Assert.True(Compare(lie, lie: lie));
        Assert.False(Compare(lie, lie: lie));
    }

    [Fact]
    public void A_skew_ends_once_and_only_well_below_the_limit()
    {
        int[] offsets = [1_100, 900, 1_100, 501, 500, 900];
        Assert.Equal([true, false, false, false, true, false], offsets.Select(offset => Compare(offset)).ToList());
    }

    [Fact]
    public void Delayed_answers_do_not_end_a_skew()
    {
        Assert.True(Compare(2_000));
        Assert.False(Compare(2_000, roundTrip: 4_000));
        Assert.False(Compare(2_000, error: null));
        Assert.False(Compare(2_000, error: 3_000));
        Assert.True(_check.IsSkewed);
    }

    [Fact]
    public void An_answer_after_the_quorum_does_not_lengthen_the_round_trip()
    {
        Compare(0, roundTrip: 20);
        Assert.True(_clock.OnAnswer(new(3), _question, Start * Millisecond, new(4_000 * Millisecond)));
        Assert.Equal(20 * Millisecond, _clock.Sample!.Value.RoundTrip);
    }

    [Fact]
    public void Any_value_of_the_own_clock_can_be_compared() => Assert.True(_check.Compare(new(long.MaxValue / 2, 0), long.MinValue, 0));

    private bool Compare(int offset, int? error = 1, int roundTrip = 10, int lie = 0)
    {
        _clock.Ask(++_question, new(0));
        for (byte replica = 0; replica < 3; replica++)
            _clock.OnAnswer(new(replica), _question, (Start + (replica == 0 ? lie : 0)) * Millisecond, new(roundTrip * Millisecond));
        return _check.Compare(_clock.Sample!.Value, (Start + offset) * Millisecond, error * Millisecond);
    }
}
