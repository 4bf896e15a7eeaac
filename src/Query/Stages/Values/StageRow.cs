namespace Massif.Query.Stages;

/// <summary>Computes a value from a row. It cannot fail: what has no value is null.</summary>
internal delegate FieldValue Formula(StageRow row);

/// <summary>The row that is passing through the stages, and what they have left out so far.</summary>
/// <remarks>A slot is written once per row. A column that is replaced or removed keeps its slot, so that an earlier sort holds.</remarks>
internal sealed class StageRow(int slots, int omissions)
{
    /// <summary>The slots with an event's place in the feed, and with its JSON.</summary>
    /// <remarks>In the order of event times, the first has that time and the second has the whole place.</remarks>
    public const int PositionSlot = 0, IndexSlot = 1, EventSlot = 2, FixedSlots = 3;

    /// <summary>Stands for an unknown number of omissions.</summary>
    public const long Uncounted = -1;

    public FieldValue[] Slots { get; } = new FieldValue[slots];

    /// <summary>Gets or sets the number of equal events that it stands for.</summary>
    public int Repeats { get; set; } = 1;

    /// <summary>Gets the callback with which long work lets the search yield or be canceled.</summary>
    public required Action Pace { get; init; }

    /// <summary>Gets the callback with which a step makes several rows of one. Each call passes the row to the later steps.</summary>
    public required Action Fork { get; init; }

    /// <summary>Gets the callback that returns the rows of the subsearch with a number.</summary>
    public Func<int, SubsearchRows> RowsOf { get; init; } = static _ => new([]);

    /// <summary>Gets or sets how many rows the joins have made so far.</summary>
    public long JoinedPairs { get; set; }

    /// <summary>Gets a count for each reason to leave something out.</summary>
    public long[] Omitted { get; } = new long[omissions];

    /// <summary>Gets a description of the error of each column that was estimated.</summary>
    public SortedDictionary<string, string> Estimates { get; } = new(StringComparer.Ordinal);

    /// <summary>Adds to the place of a row that is in the order of event times.</summary>
    public static void Move(FieldValue[] row, long offset)
    {
        if (row[IndexSlot].Type == FieldType.Time) row[IndexSlot] = FieldValue.OfTime(row[IndexSlot].Integer + offset);
    }

    /// <summary>Counts an omission, and returns null.</summary>
    public FieldValue Omit(int reason)
    {
        Omitted[reason] += Repeats;
        return default;
    }
}

/// <summary>Stages cannot give a result within their limits, or a cursor is invalid.</summary>
public sealed class StageException(string message) : Exception(message);
