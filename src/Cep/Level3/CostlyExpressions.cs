using Massif.Query;

namespace Massif.Cep.Level3;

/// <summary>Finds the regular expressions that cores reject below feature level 4, where rules have no fuel.</summary>
public static class CostlyExpressions
{
    /// <summary>Returns the error for a valid condition in the rule language; null if it has no such expression.</summary>
    public static string? ErrorIn(string condition) => ErrorOf(In(condition));

    /// <summary>Returns the error for the valid condition of an exception; null if it has none, or no such expression.</summary>
    public static string? ErrorInException(string? where) =>
        where is not null && EventFilter.TryParse(where, out var filter, out _, Dialect.Typed, PatternBudget.Unlimited())
            ? ErrorIn(filter.Sources[0])
            : null;

    /// <summary>Returns the error for the first such expression that a rule's deployed version lacks; null if there is none.</summary>
    public static string? ErrorIn(RuleDefinition rule, RuleDefinition? deployed = null) =>
        ErrorOf(deployed is null ? In(rule) : In(rule).Except(In(deployed)));

    private static string? ErrorOf(IEnumerable<string> found) => found.Distinct().FirstOrDefault(ExpressionCost.IsHigh) is { } expression
        ? $"the regular expression \"{expression}\" could stall all cores on one long event. Repeat less, above all within groups; "
            + "join alternatives with 'or'; leave out comments and (?x); or use 'like'"
        : null;

    private static IEnumerable<string> In(RuleDefinition rule)
    {
        var ofAlarms = rule.Steps.Where(step => rule.AlarmsOfStep(step).Count > 0).Select(step => step.Where)
            .Append(rule.AlarmsOf.Count > 0 ? rule.Where : "").Append(rule.Unless is { AlarmsOf.Count: > 0 } unless ? unless.Where : "");
        var alarmTests = new AlarmConditions(null, Dialect.Typed);
        return ofAlarms.Where(MayHave).Select(text => ConditionReader.Read(text, alarmTests, int.MaxValue).Text)
            .Concat(rule.EventConditions().Where(MayHave).Select(text => EventFilter.Expand(text, Dialect.Typed))).SelectMany(In);

        static bool MayHave(string text) =>
            text.Contains('/', StringComparison.Ordinal) || text.Contains("matches", StringComparison.OrdinalIgnoreCase);
    }

    private static IEnumerable<string> In(string condition) => PredicateScanner.TryScan(condition, out var tokens, out _, Dialect.Typed)
        ? tokens.Zip(tokens.Skip(1)).Where(pair => pair is ({ Kind: TokenKind.Word, Text: "matches" }, { Kind: TokenKind.Quoted }))
            .Select(pair => pair.Second.Text)
        : [];
}
