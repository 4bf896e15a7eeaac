namespace Massif.WebConsole;

/// <summary>A count. Cells with the same time and value add up.</summary>
/// <param name="Time">A time in its interval, in seconds since 1970; 0 for a panel that is not over time.</param>
/// <param name="Value">The value of the panel's field; null for the remainder.</param>
/// <param name="Count">The count.</param>
internal sealed record Cell(long Time, string? Value, long Count);

/// <summary>The counts of a panel.</summary>
/// <param name="Cells">The counts.</param>
/// <param name="Distinct">The number of distinct values of the field.</param>
/// <param name="Warning">Why the counts may be wrong; null if they are exact.</param>
internal sealed record Tally(IReadOnlyList<Cell> Cells, long Distinct = 0, string? Warning = null);
