namespace Massif.Mis.Core.Search;

/// <summary>The part of a disk that the archive leaves free, on a core and on its members.</summary>
internal static class DiskReserve
{
    private const int Factor = 20; // A twentieth.

    /// <summary>Returns how many more bytes the archive may store in a directory; negative if the reserve is already in use.</summary>
    public static long RoomIn(string directory)
    {
        var disk = new DriveInfo(directory);
        return disk.AvailableFreeSpace - (disk.TotalSize / Factor);
    }
}
