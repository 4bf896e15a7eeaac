using System.Globalization;
using System.Numerics;
using Massif.Events;
using Massif.Query;
using static System.FormattableString;

namespace Massif.Cep.Lint;

/// <summary>Finds why a valid rule can never raise an alarm, and values that cannot mean what they seem to. Cores do not use it.</summary>
public static class RuleLint
{
    private const string Never = "can never match", Unreachable = "can never reach its threshold";

    /// <summary>Returns the warnings for a rule, as sentences.</summary>
    /// <param name="rule">A valid rule.</param>
    /// <param name="checkValue">Returns a further warning for a field and a value that it is compared with, or null.</param>
    public static IEnumerable<string> Check(RuleDefinition rule, Func<string, string, string?> checkValue)
    {
        var forms = rule.EventConditions().Distinct().ToDictionary(text => text, NormalForm.Parse);
        var ofValues = forms.Values.SelectMany(Equalities)
            .Select(test => OfValue(test) ?? checkValue(test.Field.Name, test.Values[0].Text))
            .Concat(forms.Values.SelectMany(form => form.Tests).Select(OfExpression));
        return OfPatterns(rule, text => forms.GetValueOrDefault(text) ?? NormalForm.All()).Concat(ofValues).OfType<string>().Distinct();
    }

    /// <summary>Returns the warnings for a single condition.</summary>
    public static IEnumerable<string> Check(string condition, Func<string, string, string?> checkValue) =>
        Equalities(NormalForm.Parse(condition)).Select(test => OfValue(test) ?? checkValue(test.Field.Name, test.Values[0].Text))
            .Prepend(OfPattern("The condition", NormalForm.Parse(condition), [])).OfType<string>();

    /// <summary>Returns the values that a condition looks for with <c>==</c>, <c>in</c> or a colon.</summary>
    public static IEnumerable<(string Field, string Value)> WantedValues(string condition) =>
        Equalities(NormalForm.Parse(condition)).Where(test => !test.IsNegated).Select(test => (test.Field.Name, test.Values[0].Text));

    /// <summary>Returns true only if every event that meets a condition has a field.</summary>
    public static bool Requires(string condition, string field) =>
        Contradiction.In(NormalForm.All(NormalForm.Parse(condition), NormalForm.Parse($"not exists {field}"))) is not null;

    private static IEnumerable<NormalTest> Equalities(NormalForm form) => form.Tests.Where(test => test.Operator == NormalTest.Equality)
        .SelectMany(test => test.Values.Select(value => test with { Values = [value] }))
        .Where(test => test.Values[0].Text.Length > 0); // The empty text stands for a missing field, which suits every field.

    private static string? OfExpression(NormalTest test)
    {
        if (test.Operator != "matches") return null;
        var expression = test.Values[0].Text;
        if (PosixClasses.WarningFor(expression) is { } warning) return warning;
        return Pattern.Compile(expression, out _) is { StepsPerChar: > RuleBudget.MaxRuleSteps }
            ? $"{test} takes more steps per byte than a rule may, so it cannot match a long text. Repeat less, or use like."
            : null;
    }

    private static string? OfValue(NormalTest test)
    {
        var (field, value, equal) = (test.Field, test.Values[0].Text, test with { IsNegated = false });
        if (field.Kind == FieldKind.Number && !ValueRanges.Passing(equal).Any() && ValueRanges.Of(field) is var (first, last))
            return Invariant($"{equal} is outside the field's range, {first} to {last}.");

        // Policies and HTTP have the values * and */*.
        var mayBeLiteral = (field.IsLabel || field.Field == EventField.UrlPath) && !value.Any(char.IsLetterOrDigit);
        return value.Contains('*', StringComparison.Ordinal) && !mayBeLiteral
            ? $"{equal} matches only a literal asterisk. For a wildcard, write {equal with { Operator = "like" }}."
            : null;
    }

