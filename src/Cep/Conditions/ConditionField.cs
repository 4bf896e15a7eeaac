using Massif.Events;

namespace Massif.Cep;

/// <summary>A field in a condition: one of the schema, or an attribute (<c>labels.NAME</c>).</summary>
/// <param name="Field">The field; <see cref="EventField.Attributes"/> for an attribute.</param>
/// <param name="Label">The name of the attribute; empty for a field of the schema.</param>
internal readonly record struct ConditionField(EventField Field, string Label)
{
    private const string LabelPrefix = "labels.";

    /// <summary>Gets the name as in rules.</summary>
    public string Name => IsLabel ? LabelPrefix + Label : FieldNames.NameOf(Field);

    /// <summary>Gets how to read its values.</summary>
    public FieldKind Kind => IsLabel ? FieldKind.Text : FieldNames.KindOf(Field);

    /// <summary>Gets whether it is an attribute.</summary>
    public bool IsLabel => Label.Length > 0;

    /// <summary>Gets whether it is in the header, which many events have in common.</summary>
    public bool IsInHeader => !IsLabel && (FieldNames.IsInHeader(Field) || Kind == FieldKind.Word);

    /// <summary>Finds a field by its name. The late mark is none: edges and rules see events without it.</summary>
    public static bool TryParse(string name, out ConditionField field) =>
        TryParseInSearch(name, out field) && field.Field != EventField.Late;

    /// <summary>Finds a field that a search can read.</summary>
    public static bool TryParseInSearch(string name, out ConditionField field)
    {
        field = new(default, "");
        if (FieldNames.TryParse(name, out var known))
        {
            field = new(known, "");
            return true;
        }

        if (!name.StartsWith(LabelPrefix, StringComparison.Ordinal) || name.Length == LabelPrefix.Length) return false;
        field = new(EventField.Attributes, name[LabelPrefix.Length..]);
        return true;
    }
}
