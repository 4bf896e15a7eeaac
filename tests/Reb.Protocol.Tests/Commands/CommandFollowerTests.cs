using static Massif.Reb.Protocol.Tests.Commands.FollowerRig;

namespace Massif.Reb.Protocol.Tests.Commands;

/// <summary>The rules K3 to K7, K10 and K11 of docs/internals/protocols/commands.md at the edge, each by itself.</summary>
public sealed class CommandFollowerTests
{
    private const string Bad = "192.0.2.7";
    private const string Worse = "192.0.2.8";

    private readonly FollowerRig _rig = new();

    [Fact]
    public void K3_one_replica_cannot_make_the_edge_do_anything()
    {
        var state = State(1, Deny(1, Bad));
        _rig.Offer(state, 0);
        _rig.Offer(state, 0); // Twice the same one is one.
        _rig.Sync();
        Assert.Empty(_rig.Blocked);
        _rig.Offer(state, 1);
        _rig.Sync();
        Assert.Equal([Bad], _rig.Blocked);
    }

    [Fact]
    public void K3_two_replicas_that_sign_different_states_do_not_count_together()
    {
        _rig.Offer(State(1, Deny(1, Bad)), 0);
        _rig.Offer(State(1, Deny(1, Worse)), 1);
        Assert.Equal(Verdict.Equivocation, _rig.Offer(State(1, Deny(1, Bad)), 1));
        Assert.Equal(0, _rig.Follower.State.Index);
    }

    [Fact]
    public void K3_a_replay_brings_nothing_back()
    {
        var (first, second) = (State(1, Deny(1, Bad)), State(2));
        _rig.Offer(first, 0, 1);
        _rig.Sync();
        _rig.Offer(second, 1, 2);
        Assert.Empty(_rig.Blocked);
        Assert.Equal(Verdict.Old, _rig.Offer(first, 0, 1, 2, 3));
        _rig.Sync();
        Assert.Empty(_rig.Blocked);
        _rig.Restart();
        Assert.Equal(Verdict.Old, _rig.Offer(first, 0, 1, 2, 3));
        Assert.Empty(_rig.Blocked);
    }

    [Fact]
    public void K3_commands_that_do_not_give_the_signed_digest_are_taken_from_another_replica()
    {
        var state = State(1, Deny(1, Bad));
        _rig.Offer(state, CommandChange.WholeOf(State(1, Deny(1, Worse))), 0, 1); // They sign one and send another.
        _rig.Sync();
        Assert.Empty(_rig.Blocked);
        _rig.Offer(state, 2);
        _rig.Sync();
        Assert.Equal([Bad], _rig.Blocked);
    }

    [Fact]
    public void K3_a_change_to_a_state_that_the_edge_lacks_makes_it_ask()
    {
        _rig.Pass(5);
        var (asked, next) = (_rig.Questions.Count, State(5, Deny(1, Bad), Deny(2, Worse)));
        foreach (byte replica in (byte[])[0, 1])
        {
            var offer = new CommandOffer(1, 5, next.Digest, From: 4, new(false, [Deny(2, Worse)], []), 100);
            _rig.Follower.OnOffer(new(replica), offer, _rig.Now, _rig.Time, _rig);
        }

        _rig.Pass(0.001);
        Assert.Equal(asked + 1, _rig.Questions.Count);
        Assert.Equal(0, _rig.Follower.State.Index);
    }

    [Fact]
    public void K4_a_command_takes_effect_when_it_is_durable_and_ends_at_once()
    {
        _rig.Offer(State(1, Deny(1, Bad)), 0, 1);
        Assert.Empty(_rig.Blocked);
        _rig.Sync();
        Assert.Equal([Bad], _rig.Blocked);
        _rig.Offer(State(2, Deny(2, Worse)), 0, 1);
        Assert.Empty(_rig.Blocked); // Without the disk: it may be full.
        Assert.Equal([$"{Bad} active", $"{Bad} withdrawn"], _rig.Reports);
        _rig.Sync();
        Assert.Equal([Worse], _rig.Blocked);
    }

