namespace Massif.Events;

/// <summary>The time of a replayed line that has no year, and would be after its receipt.</summary>
/// <remarks>
/// The time zone of such a line is usually wrong, and not its year. The event gets the time of its receipt. It also keeps how far ahead
/// the line was, because windows would otherwise take the last hours of a log for one moment.
/// </remarks>
public static class FutureTime
{
    /// <summary>Gets the fields that <see cref="EventView.WindowTime"/> reads.</summary>
    public static FieldSet WindowFields { get; } = new([EventField.Time, EventField.TimeObserved], [Label.ToArray()]);

    private static ReadOnlySpan<byte> Label => "ahead_ns"u8;

    /// <summary>Moves the time of a replayed event back to its receipt and flags it, if its year was assumed and it is later.</summary>
    public static void Limit(EventDraft draft)
    {
        if ((draft.Flags & EventFlags.YearAssumed) == 0 || draft.Time is not { } time || time <= draft.TimeObserved) return;
        draft.Time = draft.TimeObserved;
        draft.Flags |= EventFlags.Future;
        draft.SetAttribute(Label, time - draft.TimeObserved);
    }

    /// <summary>Gives a draft the time of the replayed event from which it follows, and also how far that one was ahead.</summary>
    public static void CopyTime(in EventView from, EventDraft to)
    {
        to.Time = from.ArrivalTime;
        if ((from.Flags & EventFlags.Future) == 0) return;
        to.Flags |= EventFlags.Future;
        to.SetAttribute(Label, AheadOf(from.Attributes));
    }

    /// <summary>Returns how far the line of a flagged event was ahead, in nanoseconds.</summary>
    internal static long AheadOf(AttributeReader attributes) => attributes.Find(Label) ? attributes.Number : 0;
}
