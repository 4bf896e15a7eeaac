using Massif.Domain;
using Massif.Query;

namespace Massif.Client.Queries;

/// <summary>Warns where a domain's feature level gives a query another meaning than the documented one.</summary>
internal static class LevelWarnings
{
    /// <summary>Returns the warnings for a result.</summary>
    public static IEnumerable<QueryHint> For(UserQuery query, SearchRequest request, SearchAnswer answer, bool mayBeEmpty)
    {
        if (answer.IsUntyped && EventFilter.UntypedWarning(request.Where!, mayBeEmpty) is { } missed) yield return WithRemedy(missed);
        if (!answer.IsBelowDecoded) yield break;
        var comparisons = SearchOutline.ComparisonsOf(request.Where).Concat(query.Plan?.WhereComparisons ?? []).ToList();
        if (comparisons.Exists(one => one.IsWord && (mayBeEmpty || one.Excludes)))
            yield return WithRemedy($"{Below}, a word searches only the line as it was received, not its decoded values or other fields.");
        if (comparisons.Exists(one => one.IsWithEmptyText))
            yield return WithRemedy($"{Below}, a missing field does not equal \"\", so != \"\" is true for events without the field.");
        if (PosixClasses.WarningFor(query.Plan?.Text ?? "") is { } posix) yield return new(posix);
    }

    private static string Below => FormattableString.Invariant($"Below feature level {Feature.DecodedValues.Level()}");

    private static QueryHint WithRemedy(string problem) => new($"{problem} Run: {Features.UpgradeCommand}");
}
