using Massif.Query;
using Massif.Query.Stages;

namespace Massif.WebConsole;

/// <summary>Hides the reports of Massif's nodes. Findings of probes and messages of topics have other datasets, and stay.</summary>
internal static class OwnEvents
{
    public const string Only = "event.dataset == massif", Others = $"not {Only}";

    /// <summary>The value of the URL parameter <c>own</c> that includes them.</summary>
    public const string Show = "show";

    /// <summary>The rule, for the readers of a report.</summary>
    public const string Rule = "Massif's own events count only in queries that ask for event.dataset:massif.";

    /// <summary>Returns whether a valid query names their dataset, without negating it. No other term can add them to a result.</summary>
    public static bool AreAskedFor(string? condition, StagePlan? plan = null) =>
        SearchOutline.ComparisonsOf(condition).Concat(plan?.WhereComparisons ?? []).Any(one =>
            one is { Field: "event.dataset", Excludes: false } && one.Value.Trim('*').Equals("massif", StringComparison.OrdinalIgnoreCase));

    public static string Hide(string? condition) => string.IsNullOrEmpty(condition) ? Others : $"({condition}) and {Others}";
}
