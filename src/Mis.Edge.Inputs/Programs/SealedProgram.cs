using System.ComponentModel;
using System.Globalization;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using Microsoft.Win32.SafeHandles;

namespace Massif.Mis.Edge.Inputs.Programs;

/// <summary>
/// A copy of a program in memory that nobody can change any more, not even this process (memfd_create(2), F_ADD_SEALS in fcntl(2)). So
/// the bytes that were checked are those that run.
/// </summary>
internal sealed class SealedProgram : IDisposable
{
    private const long BytesMax = 64 * 1024 * 1024;
    private const uint CloseOnExec = 1;
    private const uint AllowSealing = 2;
    private const uint Executable = 0x10;
    private const int AddSeals = 1033;
    private const int AllSeals = 0xF; // No further seals, not shorter, not longer, no writes.
    private const int InvalidArgument = 22;

    private readonly SafeFileHandle _file;

    private SealedProgram(SafeFileHandle file) => _file = file;

    /// <summary>Gets the path under which it can be started until it is disposed.</summary>
    public string Path => string.Create(CultureInfo.InvariantCulture, $"/proc/{Environment.ProcessId}/fd/{_file.DangerousGetHandle()}");

    /// <summary>Copies a program.</summary>
    /// <param name="path">Its path.</param>
    /// <param name="sha256">The SHA-256 that it must have, in small hex digits.</param>
    /// <exception cref="IOException">It cannot be read, or has another SHA-256.</exception>
    public static SealedProgram Of(string path, string sha256)
    {
        var file = NewFile();
        try
        {
            Copy(path, file);
            if (Native.Control((int)file.DangerousGetHandle(), AddSeals, AllSeals) != 0) throw Failure("fcntl");
            using var content = new FileStream(new SafeFileHandle(file.DangerousGetHandle(), ownsHandle: false), FileAccess.Read);
            content.Position = 0;
            var found = Convert.ToHexStringLower(SHA256.HashData(content));
            if (found != sha256)
                throw new IOException($"{path} was not run, because its SHA-256 is {found} and does not match the configured digest");
            return new(file);
        }
        catch
        {
            file.Dispose();
            throw;
        }
    }

    /// <inheritdoc />
    public void Dispose() => _file.Dispose();

    private static SafeFileHandle NewFile()
    {
        var descriptor = Native.CreateMemoryFile("program\0"u8.ToArray(), CloseOnExec | AllowSealing | Executable);
        // Linux before 6.3 does not know the flag, and its files in memory are always executable.
        if (descriptor < 0 && Marshal.GetLastPInvokeError() == InvalidArgument)
            descriptor = Native.CreateMemoryFile("program\0"u8.ToArray(), CloseOnExec | AllowSealing);
        return descriptor < 0 ? throw Failure("memfd_create") : new(descriptor, ownsHandle: true);
    }

    private static void Copy(string path, SafeFileHandle file)
    {
        try
        {
            using var source = File.OpenRead(path);
            if (source.Length > BytesMax) throw new IOException($"{path} is larger than {BytesMax / 1024 / 1024} MiB");
            var bytes = new byte[source.Length];
            source.ReadExactly(bytes);
            RandomAccess.Write(file, bytes, fileOffset: 0);
        }
        catch (UnauthorizedAccessException denied)
        {
            throw new IOException(denied.Message, denied);
        }
    }

    private static IOException Failure(string call) => new($"{call}: {new Win32Exception(Marshal.GetLastPInvokeError()).Message}");

    private static class Native
    {
        [DllImport("libc", EntryPoint = "memfd_create", SetLastError = true)]
        [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
        public static extern int CreateMemoryFile(byte[] name, uint flags);

        [DllImport("libc", EntryPoint = "fcntl", SetLastError = true)]
        [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
        public static extern int Control(int descriptor, int command, int argument);
    }
}
