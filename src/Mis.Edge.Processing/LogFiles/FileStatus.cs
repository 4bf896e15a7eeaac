using System.Runtime.InteropServices;
using System.Text;
using Microsoft.Win32.SafeHandles;

namespace Massif.Mis.Edge.Processing.LogFiles;

/// <summary>Which file it is, whatever its name. When a file is deleted, the system uses its number again.</summary>
/// <param name="Device">The number of the file system.</param>
/// <param name="Inode">The number of the file in it.</param>
internal readonly record struct FileIdentity(ulong Device, ulong Inode);

/// <summary>What the system knows of a file without reading it.</summary>
/// <param name="Identity">Which file it is.</param>
/// <param name="Length">Its length in bytes.</param>
/// <param name="Modified">When it was written last, nanoseconds since 1970 UTC.</param>
/// <param name="Changed">When its contents or its status changed last. Unlike <paramref name="Modified"/>, no program can set it.</param>
/// <param name="IsDeleted">Whether it has no name any more.</param>
/// <param name="Owner">The number of its user.</param>
internal readonly record struct FileStatus(FileIdentity Identity, long Length, long Modified, long Changed, bool IsDeleted, uint Owner)
{
    /// <summary>Gets when it was created; null if its file system does not tell. Files with the same number differ in it.</summary>
    public long? Created { get; init; }

    /// <summary>Returns the status of the file at a path; null if there is none, or it is a directory, device or pipe.</summary>
    public static FileStatus? Of(string path) => EntryStatus.Of(path)?.File;

    /// <summary>Returns the status of an open file.</summary>
    public static FileStatus? Of(SafeFileHandle file) => EntryStatus.Of(file).File;
}

/// <summary>What the system knows of anything that has a name in a directory.</summary>
/// <param name="Identity">Which one it is.</param>
/// <param name="Owner">The number of its user.</param>
/// <param name="IsLink">Whether it is a symbolic link.</param>
/// <param name="File">Its status if it is a regular file.</param>
internal readonly record struct EntryStatus(FileIdentity Identity, uint Owner, bool IsLink, FileStatus? File)
{
    // statx(2) of Linux. Unlike stat, its result has the same form on all processors.
    private const int CurrentDirectory = -100;
    private const int EmptyPath = 0x1000;
    private const uint BasicFields = 0x7ff;
    private const uint CreatedField = 0x800;
    private const int ResultBytes = 256;
    private const int NamesAt = 16;
    private const int OwnerAt = 20;
    private const int ModeAt = 28;
    private const int InodeAt = 32;
    private const int LengthAt = 40;
    private const int CreatedAt = 80;
    private const int ChangedAt = 96;
    private const int ModifiedAt = 112;
    private const int DeviceAt = 136;
    private const long NanosecondsPerSecond = 1_000_000_000;
    private const int TypeMask = 0xf000;
    private const int RegularFile = 0x8000;
    private const int Link = 0xa000;
    private const int PermissionDenied = 13; // EACCES.

    /// <summary>Returns the status of that to which a path leads; null if there is nothing.</summary>
    public static EntryStatus? Of(string path) => Of(CurrentDirectory, path, 0);

    /// <summary>Returns whether a directory on the way is closed to this user. Then it is unknown whether something is there.</summary>
    public static bool IsDenied(string path) => Of(path) is null && Marshal.GetLastPInvokeError() == PermissionDenied;

    /// <summary>Returns the status of a descriptor. If the system does not tell it, it is neither a file nor a link.</summary>
    public static EntryStatus Of(SafeFileHandle file)
    {
        var held = false;
        try
        {
            file.DangerousAddRef(ref held);
            return Of((int)file.DangerousGetHandle(), "", EmptyPath) ?? default;
        }
        finally
        {
            if (held) file.DangerousRelease();
        }
    }

    private static EntryStatus? Of(int directory, string path, int flags)
    {
        var result = new byte[ResultBytes];
        if (Native.Status(directory, Encoding.UTF8.GetBytes(path + '\0'), flags, BasicFields | CreatedField, result) != 0) return null;
        var type = MemoryMarshal.Read<ushort>(result.AsSpan(ModeAt)) & TypeMask;
        var file = new FileStatus(
            new(MemoryMarshal.Read<ulong>(result.AsSpan(DeviceAt)), MemoryMarshal.Read<ulong>(result.AsSpan(InodeAt))),
            MemoryMarshal.Read<long>(result.AsSpan(LengthAt)),
            TimeOf(result.AsSpan(ModifiedAt)),
            TimeOf(result.AsSpan(ChangedAt)),
            IsDeleted: MemoryMarshal.Read<uint>(result.AsSpan(NamesAt)) == 0,
            Owner: MemoryMarshal.Read<uint>(result.AsSpan(OwnerAt)))
        {
            Created = (MemoryMarshal.Read<uint>(result) & CreatedField) == 0 ? null : TimeOf(result.AsSpan(CreatedAt)),
        };
        return new(file.Identity, file.Owner, type == Link, type == RegularFile ? file : null);
    }

    private static long TimeOf(ReadOnlySpan<byte> time) =>
        (MemoryMarshal.Read<long>(time) * NanosecondsPerSecond) + MemoryMarshal.Read<uint>(time[sizeof(long)..]);

    private static class Native
    {
        [DllImport("libc", EntryPoint = "statx", SetLastError = true)]
        [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
        public static extern int Status(int directory, byte[] path, int flags, uint mask, byte[] result);
    }
}
