using Massif.Cep;
using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Alarms;
using static Massif.Simulation.Tests.Incidents.Lines;

namespace Massif.Simulation.Tests.Incidents;

public sealed class FutureAlarmTests
{
    [Fact]
    public void A_reset_dates_back_the_alarms_of_the_wrong_time_and_closes_the_one_that_reported_it()
    {
        var rig = AfterReset(FeatureLevels.Newest);
        var triage = rig.State.Get<AlarmTriage>();
        var reset = rig.Time.ToUnixTimeSeconds() * 1_000_000_000;
        Assert.Equal([false, true, true], rig.Alarms.Select(alarm => alarm.Last == reset && alarm.First == reset));
        Assert.Equal([null, null, AlarmState.Closed], rig.Alarms.Select(alarm => triage.Find($"{alarm.Id}")?.State));
    }

    [Fact]
    public void Outputs_learn_that_the_reset_closed_an_incident()
    {
        var rig = AfterReset(FeatureLevels.Newest);
        var change = Assert.Single(rig.Changes, change => change.Kind == IncidentChangeKind.Closed);
        Assert.Equal((rig.Alarms[^1].Incident, "", "agreed time was reset"), (change.Incident, change.By, change.Text));
    }

    [Fact]
    public void A_case_with_a_note_is_closed_too_so_that_it_can_be_reopened()
    {
        var rig = AfterReset(FeatureLevels.Newest, rig => Decide(rig, new(AlarmVerb.Comment) { Text = "looking" }));
        Decide(rig, new(AlarmVerb.Reopen));
        Assert.Equal(IncidentChangeKind.Reopened, rig.Changes[^1].Kind);
    }

    [Fact]
    public void An_incident_with_another_open_alarm_stays_open()
    {
        var rig = AfterReset(FeatureLevels.Newest, rig =>
        {
            var (other, own) = (rig.Alarms[0].Id, rig.Alarms[^1].Id);
            rig.Edit(book => book.Merge(other, own));
        });
        Assert.Single(rig.Alarms, alarm => rig.State.Get<AlarmTriage>().Find($"{alarm.Id}")?.State == AlarmState.Closed);
        Assert.DoesNotContain(rig.Changes, change => change.Kind == IncidentChangeKind.Closed);
    }

    [Fact]
    public void A_released_level_keeps_their_dates() =>
        Assert.All(AfterReset(FeatureLevels.Level3).Alarms, alarm => Assert.Equal(0, alarm.Moves));

    private static void Decide(IncidentRig rig, AlarmAction action) =>
        rig.Decide(DecisionKind.Alarms, (action with { Alarms = [$"{rig.Alarms[^1].Id}"] }).ToString());

    private static IncidentRig AfterReset(int level, Action<IncidentRig>? beforeReset = null)
    {
        var rig = new IncidentRig(Lines.Rules, level);
        rig.Send(Guess(Intruder));
        var right = rig.Time;
        rig.Time = right.AddYears(1);
        rig.Send(Account("db-1"));
        rig.Raise(BuiltInRule.WrongTime);
        beforeReset?.Invoke(rig);
        rig.ResetTime(right.AddMinutes(1));
        return rig;
    }
}
