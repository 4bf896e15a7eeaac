namespace Massif.Query.Stages;

/// <summary>Notices which kinds of values a sort has met in a column, to say so if they have no common order.</summary>
/// <param name="Name">The name of the column.</param>
/// <param name="FirstCount">Where its counts begin among a row's omissions, which runs add up. There is one for each kind.</param>
internal sealed record SortedKinds(string Name, int FirstCount)
{
    private static readonly string[] KindNames = ["numbers", "durations", "sizes", "times", "addresses", "levels", "text"];

    /// <summary>Gets the number of its counts.</summary>
    public static int Counts => KindNames.Length;

    /// <summary>Counts the value in a slot.</summary>
    public void Count(StageRow row, int slot, Collation collation)
    {
        ref var value = ref row.Slots[slot];
        if (value.Type is FieldType.Null or FieldType.Array) return;
        value = value.WithOrder();
        var kind = value.Type == FieldType.Time ? OrderKind.Time : collation.Read(value).Kind;
        row.Omitted[FirstCount + (int)kind] += row.Repeats;
    }

    /// <summary>Returns the note after all rows; null if they had one kind at most.</summary>
    public string? NoteFor(StageRow totals)
    {
        var kinds = KindNames.Where((_, kind) => totals.Omitted[FirstCount + kind] != 0).ToList();
        return kinds.Count > 1 ? $"The values of {Name} have no common order, so sort put {string.Join(" before ", kinds)}." : null;
    }
}
