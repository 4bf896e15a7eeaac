using Massif.Archive;
using Massif.Domain;
using static System.FormattableString;

namespace Massif.Mis.Core.Keeping;

/// <summary>Notices early that a disk of the core is filling up, and has the domain raise an alarm.</summary>
/// <param name="directories">The directories of the journal and the archive.</param>
/// <param name="measure">Measures the file system of a directory.</param>
/// <param name="time">The clock.</param>
internal sealed class DiskWatch(IReadOnlyList<string> directories, Func<string, ArchiveSpace> measure, TimeProvider time)
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(2), RetryInterval = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan Reminder = TimeSpan.FromDays(1);

    private (long Time, TimeSpan Pause)? _posted;

    /// <summary>Returns which disk is running out of space or inodes; null if none is. For any thread.</summary>
    public string? FindLow() => directories.Select(Describe).FirstOrDefault(text => text is not null);

    /// <summary>Runs until it is cancelled.</summary>
    /// <param name="post">Posts that a disk is low, and returns why the cores have rejected that.</param>
    /// <param name="cancel">Ends it.</param>
    public async Task RunAsync(Func<CancellationToken, Task<Rejection?>> post, CancellationToken cancel)
    {
        using var timer = new PeriodicTimer(Interval, time);
        while (await timer.WaitForNextTickAsync(cancel)) await PostIfDueAsync(post, cancel);
    }

    /// <summary>Posts when a disk has become low, and once a day while it stays so.</summary>
    public async Task PostIfDueAsync(Func<CancellationToken, Task<Rejection?>> post, CancellationToken cancel)
    {
        if (FindLow() is null) _posted = null;
        else if (_posted is not { } last || time.GetElapsedTime(last.Time) >= last.Pause)
            _posted = (time.GetTimestamp(), await post(cancel) is null ? Reminder : RetryInterval);
    }

    private string? Describe(string directory)
    {
        try
        {
            var space = measure(directory);
            return space.IsLow ? Invariant($"the disk of {directory} has only {100.0 * space.FreeBytes / space.TotalBytes:0} % free")
                : space.Inodes.AreLow ? Invariant($"the disk of {directory} has only {space.Inodes.Free:N0} free inodes")
                : null;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            return null; // The store reports that its directory is unusable.
        }
    }
}
