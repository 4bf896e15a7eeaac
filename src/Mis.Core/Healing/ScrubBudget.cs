namespace Massif.Mis.Core.Healing;

/// <summary>Limits the verification of a core's archives to 1 % of one processor. Not thread-safe.</summary>
internal sealed class ScrubBudget(TimeProvider time)
{
    private const int PauseFactor = 100;

    private static readonly TimeSpan Burst = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan MaxDebt = PassPause / PauseFactor; // A step may have waited for a store or a disk.

    private TimeSpan _credit = Burst;
    private long _credited = time.GetTimestamp();

    /// <summary>Gets the time between two passes over an archive.</summary>
    public static TimeSpan PassPause => TimeSpan.FromMinutes(10);

    /// <summary>Verifies blocks while there is credit. Returns whether it has verified any.</summary>
    public bool Spend(ArchiveScrubber scrubber, CancellationToken cancel)
    {
        _credit += time.GetElapsedTime(_credited) / PauseFactor;
        if (_credit > Burst) _credit = Burst;
        var hasWorked = false;
        for (_credited = time.GetTimestamp(); scrubber.IsBusy && _credit > TimeSpan.Zero; _credited = time.GetTimestamp())
        {
            scrubber.Step(cancel);
            hasWorked = true;
            _credit -= time.GetElapsedTime(_credited);
            if (_credit < -MaxDebt) _credit = -MaxDebt;
        }

        return hasWorked;
    }
}
