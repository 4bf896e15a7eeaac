namespace Massif.Reb.Protocol.Tests.Voters;

/// <summary>
/// Who can vote, and what follows. There is a letter for each replica: votes, lost votes, full disk, broken disk, starting, or "." for
/// silent.
/// </summary>
public sealed class AgreementHealthTests
{
    [Theory]
    [InlineData("vvvv")]
    [InlineData("vvv.")]
    [InlineData("vvvs")] // An ordinary restart of one replica.
    [InlineData("vvvvv.")]
    [InlineData("vvvvvll")]
    public void While_a_quorum_can_vote_all_is_well(string states) => Assert.Null(Of(states).Error);

    [Theory]
    [InlineData("vvll", "2 of 4 replicas can vote, 3 are needed. r3 and r4 lost their votes. "
        + "Run: massif domain recover")]
    [InlineData("vv.l", "2 of 4 replicas can vote, 3 are needed. r3 does not answer; start it. r4 lost its votes. "
        + "When the others vote again, run: massif domain replace r4")]
    [InlineData("v..s", "1 of 4 replicas can vote, 3 are needed. r2 and r3 do not answer; start them. r4 has just started")]
    [InlineData("vvfb", "2 of 4 replicas can vote, 3 are needed. the disk of r3 is full; make room. "
        + "the disk of r4 is faulty; its log says why")]
    [InlineData("vvvvlll", "4 of 7 replicas can vote, 5 are needed. r5, r6 and r7 lost their votes. "
        + "Run: massif domain recover")]
    // Four voters of six are a quorum (f = 1), but the order needs the reports of five (T2).
    [InlineData("vvvv..", "4 of 6 replicas can take part, 5 are needed. r5 and r6 do not answer; start them")]
    public void When_too_few_can_the_reason_names_them_and_the_command_that_helps(string states, string reason)
    {
        var health = Of(states);
        Assert.Equal("new events cannot be agreed on: " + reason, health.Error);
        Assert.Empty(health.Warnings);
    }

    [Fact]
    public void Before_the_second_disk_is_lost_the_first_is_a_warning()
    {
        Assert.Equal(["r4 lost its votes: run massif domain replace r4"], Of("vvvl").Warnings);
        Assert.Equal(["the disk of r2 is full; make room"], Of("vfvv").Warnings);
        Assert.Empty(Of("vvv.").Warnings); // People see a silent replica anyway.
        Assert.Equal((3, 3), (Of("vvvl").Voting, Of("vvvl").Needed));
    }

    private static AgreementHealth Of(string states) => AgreementHealth.Of(
        Quorums.ForGroupOf(states.Length),
        [.. states.Select((letter, i) => ($"r{i + 1}", letter switch
        {
            'v' => VoterState.Votes,
            'l' => VoterState.VotesLost,
            'f' => VoterState.DiskFull,
            'b' => VoterState.DiskFails,
            's' => VoterState.Starting,
            _ => VoterState.Silent,
        }))]);
}
