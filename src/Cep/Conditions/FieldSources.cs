using System.Collections.Immutable;

namespace Massif.Cep;

/// <summary>Where events keep the values of a name in a query.</summary>
/// <param name="Fields">The places, in order of precedence.</param>
/// <param name="IsUnion">Whether the name has the values of all of them, as <c>related.ip</c> does, instead of the first present.</param>
internal sealed record FieldSources(ImmutableArray<ConditionField> Fields, bool IsUnion = false)
{
    /// <summary>Resolves an unquoted name; null if it is no field.</summary>
    public static FieldSources? Of(string name) => ConditionField.TryParseInSearch(name, out var field) ? new([field]) : null;
}
