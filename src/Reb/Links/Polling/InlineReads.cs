using System.Net.Sockets;
using System.Runtime.CompilerServices;

namespace Massif.Reb.Links;

/// <summary>Has reads continue on the thread that polls the sockets, which saves waking two threads of the pool for each.</summary>
/// <remarks>The public switch for that applies to the whole process, in which other code may block after a read.</remarks>
public static class InlineReads
{
    /// <summary>Switches it on for one socket, and returns whether the runtime allows that.</summary>
    public static bool TryEnable(Socket socket)
    {
        try
        {
            SetPreferInlineCompletions(socket, value: true);
            return true;
        }
        catch (MissingMethodException)
        {
            return false; // The property is internal, so another runtime may lack it.
        }
    }

    /// <summary>Continues on the thread pool. Await it after such a read, before any work that could delay other sockets.</summary>
    public static ConfiguredTaskAwaitable LeavePollingThread() => Task.CompletedTask.ConfigureAwait(
        Thread.CurrentThread.IsThreadPoolThread ? ConfigureAwaitOptions.None : ConfigureAwaitOptions.ForceYielding);

    [UnsafeAccessor(UnsafeAccessorKind.Method, Name = "set_PreferInlineCompletions")]
    private static extern void SetPreferInlineCompletions(Socket socket, bool value);
}
