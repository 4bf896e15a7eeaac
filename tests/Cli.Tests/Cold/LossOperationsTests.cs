using Massif.Admin;
using Massif.Contracts;

namespace Massif.Cli.Tests;

/// <summary>"No loss" is reported only if it is confirmed (G10, G11).</summary>
public sealed class LossOperationsTests : ScriptedCores
{
    private static readonly HistoryLoss Loss = new("payments", 10, 20, DateTimeOffset.UnixEpoch, DateTimeOffset.UnixEpoch.AddHours(1));
    private static readonly LossesResponse Intact = new([], [], Backfilling: false);
    private static readonly LossesResponse Lacking = new([Loss], [], Backfilling: false);

    [Fact]
    public async Task No_loss_needs_the_responses_of_all_but_one_core()
    {
        Serve(LossApi.Losses.Path, core => core <= 3 ? Intact : null);
        Assert.Empty((await Open().ReadLossesAsync(null, default)).Open);
        Serve(LossApi.Losses.Path, core => core <= 2 ? Intact : null);
        Assert.Contains("what their archives lack", await RefusalAsync(Open().ReadLossesAsync(null, default)), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_loss_that_two_cores_confirm_is_listed_while_the_others_are_silent()
    {
        Serve(LossApi.Losses.Path, core => core <= 2 ? Lacking : null);
        Assert.Equal([Loss], (await Open().ReadLossesAsync(null, default)).Open);
    }

    [Fact]
    public async Task An_outage_of_the_store_is_not_taken_for_no_loss_but_one_core_cannot_invent_it()
    {
        ServeColdStatus(failing: 1);
        await Open().RequireColdAccessAsync(default);
        ServeColdStatus(failing: 2);
        Assert.Contains("not confirmed", await RefusalAsync(Open().RequireColdAccessAsync(default)), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Two_cores_must_have_compared_their_objects_with_the_store()
    {
        ServeColdStatus(failing: 0);
        Serve(ColdApi.Confirm.Path, core => new ColdConfirmResponse(IsDone: true, core <= 2 ? null : "access denied"));
        await Open().CompareColdStoreAsync(default);
        Serve(ColdApi.Confirm.Path, core => new ColdConfirmResponse(IsDone: true, core == 1 ? null : "access denied"));
        Assert.Contains("core2: access denied", await RefusalAsync(Open().CompareColdStoreAsync(default)), StringComparison.Ordinal);
    }

    [Fact]
    public async Task After_a_write_off_its_loss_is_awaited_away_and_reported_if_it_stays()
    {
        Serve(LossApi.Losses.Path, _ => Waited < TimeSpan.FromSeconds(1) ? Lacking : Intact);
        Assert.Empty((await Open().AwaitWrittenOffAsync([Loss], null, default)).Open);
        Serve(LossApi.Losses.Path, _ => Lacking);
        Assert.Equal([Loss], (await Open().AwaitWrittenOffAsync([Loss], null, default)).Open);
    }

    [Fact]
    public async Task The_write_offs_of_one_core_are_not_believed()
    {
        Serve(LossApi.WriteOffs.Path, core => core == 1 ? new WriteOffsResponse([], 1) : null);
        Assert.Contains("the list of write-offs", await RefusalAsync(Open().ReadWriteOffsAsync(default)), StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_invalid_write_off_reaches_no_core()
    {
        await Assert.ThrowsAsync<OperationException>(() => Open().WriteOffAsync([Loss with { First = 21 }], "disk failed", default));
        Assert.Empty(Requests);
    }

    [Fact]
    public void Merged_losses_span_each_channel_and_claim_no_number_of_events()
    {
        var later = new HistoryLoss("payments", 50, 60, Loss.Until, Loss.Until.AddHours(1)) { Events = 3 };
        var other = Loss with { Channel = "web" };
        Assert.Equal([Loss with { Last = 60, Until = later.Until }, other], LossOperations.MergeByChannel([later, other, Loss]));
    }

    private void ServeColdStatus(int failing) => ServeStatus((core, status) =>
        status with { Archive = new() { Cold = new(Objects: 1, Error: core <= failing ? "access denied" : null) } });
}
