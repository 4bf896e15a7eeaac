namespace Massif.Events;

/// <summary>Defines when an event has missed its deadline. The result depends only on data that the cores agreed on.</summary>
/// <remarks>
/// An event is late if its <i>start</i> is before the <i>cutoff</i> of its batch. The start is its trusted time plus the error of the
/// edge's clock, if that is known. The cutoff is the agreed time of the cut minus the deadline.
/// </remarks>
public static class Lateness
{
    /// <summary>The cutoff of a batch without a deadline.</summary>
    public const long NoCutoff = 0;

    private const long Never = long.MaxValue;
    private const long Millisecond = 1_000_000;

    /// <summary>Returns the cutoff of a batch, in nanoseconds since 1970 UTC.</summary>
    /// <param name="ordered">The agreed time of its cut, in nanoseconds since 1970 UTC.</param>
    /// <param name="deadlineMilliseconds">The deadline of its class at that time; 0 for none.</param>
    public static long CutoffOf(long ordered, int deadlineMilliseconds) =>
        deadlineMilliseconds == 0 ? NoCutoff : ordered - (deadlineMilliseconds * Millisecond);

    /// <summary>Returns by how many milliseconds an event is late, rounded up; 0 if it is in time.</summary>
    internal static long MillisecondsOf(in EventView view)
    {
        if (view.Cutoff == NoCutoff || view.TimeObserved >= view.Cutoff) return 0;
        var start = StartOf(view.TimeObserved, MarginOf(view));
        return start < view.Cutoff ? (long)((unchecked((ulong)(view.Cutoff - start)) - 1) / Millisecond) + 1 : 0;
    }

    /// <summary>Returns the nanoseconds between trusted time and start. It reads only the header.</summary>
    /// <remarks>A pipeline holds an aggregated event back on purpose, for a time that the event does not show. It is never late.</remarks>
    internal static long MarginOf(in EventView view) =>
        view.Has(EventField.TimeFirst) && !ProbeFinding.Is(view) ? Never : 1_000L * view.ErrorMicros.GetValueOrDefault();

    /// <summary>Returns the start of an event.</summary>
    internal static long StartOf(long timeObserved, long margin) =>
        margin == Never || timeObserved > Never - margin ? Never : timeObserved + margin;
}
