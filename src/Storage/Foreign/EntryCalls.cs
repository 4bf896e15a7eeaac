using System.Runtime.InteropServices;
using System.Text;
using Microsoft.Win32.SafeHandles;

namespace Massif.Storage;

/// <summary>What kind of thing has a name in a directory.</summary>
public enum EntryKind
{
    /// <summary>A regular file.</summary>
    File,

    /// <summary>A directory.</summary>
    Directory,

    /// <summary>A symbolic link, pipe, socket or device.</summary>
    Special,
}

/// <summary>An entry of a directory itself, never that to which it links.</summary>
/// <param name="Kind">Its kind.</param>
/// <param name="Length">Its length in bytes.</param>
/// <param name="Modified">When it was last written, in seconds since 1970 UTC by the clock of its file system.</param>
/// <param name="Identity">The numbers of its file system and its inode.</param>
public sealed record EntryInfo(EntryKind Kind, long Length, long Modified, (ulong Device, ulong Inode) Identity)
{
    /// <summary>Gets when it last changed, in nanoseconds. Unlike <see cref="Modified"/>, nobody can set this.</summary>
    public long Changed { get; init; }
}

/// <summary>The Linux calls that work relative to an open directory, which .NET does not offer.</summary>
internal static class EntryCalls
{
    public const int NotPermitted = 1, NoEntry = 2, Interrupted = 4, Exists = 17, NotImplemented = 38, NotEmpty = 39, NotSupported = 95;
    public const int ReadOnly = 0, CreateForWriting = 0x1 | 0x40 | 0x80, CloseOnExec = 0x80000, OnlyPath = 0x200000;
    public const int WriteAtEnd = 0x1 | 0x400;

    // The result of statx(2), which unlike that of stat has the same layout on all processors.
    private const int StatusBytes = 256, ModeAt = 28, InodeAt = 32, LengthAt = 40, ChangedAt = 96, ModifiedAt = 112, DeviceAt = 136;
    private const int LinkItself = 0x100, EmptyPath = 0x1000, BasicFields = 0x7ff;
    private const int TypeMask = 0xf000, RegularFileType = 0x8000, DirectoryType = 0x4000;

    public static int NoFollowing { get; } =
        RuntimeInformation.ProcessArchitecture is Architecture.Arm or Architecture.Arm64 or Architecture.Ppc64le ? 0x8000 : 0x20000;

    /// <summary>Gets the directory argument for a name that is a whole path (AT_FDCWD).</summary>
    public static SafeFileHandle WorkingDirectory { get; } = new(-100, ownsHandle: false);

    public static int LastError => Marshal.GetLastPInvokeError();

    public static byte[] Encode(string name) => Encoding.UTF8.GetBytes(name + '\0');

    public static IOException Failure(string path) => Failure(path, LastError);

    /// <summary>Repeats a call while a signal interrupts it, which network and FUSE file systems let happen.</summary>
    public static int Retry(Func<int> call)
    {
        while (true)
        {
            var result = call();
            if (result >= 0 || LastError != Interrupted) return result;
        }
    }

    /// <summary>Opens a name; null if it does not exist.</summary>
    /// <param name="directory">The directory of the name.</param>
    /// <param name="name">The name.</param>
    /// <param name="flags">The flags of open(2).</param>
    /// <param name="path">The path that an error shows.</param>
    /// <param name="mode">The permissions of a new file.</param>
    public static SafeFileHandle? Open(SafeFileHandle directory, string name, int flags, string path, UnixFileMode mode = default)
    {
        var descriptor = Retry(() => OpenAt(directory, Encode(name), flags | CloseOnExec, (int)mode));
        if (descriptor >= 0) return new(descriptor, ownsHandle: true);
        return LastError == NoEntry ? null : throw Failure(path);
    }

    /// <summary>Describes a name, or with an empty name the handle itself; null if it does not exist.</summary>
    public static EntryInfo? Describe(SafeFileHandle directory, string name, string path)
    {
        var status = new byte[StatusBytes];
        if (Retry(() => StatusAt(directory, Encode(name), LinkItself | EmptyPath, BasicFields, status)) != 0)
            return LastError == NoEntry ? null : throw Failure(path);
        var kind = (BitConverter.ToUInt16(status, ModeAt) & TypeMask) switch
        {
            RegularFileType => EntryKind.File,
            DirectoryType => EntryKind.Directory,
            _ => EntryKind.Special,
        };
        var identity = (BitConverter.ToUInt64(status, DeviceAt), BitConverter.ToUInt64(status, InodeAt));
        return new(kind, BitConverter.ToInt64(status, LengthAt), BitConverter.ToInt64(status, ModifiedAt), identity)
        {
            Changed = (BitConverter.ToInt64(status, ChangedAt) * 1_000_000_000) + BitConverter.ToUInt32(status, ChangedAt + sizeof(long)),
        };
    }

    [DllImport("libc", EntryPoint = "mkdirat", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
    public static extern int CreateDirectoryAt(SafeFileHandle directory, byte[] name, int mode);

    [DllImport("libc", EntryPoint = "unlinkat", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
    public static extern int UnlinkAt(SafeFileHandle directory, byte[] name, int flags);

    [DllImport("libc", EntryPoint = "linkat", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
    public static extern int LinkAt(SafeFileHandle fromDirectory, byte[] from, SafeFileHandle toDirectory, byte[] to, int flags);

    [DllImport("libc", EntryPoint = "renameat2", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
    public static extern int RenameAt(SafeFileHandle fromDirectory, byte[] from, SafeFileHandle toDirectory, byte[] to, int flags);

    [DllImport("libc", EntryPoint = "fsync", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
    public static extern int Sync(SafeFileHandle file);

    [DllImport("libc", EntryPoint = "opendir", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
    public static extern Listing OpenListing(byte[] path);

    [DllImport("libc", EntryPoint = "readdir64", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
    public static extern nint ReadListing(Listing listing);

    private static IOException Failure(string path, int error) => new($"{path}: {Marshal.GetPInvokeErrorMessage(error)}", error);

    [DllImport("libc", EntryPoint = "closedir")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
    private static extern int CloseListing(nint listing);

    [DllImport("libc", EntryPoint = "openat", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
    private static extern int OpenAt(SafeFileHandle directory, byte[] name, int flags, int mode);

    [DllImport("libc", EntryPoint = "statx", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
    private static extern int StatusAt(SafeFileHandle directory, byte[] name, int flags, int fields, byte[] status);

    /// <summary>The stream of a directory's names.</summary>
    public sealed class Listing() : SafeHandleZeroOrMinusOneIsInvalid(ownsHandle: true)
    {
        /// <summary>The offset of the name in <c>struct dirent64</c>.</summary>
        public const int NameAt = 19;

        protected override bool ReleaseHandle() => CloseListing(handle) == 0;
    }
}
