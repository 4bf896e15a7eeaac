namespace Massif.Query.Stages;

/// <summary>A parsed expression with its offset, its value if it is a literal, and its name if it is a field.</summary>
internal sealed record Operand(Formula Of, int At, FieldValue? Literal = null, string? Field = null)
{
    /// <summary>Gets whether it is a quoted text or joined to one, so that <c>+</c> concatenates.</summary>
    public bool IsText { get; init; } = Literal?.Type == FieldType.Text;

    /// <summary>Gets a number as it was written, because <c>250ms</c> and <c>1.10</c> can also be meant as text.</summary>
    public string? Written { get; init; }

    /// <summary>Gets the slot if it is a column.</summary>
    public int? Slot { get; private init; }

    public static Operand Constant(FieldValue value, int at) => new(_ => value, at, value);

    public static Operand Column(StageColumn column, int at)
    {
        var slot = column.Slot;
        return new(row => row.Slots[slot], at, Field: column.Name) { Slot = slot };
    }

    /// <summary>Returns the text of a literal, for what is compiled once.</summary>
    public string FixedText() => Literal?.Text ?? throw StageScanner.Error(At, "a text in quotes was expected");

    /// <summary>Returns a condition that is true if the value or one of its items passes a test.</summary>
    public Operand Passes(Func<FieldValue, StageRow, bool> test) => new(
        row =>
        {
            var value = Of(row);
            if (value.Type != FieldType.Array) return FieldValue.Of(!value.IsNull && test(value, row));
            foreach (var item in value.Items)
                if (test(item, row)) return FieldValue.Of(true);
            return FieldValue.Of(false);
        },
        At);

    public Operand Negated() => new(row => FieldValue.Of(!Of(row).IsTrue), At);
}
