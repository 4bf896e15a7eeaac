namespace Massif.Simulation;

/// <summary>The situations that regression seeds must reach; see <see cref="Trace.Mark"/>.</summary>
internal static class Marks
{
    public const string AskedAtUnselectedBatch = "a core reports its lowest item when it is asked at a batch without selected events";
    public const string AskedWhileFetching = "a core reports its lowest item when it is asked at an entry that it is fetching";
    public const string KnownOnlyFromThief = "a core hands on a batch that it cannot read, and that only a stolen machine has sent";
    public const string PackedBatchLate = "a packer returns a batch in a later turn";
    public const string PackedBatchLost = "a packer does not return a batch";
    public const string ResultInTime = "the result of a worker is ready when its batch is ordered";
    public const string ResultLate = "the result of a worker is ready only when the rules evaluate its batch";
    public const string ResultLost = "the result of a worker never comes";
    public const string SnapshotWithheld = "the snapshots that the simulation requests reach their limit";
    public const string StalledLink = "a delayed frame holds up a link long after the faults have healed";
}
