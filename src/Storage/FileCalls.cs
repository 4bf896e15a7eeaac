using System.ComponentModel;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Text;
using Microsoft.Win32.SafeHandles;

[assembly: InternalsVisibleTo("Massif.Reb.Tests")]

namespace Massif.Storage;

/// <summary>The system calls that can fail because of missing space or a faulty disk. Tests replace them to cause failures.</summary>
internal class FileCalls
{
    private const int OpenReadOnly = 0;
    private const int OpenCloseOnExec = 0x80000;

    /// <summary>Opens a file for reading and appending, and creates it (mode 0600) if it does not exist.</summary>
    public virtual SafeFileHandle Open(string path)
    {
        // Opened as shared, because the lock of the directory already excludes other processes.
        var file = File.OpenHandle(
            path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.ReadWrite | FileShare.Delete);
        if (!OperatingSystem.IsWindows() && RandomAccess.GetLength(file) == 0)
            File.SetUnixFileMode(file, UnixFileMode.UserRead | UnixFileMode.UserWrite);
        return file;
    }

    /// <summary>Writes all parts one after another, beginning at an offset.</summary>
    public virtual void Write(SafeFileHandle file, IReadOnlyList<ReadOnlyMemory<byte>> parts, long offset) =>
        RandomAccess.Write(file, parts, offset);

    /// <summary>Reads from an offset and returns the number of bytes read.</summary>
    public virtual int Read(SafeFileHandle file, Span<byte> destination, long offset) => RandomAccess.Read(file, destination, offset);

    /// <summary>Makes the bytes and the length of a file durable.</summary>
    public virtual void SyncData(SafeFileHandle file)
    {
        // fdatasync does not write the times of the inode, which are not needed. .NET offers only fsync.
        if (OperatingSystem.IsLinux()) WithDescriptor(file, Native.FileDataSync, "fdatasync");
        else RandomAccess.FlushToDisk(file);
    }

    /// <summary>Makes created, renamed and deleted entries of a directory durable.</summary>
    public virtual void SyncDirectory(string directory)
    {
        if (!OperatingSystem.IsLinux()) return; // .NET cannot open a directory. Other systems are only for development.
        using var handle = OpenDirectory(directory);
        WithDescriptor(handle, Native.FileSync, "fsync");
    }

    /// <summary>Deletes a file; no error if it does not exist.</summary>
    public virtual void Delete(string path) => File.Delete(path);

    /// <summary>Returns the free bytes (for this user) and all bytes of the file system of a directory.</summary>
    public virtual (long Free, long Total) Space(string directory)
    {
        var drive = new DriveInfo(directory);
        return (drive.AvailableFreeSpace, drive.TotalSize);
    }

    /// <summary>Starts to write the dirty pages of a file. It is only a hint, and the sync that follows reports any error.</summary>
    public static void BeginWriteback(SafeFileHandle file)
    {
        const uint Write = 2; // SYNC_FILE_RANGE_WRITE
        if (!OperatingSystem.IsLinux()) return;
        WithDescriptor(file, Begin, "sync_file_range");

        static int Begin(int descriptor)
        {
            _ = Native.SyncFileRange(descriptor, offset: 0, bytes: 0, Write);
            return 0;
        }
    }

    private static SafeFileHandle OpenDirectory(string directory)
    {
        var path = Encoding.UTF8.GetBytes(directory + '\0');
        var descriptor = Native.Open(path, OpenReadOnly | OpenCloseOnExec);
        if (descriptor < 0) throw Failure("open", directory);
        return new SafeFileHandle(descriptor, ownsHandle: true);
    }

    private static void WithDescriptor(SafeFileHandle file, Func<int, int> call, string name)
    {
        var held = false;
        try
        {
            file.DangerousAddRef(ref held);
            const int Interrupted = 4;
            while (call((int)file.DangerousGetHandle()) != 0)
            {
                if (Marshal.GetLastPInvokeError() != Interrupted) throw Failure(name, "a file");
            }
        }
        finally
        {
            if (held) file.DangerousRelease();
        }
    }

    private static IOException Failure(string call, string what) => Failure(call, what, Marshal.GetLastPInvokeError());

    private static IOException Failure(string call, string what, int error) =>
        new($"{call} of {what}: {new Win32Exception(error).Message}", error);

    private static class Native
    {
        [DllImport("libc", EntryPoint = "fdatasync", SetLastError = true)]
        [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
        public static extern int FileDataSync(int descriptor);

        [DllImport("libc", EntryPoint = "fsync", SetLastError = true)]
        [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
        public static extern int FileSync(int descriptor);

        [DllImport("libc", EntryPoint = "sync_file_range")]
        [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
        public static extern int SyncFileRange(int descriptor, long offset, long bytes, uint flags);

        [DllImport("libc", EntryPoint = "open", SetLastError = true)]
        [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
        public static extern int Open(byte[] path, int flags);
    }
}
