using Massif.Events;

namespace Massif.Query;

/// <summary>The steps that conditions may still take on one event. A step is a few nanoseconds. For one thread at a time.</summary>
/// <remarks>
/// A test starts only if the fuel covers its worst case, and then pays what it has used. Charges depend only on the condition and the
/// event. They decide alarms and what outputs send, so changing one requires a new feature level.
/// </remarks>
public sealed class Fuel
{
    /// <summary>The steps per byte for a condition outside the rules: that of an output, or all exceptions together.</summary>
    public const int FilterStepsPerByte = 1_024;

    /// <summary>What is added to the length of each event, for its header and for the text of its numbers and addresses.</summary>
    internal const int MinEventBytes = 128;

    private long _filled; // Since the last call of TakeUsed, without what was left over.

    /// <summary>Gets the steps per byte with which <see cref="Fill(in EventView)"/> begins an event.</summary>
    public int StepsPerByte { get; init; } = FilterStepsPerByte;

    /// <summary>Gets the length with which the event counts.</summary>
    internal int EventBytes { get; private set; }

    internal long Left { get; private set; }

    /// <summary>Gets or sets whether a test could not start. The result of the current condition then means nothing.</summary>
    internal bool IsExhausted { get; set; }

    /// <summary>Returns the length with which an event counts.</summary>
    public static int BytesOf(in EventView view) => MinEventBytes + view.Length;

    /// <summary>Begins an event with <see cref="StepsPerByte"/>.</summary>
    public void Fill(in EventView view) => Fill(BytesOf(view), (long)StepsPerByte * BytesOf(view));

    /// <summary>Returns the steps that were spent since the last call. It ends the current event.</summary>
    public long TakeUsed()
    {
        var used = _filled - Left;
        (_filled, Left) = (0, 0);
        return used;
    }

    /// <summary>Converts the worst case on the shortest event into steps per byte, which hold for every longer one.</summary>
    internal static long PerByte(long stepsOnShortest) => (stepsOnShortest + MinEventBytes - 1) / MinEventBytes;

    internal void Fill(int eventBytes, long steps)
    {
        EventBytes = eventBytes;
        _filled += steps - Left;
        Left = steps;
        IsExhausted = false;
    }

    /// <summary>Returns whether a test with this worst case may start.</summary>
    internal bool Covers(long steps)
    {
        if (steps > Left) IsExhausted = true;
        return !IsExhausted;
    }

    internal void Spend(long steps) => Left -= steps;

    /// <summary>Pays for a test in advance; false if it may not start.</summary>
    internal bool TrySpend(long steps)
    {
        if (!Covers(steps)) return false;
        Spend(steps);
        return true;
    }
}
