using System.Runtime.InteropServices;
using System.Text;
using Massif.Mis.Edge.Processing.LogFiles;
using Microsoft.Win32.SafeHandles;

namespace Massif.Mis.Edge.Inputs.Files;

/// <summary>A path leads through a symbolic link that is not followed, or to a file that a guard denies.</summary>
internal sealed class RefusedLinkException(string message, bool isGuarded = false) : IOException(message)
{
    public bool IsGuarded => isGuarded;
}

/// <summary>Opens files in directories to which other users can write. It never waits for them, and takes no locks.</summary>
/// <remarks>
/// With a symbolic link, another user could make the node read what only the node may read, such as its keys. So each link on the way must
/// belong to root, to the user of the node, or to the owner of the file. The path is opened name by name, and owners and targets are read
/// from the open descriptors. So nothing can be exchanged between the check and the use.
/// </remarks>
internal static class FileOpener
{
    private const int LinksMax = 40; // As in the kernel.
    private const int PathBytesMax = 4096;

    // open(2) of Linux.
    private const int NoTerminal = 0x100;
    private const int NoWaiting = 0x800;
    private const int CloseOnExec = 0x80000;
    private const int OnlyPath = 0x200000;

    private static readonly int NoFollowing =
        RuntimeInformation.ProcessArchitecture is Architecture.Arm or Architecture.Arm64 or Architecture.Ppc64le ? 0x8000 : 0x20000;

    /// <summary>Opens a file for reading. Null if something else is there, such as a pipe.</summary>
    /// <exception cref="RefusedLinkException">A link on the way is not followed.</exception>
    /// <exception cref="IOException">It cannot be opened.</exception>
    public static SafeFileHandle? Open(string path, Func<string, string?>? guard = null)
    {
        // The kernel follows links to bytes, which need not be UTF-8. So here each character of a name is one byte.
        var names = new Stack<string>();
        var owners = new List<uint>();
        Push(names, Encoding.UTF8.GetBytes(Path.GetFullPath(path)));
        SafeFileHandle? directory = null;
        try
        {
            while (names.TryPop(out var name))
            {
                var flags = NoFollowing;
                using (var entry = OpenAt(directory, name, OnlyPath | flags))
                {
                    var status = EntryStatus.Of(entry);
                    if (status.IsLink)
                    {
                        if (owners.Count == LinksMax) throw new IOException("Too many levels of symbolic links");
                        owners.Add(status.Owner);
                        if (!IsOfKernel(status))
                        {
                            Push(names, TargetOf(entry));
                            continue;
                        }

                        flags = 0;
                    }
                }

                if (names.Count == 0) return OpenFile(directory, name, flags, owners, guard);
                var next = OpenAt(directory, name, OnlyPath | flags); // If it is a link by now, the next name is not found in it.
                directory?.Dispose();
                directory = next;
            }

            return null;
        }
        finally
        {
            directory?.Dispose();
        }
    }

    /// <summary>Returns the path of an open file without links; null if the system does not tell it.</summary>
    public static string? PathOf(SafeFileHandle file) => new FileInfo($"/proc/self/fd/{file.DangerousGetHandle()}").LinkTarget;

    private static SafeFileHandle? OpenFile(
        SafeFileHandle? directory, string name, int flags, List<uint> owners, Func<string, string?>? guard)
    {
        // First without opening it, because that alone has effects on some devices.
        using var entry = OpenAt(directory, name, OnlyPath | flags);
        var status = EntryStatus.Of(entry);
        if (status.File is null) return null;
        if (guard is not null && (PathOf(entry) is { } real ? guard(real) : "its real path is unknown") is { } reason)
            throw new RefusedLinkException(reason, isGuarded: true);
        foreach (var owner in owners)
        {
            if (owner != 0 && owner != Native.User() && owner != status.Owner)
                throw new RefusedLinkException($"a symbolic link owned by user {owner} points to a file owned by user {status.Owner}");
        }

        var file = OpenAt(directory, name, NoWaiting | NoTerminal | flags);
        if (FileStatus.Of(file)?.Identity == status.Identity) return NonBlockingFile.Prepare(file);
        file.Dispose();
        return null;
    }

    /// <summary>Only the kernel can follow a link such as <c>/proc/1/root</c>: its text does not say where it leads.</summary>
    private static bool IsOfKernel(in EntryStatus link) => link.Identity.Device == FileStatus.Of("/proc/self/stat")?.Identity.Device;

    private static void Push(Stack<string> names, ReadOnlySpan<byte> path)
    {
        var parts = Encoding.Latin1.GetString(path).Split('/', StringSplitOptions.RemoveEmptyEntries);
        for (var i = parts.Length - 1; i >= 0; i--) names.Push(parts[i]);
        if (path.StartsWith("/"u8)) names.Push("/");
    }

    private static SafeFileHandle OpenAt(SafeFileHandle? directory, string name, int flags)
    {
        var at = directory is null ? -1 : (int)directory.DangerousGetHandle(); // The first name is "/", which needs none.
        var descriptor = Native.Open(at, Encoding.Latin1.GetBytes(name + '\0'), flags | CloseOnExec);
        return descriptor >= 0 ? new(descriptor, ownsHandle: true) : throw new IOException(Marshal.GetLastPInvokeErrorMessage());
    }

    private static ReadOnlySpan<byte> TargetOf(SafeFileHandle link)
    {
        var target = new byte[PathBytesMax];
        var length = (int)Native.ReadLink((int)link.DangerousGetHandle(), [0], target, (nuint)target.Length);
        return length >= 0 ? target.AsSpan(0, length) : throw new IOException(Marshal.GetLastPInvokeErrorMessage());
    }

    private static class Native
    {
        [DllImport("libc", EntryPoint = "openat", SetLastError = true)]
        [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
        public static extern int Open(int directory, byte[] path, int flags);

        [DllImport("libc", EntryPoint = "readlinkat", SetLastError = true)]
        [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
        public static extern nint ReadLink(int directory, byte[] path, byte[] target, nuint length);

        [DllImport("libc", EntryPoint = "geteuid")]
        [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
        public static extern uint User();
    }
}
