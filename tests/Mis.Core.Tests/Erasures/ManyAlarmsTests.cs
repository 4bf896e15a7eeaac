using Massif.Cep;
using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Erasures;

namespace Massif.Mis.Core.Tests.Erasures;

/// <summary>The state lists every alarm that an erasure changes, so that the ledger and the gateways lose its values too.</summary>
public sealed class ManyAlarmsTests
{
    private const int PerBatch = (AgreedErasures.MaxUnlinked / 2) + 1;

    private readonly ErasureRig _rig = new(FeatureLevels.Level5);
    private int _added;

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void The_events_whose_alarms_exceed_the_limit_are_refused_and_no_alarm_is_left_out(bool isOnePost)
    {
        ErasedEvents[] batches = [WithAlarms("192.0.2.1"), WithAlarms("192.0.2.2")];
        Assert.Null(_rig.Decide(batches));
        foreach (var votes in batches.Select(batch => _rig.VoteOn(batch)).Chunk(isOnePost ? 2 : 1).ToList())
            for (var core = 1; core <= 2; core++) _rig.Post(core, new(_rig.Last.Entry, votes, null, []));

        Assert.Equal((0, 2), (_rig.Last.Pending, _rig.Last.Refused));
        Assert.Contains("--since", _rig.Last.Refusal, StringComparison.Ordinal);
        Assert.Equal((PerBatch, PerBatch + 1), (_rig.State.Unlinked.Count, _rig.Test.State.Correlation.Store.Count));

        _rig.Erase(batches[1]);
        Assert.Equal((2 * PerBatch, 0), (_rig.State.Unlinked.Count, _rig.Test.State.Correlation.Store.Count));
    }

    [Fact]
    public void Named_alarms_are_listed_beyond_that_limit()
    {
        var events = WithAlarms("192.0.2.1", AgreedErasures.MaxUnlinked);
        _rig.Logins(2, "192.0.2.2");
        var named = $"{_rig.Test.State.Correlation.Store.ListIds()[^1]}";
        Assert.Null(_rig.Order(DecisionKind.Erasure, new EventErasure("asked", [events]) { Quotes = new([], [named]) }.ToText()));
        _rig.Vote(_rig.VoteOn(events), 1, 2);
        Assert.Equal((AgreedErasures.MaxUnlinked + 1, named), (_rig.State.Unlinked.Count, _rig.State.Unlinked[^1].Id));
    }

    /// <summary>Sends a batch, and stores copies of its alarm as later revisions, whose first ones may list other events.</summary>
    private ErasedEvents WithAlarms(string address, int count = PerBatch)
    {
        var (events, store) = (_rig.Logins(2, address), _rig.Test.State.Correlation.Store);
        var alarm = store.LatestOf(store.ListIds()[^1])!;
        for (var copy = 0; copy < count; copy++)
        {
            Assert.True(AlarmId.TryParse($"{++_added:x32}", out var id));
            var later = alarm.AsFirst();
            typeof(Alarm).GetProperty(nameof(Alarm.Id))!.SetValue(later, id); // Only the engine can make an alarm.
            typeof(Alarm).GetProperty(nameof(Alarm.Revision))!.SetValue(later, 2);
            store.Add(later);
        }

        return events;
    }
}
