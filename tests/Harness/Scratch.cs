namespace Massif.Tests.Support;

/// <summary>Directories for the data of tests that sync many files. They are in memory if possible, where a sync does not wait.</summary>
/// <remarks>Not for programs, which may not run from there, nor for tests of what a file system on a disk does.</remarks>
public static class Scratch
{
    private const string Memory = "/dev/shm";

    // A container has only 64 MiB there by default, and an archive deletes events when its disk is nearly full.
    private const long FreeBytesMin = 2L << 30;

    private static readonly bool HasMemory = Directory.Exists(Memory) && new DriveInfo(Memory).AvailableFreeSpace >= FreeBytesMin;

    /// <summary>Creates an empty directory that only this user can read. The caller deletes it.</summary>
    public static DirectoryInfo CreateDirectory(string prefix)
    {
        if (!OperatingSystem.IsLinux() || !HasMemory) return Directory.CreateTempSubdirectory(prefix);
        const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute;
        return Directory.CreateDirectory(Path.Combine(Memory, $"{prefix}{Guid.NewGuid():N}"), OwnerOnly);
    }
}
