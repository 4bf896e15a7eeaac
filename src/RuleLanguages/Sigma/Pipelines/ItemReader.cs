using Massif.Configuration;
using Massif.RuleLanguages.Sigma.Model;
using Massif.RuleLanguages.Sigma.Reading;

namespace Massif.RuleLanguages.Sigma.Pipelines;

/// <summary>Reads the steps of a pipeline: what they do, and for which rules and fields.</summary>
internal static class ItemReader
{
    /// <summary>Reads a step. A mistake is reported at its key.</summary>
    public static PipelineItem Read(YamlMap map)
    {
        var rules = Conditions(map, "rule", ItemConditions.OfRule);
        var items = Conditions(map, "detection_item", ItemConditions.OfTest);
        var fields = Conditions(map, "field_name", ItemConditions.OfField);
        return new(
            map.Text("id", ""),
            run => rules(run, new("", [])),
            (run, test) => items(run, test) && fields(run, test),
            Transformations.Read(map));
    }

    /// <summary>Returns a value or a list of values of a key.</summary>
    public static IReadOnlyList<string> Texts(YamlMap map, string key) => map.Entries.GetValueOrDefault(key) switch
    {
        YamlScalar scalar => [scalar.Text],
        YamlList list => [.. list.Items.OfType<YamlScalar>().Select(item => item.Text)],
        _ => [],
    };

    /// <summary>Reads conditions: a list, which <c>_cond_op</c> joins, or names, which <c>_cond_expr</c> joins.</summary>
    private static Func<PipelineRun, Test, bool> Conditions(
        YamlMap map, string kind, Func<YamlMap, Func<PipelineRun, Test, bool>?> read)
    {
        var (isAny, isNot) = (map.Text($"{kind}_cond_op", "and") == "or", map.Flag($"{kind}_cond_not", false));
        var expression = map.Text($"{kind}_cond_expr", "");
        var named = new Dictionary<string, Func<PipelineRun, Test, bool>>(StringComparer.Ordinal);
        var conditions = map.Entries.GetValueOrDefault($"{kind}_conditions") switch
        {
            YamlMap section => section.Entries.Select(entry => (Name: entry.Key, entry.Value)),
            YamlList list => list.Items.Select((item, at) => (Name: $"{at}", Value: item)),
            _ => [],
        };
        foreach (var (name, value) in conditions)
        {
            if (value is YamlMap condition && read(condition) is { } test) named.Add(name, test);
            else if (value is not YamlMap) map.Error(value, $"is {value.Kind}", "a condition with a type");
        }

        if (named.Count == 0) return static (_, _) => true;
        if (expression.Length == 0)
            return (run, test) => isNot != (isAny ? named.Values.Any(one => one(run, test)) : named.Values.All(one => one(run, test)));
        try
        {
            var parts = named.Keys.ToDictionary(name => name, Expression (name) => new Test(name, []));
            var parsed = ConditionReader.Read(expression, parts);
            return (run, test) => isNot != Holds(parsed, name => named[name](run, test));
        }
        catch (SigmaException wrong)
        {
            map.Error($"{kind}_cond_expr", wrong.Message);
            return static (_, _) => true;
        }
    }

    private static bool Holds(Expression expression, Func<string, bool> holds) => expression switch
    {
        AllOf all => all.Parts.All(part => Holds(part, holds)),
        AnyOf any => any.Parts.Any(part => Holds(part, holds)),
        Not not => !Holds(not.Part, holds),
        Named named => Holds(named.Part, holds),
        Test test => holds(test.Field),
        _ => false,
    };
}
