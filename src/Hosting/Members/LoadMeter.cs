using System.Diagnostics;

namespace Massif.Hosting.Members;

/// <summary>Measures the load of this process between two readings.</summary>
internal sealed class LoadMeter
{
    private (long At, TimeSpan Cpu, TimeSpan Host) _last = Read();

    /// <summary>Returns its share of all processors, or the busy time of its host thread if that is more, in percent.</summary>
    public int Take()
    {
        var (before, now) = (_last, Read());
        _last = now;
        var elapsed = Stopwatch.GetElapsedTime(before.At, now.At) + TimeSpan.FromTicks(1);
        var share = Math.Max((now.Cpu - before.Cpu) / Environment.ProcessorCount / elapsed, (now.Host - before.Host) / elapsed);
        return (int)Math.Clamp(100 * share, 0, 100);
    }

    private static (long At, TimeSpan Cpu, TimeSpan Host) Read() =>
        (Stopwatch.GetTimestamp(), Environment.CpuUsage.TotalTime, HostDispatcher.BusyTime);
}
