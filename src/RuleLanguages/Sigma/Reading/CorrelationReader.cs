using System.Globalization;
using Massif.Configuration;
using Massif.RuleLanguages.Sigma.Model;

namespace Massif.RuleLanguages.Sigma.Reading;

/// <summary>Reads correlations. What it would have to ignore or guess is an error.</summary>
internal static class CorrelationReader
{
    private const int Median = 50;
    private const string NoUpperBound = "upper bounds and exact values are not supported";

    // value_median, "percentile" and "generate" in this place are additions of pySigma.
    private static readonly string[] Keys = ["type", "rules", "aliases", "group-by", "timespan", "condition", "generate"];
    private static readonly string[] Bounds = ["gt", "gte", "lt", "lte", "eq", "neq"];
    private static readonly string[] ConditionKeys = [.. Bounds, "field", "percentile"];

    private static readonly string[] Types =
        ["event_count", "value_count", "value_sum", "value_avg", "value_percentile", "value_median", "temporal", "temporal_ordered"];

    /// <summary>Reads a correlation.</summary>
    public static SigmaCorrelation Read(YamlMap map)
    {
        var head = RuleReader.Head(map);
        var body = map.Entries.GetValueOrDefault("correlation") as YamlMap ?? throw new SigmaException("the correlation is not a map");
        CheckKeys(body, Keys, "the correlation");

        // A document may have custom keys, but not those that say what it finds.
        string[] misplaced = [.. Keys.Except(["generate"]), .. ConditionKeys, "timeframe", "detection", "filter"];
        if (map.Entries.Keys.FirstOrDefault(key => misplaced.Any(known => AreAlike(known, key))) is { } outside)
            throw new SigmaException($"'{outside}' is beside 'correlation', where it has no effect");
        var (type, rules) = (RuleReader.Text(body, "type"), Names(body, "rules"));
        if (!Types.Contains(type)) throw new SigmaException($"unknown correlation type '{type}'; the types are {string.Join(", ", Types)}");
        if (rules.Count == 0) throw new SigmaException("the correlation references no rules");
        return new(head, type, rules, Names(body, "group-by"), Seconds(RuleReader.Text(body, "timespan")), Limit(body, type))
        {
            Aliases = AliasesOf(body),
            KeepsRules = Flag(body, "generate") | Flag(map, "generate"),
        };
    }

    private static bool AreAlike(string known, string key) =>
        known.Where(char.IsLetter).SequenceEqual(key.ToLowerInvariant().Where(char.IsLetter));

    private static void CheckKeys(YamlMap map, string[] allowed, string owner)
    {
        if (map.Entries.Keys.Except(allowed).FirstOrDefault() is not { } key) return;
        var advice = Array.Find(allowed, known => AreAlike(known, key)) is { } meant ? $"write '{meant}'"
            : allowed == Keys && ConditionKeys.Contains(key) ? "it belongs in the condition"
            : $"its keys are {string.Join(", ", allowed)}";
        throw new SigmaException($"{owner} cannot have the key '{key}'; {advice}");
    }

    private static IReadOnlyList<string> Names(YamlMap map, string key)
    {
        var names = RuleReader.Texts(map, key);
        var isWhole = map.Entries.GetValueOrDefault(key) switch
        {
            YamlList list => list.Items.All(item => item is YamlScalar { IsNull: false }),
            var other => other is null or YamlScalar { IsNull: false },
        };
        return isWhole && !names.Contains("") ? names : throw new SigmaException($"'{key}' is not a list of names");
    }

    private static bool Flag(YamlMap map, string key) => map.Has(key) && (bool.TryParse(RuleReader.Text(map, key), out var flag)
        ? flag
        : throw new SigmaException($"'{key}' is neither true nor false"));

    private static Dictionary<string, IReadOnlyDictionary<string, string>> AliasesOf(YamlMap body)
    {
        var aliases = new Dictionary<string, IReadOnlyDictionary<string, string>>(StringComparer.Ordinal);
        if (!body.Has("aliases")) return aliases;
        if (body.Entries["aliases"] is not YamlMap section) throw new SigmaException("'aliases' is not a map");
        foreach (var (alias, node) in section.Entries)
        {
            if (node is not YamlMap fields || fields.Entries.Keys.Any(rule => RuleReader.Text(fields, rule).Length == 0))
                throw new SigmaException($"the alias '{alias}' is not a map of rules and fields");
            aliases.Add(alias, fields.Entries.Keys.ToDictionary(rule => rule, rule => RuleReader.Text(fields, rule)));
        }

        return aliases;
    }

    private static int Seconds(string text)
    {
        var unit = text.Length > 0 ? text[^1] switch { 's' => 1, 'm' => 60, 'h' => 3600, 'd' => 24 * 3600, _ => 0 } : 0;
        return unit > 0 && int.TryParse(text[..^1], NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            && (long)number * unit is > 0 and <= int.MaxValue
            ? number * unit
            : throw new SigmaException($"timespan is '{text}', not a duration such as 30s, 15m, 1h or 2d");
    }

    private static CorrelationLimit? Limit(YamlMap body, string type)
    {
        if (!body.Has("condition")) return null;
        if (body.Entries["condition"] is not YamlMap condition)
            throw new SigmaException("the condition is not a map such as {gte: 10}; boolean expressions are not supported");
        var hasField = type.StartsWith("value_", StringComparison.Ordinal);
        var keys = type == "value_percentile" ? ConditionKeys : hasField ? [.. Bounds, "field"] : Bounds;
        CheckKeys(condition, keys, $"the condition of {type}");
        var fields = Names(condition, "field");
        if (fields.Count > 1) throw new SigmaException("counting the values of several fields is not supported");
        if (hasField && fields.Count == 0) throw new SigmaException($"a {type} needs a field in its condition");
        var (bound, isAbove) = LowerBound(condition, type);
        return new(bound, isAbove, hasField ? fields[0] : "", type == "value_percentile" ? Percentile(condition) : Median);
    }

    private static int Percentile(YamlMap condition) =>
        Number(condition, "percentile") is >= 1 and <= 100 and var percentile && decimal.IsInteger(percentile)
            ? (int)percentile
            : throw new SigmaException("a value_percentile needs 'percentile' in its condition, a whole number from 1 to 100");

    // An alarm is raised as soon as its threshold is reached, before it is known whether the value will exceed an upper bound.
    private static (decimal Bound, bool IsAbove) LowerBound(YamlMap condition, string type)
    {
        // A temporal correlation must match all of its rules, and cannot match more, so there a lone "eq" is only a lower bound.
        if (type is "temporal" or "temporal_ordered" && condition.Entries.Count == 1 && Number(condition, "eq") is { } equal)
            return decimal.IsInteger(equal) ? (equal, false) : throw new SigmaException("'eq' is not a whole number");
        var (above, least) = (Number(condition, "gt"), Number(condition, "gte"));
        if (above is null && least is null) throw new SigmaException($"the condition needs a lower bound, gt or gte: {NoUpperBound}");
        if (Bounds.Except(["gt", "gte"]).FirstOrDefault(condition.Entries.ContainsKey) is { } other)
            throw new SigmaException($"the condition has '{other}': {NoUpperBound}");
        return above is null || least > above ? (least!.Value, false) : (above.Value, true);
    }

    private static decimal? Number(YamlMap map, string key)
    {
        if (!map.Entries.ContainsKey(key)) return null;
        var text = RuleReader.Text(map, key);
        return decimal.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number) && Math.Abs(number) < 1L << 60
            ? number
            : throw new SigmaException($"'{key}' is '{text}', not a number");
    }
}
