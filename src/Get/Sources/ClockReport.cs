namespace Massif.Get.Sources;

/// <summary>A finding that the clock of a host is wrong.</summary>
/// <param name="Host">The input, sender and host.</param>
/// <param name="OffsetSeconds">How far it is ahead; negative if it is behind, and null for a date such as 1970 or 9999.</param>
public sealed record ClockReport(SourceName Host, long? OffsetSeconds)
{
    /// <summary>Gets the number of other hosts that were found at the same time and have no report of their own.</summary>
    public int Others { get; init; }
}
