using System.Diagnostics;
using System.Runtime.InteropServices;

namespace Massif.Hosting;

/// <summary>The clocks of the kernel. It only reads them.</summary>
internal static class KernelClock
{
    private const int BootTime = 7; // CLOCK_BOOTTIME of clock_gettime(2).
    private const int StateUnsynchronised = 0x40; // STA_UNSYNC
    private const int StateNanoseconds = 0x2000; // STA_NANO

    private static readonly bool HasBootTime = TryReadBootTime(out _);

    /// <summary>
    /// Returns the time since the start of the machine in nanoseconds. It also passes while the machine sleeps, so that waking up does not
    /// look as if the wall clock had been set.
    /// </summary>
    public static long MonotonicNanoseconds() =>
        HasBootTime && TryReadBootTime(out var nanoseconds) ? nanoseconds : (long)Stopwatch.GetElapsedTime(0).TotalNanoseconds;

    /// <summary>Returns what adjtimex(2) reports; null if the system has no such call.</summary>
    public static ClockReport? Report()
    {
        if (!OperatingSystem.IsLinux() || !Environment.Is64BitProcess) return null;
        var timex = new long[26]; // struct timex of 64-bit Linux is 208 bytes; modes = 0 only reads.
        try
        {
            if (AdjustTime(timex) < 0) return null;
        }
        catch (Exception failure) when (failure is DllNotFoundException or EntryPointNotFoundException)
        {
            return null;
        }

        return Read(timex);
    }

    /// <summary>Reads a struct timex of 64-bit Linux.</summary>
    public static ClockReport Read(ReadOnlySpan<long> timex)
    {
        var (offset, error, status) = (timex[1], timex[3], timex[5]);
        var unit = (status & StateNanoseconds) != 0 ? 1e-9 : 1e-6;
        return new((status & StateUnsynchronised) == 0, error, -offset * unit); // The kernel has what is still to be corrected.
    }

    private static bool TryReadBootTime(out long nanoseconds)
    {
        nanoseconds = 0;
        if (!OperatingSystem.IsLinux() || !Environment.Is64BitProcess) return false;
        if (GetTime(BootTime, out var time) != 0) return false;
        nanoseconds = (time.Seconds * 1_000_000_000) + time.Nanoseconds;
        return true;
    }

    [DllImport("libc", EntryPoint = "clock_gettime")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int GetTime(int clock, out TimeSpec time);

    [DllImport("libc", EntryPoint = "adjtimex")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int AdjustTime([In, Out] long[] timex);

    [StructLayout(LayoutKind.Sequential)]
    private struct TimeSpec
    {
        public long Seconds;
        public long Nanoseconds;
    }
}
