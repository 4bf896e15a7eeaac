using System.CommandLine;
using Massif.Admin;
using Massif.Contracts;

namespace Massif.Cli.Tests;

/// <summary>Draining and removing a member with a block in its data directory. The reports of its core are scripted.</summary>
public sealed class MemberDrainTests : IAsyncLifetime, IDisposable
{
    private readonly TemporaryDirectory _directory = new();
    private readonly StringWriter _output = new();
    private DomainSession _session = null!;

    private MemberFiles Files => new(_session);

    private string Block => Path.Combine(Files.DataOf("m1"), "block");

    public async Task InitializeAsync()
    {
        Assert.Equal(0, (await InProcess.RunAsync("init", _directory["domain"])).Code);
        var parse = new RootCommand().Parse("");
        (parse.InvocationConfiguration.Output, parse.InvocationConfiguration.Error) = (_output, _output);
        _session = OperatorAccess.OpenSession(parse, _directory["domain"])!;
        Assert.Equal(0, Operation.Run(_output, () => MemberChange.Add(_session, ["core1", "m1"], ["127.0.0.1"])));
        await File.WriteAllTextAsync(Block, "events");
    }

    public Task DisposeAsync() => Task.CompletedTask;

    public void Dispose()
    {
        _output.Dispose();
        _directory.Dispose();
    }

    [Fact]
    public async Task A_member_with_blocks_is_drained_before_it_is_removed()
    {
        var left = 3;
        var drain = Drain(() =>
        {
            Assert.True(File.Exists(Block));
            if (!Files.Find("m1")!.Entry.IsDraining) return Report("active", left);
            if (--left == 0) File.Delete(Block);
            return Report("draining", left);
        });
        Assert.Equal(0, await Operation.RunAsync(_output, () => MemberRemoval.RemoveAsync(_session, drain, force: false, default)));
        Assert.Equal((0, null, false), (left, Files.Find("m1"), Directory.Exists(Files.HomeOf("m1"))));
        Assert.Contains("Draining m1: 2 bytes left", _output.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Files_that_the_core_does_not_know_survive_the_removal()
    {
        Assert.Equal(0, await Operation.RunAsync(_output, () =>
            MemberRemoval.RemoveAsync(_session, Drain(() => Report("draining", 0)), force: false, default)));
        Assert.Equal((null, true), (Files.Find("m1"), File.Exists(Block)));
    }

    [Fact]
    public async Task An_empty_member_stays_until_its_core_has_stopped_sending_it_blocks()
    {
        Assert.Equal(1, await Operation.RunAsync(_output, () =>
            MemberRemoval.RemoveAsync(_session, Drain(() => Report("active", 0)), force: false, default)));
        Assert.NotNull(Files.Find("m1"));
    }

    [Fact]
    public async Task A_drain_that_stalls_on_lost_files_names_them()
    {
        Assert.Equal(1, await Operation.RunAsync(_output, () =>
            Drain(() => Report("draining", 5) with { LostFiles = 2 }).RunAsync(undo: false, wait: true, default)));
        Assert.Contains("m1 has lost 2 of its archive files", _output.ToString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(null, null, "core1 does not respond")]
    [InlineData("active", null, "members.yaml beside its node.yaml")]
    [InlineData("draining", "is unreachable", "m1 is unavailable (is unreachable)")]
    [InlineData("draining", null, "core1 is not moving them")]
    public async Task A_member_that_cannot_be_drained_is_removed_only_by_force(string? mode, string? error, string reason)
    {
        var drain = Drain(() => mode is null ? null : Report(mode, 5) with { Trouble = error });
        Assert.Equal(1, await Operation.RunAsync(_output, () => MemberRemoval.RemoveAsync(_session, drain, force: false, default)));
        Assert.Contains(reason, _output.ToString(), StringComparison.Ordinal);
        Assert.NotNull(Files.Find("m1"));
        Assert.Equal(0, await Operation.RunAsync(_output, () => MemberRemoval.RemoveAsync(_session, drain, force: true, default)));
        Assert.Contains("core1 will abstain", _output.ToString(), StringComparison.Ordinal);
        Assert.Null(Files.Find("m1"));
        Assert.Equal([Block], Directory.GetFiles(Files.HomeOf("m1"), "*", SearchOption.AllDirectories));
    }

    [Fact]
    public async Task An_unused_member_is_drained_restored_and_removed_while_the_domain_is_down()
    {
        File.Delete(Block);
        var drain = Drain(() => null);
        await drain.RunAsync(undo: false, wait: false, default);
        Assert.True(Files.Find("m1")!.Entry.IsDraining);
        await drain.RunAsync(undo: true, wait: true, default);
        Assert.False(Files.Find("m1")!.Entry.IsDraining);
        Assert.Equal(0, await Operation.RunAsync(_output, () => MemberRemoval.RemoveAsync(_session, drain, force: false, default)));
        Assert.False(Directory.Exists(Files.HomeOf("m1")));
    }

    private static MemberReport Report(string mode, long bytes) => new("m1") { Mode = mode, StoredBytes = bytes };

    private MemberDrain Drain(Func<MemberReport?> report) => new(
        _session,
        Files.Find("m1")!,
        _ => Task.FromResult<IReadOnlyList<ReplicaReport>>(report() is { } one ? [new() { NodeId = "core1", Members = [one] }] : []),
        timeout: 0.001);
}
