namespace Massif.Query.Stages;

/// <summary>What divides the rows of a group into transactions, and where the results go.</summary>
internal sealed class TransactionRules
{
    /// <summary>Splunk's default, which also ends a transaction that nothing else ends.</summary>
    public const int DefaultEventsMax = 1_000;

    public required int TimeSlot { get; init; }

    public required int DurationSlot { get; init; }

    public required int CountSlot { get; init; }

    /// <summary>Gets the slot with the events behind a row; null if they are not traced.</summary>
    public int? OriginSlot { get; init; }

    /// <summary>Gets or sets the most nanoseconds from the first row to the last.</summary>
    public Int128 SpanMax { get; set; } = Int128.MaxValue;

    /// <summary>Gets or sets the most nanoseconds between two rows.</summary>
    public Int128 PauseMax { get; set; } = Int128.MaxValue;

    /// <summary>Gets or sets the most rows; null for the default.</summary>
    public int? EventsMax { get; set; }

    /// <summary>Gets or sets the slot that is true in a row which starts a transaction.</summary>
    public int? StartSlot { get; set; }

    /// <summary>Gets or sets the slot that is true in a row which ends one.</summary>
    public int? EndSlot { get; set; }

    /// <summary>Gets or sets the slot that says whether it has its start and end; null if it is left out without them.</summary>
    public int? ClosedSlot { get; set; }

    /// <summary>Gets the slots whose distinct values are listed, each with the slot of the list.</summary>
    public List<(int Source, int Target)> Lists { get; } = [];

    /// <summary>Gets the reason for a transaction without its start or end.</summary>
    public required int Incomplete { get; init; }

    /// <summary>Gets the reason for one that was split at the default number of rows.</summary>
    public required int Split { get; init; }

    /// <summary>Gets the reason for one with too many values to list.</summary>
    public required int TooManyValues { get; init; }
}

/// <summary>Joins the successive rows of each group, which are in order of time. The result is the first row with further slots.</summary>
internal sealed class Transactions(RowOrder order, int[] keySlots, TransactionRules rules) : AllRows(order, keySlots)
{
    // As for values(), so that a row fits in a response.
    private const int ValuesMax = 1_000, CharactersMax = 256 * 1024;

    protected override void DrainGroup(List<(int Number, FieldValue[] Slots)> group, StageRow row, Action next)
    {
        var open = new List<FieldValue[]>();
        foreach (var (_, slots) in group)
        {
            row.Pace();
            if (open.Count > 0 && !Continues(open, slots, row))
            {
                Close(open, row, next);
                open.Clear();
            }

            open.Add(slots);
        }

        Close(open, row, next);
    }

    private static bool Holds(FieldValue[] slots, int? test) => test is { } slot && slots[slot].IsTrue;

    private Int128 TimeOf(FieldValue[] slots) => slots[rules.TimeSlot].Integer;

    private bool Continues(List<FieldValue[]> open, FieldValue[] slots, StageRow row)
    {
        if (Holds(open[^1], rules.EndSlot) || Holds(slots, rules.StartSlot)) return false;
        if (TimeOf(slots) - TimeOf(open[0]) > rules.SpanMax || TimeOf(slots) - TimeOf(open[^1]) > rules.PauseMax) return false;
        if (open.Count < (rules.EventsMax ?? TransactionRules.DefaultEventsMax)) return true;
        if (rules.EventsMax is null) row.Omit(rules.Split);
        return false;
    }

    private void Close(List<FieldValue[]> rows, StageRow row, Action next)
    {
        var hasStart = rules.StartSlot is null || Holds(rows[0], rules.StartSlot);
        var hasEnd = rules.EndSlot is null || Holds(rows[^1], rules.EndSlot);
        if (!(hasStart && hasEnd) && rules.ClosedSlot is null)
        {
            row.Omit(rules.Incomplete);
            return;
        }

        rows[0].CopyTo(row.Slots, 0);
        var duration = new ExactNumber(rows[^1][rules.TimeSlot].Integer, -9) - new ExactNumber(rows[0][rules.TimeSlot].Integer, -9);
        row.Slots[rules.DurationSlot] = FieldValue.Of(duration);
        row.Slots[rules.CountSlot] = FieldValue.Of(rows.Count);
        if (rules.OriginSlot is { } origin) row.Slots[origin] = OriginOf(rows, origin);
        if (rules.ClosedSlot is { } closed) row.Slots[closed] = FieldValue.Of(hasStart && hasEnd ? 1 : 0);
        var isCut = false;
        foreach (var (source, target) in rules.Lists) row.Slots[target] = ValuesOf(rows, source, ref isCut);
        if (isCut) row.Omit(rules.TooManyValues);
        next();
    }

    private static FieldValue OriginOf(List<FieldValue[]> rows, int slot)
    {
        var all = new OriginState();
        foreach (var slots in rows) all.Add(slots[slot], time: 0, repeats: 1);
        return all.Result;
    }

    private static FieldValue ValuesOf(List<FieldValue[]> rows, int slot, ref bool isCut)
    {
        var values = new List<FieldValue>();
        var characters = 0;
        foreach (var value in rows.SelectMany(slots => slots[slot].Items).DistinctBy(value => value.Text))
        {
            characters += value.Text.Length;
            if (values.Count == ValuesMax || characters > CharactersMax)
            {
                isCut = true;
                break;
            }

            values.Add(value);
        }

        return values is [var only] ? only : FieldValue.Of(values);
    }
}
