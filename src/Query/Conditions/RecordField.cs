using System.Collections.Immutable;
using Massif.Events;

namespace Massif.Query;

/// <summary>A field of a record that is no event, for conditions in the language of rules.</summary>
/// <typeparam name="T">The record.</typeparam>
/// <param name="Name">Its name.</param>
/// <param name="Kind">How its value is compared: as text, word, number, address or set.</param>
/// <param name="Read">Returns its value as text; nothing if the record lacks the field. Only a set has several.</param>
public sealed record RecordField<T>(string Name, FieldKind Kind, Func<T, IEnumerable<string>> Read)
{
    /// <summary>Gets the values that a word can have.</summary>
    public ImmutableArray<string> Words { get; init; } = [];

    /// <summary>Gets whether its values can have any type, as those of labels and of ECS names outside the schema.</summary>
    internal bool IsLabel => Kind == FieldKind.Text && ConditionField.TryResolve(Name, out var known) && known.IsLabel;
}
