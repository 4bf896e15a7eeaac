using System.Diagnostics;

namespace Massif.Benchmarks;

/// <summary>The memory of the benchmark's own process, for components that are measured inside it.</summary>
internal static class OwnMemory
{
    private const double Mebibyte = 1024 * 1024;
    private const string ClearRefs = "/proc/self/clear_refs";

    /// <summary>Returns the size of all reachable objects in MiB.</summary>
    public static double Live() => GC.GetTotalMemory(forceFullCollection: true) / Mebibyte;

    /// <summary>Returns unused memory to the system, and restarts the peak from the current resident size (proc(5), clear_refs).</summary>
    public static void ResetPeak()
    {
        GC.Collect(GC.MaxGeneration, GCCollectionMode.Aggressive, blocking: true, compacting: true);
        if (File.Exists(ClearRefs)) File.WriteAllText(ClearRefs, "5");
    }

    /// <summary>Returns the peak resident size in MiB, as the memory of a row.</summary>
    public static Dictionary<string, double> Peak()
    {
        using var process = Process.GetCurrentProcess();
        return new() { ["bench"] = Math.Round(process.PeakWorkingSet64 / Mebibyte, 1) };
    }
}
