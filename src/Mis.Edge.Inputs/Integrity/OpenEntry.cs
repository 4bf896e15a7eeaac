using System.Runtime.InteropServices;
using System.Text;
using Massif.Mis.Edge.Processing.LogFiles;
using Microsoft.Win32.SafeHandles;
using static System.FormattableString;

namespace Massif.Mis.Edge.Inputs.Integrity;

/// <summary>A handle to anything in a directory. It follows no link, and has no effect on a pipe or device.</summary>
/// <remarks>Everything is read through the handle, so a user cannot exchange the entry between a check and its use.</remarks>
internal sealed class OpenEntry(SafeFileHandle handle) : IDisposable
{
    // open(2), statx(2) and readdir(3) of Linux.
    private const int NoWaiting = 0x800, CloseOnExec = 0x80000, OnlyPath = 0x200000, EmptyPath = 0x1000;
    private const int NoEntry = 2, Denied = 13, NoDirectory = 20;
    private const uint BasicFields = 0x7ff;
    private const int StatusBytes = 256, OwnerAt = 20, GroupAt = 24, ModeAt = 28, InodeAt = 32, BytesAt = 40;
    private const int ChangedAt = 96, ModifiedAt = 112, MajorAt = 136, MinorAt = 140;
    private const int NameAt = 19, NameBytesMax = 255, TargetBytesMax = 4096;
    private const long NanosecondsPerSecond = 1_000_000_000;

    private static readonly int NoFollowing =
        RuntimeInformation.ProcessArchitecture is Architecture.Arm or Architecture.Arm64 or Architecture.Ppc64le ? 0x8000 : 0x20000;

    /// <summary>Gets a path that leads to this very entry, with a zero byte at its end.</summary>
    public byte[] OwnPath => Encoding.ASCII.GetBytes(Invariant($"/proc/self/fd/{Descriptor}\0"));

    private int Descriptor => (int)handle.DangerousGetHandle();

    public static OpenEntry Root() => Open(-1, "/", NoFollowing) ?? throw LastError();

    /// <summary>Returns the status of a path of the system, following links; null if it cannot be read.</summary>
    public static FileEntry? StatusOf(string path)
    {
        try
        {
            using var entry = Open(-1, path, 0);
            return entry?.Status(path);
        }
        catch (IOException)
        {
            return null;
        }
    }

    /// <summary>Opens an entry of this directory; null if there is none.</summary>
    public OpenEntry? Child(string name) => Open(Descriptor, name, NoFollowing);

    public FileEntry Status(string path)
    {
        var status = new byte[StatusBytes];
        if (Native.Status(Descriptor, [0], EmptyPath, BasicFields, status) != 0) throw LastError();
        var stamp = new FileStamp(At<ulong>(InodeAt), At<long>(BytesAt), TimeAt(ModifiedAt), TimeAt(ChangedAt));
        var device = (At<uint>(MajorAt), At<uint>(MinorAt));
        return new(path, At<ushort>(ModeAt), At<uint>(OwnerAt), At<uint>(GroupAt), stamp) { Device = device };

        T At<T>(int offset)
            where T : struct => MemoryMarshal.Read<T>(status.AsSpan(offset));

        long TimeAt(int offset) => unchecked((At<long>(offset) * NanosecondsPerSecond) + At<uint>(offset + sizeof(long)));
    }

    /// <summary>Returns the names in this directory; null if there are more than the limit.</summary>
    public List<string>? Names(int limit)
    {
        var directory = Native.OpenDirectory(OwnPath);
        if (directory == 0) throw LastError();
        try
        {
            var names = new List<string>();
            while (NextName(directory) is { } name)
            {
                if (name is "." or "..") continue;
                if (names.Count == limit) return null;
                names.Add(name);
            }

            return names;
        }
        finally
        {
            _ = Native.CloseDirectory(directory);
        }
    }

    public ReadOnlySpan<byte> LinkTarget()
    {
        var target = new byte[TargetBytesMax];
        var length = (int)Native.ReadLink(Descriptor, [0], target, (nuint)target.Length);
        return length >= 0 ? target.AsSpan(0, length) : throw LastError();
    }

    /// <summary>Opens this regular file for reading, without waiting for the holder of a lease; null if that fails.</summary>
    public SafeFileHandle? OpenContents() =>
        Native.Open(-1, OwnPath, NoWaiting | CloseOnExec) is >= 0 and var descriptor
            ? NonBlockingFile.Prepare(new(descriptor, ownsHandle: true))
            : null;

    public void Dispose() => handle.Dispose();

    private static OpenEntry? Open(int directory, string name, int flags)
    {
        var descriptor = Native.Open(directory, [.. RawText.Encode(name), 0], OnlyPath | CloseOnExec | flags);
        if (descriptor >= 0) return new(new(descriptor, ownsHandle: true));
        return Marshal.GetLastPInvokeError() is NoEntry or NoDirectory ? null : throw LastError();
    }

    private static string? NextName(nint directory)
    {
        var entry = Native.ReadDirectory(directory);
        if (entry == 0) return Marshal.GetLastPInvokeError() is 0 or NoEntry ? null : throw LastError();
        Span<byte> name = stackalloc byte[NameBytesMax];
        var length = 0;
        while (length < name.Length && Marshal.ReadByte(entry, NameAt + length) is > 0 and var next) name[length++] = next;
        return RawText.Decode(name[..length]);
    }

    private static IOException LastError() => new(
        Marshal.GetLastPInvokeError() == Denied
            ? "permission denied; the service needs CAP_DAC_READ_SEARCH"
            : Marshal.GetLastPInvokeErrorMessage());

    private static class Native
    {
        [DllImport("libc", EntryPoint = "openat", SetLastError = true)]
        [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
        public static extern int Open(int directory, byte[] path, int flags);

        [DllImport("libc", EntryPoint = "statx", SetLastError = true)]
        [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
        public static extern int Status(int directory, byte[] path, int flags, uint mask, byte[] result);

        [DllImport("libc", EntryPoint = "readlinkat", SetLastError = true)]
        [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
        public static extern nint ReadLink(int directory, byte[] path, byte[] target, nuint length);

        [DllImport("libc", EntryPoint = "opendir", SetLastError = true)]
        [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
        public static extern nint OpenDirectory(byte[] path);

        [DllImport("libc", EntryPoint = "readdir", SetLastError = true)]
        [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
        public static extern nint ReadDirectory(nint directory);

        [DllImport("libc", EntryPoint = "closedir")]
        [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
        public static extern int CloseDirectory(nint directory);
    }
}
