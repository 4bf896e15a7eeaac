using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Massif.Mis.Edge.Processing.LogFiles;

/// <summary>Makes a regular file that was opened with O_NONBLOCK readable at any offset.</summary>
/// <remarks>
/// The runtime takes such a descriptor for a pipe: it ignores offsets, and waits for data. It asks for the flag only once, so the flag is
/// off at that moment. Afterward it is on again, because a read of a file such as /proc/kmsg would block.
/// </remarks>
internal static class NonBlockingFile
{
    private const int SetFlags = 4, NoWaiting = 0x800; // fcntl(2) of Linux.

    /// <summary>Prepares a handle that nothing has used for reading yet, and returns it.</summary>
    public static SafeFileHandle Prepare(SafeFileHandle file)
    {
        var descriptor = (int)file.DangerousGetHandle();
        _ = Control(descriptor, SetFlags, 0);
        _ = file.IsAsync;
        _ = Control(descriptor, SetFlags, NoWaiting);
        return file;
    }

    [DllImport("libc", EntryPoint = "fcntl")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
    private static extern int Control(int descriptor, int command, int argument);
}
