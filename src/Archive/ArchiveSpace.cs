namespace Massif.Archive;

/// <summary>The free space of the file system that has an archive.</summary>
/// <param name="FreeBytes">The free space.</param>
/// <param name="TotalBytes">The size of the file system.</param>
/// <param name="StopAtFreePercent">The free space at which the journal stops.</param>
public readonly record struct ArchiveSpace(long FreeBytes, long TotalBytes, int StopAtFreePercent = 5)
{
    private const long MinReserveBytes = 64 * 1024 * 1024;

    /// <summary>Gets how many bytes back-fill, drains and members may add; negative if the reserve is already in use.</summary>
    public long Room => FreeBytes - (TotalBytes / 100 * Math.Max(5, StopAtFreePercent));

    /// <summary>Gets whether new events must wait. What the journal has accepted may use half of its reserve.</summary>
    public bool IsFull => FreeBytes < Math.Max(TotalBytes / 200 * StopAtFreePercent, Math.Min(MinReserveBytes, TotalBytes / 40));

    /// <summary>Measures the file system of a directory.</summary>
    /// <exception cref="IOException">The directory cannot be used.</exception>
    public static ArchiveSpace Of(string directory, int stopAtFreePercent = 5)
    {
        var disk = new DriveInfo(directory);
        return new(disk.AvailableFreeSpace, disk.TotalSize, stopAtFreePercent);
    }
}
