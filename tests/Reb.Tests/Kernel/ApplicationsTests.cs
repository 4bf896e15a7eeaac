using System.Buffers;
using Massif.Reb.Kernel;

namespace Massif.Reb.Tests.Kernel;

/// <summary>What the ordered applications of a replica have in common: the state by which replicas compare.</summary>
public sealed class ApplicationsTests
{
    private readonly Noting _first = new("first");
    private readonly Noting _second = new("second");

    [Fact]
    public void A_new_application_without_state_does_not_part_replicas_of_two_versions()
    {
        var (old, both) = (Make(_first), Make(_first, _second));
        _first.State = [1, 2];
        _second.LeavesOutEmptyState = true;
        Assert.Equal(Checkpoint(old), Checkpoint(both));

        _second.State = [3];
        var whole = Checkpoint(both);
        Assert.NotEqual(Checkpoint(old), whole);
        (_first.State, _second.State) = ([], [4]);
        Assert.True(both.TryRestoreOrdered(whole));
        Assert.Equal([1, 2], _first.State);
        Assert.Equal([3], _second.State);
        Assert.False(old.TryRestoreOrdered(whole)); // This version could not go on with it.

        Assert.True(both.TryRestoreOrdered(Checkpoint(old)));
        Assert.Empty(_second.State);
        _second.LeavesOutEmptyState = false;
        Assert.False(both.TryRestoreOrdered(Checkpoint(old)));
    }

    [Fact]
    public void An_earlier_version_is_migrated_in_any_order_and_a_newer_one_changes_nothing()
    {
        (_first.State, _second.State) = ([1], [2]);
        var earlier = Checkpoint(Make(_first, _second));
        var (first, second) = (new Noting("first"), new Migrating("second"));
        var upgraded = Make(second, first);
        Assert.True(upgraded.Migrates(earlier));
        Assert.True(upgraded.TryRestoreOrdered(earlier));
        Assert.Equal([1], first.State);
        Assert.Equal([2, 0], second.State);

        first.State = [3];
        Assert.False(upgraded.Migrates(Checkpoint(upgraded)));
        Assert.False(Make(_first, _second).TryRestoreOrdered(Checkpoint(upgraded)));
        Assert.Equal([1], _first.State);
    }

    [Fact]
    public void An_application_without_a_migration_never_reads_an_earlier_version_as_its_own()
    {
        var earlier = Checkpoint(Make(_first));
        Assert.Throws<FormatException>(() => Make(new Noting("first") { Version = 2 }).TryRestoreOrdered(earlier));
    }

    private static byte[] Checkpoint(Applications applications)
    {
        var checkpoint = new ArrayBufferWriter<byte>();
        applications.CheckpointOrdered(checkpoint);
        return checkpoint.WrittenSpan.ToArray();
    }

    private static Applications Make(params Noting[] ordered)
    {
        var applications = new Applications();
        foreach (var application in ordered) applications.Add(application);
        return applications;
    }

    private sealed class Migrating(string name) : Noting(name), IApplicationState
    {
        byte IApplicationState.Version => 2;

        public void Restore(ReadOnlySpan<byte> state, byte storedVersion) => State = storedVersion == 1 ? [.. state, 0] : [.. state];
    }

    private class Noting(string name) : IOrderedApplication
    {
        public byte[] State { get; set; } = [];

        public bool LeavesOutEmptyState { get; set; }

        public string Name => name;

        public byte Version { get; init; } = 1;

        public void Snapshot(IBufferWriter<byte> destination) => destination.Write(State);

        public void Restore(ReadOnlySpan<byte> state) => State = state.ToArray();
    }
}
