using Massif.Admin;
using Massif.Client;
using Massif.Contracts;

namespace Massif.Cli.Tests.Status;

public sealed class ErasureBlockerTests
{
    [Fact]
    public void The_status_names_a_full_disk_and_suspects_only_a_core_that_does_not_respond()
    {
        var erasure = new ErasureRecord(7, DateTimeOffset.UnixEpoch, "admin", "Request 1", 1) { Redacted = 9 };
        CoreErasure[] cores =
            [new("core1"), new("core2") { Waiting = "the journal is being rewritten" }, new("core3"), new("core4"), new("core5", 9, 9)];
        var full = new ReplicaReport { DiskTrouble = "No space left on device" };
        ReplicaReport?[] reports = [full, full, new(), null, full];

        var state = ErasureBlockers.With(
            new([erasure], cores, Done: 0, Version: 1),
            [.. cores.Zip(reports, (core, report) => new ReplicaStatus(core.Core, default, null, report))]);

        const string Full = "its disk is full or not writable: No space left on device";
        Assert.Equal(
            [Full, Full, null, "it does not respond, and continues when it is back", null], state.Cores.Select(core => core.Waiting));
    }
}
