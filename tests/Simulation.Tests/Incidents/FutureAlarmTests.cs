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
    public void A_released_level_keeps_their_dates() =>
        Assert.All(AfterReset(FeatureLevels.Level3).Alarms, alarm => Assert.Equal(0, alarm.Moves));

    private static IncidentRig AfterReset(int level)
    {
        var rig = new IncidentRig(Lines.Rules, level);
        rig.Send(Guess(Intruder));
        var right = rig.Time;
        rig.Time = right.AddYears(1);
        rig.Send(Account("db-1"));
        rig.Raise(BuiltInRule.WrongTime);
        rig.ResetTime(right.AddMinutes(1));
        return rig;
    }
}
