namespace Massif.Contracts;

/// <summary>A column that stages select or compute.</summary>
/// <param name="Name">Its key in each row.</param>
/// <param name="Role"><c>time</c> for the intervals of a timechart, <c>group</c> for what rows are grouped by, or <c>value</c>.</param>
public sealed record SearchColumn(string Name, string Role);

/// <summary>A reason why a result is not exact.</summary>
/// <param name="Kind"><c>estimate</c>, <c>omitted</c>, <c>order</c> or <c>lookup</c>.</param>
/// <param name="Text">A sentence with the column and its error, or with what was left out.</param>
public sealed record SearchNote(string Kind, string Text);

/// <summary>A field that occurs.</summary>
/// <param name="Name">Its name, without quotes.</param>
/// <param name="Count">Number of events that have it.</param>
/// <param name="Types">
/// The types of its values, most frequent first: <c>number</c>, <c>time</c>, <c>address</c>, <c>boolean</c>, <c>text</c> or <c>array</c>.
/// </param>
/// <param name="Top">Its most frequent values, at most 20, by their first 128 bytes. Times have none.</param>
/// <param name="Distinct">Number of distinct values, if there are at most 500.</param>
/// <param name="Sampled">True if there are more. Then <c>top</c> comes from a sample of 500, and has no counts.</param>
public sealed record FieldSummary(
    string Name, long Count, IReadOnlyList<string> Types, IReadOnlyList<FrequentValue> Top, long? Distinct = null, bool? Sampled = null);

/// <summary>A frequent value of a field.</summary>
/// <param name="Value">The value.</param>
/// <param name="Count">How often it occurs. Absent if it comes from a sample.</param>
public sealed record FrequentValue(string Value, long? Count = null);
