using Massif.Events;
using Massif.Query;

namespace Massif.Cep;

/// <summary>Makes the <see cref="RuleOutline"/> of a whole rule set.</summary>
internal static class SetOutline
{
    /// <summary>Returns an outline that is true for every event that can affect an alarm.</summary>
    public static byte[] Of(RuleSet rules)
    {
        // Any replayed event advances the time of its replay, which can end a wait.
        byte[][] replayed = rules.HaveAbsence ? [RuleOutline.Flag(EventFlags.Replayed)] : [];
        var conditions = rules.Rules.Select(rule => rule.Where);
        var parts = rules.Dialect >= Dialect.Decoded ? BySource(conditions) : conditions.Select(where => where.Outline());
        var outline = RuleOutline.Any(parts.Concat(replayed));
        return outline.Length <= RuleOutline.BytesMax ? outline : RuleOutline.Everything;
    }

    /// <summary>
    /// Joins the conditions that begin with the same test, which usually names a source. An event of another source then costs one test
    /// instead of one for each rule. While the result is too large, the largest group is reduced to that test.
    /// </summary>
    private static byte[][] BySource(IEnumerable<Condition> conditions)
    {
        var groups = conditions.Select(TestsOf).GroupBy(tests => tests[0].Outline(), new KeyComparer()).ToList();
        var outlines = groups.ConvertAll(same => RuleOutline.All([same.Key, RuleOutline.Any(same.Select(RestOf))])).ToArray();
        var bytes = outlines.Sum(outline => (long)outline.Length + sizeof(int));
        foreach (var (index, largest) in outlines.Index().OrderByDescending(group => group.Item.Length).ToList())
        {
            if (bytes <= RuleOutline.BytesMax / 2) break; // An edge has steps for only a part of the largest outline.
            outlines[index] = groups[index].Key;
            bytes -= largest.Length - outlines[index].Length;
        }

        return outlines;
    }

    private static Condition[] TestsOf(Condition where) => where is AllOf { Parts: [_, ..] parts } ? [.. parts] : [where];

    private static byte[] RestOf(Condition[] tests) => RuleOutline.All(tests.Skip(1).Select(test => test.Outline()));
}
