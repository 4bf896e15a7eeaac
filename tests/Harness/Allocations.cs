namespace Massif.Tests.Support;

/// <summary>Measures the allocations of an action.</summary>
public static class Allocations
{
    private const int RoundsMax = 50;

    /// <summary>Returns the bytes that the action itself allocates; it is run several times.</summary>
    /// <remarks>
    /// The runtime also allocates on this thread when it compiles code. This happens a few times, at any moment, but not in every
    /// run. So the run with the fewest bytes shows the allocations of the action.
    /// </remarks>
    public static long Of(Action work)
    {
        var least = long.MaxValue;
        for (var round = 0; round < RoundsMax && least > 0; round++)
        {
            var before = GC.GetAllocatedBytesForCurrentThread();
            work();
            least = Math.Min(least, GC.GetAllocatedBytesForCurrentThread() - before);
        }

        return least;
    }
}
