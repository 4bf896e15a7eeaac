using System.Diagnostics.CodeAnalysis;

namespace Massif.Query;

/// <summary>Conditions on records that are no events, for example on alarms.</summary>
public static class RecordFilter
{
    /// <inheritdoc cref="EventFilter.Expand(string)"/>
    public static string Expand<T>(string condition, IReadOnlyList<RecordField<T>> fields, Dialect dialect) =>
        ConditionReader.Read(condition, new RecordTests<T>(fields, dialect)).Text;

    /// <summary>Reads a condition. An error has its column.</summary>
    /// <param name="text">The condition.</param>
    /// <param name="fields">The fields of the record.</param>
    /// <param name="holds">Gets the condition. It cannot fail.</param>
    /// <param name="error">Gets the first error.</param>
    /// <param name="dialect">What the text means.</param>
    /// <param name="budget">Limits its cost; null for the limit of a query.</param>
    public static bool TryParse<T>(
        string text,
        IReadOnlyList<RecordField<T>> fields,
        [NotNullWhen(true)] out Predicate<T>? holds,
        [NotNullWhen(false)] out string? error,
        Dialect dialect = Dialect.Decoded,
        PatternBudget? budget = null)
    {
        var read = ConditionReader.Read(text, new RecordTests<T>(fields, dialect), budget: budget ?? new(PatternCost.OfQuery));
        (holds, error) = (read.Condition, read.Error?.ToString());
        return holds is not null;
    }
}
