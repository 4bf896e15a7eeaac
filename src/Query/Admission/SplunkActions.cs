using System.Text.RegularExpressions;
using Massif.Query.Stages;

namespace Massif.Query.Admission;

/// <summary>Lets a test of <c>action</c> also find the events that have the tested value in Splunk's Common Information Model.</summary>
/// <remarks>There, the action says how a login or a connection ended. Here, that is the outcome.</remarks>
internal static partial class SplunkActions
{
    private static readonly Dictionary<string, Meaning[]> Meanings = new(StringComparer.OrdinalIgnoreCase)
    {
        ["success"] = [new("authentication", "success")],
        ["failure"] = [new("authentication", "failure")],
        ["allowed"] = [new("network", "success"), new("intrusion_detection", "success")],

        // A connection also fails if nothing answers it.
        ["blocked"] = [new("network", "denied", "event.action"), new("intrusion_detection", "failure")],
    };

    /// <summary>Returns the conditions for the further events that a term of a filter means; none for other terms.</summary>
    public static IEnumerable<Node> ConditionsOf(TypedTerm term) =>
        from meant in MeaningsOf(IsAction(term.Name) ? term.Values.Select(value => value.Token.Text) : [])
        select Node.AllOf(Is("event.category", meant.Category), Is(meant.Field, meant.Value));

    /// <summary>Returns stages whose tests include these events. Rewriting the result changes nothing.</summary>
    public static string Rewrite(string stages)
    {
        if (!Test().IsMatch(stages) || PlanOf(stages) is not { } plan) return stages;
        var rewritten = SplunkQuery.ReplaceUnquoted(stages, Test(), test =>
        {
            var meanings = MeaningsOf(test.Groups["value"].Captures.Select(value => value.Value))
                .Select(one => $"(event.category=\"{one.Category}\" AND {one.Field}=\"{one.Value}\")");
            var further = string.Concat(meanings.Select(one => (test.Groups["not"].Success ? " AND NOT " : " OR ") + one));
            var isDone = stages.AsSpan(test.Index + test.Length).StartsWith(further);
            return isDone || !ReadsEvent(plan, stages, test.Index) ? test.Value : $"({test.Value}{further})";
        });
        return PlanOf(rewritten) is null ? stages : rewritten; // An earlier stage may have removed the outcome.
    }

    /// <summary>Returns whether the name at an offset is tested, and is not that of a column.</summary>
    private static bool ReadsEvent(StagePlan plan, string stages, int at)
    {
        if (SearchStart().Match(SplunkQuery.Masked(stages), at) is { Success: true } search)
        {
            return search.Index == 0
                || (PlanOf(stages[..search.Index])?.Scope is { HasEvents: true } scope && !scope.Columns.Exists(one => IsAction(one.Name)));
        }

        return plan.Scope.Written.Where(expression => expression.HasEvents && !expression.Columns.Any(IsAction))
            .SelectMany(expression => expression.Tree?.Descendants().OfType<TestNode>() ?? [])
            .Any(test => test.Subject is NameNode name && name.Name.Column == at + 1 && test.Values.All(value => value is ValueNode));
    }

    private static StagePlan? PlanOf(string stages) =>
        StagePlan.TryParse(stages, new() { IsExact = true }, out var plan, out _) ? plan : null;

    private static bool IsAction(string name) => name.Equals("action", StringComparison.OrdinalIgnoreCase);

    private static IEnumerable<Meaning> MeaningsOf(IEnumerable<string> values) =>
        values.Where(Meanings.ContainsKey).SelectMany(value => Meanings[value]).Distinct();

    private static TestNode Is(string field, string value) => TestNode.Of(1, field, "==", Token.OfValue(value));

    [GeneratedRegex("""
        (?<![\w.`])action
        ( \s*(==?|(?<not>!=))\s* ("(?<value>\w+)"|(?<value>\w+)(?![^\s()|\],]))
        | \s+(?<not>not\s+)?in\s*\( \s*(("(?<value>[^"\\]*)"|(?<value>[^\s(),"]+)(?![^\s),]))[\s,]*)+ \) )
        """, RegexOptions.IgnoreCase | RegexOptions.IgnorePatternWhitespace | RegexOptions.CultureInvariant)]
    private static partial Regex Test();

    [GeneratedRegex(@"\|\s*(?i:search)\s[^|]*\G", RegexOptions.RightToLeft)]
    private static partial Regex SearchStart();

    private sealed record Meaning(string Category, string Value, string Field = "event.outcome");
}
