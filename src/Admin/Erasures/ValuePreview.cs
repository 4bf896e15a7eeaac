using Massif.Events;
using Massif.Query.Erasures;
using static System.FormattableString;

namespace Massif.Admin;

/// <summary>Describes the values that an erasure takes, and those that it leaves out.</summary>
internal static class ValuePreview
{
    private const int MaxListed = 50, MaxLength = 200;

    /// <summary>Returns the lines for a selection that has seen all events.</summary>
    public static IEnumerable<string> Describe(WholeValues selection) =>
    [
        .. selection.Matched.Values.Count == 0 ? [] : List(selection.Matched).Prepend("Values to erase, with their events:"),
        .. selection.LeftOut == 0 ? [] : List(selection.Longer).Prepend(
            Invariant($"Events left out, because the query matches only a part of a longer value: {selection.LeftOut}.")),
    ];

    private static IEnumerable<string> List(ValueTally tally)
    {
        var ranked = tally.Rank();
        foreach (var (value, events) in ranked.Take(MaxListed))
            yield return Invariant($"  {events,7}  {EventText.Printable(value.Length > MaxLength ? $"{value[..MaxLength]}..." : value)}");
        if (ranked.Count > MaxListed)
            yield return Invariant($"  and {(tally.IsCut ? "more than " : "")}{ranked.Count - MaxListed} other values");
    }
}