    [Fact]
    public void K4_a_sync_of_an_earlier_state_does_not_count_for_a_later_one()
    {
        _rig.Offer(State(1, Deny(1, Bad)), 0, 1);
        _rig.Offer(State(2, Deny(1, Bad), Deny(2, Worse)), 0, 1);
        _rig.Follower.OnDurable(1, 1, _rig.Now, _rig);
        Assert.Equal([Bad], _rig.Blocked);
    }

    [Fact]
    public void K5_a_command_ends_at_its_time_without_the_cores()
    {
        Confirmed(seconds: 100);
        _rig.Pass(99.9);
        Assert.Equal([Bad], _rig.Blocked);
        _rig.Pass(0.2);
        Assert.Empty(_rig.Blocked);
        Assert.Equal($"{Bad} expired", _rig.Reports[^1]);
    }

    /// <summary>The clock of the edge is set, or one replica claims another time: the block ends when it should.</summary>
    [Theory]
    [InlineData(-100_000, 0)]
    [InlineData(100_000, 0)]
    [InlineData(0, -100_000)]
    [InlineData(0, 100_000)]
    public void K5_no_single_clock_changes_an_end(int ownSkew, int claimed)
    {
        _rig.Answer(0, claimed * Second, 0);
        Confirmed(seconds: 100);
        _rig.Skew = ownSkew * Second;
        _rig.Pass(31);
        _rig.Answer(0, claimed * Second, 0);
        _rig.Pass(68);
        Assert.Equal([Bad], _rig.Blocked);
        _rig.Pass(2);
        Assert.Empty(_rig.Blocked);
    }

    /// <summary>Before the first answers the edge has only its own clock. Later, the end follows agreed time.</summary>
    [Fact]
    public void K5_a_clock_that_was_set_back_before_the_start_does_not_make_a_block_longer()
    {
        Confirmed(seconds: 100);
        _rig.Skew = -5_000 * Second;
        _rig.Restart();
        Assert.Equal([Bad], _rig.Blocked);
        _rig.Answer(0, 0, 0);
        _rig.Pass(99);
        Assert.Equal([Bad], _rig.Blocked);
        _rig.Pass(2);
        Assert.Empty(_rig.Blocked);
    }

    [Theory]
    [InlineData(100, true)]
    [InlineData(5, false)]
    public void K5_a_clock_that_is_ahead_at_the_start_ends_nothing_for_good(int seconds, bool isBack)
    {
        Confirmed(seconds);
        _rig.Skew = 5_000 * Second;
        _rig.Restart();
        _rig.Pass(31);
        Assert.Empty(_rig.Blocked);
        _rig.Answer(0, 0, 0);
        _rig.Pass(0);
        Assert.Equal(isBack ? [Bad] : Array.Empty<string>(), _rig.Blocked);
        Assert.Equal(!isBack, _rig.Reports.Contains($"{Bad} expired"));
    }

    [Fact]
    public void K5_what_has_ended_stays_ended_through_a_restart()
    {
        Confirmed(seconds: 100);
        _rig.Pass(101);
        _rig.Skew = -5_000 * Second;
        _rig.Reports.Clear();
        _rig.Restart();
        _rig.Sync();
        Assert.Empty(_rig.Blocked);
        Assert.Equal([$"{Bad} expired"], _rig.Reports); // Again: the crash may have taken the first report.
    }

    [Fact]
    public void K6_a_block_that_is_not_confirmed_is_undone_after_30_seconds()
    {
        _rig.Offer(State(1, Deny(1, Bad)), 0, 1);
        _rig.Sync();
        _rig.Pass(29.9);
        Assert.Equal([Bad], _rig.Blocked);
        _rig.Pass(0.2);
        Assert.Empty(_rig.Blocked);
        Assert.Equal($"{Bad} reverted", _rig.Reports[^1]);
        _rig.Offer(State(2, Deny(1, Bad, isConfirmed: true)), 0, 1); // Too late.
        _rig.Sync();
        Assert.Empty(_rig.Blocked);
    }

