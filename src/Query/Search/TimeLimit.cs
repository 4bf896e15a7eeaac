namespace Massif.Query;

/// <summary>A limit that a condition puts on <c>@timestamp</c> or <c>event.created</c>.</summary>
/// <param name="Time">The limit.</param>
/// <param name="IsStart">Whether the condition selects the events after it, rather than those before it.</param>
public sealed record TimeLimit(DateTimeOffset Time, bool IsStart)
{
    /// <summary>Returns the limits in a condition of the rule language, without those in its subsearches.</summary>
    public static IReadOnlyList<TimeLimit> In(string condition) =>
        [.. In(ConditionReader.ParseRule(condition, Dialect.Decoded, new(PatternCost.OfQuery)), isNegated: false)];

    private static IEnumerable<TimeLimit> In(Node node, bool isNegated) => node switch
    {
        NotNode not => In(not.Part, !isNegated),
        TestNode { Field: "@timestamp" or "event.created" } test => OfTest(test, isNegated),
        _ => node.Children.SelectMany(child => In(child, isNegated)),
    };

    private static IEnumerable<TimeLimit> OfTest(TestNode test, bool isNegated)
    {
        foreach (var literal in test.Literals)
        {
            if (TimeLiteral.ParseAbsolute(literal.Text) is not { } nanoseconds) continue;
            var time = DateTimeOffset.UnixEpoch.AddTicks(nanoseconds / TimeSpan.NanosecondsPerTick);
            if (test.Operator.Text is ">" or ">=") yield return new(time, IsStart: !isNegated);
            if (test.Operator.Text is "<" or "<=") yield return new(time, IsStart: isNegated);
            if (test.Operator.Text is not ("==" or "in") || isNegated) continue;
            yield return new(time, IsStart: true);
            yield return new(time.AddTicks(1), IsStart: false);
        }
    }
}
