using Massif.Contracts;
using Massif.Domain;
using Massif.Events;
using Massif.Ledger;
using Massif.Mis.Core.Erasures;
using Massif.Replicated.Erasures;
using static Massif.Mis.Core.Tests.Erasures.ErasureRig;

namespace Massif.Mis.Core.Tests.Erasures;

public sealed class AgreedErasureTests
{
    private readonly ErasureRig _rig = new();
    private readonly ErasedEvents _batch, _events;

    public AgreedErasureTests()
    {
        _batch = _rig.Logins(6);
        _events = Some(_batch, 1, 2);
    }

    [Fact]
    public void A_redaction_needs_equal_votes_of_two_cores_also_across_a_restart()
    {
        Assert.Null(_rig.Decide(_events));
        var vote = _rig.VoteOn(_events);
        var forged = new Redaction(_events.Position, "events", _events.Indexes).CommitTo(_rig.SealOf(_events), null);
        _rig.Vote(vote with { Line = forged.Line }, 4, 4);
        _rig.Vote(vote, 1);
        Assert.Equal((2, null), (_rig.Last.Pending, _rig.Redactions.Last));

        _rig.Restart();
        _rig.Vote(vote, 2, 3);
        Assert.Equal(vote.Line, Assert.Single(_rig.Redactions.All).Line);
        Assert.Equal((0, _rig.Redactions.Last), (_rig.Last.Pending, _rig.Last.Redacted));
        Assert.False(_rig.Leaves.Single(leaf => leaf.Kind == LeafKind.Redact).IsErasable);
    }

    [Fact]
    public void Votes_erase_only_what_the_decision_names()
    {
        Assert.Null(_rig.Decide(_events));
        _rig.Vote(_rig.VoteOn(_batch), 1, 2, 3, 4);
        _rig.Vote(_rig.VoteOn(_batch) with { Batch = $"{_events}" }, 1, 2, 3, 4);
        Assert.Empty(_rig.Redactions.All);
    }

    [Fact]
    public void A_redaction_without_a_digest_needs_three_cores_without_the_seal()
    {
        Assert.Null(_rig.Decide(_events));
        _rig.Vote(_rig.VoteOn(_events, hasSeal: false), 1, 2);
        Assert.Empty(_rig.Redactions.All);
        _rig.Vote(_rig.VoteOn(_events, hasSeal: false), 3);
        Assert.Equal((1, null), (_rig.Last.Unsealed, _rig.Redactions.Current(_rig.SealOf(_events))));
    }

    [Fact]
    public void The_remaining_events_get_a_new_salt_and_digest_with_each_erasure()
    {
        var item = _rig.SealOf(_batch);
        _rig.Erase(_events);
        var first = _rig.Redactions.Current(item)!;
        _rig.Erase(Some(_batch, 2, 3));
        var second = _rig.Redactions.Current(item)!;
        SealedBatch[] all = [item, first, second];
        Assert.Equal([6, 4, 3], all.Select(one => one.Channels.Single().Events));
        Assert.Equal(3, all.Select(one => Convert.ToHexString(one.SaltOf("events"))).Distinct().Count());

        _rig.Erase(_events);
        Assert.Equal((0, 2, _rig.Redactions.Last), (_rig.Last.Pending, _rig.Redactions.All.Count(), _rig.Last.Redacted));
    }

    [Fact]
    public void A_core_does_not_vouch_for_a_copy_that_contradicts_the_seal()
    {
        var other = _rig.StoredOf(_rig.Logins(6, "192.0.2.2")) with { Position = _events.Position };
        var voter = new BatchVoter(_events, DomainTenant.DefaultName, Redactions.Empty);
        Assert.Throws<InvalidDataException>(() => voter.Vote([other], _rig.SealOf(_events)));
    }

