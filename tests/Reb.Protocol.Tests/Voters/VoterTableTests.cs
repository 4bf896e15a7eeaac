namespace Massif.Reb.Protocol.Tests.Voters;

public sealed class VoterTableTests : IVoterEffects
{
    private static readonly ReplicaId Peer = new(2);
    private readonly VoterTable _table = new(new(0), Quorums.ForGroupOf(4));
    private readonly List<string> _sent = [];

    [Fact]
    public void The_state_is_told_at_once_when_it_changes_and_every_second()
    {
        EndTurns(VoterState.Starting, from: 0, to: 100);
        Assert.Equal(["{r1,r2,r3} Starting"], Sent());
        EndTurns(VoterState.Votes, from: 110, to: 1_100);
        Assert.Equal(["{r1,r2,r3} Votes"], Sent());
        Assert.Equal(At(1_110), _table.NextDeadline);
        EndTurns(VoterState.Votes, from: 1_110, to: 2_100);
        Assert.Equal(["{r1,r2,r3} Votes"], Sent());
    }

    [Theory]
    [InlineData(400, 400)]
    [InlineData(100, 1_100)]
    [InlineData(5_000, 1_100)]
    public void The_state_is_repeated_along_with_other_frames_but_never_later_than_a_second(int along, int expected)
    {
        _table.EndTurn(VoterState.Votes, At(100), this, At(along));
        Assert.Equal(At(expected), _table.NextDeadline);
    }

    [Fact]
    public void A_peer_hears_it_when_its_link_comes_up()
    {
        EndTurns(VoterState.VotesLost, from: 0, to: 0);
        Sent();
        _table.OnLink(Peer, isUp: true, this);
        Assert.Equal(["{r2} VotesLost"], Sent());
        _table.OnLink(Peer, isUp: false, this);
        Assert.Empty(Sent());
    }

    [Fact]
    public void A_peer_counts_while_it_is_linked_and_has_told_its_state_lately()
    {
        Assert.Equal(VoterState.Silent, _table.StateOf(Peer, At(0)));
        Assert.Equal(Verdict.Accepted, _table.OnState(Peer, VoterState.Votes, At(0)));
        Assert.Equal(VoterState.Votes, _table.StateOf(Peer, At(VoterTable.SilentAfterMs - 1)));
        Assert.Equal(VoterState.Silent, _table.StateOf(Peer, At(VoterTable.SilentAfterMs)));

        _table.OnState(Peer, VoterState.Votes, At(5_000));
        _table.OnLink(Peer, isUp: false, this);
        Assert.Equal(VoterState.Silent, _table.StateOf(Peer, At(5_000)));
    }

    [Fact]
    public void A_replica_that_freezes_is_noticed_within_five_seconds() =>
        Assert.True(VoterTable.SilentAfterMs + VoterTable.RepeatMs < 5_000); // The table is looked at once per repetition.

    [Theory]
    [InlineData(2, VoterState.Silent)]
    [InlineData(2, (VoterState)6)]
    [InlineData(0, VoterState.Votes)]
    [InlineData(4, VoterState.Votes)]
    public void What_no_correct_peer_tells_changes_nothing(byte from, VoterState state)
    {
        _table.OnState(Peer, VoterState.VotesLost, At(0));
        Assert.Equal(Verdict.NotEntitled, _table.OnState(new(from), state, At(1)));
        Assert.Equal(VoterState.VotesLost, _table.StateOf(Peer, At(1)));
        Assert.Equal(VoterState.Starting, _table.StateOf(new(0), At(1)));
    }

    void IVoterEffects.SendState(ReplicaSet to, VoterState state) => _sent.Add($"{to} {state}");

    private static Instant At(int milliseconds) => new(milliseconds * 1_000_000L);

    private void EndTurns(VoterState own, int from, int to)
    {
        for (var ms = from; ms <= to; ms += 10) _table.EndTurn(own, At(ms), this);
    }

    private string[] Sent()
    {
        string[] sent = [.. _sent];
        _sent.Clear();
        return sent;
    }
}