    [Fact]
    public void K6_a_confirmed_block_stays()
    {
        _rig.Offer(State(1, Deny(1, Bad)), 0, 1);
        _rig.Sync();
        _rig.Pass(29);
        _rig.Offer(State(2, Deny(1, Bad, isConfirmed: true)), 0, 1);
        _rig.Pass(1_000);
        Assert.Equal([Bad], _rig.Blocked);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void K6_a_block_that_works_late_stays_only_if_the_replicas_answer_after_that(bool isAnswered)
    {
        _rig.Failure = "busy";
        _rig.Offer(State(1, Deny(1, Bad)), 0, 1);
        _rig.Sync();
        _rig.Offer(State(2, Deny(1, Bad, isConfirmed: true)), 0, 1); // They had the report of the failure.
        _rig.Pass(60);
        _rig.Failure = null;
        _rig.TellResult();
        _rig.Pass(2); // A question.
        if (isAnswered) _rig.Answer(0, 0, 0);
        _rig.Pass(40);
        Assert.Equal(isAnswered ? [Bad] : Array.Empty<string>(), _rig.Blocked);
    }

    [Theory]
    [InlineData(1, false)] // The firewall has not carried it out yet, so this answer proves nothing.
    [InlineData(6, true)]
    [InlineData(22, true)] // Several questions were lost.
    [InlineData(35, false)]
    public void K6_a_block_that_a_firewall_fetches_stays_only_if_the_replicas_answer_after_that(int answeredAfter, bool stays)
    {
        _rig.Offer(State(1, Deny(1, Bad, isConfirmed: true)), 0, 1);
        _rig.Sync();
        _rig.Pass(29.5); // The next question comes in half a second.
        _rig.Follower.OnFetched([1], _rig.Now);
        _rig.Pass(answeredAfter);
        _rig.Answer(0, 0, 0);
        _rig.Pass(40);
        Assert.Equal(stays ? [Bad] : Array.Empty<string>(), _rig.Blocked);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void K6_a_second_firewall_needs_a_proof_too_and_does_not_put_off_the_first(bool isAnswered)
    {
        _rig.Offer(State(1, Deny(1, Bad, isConfirmed: true)), 0, 1);
        _rig.Sync();
        for (var i = 0; i < 20; i++)
        {
            _rig.Follower.OnFetched([1], _rig.Now);
            _rig.Pass(3);
            _rig.Answer(0, 0, 0);
        }

        Assert.Equal([Bad], _rig.Blocked);
        _rig.Pass(11);
        if (isAnswered) _rig.Answer(0, 0, 0);
        _rig.Pass(40);
        Assert.Equal(isAnswered ? [Bad] : Array.Empty<string>(), _rig.Blocked);
    }

    [Fact]
    public void An_enforcer_that_fails_once_while_the_cores_are_away_ends_no_block()
    {
        _rig.Offer(State(1, Deny(1, Bad, isConfirmed: true)), 0, 1);
        _rig.Sync();
        foreach (var failure in (string?[])["busy", null])
        {
            _rig.Failure = failure;
            _rig.TellResult();
            _rig.Pass(40);
        }

        Assert.Equal([Bad], _rig.Blocked);
    }

    [Fact]
    public void A_firewall_that_starts_while_the_cores_are_away_ends_no_old_block()
    {
        _rig.Offer(State(1, Deny(1, Bad, isConfirmed: true)), 0, 1);
        _rig.Sync();
        _rig.Pass(601);
        _rig.Follower.OnFetched([1], _rig.Now);
        _rig.Pass(40);
        Assert.Equal([Bad], _rig.Blocked);
    }

    [Fact]
    public void K7_stricter_limits_hold_for_stored_commands_too()
    {
        _rig.Offer(State(1, Deny(1, Bad, isConfirmed: true), Deny(2, Worse, isConfirmed: true)), 0, 1);
        _rig.Sync();
        _rig.Forbidden.Add(Bad);
        _rig.Restart();
        Assert.Equal([Worse], _rig.Blocked);
        Assert.Contains($"{Bad} refused", _rig.Reports);
    }

    [Fact]
    public void A_block_of_an_earlier_run_that_cannot_be_lifted_is_reported_until_it_is()
    {
        foreach (var failure in (string[])["attempt 1", "attempt 1", "attempt 2"])
            _rig.Follower.OnEnforced(new(1, new Dictionary<ulong, string> { [9] = failure }), _rig.Now, _rig);
        Assert.Equal(2, _rig.Reports.Count);
        _rig.TellResult();
        _rig.TellResult();
        Assert.Equal(3, _rig.Reports.Count);
    }

    [Fact]
    public void K6_a_restart_undoes_at_once_what_was_not_confirmed()
    {
        _rig.Offer(State(1, Deny(1, Bad), Deny(2, Worse, isConfirmed: true)), 0, 1);
        _rig.Sync();
        _rig.Restart();
        Assert.Equal([Worse], _rig.Blocked);
        Assert.Contains($"{Bad} reverted", _rig.Reports);
    }

    [Fact]
    public void K7_what_the_edge_forbids_never_takes_effect()
    {
        _rig.Forbidden.Add(Bad);
        _rig.Offer(State(1, Deny(1, Bad), Deny(2, Worse)), 0, 1, 2, 3);
        _rig.Sync();
        Assert.Equal([Worse], _rig.Blocked);
        Assert.Equal(1, _rig.Follower.Blocks);
        _rig.Restart();
        Assert.DoesNotContain(Bad, _rig.Blocked);
    }

    [Fact]
    public void K7_the_edge_limits_how_long_something_is_blocked()
    {
        var rig = new FollowerRig { Longest = TimeSpan.FromSeconds(60) };
        rig.Restart();
        rig.Offer(State(1, Deny(1, Bad, seconds: 3_600, isConfirmed: true)), 0, 1);
        rig.Sync();
        rig.Pass(31);
        rig.Answer(0, 0, 0);
        rig.Pass(28);
        Assert.Equal([Bad], rig.Blocked);
        rig.Pass(2);
        Assert.Empty(rig.Blocked);
    }

    [Fact]
    public void K7_the_operator_of_the_edge_stops_everything()
    {
        Confirmed(seconds: 1_000);
        _rig.Follower.Stop(true, _rig.Now, _rig);
        Assert.Empty(_rig.Blocked);
        Assert.Equal($"{Bad} failed", _rig.Reports[^1]);
        _rig.Offer(State(3, Deny(1, Bad, 1_000, isConfirmed: true), Deny(2, Worse)), 0, 1);
        _rig.Sync();
        Assert.Empty(_rig.Blocked);
        _rig.Follower.Stop(false, _rig.Now, _rig);
        Assert.Equal([Bad, Worse], _rig.Blocked);
        _rig.Pass(2);
        _rig.Answer(0, 0, 0); // So the first one has not cut it off.
        _rig.Pass(31); // Only now it could cut off the edge.
        Assert.Equal([Bad], _rig.Blocked);
    }

    [Fact]
    public void A_block_has_failed_only_if_its_own_list_is_late()
    {
        _rig.IsBusy = true;
        _rig.Offer(State(1, Deny(1, Bad)), 0, 1);
        _rig.Sync();
        _rig.Follower.OnEnforced(Result(tried: 1), _rig.Now, _rig); // Another enforcer has finished.
        Assert.Empty(_rig.Reports);
        _rig.Offer(State(2, Deny(1, Bad), Deny(2, Worse)), 0, 1);
        _rig.Sync();
        _rig.Follower.OnEnforced(Result(tried: 1, late: 2), _rig.Now, _rig);
        Assert.Equal([$"{Bad} failed"], _rig.Reports);
        _rig.Follower.OnEnforced(Result(tried: 3, late: 2, unfinished: 1), _rig.Now, _rig);
        Assert.Equal([$"{Bad} failed", $"{Worse} active"], _rig.Reports);
        _rig.Follower.OnEnforced(Result(tried: 3, late: 2), _rig.Now, _rig);
        Assert.Equal($"{Bad} active", _rig.Reports[^1]);
    }

    [Fact]
    public void Questions_and_settings_do_not_wait_for_enforcers()
    {
        _rig.IsBusy = true;
        EdgeCommand Of(ulong id, CommandKind kind, string target) => Deny(id, target, isConfirmed: true) with { Kind = kind };
        _rig.Offer(State(1, Of(1, CommandKind.Query, "limits"), Of(2, CommandKind.Set, "rate")), 0, 1);
        Assert.Empty(_rig.Reports); // It is not durable yet.
        _rig.Sync();
        Assert.Equal(["limits active", "rate active"], _rig.Reports);
        _rig.Follower.Stop(true, _rig.Now, _rig);
        _rig.Offer(State(2, Of(2, CommandKind.Set, "rate"), Of(3, CommandKind.Query, "blocks")), 0, 1);
        _rig.Sync();
        Assert.Equal(["rate failed", "limits withdrawn", "blocks active"], _rig.Reports[2..]);
    }

    [Fact]
    public void A_state_of_the_next_epoch_counts_only_there()
    {
        Confirmed(seconds: 1_000);
        var next = CommandState.Empty.With(2, 1, CommandChange.WholeOf(State(1, Deny(2, Worse, 1_000, isConfirmed: true))));
        Assert.Equal(Verdict.Early, _rig.Offer(next, 0, 1));
        var later = _rig.Follower.ContinueIn(Quorums.ForGroupOf(4), 2, _rig.Now, _rig);
        Assert.Equal(_rig.Follower.InForce, later.InForce);
        foreach (byte replica in (byte[])[0, 1])
            later.OnOffer(new(replica), new(2, 1, next.Digest, 0, CommandChange.WholeOf(next), 9), _rig.Now, _rig.Time, _rig);
        later.OnDurable(2, 1, _rig.Now, _rig);
        Assert.Equal([Worse], later.InForce.Select(command => command.Target));
    }

    [Fact]
    public void K10_a_command_for_another_node_is_reported_and_never_in_force()
    {
        _rig.Offer(State(1, new EdgeCommand(1, CommandKind.Collect, "ports", "another node", Start + (600 * Second), true)), 0, 1);
        _rig.Sync();
        _rig.Restart();
        Assert.Empty(_rig.Follower.InForce);
        Assert.Equal(["ports active", "ports active"], _rig.Reports);
    }

    [Fact]
    public void K10_a_detail_ends_after_a_day_whatever_the_replicas_say()
    {
        _rig.Offer(State(1, new EdgeCommand(1, CommandKind.Detail, "debug", "", Start + (200_000 * Second), true)), 0, 1);
        _rig.Sync();
        _rig.Pass(86_399);
        Assert.Single(_rig.Follower.InForce);
        _rig.Pass(1);
        Assert.Equal(["debug active", "debug expired"], _rig.Reports);
    }

    [Theory]
    [InlineData(true, "completed")]
    [InlineData(false, "refused")]
    public void K11_a_collection_is_not_run_again_after_a_restart(bool hasFinished, string report)
    {
        _rig.Offer(State(1, new EdgeCommand(1, CommandKind.Collect, "ports", "", Start + (600 * Second), true)), 0, 1);
        _rig.Sync();
        Assert.Single(_rig.Follower.InForce);
        Assert.Empty(_rig.Reports);
        if (hasFinished) _rig.Follower.OnCollected(1, hasSucceeded: true, "", _rig);
        _rig.Restart();
        Assert.Empty(_rig.Follower.InForce);
        Assert.Equal([$"ports {report}"], _rig.Reports.Distinct());
    }

    private void Confirmed(int seconds)
    {
        _rig.Offer(State(1, Deny(1, Bad, seconds, isConfirmed: true)), 0, 1);
        _rig.Sync();
        Assert.Equal([Bad], _rig.Blocked);
    }
}