    [Fact]
    public void Events_of_another_tenant_or_channel_or_beyond_the_batch_are_refused()
    {
        var foreign = new BatchVoter(_events, "acme", Redactions.Empty).Vote([], _rig.SealOf(_events));
        Assert.Equal(BatchFinding.Misnamed, foreign.Finding);
        Assert.Equal(BatchFinding.Misnamed, _rig.VoteOn(_events with { Channel = "other" }, hasSeal: false).Finding);
        _rig.Erase(Some(_batch, 5, 6));
        Assert.Equal((ErasureStage.Refused, null), (_rig.Status.StageOf(_rig.Last, 1), _rig.Redactions.Last));
    }

    [Fact]
    public void A_hold_stops_the_decision_and_one_that_lies_about_the_time()
    {
        var hold = new NewHold("case", DateTimeOffset.FromUnixTimeSeconds(_batch.Second - 10));
        Assert.Null(_rig.Order(DecisionKind.Holds, new HoldDecision(hold).ToText()));
        Assert.NotNull(_rig.Decide(_events));
        _rig.Erase(_events with { Second = 5 });
        Assert.Equal((2, null), (_rig.Last.Refused, _rig.Redactions.Last));
        Assert.Contains("the legal hold case", _rig.Last.Refusal, StringComparison.Ordinal);
        Assert.DoesNotContain("alarm", _rig.Last.Refusal, StringComparison.Ordinal); // The held alarm would stop it too.
    }

    [Fact]
    public void A_hold_refuses_the_events_that_are_dated_in_its_period_and_not_those_that_only_span_it()
    {
        var rig = new ErasureRig(FeatureLevels.Newest);
        var hold = new NewHold("case", DateTimeOffset.UnixEpoch.AddDays(2)) { Until = DateTimeOffset.UnixEpoch.AddDays(3) };
        Assert.Null(rig.Order(DecisionKind.Holds, new HoldDecision(hold).ToText()));
        var lines = Enumerable.Range(2, 3).Select(day => System.Text.Encoding.UTF8.GetBytes($"<13>1 1970-01-0{day}T12:00:00Z a b - - - c"));
        var batch = rig.Send(Samples.Batch(rig.Second * 1_000_000_000, lines, draft => draft.Channel = EventChannel.Encode("events")), 3);

        rig.Erase(Some(batch, 1));
        Assert.Equal((1, null), (rig.Last.Refused, rig.Redactions.Last));
        Assert.Contains("a legal hold covers these events", rig.Last.Refusal, StringComparison.Ordinal);
        rig.Erase(Some(batch, 0, 2));
        Assert.Equal((0, 0, 1), (rig.Last.Refused, rig.Last.Pending, rig.Redactions.All.Count()));
    }

    [Fact]
    public void Future_positions_open_batches_and_earlier_levels_are_rejected()
    {
        Assert.Equal(RejectionCodes.Invalid, _rig.Decide(_events with { Position = 1_000 }));
        Assert.Equal(RejectionCodes.Invalid, _rig.Decide());
        Assert.Null(_rig.Decide(_events));
        Assert.Equal(RejectionCodes.Conflict, _rig.Decide(Some(_batch, 4)));
        var earlier = new ErasureRig(3);
        Assert.NotNull(earlier.Decide(earlier.Logins(1)));
    }

    [Fact]
    public void It_is_done_only_when_each_core_has_reported_its_own_deletion()
    {
        _rig.Post(4, Report(4, 1_000));
        _rig.Erase(_events);
        var leaf = _rig.Redactions.Last!.Value;
        _rig.Post(1, Report(4, leaf));
        foreach (var core in (int[])[1, 2, 3]) _rig.Post(core, Report(core, leaf));
        Assert.Equal((ErasureStage.Hidden, 0), (_rig.Status.StageOf(_rig.Last, 1), _rig.Status.Done));
        _rig.Post(4, Report(4, leaf));
        Assert.Equal((ErasureStage.Done, leaf), (_rig.Status.StageOf(_rig.Last, 1), _rig.Status.Done));
    }

