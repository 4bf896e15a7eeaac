using Microsoft.Win32.SafeHandles;

namespace Massif.Storage;

/// <summary>Makes the content of a file durable.</summary>
/// <remarks>The runtime's own calls ignore a failed fsync on Linux. Network file systems report a full disk only there.</remarks>
public static class FileSync
{
    private static readonly FileCalls Calls = new();

    /// <summary>Writes the buffer of a stream, and syncs its file. A pipe or a device has nothing to sync.</summary>
    /// <exception cref="IOException">The disk has failed or is full.</exception>
    public static void Sync(this FileStream file)
    {
        file.Flush();
        file.SafeFileHandle.Sync();
    }

    /// <summary>Has the disk begin to write a file. Syncs of many such files then share one commit of the file system.</summary>
    public static void BeginSync(this SafeFileHandle file) => FileCalls.BeginWriteback(file);

    /// <summary>Syncs a file. A pipe or a device has nothing to sync.</summary>
    /// <exception cref="IOException">The disk has failed or is full.</exception>
    public static void Sync(this SafeFileHandle file)
    {
        const int InvalidArgument = 22, NotSupported = 95;
        try
        {
            Calls.SyncData(file);
        }
        catch (IOException failure) when (failure.HResult is InvalidArgument or NotSupported)
        {
            // This kind of file cannot be synced.
        }
    }
}
