using System.Runtime.InteropServices;
using System.Text;

namespace Massif.Mis.Core.Search;

/// <summary>Compares what stores may still grow by with the free space of their file systems.</summary>
internal static class DiskBudget
{
    private const int CurrentDirectory = -100, ResultBytes = 256, DeviceOffset = 136; // See statx(2).

    /// <summary>Returns how many bytes the file systems lack. Stores on the same one share its space.</summary>
    /// <param name="reservePercent">The part of each file system that must stay free.</param>
    /// <param name="stores">The directory of each store, and its limit less its size.</param>
    public static long Shortfall(int reservePercent, IEnumerable<(string Directory, long Growth)> stores) => stores
        .GroupBy(store => DeviceOf(store.Directory))
        .Sum(device => Shortfall(reservePercent, device.First().Directory, device.Sum(store => Math.Max(0, store.Growth))));

    private static long Shortfall(int reservePercent, string directory, long growth)
    {
        try
        {
            var disk = new DriveInfo(directory);
            return Math.Max(0, growth - Math.Max(0, disk.AvailableFreeSpace - (disk.TotalSize / 100 * reservePercent)));
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            return 0; // The store reports that its directory is unusable.
        }
    }

    private static long DeviceOf(string directory)
    {
        var result = new byte[ResultBytes];
        var isKnown = Status(CurrentDirectory, Encoding.UTF8.GetBytes(directory + '\0'), 0, 0, result) == 0;
        return isKnown ? BitConverter.ToInt64(result, DeviceOffset) : 0;
    }

    [DllImport("libc", EntryPoint = "statx")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
    private static extern int Status(int directory, byte[] path, int flags, uint mask, byte[] result);
}