    [Theory]
    [InlineData(FeatureLevels.Level4, ErasureStage.Verifying)]
    [InlineData(FeatureLevels.Level5, ErasureStage.Done)]
    public void It_can_be_done_before_an_earlier_one_once_each_core_has_hidden_and_finished_it(int level, ErasureStage stage)
    {
        var rig = new ErasureRig(level);
        rig.Erase(rig.Logins(2));
        var leaf = rig.Last.Redacted;
        foreach (var core in (int[])[1, 2, 3]) rig.Post(core, Finished(core, hidden: leaf));
        rig.Post(4, Finished(4, hidden: 0));
        rig.Post(4, Finished(4, hidden: leaf) with { Finished = [] });
        Assert.NotEqual(ErasureStage.Done, rig.Status.StageOf(rig.Last, 1));

        rig.Post(4, Finished(4, hidden: leaf));
        rig.Restart();
        Assert.Equal((stage, 0), (rig.Status.StageOf(rig.Last, 1), rig.Status.Done));

        ErasurePost Finished(int core, long hidden) => new(0, [], new($"core{core}", hidden), []) { Finished = [rig.Last.Entry] };
    }

    [Fact]
    public void An_entry_that_quotes_the_events_is_erased_when_two_cores_name_it()
    {
        _rig.Erase(_events);
        long[] entries = [_rig.Leaves.FindIndex(leaf => leaf.Kind == LeafKind.Alarm)];
        _rig.Post(1, Report(1, 0) with { Entries = [.. entries, .. entries] });
        _rig.Post(1, Report(1, 0) with { Entries = entries });
        Assert.DoesNotContain(_rig.Leaves, leaf => leaf.Kind == LeafKind.Erase);
        _rig.Post(2, Report(2, 0) with { Entries = entries });
        Assert.Equal(entries[0], _rig.Leaves.Single(leaf => leaf.Kind == LeafKind.Erase).NumberAt(0));
    }

    [Fact]
    public void An_alarm_loses_its_erased_events_and_is_deleted_with_the_last()
    {
        Assert.Contains(_rig.Alarms, alarm => alarm.Events.Any(id => id.Index == 1));
        _rig.Erase(_events);
        Assert.NotEmpty(_rig.Alarms);
        Assert.DoesNotContain(_rig.Alarms, alarm => alarm.Events.Any(_rig.Redactions.IsErased));
        _rig.Erase(_batch);
        _rig.Logins(1, "192.0.2.2");
        Assert.Empty(_rig.Alarms);
    }

    [Fact]
    public void The_rules_forget_erased_events()
    {
        const string Address = "192.0.2.2";
        _rig.Erase(_rig.Logins(1, Address));
        _rig.Restart();
        _rig.Logins(1, Address);
        Assert.DoesNotContain(_rig.Alarms, alarm => alarm.Key[0].Value == Address);
        _rig.Logins(1, Address);
        Assert.Contains(_rig.Alarms, alarm => alarm.Key[0].Value == Address);
    }

    [Fact]
    public void A_redaction_leaves_the_lookup_once_it_is_done_and_its_batch_has_expired()
    {
        _rig.Erase(_events);
        var (all, leaf, after) = (_rig.Redactions, _rig.Redactions.Last!.Value, _events.Position + 1);
        Assert.Same(all, all.Without(new RedactionExpiry(leaf - 1, _ => after).IsObsolete));
        Assert.Same(all, all.Without(new RedactionExpiry(leaf, _ => _events.Position).IsObsolete));

        var pruned = all.Without(new RedactionExpiry(leaf, _ => after).IsObsolete);
        Assert.Empty(pruned.All);
        Assert.Equal((leaf, all.LastAgreedAt(0)), (pruned.Last, pruned.LastAgreedAt(0)));
        Assert.False(new RedactionExpiry(leaf, _ => after).LacksNeeded(pruned, _rig.Test.State.Domain));
        Assert.True(new RedactionExpiry(leaf, _ => _events.Position).LacksNeeded(pruned, _rig.Test.State.Domain));
    }

    private static ErasurePost Report(int core, long leaf) => new(0, [], new($"core{core}", leaf, leaf), []);
}
