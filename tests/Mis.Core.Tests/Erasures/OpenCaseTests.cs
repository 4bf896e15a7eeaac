using Massif.Contracts;
using Massif.Domain;

namespace Massif.Mis.Core.Tests.Erasures;

/// <summary>The cores spare what open cases need, whatever the client has checked.</summary>
public sealed class OpenCaseTests
{
    private ErasureRig _rig = new(FeatureLevels.Level5);

    private string Alarm => $"{_rig.Alarms[0].Id}";

    [Theory]
    [InlineData(FeatureLevels.Level5, false, 2)]
    [InlineData(FeatureLevels.Level5, true, 0)]
    [InlineData(FeatureLevels.Level4, false, 0)]
    public void A_case_that_is_opened_after_the_decision_keeps_its_events(int level, bool isRepeated, int refused)
    {
        _rig = new(level);
        var events = _rig.Logins(2);
        Assert.Null(_rig.Order(DecisionKind.Erasure, new EventErasure("asked", [events]) { IsRepeated = isRepeated }.ToText()));
        Triage(AlarmVerb.Acknowledge);
        _rig.Restart();
        _rig.Vote(_rig.VoteOn(events), 1, 2);
        Assert.Equal((0, refused), (_rig.Last.Pending, _rig.Last.Refused));
        Assert.Equal(refused > 0, _rig.Alarms.Count > 0);
    }

    [Fact]
    public void An_attached_event_stays_until_its_case_is_closed()
    {
        _rig.Logins(2);
        var (attached, other) = (_rig.Logins(1, "192.0.2.8"), _rig.Logins(1, "192.0.2.9"));
        var edit = new IncidentEdit(IncidentEdit.Attach, Alarm, null, [new($"{_rig.SealOf(attached).Batch}")]);
        Assert.Null(_rig.Order(DecisionKind.Incidents, $"{edit}"));
        _rig.Erase(attached);
        Assert.Contains($"massif incident close {Alarm}", _rig.Last.Refusal, StringComparison.Ordinal);
        _rig.Erase(other);
        Assert.Equal(0, _rig.Last.Refused);

        Triage(AlarmVerb.Close);
        _rig.Erase(attached);
        Assert.Equal((0, 0), (_rig.Last.Pending, _rig.Last.Refused));
    }

    [Fact]
    public void A_named_alarm_of_an_open_case_keeps_its_values()
    {
        _rig.Logins(2);
        Triage(AlarmVerb.Acknowledge);
        Assert.Null(_rig.Order(DecisionKind.Erasure, new EventErasure("asked", []) { Quotes = new([], [Alarm]) }.ToText()));
        Assert.NotEmpty(_rig.Alarms[0].Key);
    }

    private void Triage(AlarmVerb verb) => Assert.Null(_rig.Order(DecisionKind.Alarms, $"{new AlarmAction(verb) { Alarms = [Alarm] }}"));
}
