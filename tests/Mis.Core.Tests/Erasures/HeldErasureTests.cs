using Massif.Cep;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;
using Massif.Ledger;
using Massif.Mis.Core.Erasures;
using Massif.Replicated.Erasures;
using Massif.Replicated.Holds;
using static Massif.Mis.Core.Tests.Erasures.ErasureRig;

namespace Massif.Mis.Core.Tests.Erasures;

/// <summary>A hold protects the alarms that only the ledger still has, and names the erasures that it cannot stop.</summary>
public sealed class HeldErasureTests
{
    private readonly ErasureRig _rig = new();

    private IReadOnlyList<LegalHold> Holds => _rig.Test.State.Get<AgreedHolds>().Current.Holds;

    [Fact]
    public async Task The_cores_refuse_events_that_a_dropped_alarm_on_hold_quotes()
    {
        var unheld = _rig.Logins(2, "192.0.2.9");
        var earlier = _rig.Logins(1);
        AddHold("case", _rig.Second + 1);
        _rig.Logins(1);
        foreach (var alarm in _rig.Alarms) _rig.Test.State.Correlation.Store.Remove(alarm.Id);

        Assert.Null(_rig.Decide(unheld, earlier));
        await Assert.ThrowsAsync<LedgerGapException>(() => VoteAsync(DomainTenant.DefaultName, entry: _rig.Leaves.Count));
        Assert.DoesNotContain(await VoteAsync("acme", _rig.Last.Entry), vote => vote.Finding == BatchFinding.Held);
        foreach (var vote in await VoteAsync(DomainTenant.DefaultName, _rig.Last.Entry)) _rig.Vote(vote, 1, 2);

        Assert.Equal(unheld.Position, Assert.Single(_rig.Redactions.All).Position);
        Assert.Equal((0, 1), (_rig.Last.Pending, _rig.Last.Refused));
        Assert.Contains("an alarm in the ledger that quotes", _rig.Last.Refusal, StringComparison.Ordinal);

        Task<List<BatchVote>> VoteAsync(string tenant, long entry) => new HeldQuotes(_rig.OpenLedger(), tenant, Holds)
            .ApplyAsync([_rig.VoteOn(unheld), _rig.VoteOn(earlier)], entry, default);
    }

    [Fact]
    public void A_hold_names_the_erasures_that_are_under_way_and_no_finished_one()
    {
        var (first, second) = (_rig.Logins(3), _rig.Logins(1));
        _rig.Erase(Some(first, 0, 1));
        var redacted = _rig.Last.Entry;
        Assert.Null(_rig.Decide(second));
        AddHold("during", since: 0);
        _rig.Restart();
        Assert.Equal([redacted, _rig.Last.Entry], Holds[0].EarlierErasures?.Entries);
        Assert.Equal(3, Holds[0].EarlierErasures!.Events);

        _rig.Vote(_rig.VoteOn(second), 1, 2);
        var leaf = _rig.Redactions.Last!.Value;
        for (var core = 1; core <= 4; core++) _rig.Post(core, new(0, [], new($"core{core}", leaf, leaf), []));
        AddHold("after", since: 0);
        Assert.Null(Holds[1].EarlierErasures);
    }

    [Fact]
    public void A_hold_covers_a_late_alarm_from_when_its_events_arrived()
    {
        var earlier = _rig.Send(FakeReplica.Logins(_rig.Second - 3_600, 1, channel: "events"), 1);
        AddHold("case", _rig.Second + 1);
        _rig.Send(FakeReplica.Logins(_rig.Second - 3_600, 1, channel: "events"), 1);
        _rig.Erase(earlier);
        Assert.Contains("the legal hold case covers an alarm", _rig.Last.Refusal, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true, 7_200)]
    [InlineData(false, 3_600)]
    public void The_traces_of_a_late_event_begin_at_its_own_time_only_where_the_rules_use_that(bool countsByArrival, long first)
    {
        const long Second = 1_000_000_000;
        var (draft, encoded, traces) = (new EventDraft(), new EncodedEvent(), new TraceCollector { CountsByArrival = countsByArrival });
        draft.Reset("late"u8);
        (draft.Time, draft.TimeObserved) = (3_600 * Second, 7_200 * Second);
        encoded.Set(draft);
        traces.Add(encoded.View);
        var found = traces.Finish(7_200 * Second);
        Assert.Equal((first * Second, 7_200 * Second), (found.First, found.Last));
    }

    private void AddHold(string name, long since) => Assert.Null(
        _rig.Order(DecisionKind.Holds, new HoldDecision(new(name, DateTimeOffset.FromUnixTimeSeconds(since))).ToText()));
}
