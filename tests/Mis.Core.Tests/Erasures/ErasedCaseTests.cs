using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Casework;

namespace Massif.Mis.Core.Tests.Erasures;

/// <summary>An erasure reaches the copies of alarms that the cases of incidents keep.</summary>
public sealed class ErasedCaseTests
{
    private readonly ErasureRig _rig = new();

    private IEnumerable<CaseAlarm> Copies => _rig.Test.State.Get<CaseFiles>().Parts.SelectMany(part => part.File.Alarms);

    private IEnumerable<string> Keys => Copies.SelectMany(copy => copy.Key.Values).Order(StringComparer.Ordinal);

    [Fact]
    public void A_case_loses_the_key_of_an_alarm_whose_events_are_erased_and_keeps_the_others()
    {
        var erased = _rig.Logins(2, "192.0.2.1");
        _rig.Logins(2, "192.0.2.2");
        var comment = new AlarmAction(AlarmVerb.Comment) { Alarms = [.. _rig.Alarms.Select(alarm => $"{alarm.Id}")], Text = "seen" };
        Assert.Null(_rig.Order(DecisionKind.Alarms, comment.ToString()));
        Assert.Equal(["192.0.2.1", "192.0.2.2"], Keys);

        Assert.Null(_rig.Order(DecisionKind.Alarms, $"{new AlarmAction(AlarmVerb.Close) { Alarms = comment.Alarms }}"));
        _rig.Erase(erased);
        Assert.Equal(["192.0.2.2"], Keys);
        Assert.Equal(2, Copies.Count());
    }

    [Fact]
    public void A_hunt_keeps_its_events_until_it_is_closed_and_then_loses_its_rows_and_title()
    {
        var (events, id) = (_rig.Logins(1), IncidentEdit.IdFor("seed"));
        var hunt = new CaseAttachment(null, "| top user.name", DateTimeOffset.UnixEpoch, DateTimeOffset.UnixEpoch.AddDays(1), 1)
        {
            Result = new(["user.name"], [["ann"]], [$"{_rig.SealOf(events).Batch}"]),
        };
        var edit = new IncidentEdit(IncidentEdit.Create, id, ["seed"], [hunt]) { Title = "About ann", Severity = "low" };
        Assert.Null(_rig.Order(DecisionKind.Incidents, $"{edit}"));
        _rig.Erase(events);
        Assert.Contains($"massif incident close {id}", _rig.Last.Refusal, StringComparison.Ordinal);

        Assert.Null(_rig.Order(DecisionKind.Alarms, $"{new AlarmAction(AlarmVerb.Close) { Alarms = [id] }}"));
        _rig.Erase(events);
        Assert.Empty(Assert.Single(_rig.Test.State.Get<CaseFiles>().Join(id).Attachments()).Result!.Texts());
        Assert.Null(_rig.Order(DecisionKind.Erasure, new EventErasure("asked", []) { Quotes = new([], [id]) }.ToText()));
        Assert.DoesNotContain("About ann", Copies.Select(copy => copy.Title).Concat(_rig.Alarms.Select(alarm => alarm.Title)));
    }
}
