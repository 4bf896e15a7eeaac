using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Massif.Mis.Edge.Inputs.Integrity;

/// <summary>Something may have changed at a path.</summary>
/// <param name="Path">The path; null if notices were lost, so that anything may have changed.</param>
/// <param name="WasWritten">Whether a program has closed the file after writing.</param>
internal readonly record struct ChangeNotice(string? Path, bool WasWritten);

/// <summary>The kernel's notifications (inotify) for the scanned directories. They only say where to scan.</summary>
/// <param name="directoriesMax">How many directories are watched at most.</param>
internal sealed class ChangeNotices(int directoriesMax) : IDisposable
{
    // inotify(7) of Linux.
    private const int NoWaiting = 0x800, CloseOnExec = 0x80000, NoSpace = 28;
    private const uint Modified = 0x2, StatusChanged = 0x4, Written = 0x8, Moved = 0xc0, Created = 0x100, Deleted = 0x200;
    private const uint SelfGone = 0xc00, Overflow = 0x4000, Ignored = 0x8000, AddToMask = 0x20000000;
    private const int MaskAt = 4, NameLengthAt = 12, HeaderBytes = 16;
    private const int ReadsMax = 64; // The rest waits in the kernel, so that a flood of notices does not delay the scans.

    private readonly Dictionary<int, string> _directories = [];
    private readonly byte[] _buffer = new byte[16 * 1024];
    private SafeFileHandle? _handle;
    private volatile string? _failure;

    /// <summary>Gets why some directories have no notifications; null if all do.</summary>
    public string? Failure => _failure;

    /// <summary>Begins anew, and thereby forgets directories that were moved away. All paths must be scanned afterward.</summary>
    public void Reset()
    {
        Dispose();
        _directories.Clear();
        var descriptor = Native.Create(NoWaiting | CloseOnExec);
        _failure = descriptor < 0 ? $"{Marshal.GetLastPInvokeErrorMessage()}; see fs.inotify.max_user_instances" : null;
        _handle = descriptor < 0 ? null : new(descriptor, ownsHandle: true);
    }

    /// <summary>Asks for the notices of a directory. Those of writes are left out where it is only on the way.</summary>
    public void Watch(OpenEntry directory, string path, bool seesWrites)
    {
        if (_handle is not { } handle) return;
        var mask = AddToMask | StatusChanged | Moved | Created | Deleted | SelfGone | (seesWrites ? Modified | Written : 0);
        if (_directories.Count >= directoriesMax) _failure = "there are too many directories (max_files)";
        else if (Native.Add(handle, directory.OwnPath, mask) is >= 0 and var watch) _directories[watch] = path;
        else if (Marshal.GetLastPInvokeError() == NoSpace) _failure = "fs.inotify.max_user_watches is reached";
    }

    /// <summary>Returns the notices that wait.</summary>
    public IEnumerable<ChangeNotice> Take()
    {
        for (var reads = 0; reads < ReadsMax && _handle is { } handle; reads++)
        {
            var length = (int)Native.Read(handle, _buffer, (nuint)_buffer.Length);
            if (length <= 0) yield break;
            for (var at = 0; at < length; at += HeaderBytes + BitConverter.ToInt32(_buffer, at + NameLengthAt))
                if (NoticeAt(at) is { } notice) yield return notice;
        }
    }

    public void Dispose()
    {
        _handle?.Dispose();
        _handle = null;
    }

    private ChangeNotice? NoticeAt(int at)
    {
        var (watch, mask) = (BitConverter.ToInt32(_buffer, at), BitConverter.ToUInt32(_buffer, at + MaskAt));
        if ((mask & Overflow) != 0) return new(null, WasWritten: false);
        if (!_directories.TryGetValue(watch, out var directory)) return null;
        if ((mask & Ignored) != 0) _directories.Remove(watch);
        var name = _buffer.AsSpan(at + HeaderBytes, BitConverter.ToInt32(_buffer, at + NameLengthAt)).TrimEnd((byte)0);
        return new(Path.Join(directory, RawText.Decode(name)), (mask & Written) != 0);
    }

    private static class Native
    {
        [DllImport("libc", EntryPoint = "inotify_init1", SetLastError = true)]
        [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
        public static extern int Create(int flags);

        [DllImport("libc", EntryPoint = "inotify_add_watch", SetLastError = true)]
        [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
        public static extern int Add(SafeFileHandle notices, byte[] path, uint mask);

        [DllImport("libc", EntryPoint = "read")]
        [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
        public static extern nint Read(SafeFileHandle notices, byte[] buffer, nuint length);
    }
}
