using Massif.Domain;

namespace Massif.Mis.Core.Tests.Schedules;

/// <summary>What scheduled rules do after an erasure, because their results can quote the erased events.</summary>
public sealed class ScheduleErasureTests : IDisposable
{
    private readonly ScheduleRig _rig = new();

    public ScheduleErasureTests()
    {
        _rig.Send(["ann"]);
        Assert.Null(_rig.Deploy(ScheduleRig.Rule("exists user.name | stats count() as n by user.name")));
    }

    public void Dispose() => _rig.Dispose();

    [Fact]
    public async Task An_open_run_begins_anew_and_its_earlier_result_raises_no_alarm()
    {
        var run = Assert.Single(_rig.Schedules.ListPending("core1"));
        var vote = await _rig.SearchAsync(run);
        _rig.Post("core1", vote);

        _rig.Schedules.RunAgain();
        _rig.Post("core2", vote);
        Assert.Empty(_rig.Alarms);
        Assert.NotEqual(run.Number, Assert.Single(_rig.Schedules.ListOpen()));
    }

    [Fact]
    public async Task An_alarm_loses_a_name_from_a_lookup_and_its_rule_waits_for_the_new_table()
    {
        using var rig = new ScheduleRig(FeatureLevels.Level5);
        rig.Send(["ann"], host: "web-1");
        rig.Send(["bob"], host: "web-2");
        Assert.Null(rig.Deploy(
            ScheduleRig.Rule("exists user.name | stats max(user.name) as who by host.name", "host.name", "fill", "into: owners"),
            ScheduleRig.Rule("exists host.name | lookup owners host.name | stats count() as n by who", "who")));
        await rig.ConfirmAsync();
        await rig.RunAfterAsync();
        Assert.Equal(["ann", "bob"], Keys());

        rig.Erase("ann");
        Assert.Equal(["bob"], Keys());
        rig.Wait(10);
        Assert.Equal(["fill"], rig.Schedules.ListPending("core1").Select(run => run.Search.Definition.Id));

        IEnumerable<string> Keys() => rig.Alarms.SelectMany(alarm => alarm.Key).Select(part => part.Value).Order(StringComparer.Ordinal);
    }

    [Fact]
    public async Task A_rule_without_an_open_run_or_a_table_keeps_its_schedule()
    {
        await _rig.ConfirmAsync();
        _rig.Schedules.RunAgain();
        _rig.Wait(1);
        Assert.Empty(_rig.Schedules.ListOpen());
    }
}
