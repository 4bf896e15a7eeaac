using System.Runtime.InteropServices;

namespace Massif.Archive;

/// <summary>Runs work that may wait on a thread of its own, which yields to the other threads of a busy machine.</summary>
public static partial class LowPriority
{
    private const int Process = 0; // PRIO_PROCESS, which on Linux means one thread.

    // Half the usual share. A garbage collection stops all threads until this one has reached a safe point, and runs on it if it
    // allocated last. With a much smaller share, those pauses grow several times as long on a busy machine, and so does alarm latency.
    private const int Nice = 3;

    /// <summary>Runs it to its end. Threads that it starts have the same priority.</summary>
    public static Task RunAsync(string name, Action work)
    {
        var done = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var thread = new Thread(() =>
        {
            try
            {
                if (OperatingSystem.IsLinux()) _ = SetPriority(Process, 0, Nice); // If it is refused, the work only has the usual priority.
                work();
                done.SetResult();
            }
            catch (Exception failure)
            {
                done.SetException(failure);
            }
        })
        {
            Name = name,
            IsBackground = true,
        };
        thread.Start();
        return done.Task;
    }

    [LibraryImport("libc", EntryPoint = "setpriority")]
    private static partial int SetPriority(int which, uint who, int priority);
}
