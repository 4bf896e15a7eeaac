using System.Runtime.InteropServices;
using System.Text;

namespace Massif.Storage;

/// <summary>How many more files a file system can have.</summary>
/// <param name="Free">The inodes that this user can still take.</param>
/// <param name="Total">All inodes; 0 if the file system has no fixed number, or if it is unknown.</param>
public readonly record struct Inodes(long Free, long Total)
{
    private const long MaxPerPercent = 1_024; // A node needs few files, however large its disk is.
    private const int ResultWords = 32, TotalWord = 5, FreeWord = 7; // See statvfs(3).

    /// <summary>Gets whether so few are left that an operator should act.</summary>
    public bool AreLow => Free < Total / 100 * 15;

    /// <summary>Measures the file system of a directory.</summary>
    public static Inodes Of(string directory)
    {
        if (!OperatingSystem.IsLinux() || !Environment.Is64BitProcess) return default;
        var result = new long[ResultWords];
        var isKnown = Status(Encoding.UTF8.GetBytes(directory + '\0'), result) == 0 && result[TotalWord] > 0 && result[FreeWord] >= 0;
        return isKnown ? new(result[FreeWord], result[TotalWord]) : default;
    }

    /// <summary>Returns whether a reserve of some percent is in use.</summary>
    public bool AreBelow(double percent) => Free < Math.Min(Total / 100.0, MaxPerPercent) * percent;

    [DllImport("libc", EntryPoint = "statvfs")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
    private static extern int Status(byte[] path, [Out] long[] result);
}
