using System.Globalization;
using System.Runtime.InteropServices;

namespace Massif.Archive.Sql;

/// <summary>The limits that a worker asks Linux to enforce on it.</summary>
internal static partial class WorkerLimits
{
    private const int DataSize = 2, CoreSize = 4; // RLIMIT_DATA, RLIMIT_CORE
    private const int SetParentDeathSignal = 1, KillSignal = 9;
    private const int GetDescriptorFlags = 1, CloseOnExec = 1;

    /// <summary>Ties the process to its parent, and closes what it has inherited other than the standard streams.</summary>
    /// <exception cref="IOException">The system does not allow it.</exception>
    public static void Isolate()
    {
        // If the parent has died before this, the input ends before the table is described, so no statement runs.
        Check(ControlProcess(SetParentDeathSignal, KillSignal, 0, 0, 0), "prctl");
        // A dump would have events in it. A crash handler would ignore the limit 0, but the kernel calls none at the limit 1.
        if (SetLimit(CoreSize, [1, 1]) != 0) Lower(CoreSize, 0);
        foreach (var path in Directory.GetFileSystemEntries("/proc/self/fd"))
        {
            // The runtime opens everything with close-on-exec, so a descriptor without that flag is inherited.
            var descriptor = int.Parse(Path.GetFileName(path), CultureInfo.InvariantCulture);
            if (descriptor > 2 && (ControlFile(descriptor, GetDescriptorFlags) & CloseOnExec) == 0) _ = Close(descriptor);
        }

        try
        {
            File.WriteAllText("/proc/self/oom_score_adj", "1000");
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            // With a read-only /proc, the memory limit still applies.
        }
    }

    /// <summary>Makes allocations fail beyond so many more bytes. Relative, because the runtime's share depends on the machine.</summary>
    /// <remarks>RLIMIT_DATA counts all private writable memory. RLIMIT_AS would also count what the garbage collector reserves.</remarks>
    /// <exception cref="IOException">The system does not allow it.</exception>
    public static void LimitMemoryGrowth(long bytes)
    {
        var used = File.ReadLines("/proc/self/status").First(line => line.StartsWith("VmData:", StringComparison.Ordinal));
        Lower(DataSize, (ulong)((long.Parse(used["VmData:".Length..^"kB".Length], CultureInfo.InvariantCulture) * 1024) + bytes));
    }

    /// <summary>Ends the process when C++ code cannot allocate. DuckDB's optimizer would retry for each outer expression.</summary>
    public static void AbortOnFailedAllocation() =>
        _ = SetNewHandler(NativeLibrary.GetExport(NativeLibrary.GetMainProgramHandle(), "abort"));

    private static void Lower(int resource, ulong limit)
    {
        Span<ulong> softAndHard = stackalloc ulong[2];
        Check(GetLimit(resource, softAndHard), "getrlimit");
        softAndHard.Fill(Math.Min(limit, softAndHard[0]));
        Check(SetLimit(resource, softAndHard), "setrlimit");
    }

    private static void Check(int result, string call)
    {
        if (result != 0) throw new IOException($"{call} failed: {Marshal.GetLastPInvokeErrorMessage()}");
    }

    [LibraryImport("libstdc++.so.6", EntryPoint = "_ZSt15set_new_handlerPFvvE")] // std::set_new_handler
    private static partial nint SetNewHandler(nint handler);

    [LibraryImport("libc", EntryPoint = "prctl", SetLastError = true)]
    private static partial int ControlProcess(int option, nuint second, nuint third, nuint fourth, nuint fifth);

    [LibraryImport("libc", EntryPoint = "getrlimit", SetLastError = true)]
    private static partial int GetLimit(int resource, Span<ulong> softAndHard);

    [LibraryImport("libc", EntryPoint = "setrlimit", SetLastError = true)]
    private static partial int SetLimit(int resource, ReadOnlySpan<ulong> softAndHard);

    [LibraryImport("libc", EntryPoint = "fcntl")]
    private static partial int ControlFile(int descriptor, int command);

    [LibraryImport("libc", EntryPoint = "close")]
    private static partial int Close(int descriptor);
}
