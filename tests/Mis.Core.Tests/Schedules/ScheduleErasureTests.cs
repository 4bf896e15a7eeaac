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
    public async Task A_rule_without_an_open_run_or_a_table_keeps_its_schedule()
    {
        await _rig.ConfirmAsync();
        _rig.Schedules.RunAgain();
        _rig.Wait(1);
        Assert.Empty(_rig.Schedules.ListOpen());
    }
}
