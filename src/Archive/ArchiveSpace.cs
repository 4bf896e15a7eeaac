using Massif.Storage;

namespace Massif.Archive;

/// <summary>The free space of the file system that has an archive.</summary>
/// <param name="FreeBytes">The free space.</param>
/// <param name="TotalBytes">The size of the file system.</param>
/// <param name="StopAtFreePercent">The free space at which the journal stops.</param>
public readonly record struct ArchiveSpace(long FreeBytes, long TotalBytes, int StopAtFreePercent = 5)
{
    private const long MinReserveBytes = 64 * 1024 * 1024, WarningBytes = 10L * 1024 * 1024 * 1024;

    /// <summary>Gets its inodes.</summary>
    public Inodes Inodes { get; init; }

    /// <summary>Gets how many bytes back-fill, drains and members may add; negative if the reserve is already in use.</summary>
    public long Room => FreeBytes - (TotalBytes / 100 * Math.Max(5, StopAtFreePercent));

    /// <summary>Gets how many bytes new events and erasures may add. They may use half of the journal's reserve.</summary>
    public long SpareBytes => FreeBytes - Math.Max(TotalBytes / 200 * StopAtFreePercent, Math.Min(MinReserveBytes, TotalBytes / 40));

    /// <summary>Gets whether new events must wait. The rest is for decisions, such as one that shortens the retention.</summary>
    public bool IsFull => SpareBytes < 0 || Inodes.AreBelow(Math.Max(5, StopAtFreePercent) / 2.0);

    /// <summary>Gets whether an operator should make room. A small disk fills sooner, so it must have a larger share left.</summary>
    public bool IsLow => Room < Math.Clamp(WarningBytes, TotalBytes / 100 * 5, TotalBytes / 100 * 15);

    /// <summary>Measures the file system of a directory.</summary>
    /// <exception cref="IOException">The directory cannot be used.</exception>
    public static ArchiveSpace Of(string directory, int stopAtFreePercent = 5)
    {
        var disk = new DriveInfo(directory);
        return new(disk.AvailableFreeSpace, disk.TotalSize, stopAtFreePercent) { Inodes = Inodes.Of(directory) };
    }
}
