using Massif.Reb.Kernel;

namespace Massif.Hosting;

/// <summary>What the kernel or a clock daemon reports of the wall clock.</summary>
/// <param name="IsSynchronised">Whether it follows a time source.</param>
/// <param name="ErrorMicroseconds">Its largest error in microseconds.</param>
/// <param name="OffsetSeconds">How far it is ahead of the time source, in seconds; negative if it is behind.</param>
public sealed record ClockReport(bool IsSynchronised, long ErrorMicroseconds, double OffsetSeconds);

/// <summary>What a node knows of its wall clock.</summary>
/// <param name="Quality">Its quality.</param>
/// <param name="ErrorMicroseconds">Its largest error in microseconds; null if it has no limit.</param>
/// <param name="OffsetSeconds">How far it is ahead of its time source, in seconds; null if it follows none now.</param>
public sealed record ClockState(ClockQuality Quality, uint? ErrorMicroseconds, double? OffsetSeconds)
{
    /// <summary>Gets what is wrong with the clock, and what helps; null if nothing is.</summary>
    public string? Warning => Quality == ClockQuality.Unsync
        ? "the system clock is not synchronized (NTP); enable chrony or systemd-timesyncd"
        : null;
}

/// <summary>Decides from reports how good the wall clock is. Time is an argument.</summary>
/// <remarks>
/// After synchronisation is lost, the error grows by the drift that adjtimex(2) allows, 500 parts per million. Above one second the clock
/// counts as unsynchronised.
/// </remarks>
public sealed class ClockDiscipline
{
    private const long DriftPartsPerMillion = 500;
    private const long HoldoverErrorMicrosecondsMax = 1_000_000;

    private long? _syncedAt;
    private long _syncedError;

    /// <summary>Processes the latest reports.</summary>
    /// <param name="monotonicNanoseconds">Monotonic time in nanoseconds.</param>
    /// <param name="kernel">The report of the kernel; null if there is none.</param>
    /// <param name="daemon">
    /// The report of the clock daemon; null if none answers. It counts more, because not every daemon tells the kernel that it follows a
    /// source, and because its error is the smaller one.
    /// </param>
    public ClockState Update(long monotonicNanoseconds, ClockReport? kernel, ClockReport? daemon)
    {
        if ((daemon ?? kernel) is { IsSynchronised: true } report)
        {
            (_syncedAt, _syncedError) = (monotonicNanoseconds, report.ErrorMicroseconds);
            return new(ClockQuality.Sync, (uint)Math.Clamp(report.ErrorMicroseconds, 0, uint.MaxValue), report.OffsetSeconds);
        }

        if (_syncedAt is not { } since) return new(ClockQuality.Unsync, null, null);
        var error = _syncedError + ((monotonicNanoseconds - since) / 1000 * DriftPartsPerMillion / 1_000_000);
        return error > HoldoverErrorMicrosecondsMax
            ? new(ClockQuality.Unsync, null, null)
            : new(ClockQuality.Holdover, (uint)Math.Max(0, error), null);
    }
}
