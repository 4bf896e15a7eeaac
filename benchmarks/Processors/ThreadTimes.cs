using System.Diagnostics;

namespace Massif.Benchmarks;

/// <summary>Reads the CPU time of a node's threads from /proc.</summary>
internal static class ThreadTimes
{
    /// <summary>Returns the CPU time of the running threads with a name.</summary>
    /// <exception cref="BenchException">The node has exited, or has no such thread.</exception>
    public static TimeSpan Read(INodeProcess node, string name)
    {
        if (node.ProcessId is not { } id) throw new BenchException($"a node exited unexpectedly: {node.LastWords()}");
        using var process = Process.GetProcessById(id);
        var threads = process.Threads.Cast<ProcessThread>().Where(thread => ReadName(id, thread.Id) == name).ToList();
        if (threads.Count == 0) throw new BenchException($"/proc/{id}/task lists no thread named {name}");
        return TimeSpan.FromTicks(threads.Sum(thread => thread.TotalProcessorTime.Ticks));
    }

    private static string? ReadName(int process, int thread)
    {
        try
        {
            return File.ReadAllText($"/proc/{process}/task/{thread}/comm").TrimEnd();
        }
        catch (IOException)
        {
            return null; // The thread has ended.
        }
    }
}