    private static IEnumerable<string?> OfPatterns(RuleDefinition rule, Func<string, NormalForm> formOf)
    {
        var where = formOf(rule.AlarmsOf.Count == 0 ? rule.Where : "");
        if (OfPattern("The rule", where, rule.Steps.Count == 0 ? rule.Key : []) is { } never) return [never];
        return
        [
            OfMeasure(rule, where),
            .. from one in rule.Steps.Index()
               where rule.AlarmsOfStep(one.Item).Count == 0
               select OfStep(Invariant($"Step {one.Index + 1}"), Within(one.Item.Where), one.Item),
            rule.Unless is { AlarmsOf: [] } unless ? OfStep("'unless'", formOf(unless.Where), unless) : null,
            .. rule.Process?.Activities.Select(one => OfPattern("An activity", Within(one.Where), rule.Key)) ?? [],
        ];

        NormalForm Within(string condition) => NormalForm.All(where, formOf(condition));

        string? OfStep(string name, NormalForm form, RuleStep step) => OfPattern(name, form, step.Key.Count > 0 ? step.Key : rule.Key);
    }

    private static string? OfPattern(string subject, NormalForm form, IEnumerable<string> key)
    {
        if (Contradiction.In(form) is { } tests) return $"{subject} {Never}: no event satisfies '{tests}'.";
        return key.FirstOrDefault(name => !name.EndsWith('?') && FieldOf(name) is { } field && Excludes(form, field)) is { } missing
            ? $"{subject} {Never}: its key needs {NormalTest.Shorten(missing)}, which the condition excludes."
            : null;
    }

    private static string? OfMeasure(RuleDefinition rule, NormalForm where)
    {
        var written = rule.Distinct + rule.FirstSeen + rule.Sum + rule.Average + rule.Percentile;
        if (FieldOf(written) is not { } field) return null;
        var name = NormalTest.Shorten(written);
        if (Excludes(where, field)) return $"The rule {Never}: it measures {name}, which the condition excludes.";
        var isInKey = rule.Key.Any(key => FieldOf(key.TrimEnd('?'))?.Name == field.Name);
        if (rule.FirstSeen.Length > 0)
            return isInKey && rule.LearnSeconds > 0 ? $"The rule {Never}: {name} is in the key, so no key has a new value." : null;
        if (rule.Distinct.Length > 0)
        {
            var most = isInKey ? 1 : rule.AlarmsOf.Count > 0 && !rule.CountsAllRules() && written == "rule.id" ? rule.AlarmsOf.Count
                : field.Kind == FieldKind.Word ? FieldTests.WordsOf(field.Field).Count(word => word.Length > 0)
                : RuleDefinition.DistinctMax;
            most = CountValues(where, field, most);
            return most < rule.Threshold
                ? Invariant($"The rule {Unreachable}: a key can have only {most} value{(most == 1 ? "" : "s")} of {name}.")
                : null;
        }

        var needed = rule.Sum.Length > 0
            ? NormalTest.Of(field, ">", "0")
            : NormalTest.Of(field, ">=", rule.Threshold.ToString(CultureInfo.InvariantCulture));
        return rule.AlarmsOf.Count == 0 && Contradiction.In(NormalForm.All(where, needed), field.Name) is { } tests
            ? $"The rule {Unreachable}: no event satisfies '{tests}'."
            : null;
    }

    // An upper bound, itself at most the given one.
    private static int CountValues(NormalForm form, ConditionField field, int most) => (int)BigInteger.Min(most, form switch
    {
        _ when field.IsLabel => most,
        NormalGroup { IsAll: false } any => any.Parts.Sum(part => (long)CountValues(part, field, most)),
        NormalGroup all => all.Parts.Aggregate(CountPassing(all.Parts, field, most), (least, part) => CountValues(part, field, least)),
        _ => CountPassing([form], field, most),
    });

    private static int CountPassing(IEnumerable<NormalForm> parts, ConditionField field, int most)
    {
        var tests = parts.OfType<NormalTest>().Where(test => test.Field == field).ToList();
        return (int)BigInteger.Min(most, tests.Count > 0 && ValueRanges.AppliesTo(field)
            ? ValueRanges.Passing(tests).Aggregate(BigInteger.Zero, (sum, range) => sum + range.Last - range.First + 1)
            : tests.Find(test => test is { IsNegated: false, Operator: NormalTest.Equality })?.Values.Count ?? most);
    }

    private static bool Excludes(NormalForm form, ConditionField field) =>
        Contradiction.In(NormalForm.All(form, NormalTest.Of(field, NormalTest.Existence))) is not null;

    private static ConditionField? FieldOf(string name) => ConditionField.TryParse(name, Dialect.Decoded, out var field) ? field : null;
}
