using System.Text;
using Massif.Events;

namespace Massif.Query;

/// <summary>A field in a condition: one of the schema, or an attribute (<c>labels.NAME</c>).</summary>
/// <param name="Field">The field; <see cref="EventField.Attributes"/> for an attribute.</param>
/// <param name="Label">The name of the attribute; empty for a field of the schema.</param>
internal readonly record struct ConditionField(EventField Field, string Label)
{
    /// <summary>What precedes the name of a label.</summary>
    public const string LabelPrefix = "labels.";

    /// <summary>The name that stands for the line and all values of an event.</summary>
    public const string AllValuesName = "_all";

    /// <summary>Gets the field <see cref="AllValuesName"/>.</summary>
    public static ConditionField AllValues { get; } = new(EventField.Original, "") { IsAllValues = true };

    /// <summary>Gets whether it is <see cref="AllValues"/>.</summary>
    public bool IsAllValues { get; private init; }

    /// <summary>Gets the places of a name that stands for others. It is tested like a label, and <see cref="Label"/> is the name.</summary>
    public FieldSources? Sources { get; private init; }

    /// <summary>Gets the name as in rules.</summary>
    public string Name => this switch
    {
        { IsAllValues: true } => AllValuesName,
        { Sources: not null } => Label,
        { IsLabel: true } => LabelPrefix + Label,
        _ => FieldNames.NameOf(Field),
    };

    /// <summary>Gets how to read its values.</summary>
    public FieldKind Kind => IsLabel ? FieldKind.Text : FieldNames.KindOf(Field);

    /// <summary>Gets whether it is an attribute.</summary>
    public bool IsLabel => Label.Length > 0;

    /// <summary>Gets whether it is in the header, which many events have in common.</summary>
    public bool IsInHeader => !IsLabel && (FieldNames.IsInHeader(Field) || Kind == FieldKind.Word);

    /// <summary>Gets the stored fields that its value depends on.</summary>
    public FieldSet Reads => Sources?.Reads ?? (IsLabel ? new([], [Encoding.UTF8.GetBytes(Label)]) : FieldSet.Of(Field));

    /// <summary>Finds a field by its name. The late mark is none: edges and rules see events without it.</summary>
    public static bool TryParse(string name, out ConditionField field) =>
        TryParseInSearch(name, out field) && field.Field != EventField.Late;

    /// <summary>Finds the field of a rule's key or aggregation. Later dialects accept quotes, ECS names and aliases.</summary>
    public static bool TryParse(string written, Dialect dialect, out ConditionField field) =>
        (dialect >= Dialect.Typed && TryResolve(FieldSyntax.Unquote(written), out field))
        || TryParse(written, out field)
        || (dialect >= Dialect.Decoded && TryResolveAlias(written, out field));

    /// <summary>Finds a field of the schema other than the late mark, a label or an ECS name.</summary>
    public static bool TryResolve(string name, out ConditionField field)
    {
        if (TryParseInSearch(name, out field) && !FieldSources.HasLabelToo(field.Field)) return field.Field != EventField.Late;
        var sources = FieldSources.Of(name);
        field = new(EventField.Attributes, name) { Sources = sources };
        return sources is not null;
    }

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

    private static bool TryResolveAlias(string name, out ConditionField field)
    {
        // A sender's label must not overrule the parsed field in a key, so it comes last.
        var places = FieldAliases.SourcesOf(name)?.Fields.OrderBy(place => place.Label == name);
        field = new(EventField.Attributes, name) { Sources = places is null ? null : new([.. places]) };
        return field.Sources is not null;
    }
}
