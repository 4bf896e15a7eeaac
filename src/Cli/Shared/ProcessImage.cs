using System.Runtime.InteropServices;

namespace Massif.Cli;

/// <summary>Replaces the program of this process with execv, which keeps the process id and the standard streams.</summary>
internal static class ProcessImage
{
    /// <summary>Runs a command line that starts with the path of a program. Returns only if that fails, with the reason.</summary>
    public static string Replace(string[] line) => Replace(line[0], [.. line.Select(Marshal.StringToCoTaskMemUTF8), 0]);

    /// <summary>Runs a program with a native argv that ends with null. Returns only if that fails, with the reason.</summary>
    public static string Replace(string program, nint[] argv)
    {
        RemoveDiagnosticSocket();
        _ = Execute(Marshal.StringToCoTaskMemUTF8(program), argv);
        return Marshal.GetLastPInvokeErrorMessage();
    }

    /// <summary>The next runtime uses the same file name, and tools such as dotnet-counters would find a dead socket there.</summary>
    private static void RemoveDiagnosticSocket()
    {
        var directory = Path.GetTempPath();
        if (!Directory.Exists(directory)) return;
        foreach (var file in Directory.GetFiles(directory, $"dotnet-diagnostic-{Environment.ProcessId}-*-socket"))
        {
            try
            {
                File.Delete(file);
            }
            catch (UnauthorizedAccessException)
            {
                // Left by another user's process that had the same id.
            }
        }
    }

    [DllImport("libc", EntryPoint = "execv", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Execute(nint program, nint[] arguments);
}
