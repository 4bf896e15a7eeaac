using Massif.Admin;
using Massif.Contracts;

namespace Massif.Cli.Tests;

/// <summary>The removal of an edge waits until its spool is delivered (G3).</summary>
public sealed class EdgeBacklogTests : ScriptedCores
{
    [Fact]
    public async Task The_wait_lasts_as_long_as_batches_arrive()
    {
        ServeStatus((_, status) => Linked(status, Math.Max(0, 70 - Waited.TotalSeconds)));
        await EndAsync();
        Assert.True(Waited > TimeSpan.FromSeconds(70));
        Assert.StartsWith("edge1 still has 70 batches", Assert.Single(Said), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Cores_that_the_edge_has_not_told_yet_do_not_prove_an_empty_spool()
    {
        ServeStatus((_, status) => Linked(status, Waited.TotalSeconds is >= 2 and < 10 ? 5 : 0));
        await EndAsync();
        Assert.True(Waited > TimeSpan.FromSeconds(10));
    }

    [Fact]
    public async Task One_core_cannot_hide_a_backlog()
    {
        ServeStatus((core, status) => Linked(status, core == 1 ? 0 : 5));
        Assert.Contains("5 batches are left", await RefusalAsync(EndAsync()), StringComparison.Ordinal);
    }

    [Fact]
    public async Task One_core_cannot_hide_a_backlog_that_only_one_other_hears_of()
    {
        ServeStatus((core, status) => core switch { 1 => Linked(status, 0), 2 => Linked(status, 5), _ => status });
        Assert.Contains("5 batches are left", await RefusalAsync(EndAsync()), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Neither_an_invented_backlog_nor_that_of_another_edge_delays_the_removal()
    {
        StreamReport[] other = [new() { Edge = "edge2", Waiting = 9 }];
        ServeStatus((core, status) => core == 1 ? Linked(status, 1_000) : Linked(status, 0) with { Streams = other });
        await EndAsync();
        Assert.Empty(Said);
    }

    [Fact]
    public async Task A_link_that_only_one_core_claims_proves_nothing()
    {
        ServeStatus((core, status) => core == 1 ? Linked(status, 0) : status with { Peers = [new("edge1", "edge", false)] });
        Assert.Contains("edge1 has no link to the cores", await RefusalAsync(EndAsync()), StringComparison.Ordinal);
    }

    private static ReplicaReport Linked(ReplicaReport status, double waiting) => status with
    {
        Peers = [new("edge1", "edge", true)],
        Streams = [new() { Edge = "edge1", Waiting = (ulong)waiting }],
    };

    private Task EndAsync() => EdgeBacklog.EndAsync(Open(), "edge1", default);
}
