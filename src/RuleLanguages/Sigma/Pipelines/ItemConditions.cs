using Massif.Configuration;
using Massif.Query;
using Massif.RuleLanguages.Sigma.Model;

namespace Massif.RuleLanguages.Sigma.Pipelines;

/// <summary>The conditions under which a step of a pipeline is applied. They have the names of pySigma.</summary>
internal static class ItemConditions
{
    /// <summary>Reads a condition on a whole rule; null after a mistake.</summary>
    public static Func<PipelineRun, Test, bool>? OfRule(YamlMap map)
    {
        var type = map.Text("type");
        switch (type)
        {
            case "logsource":
                var source = new LogSource(map.Text("category", ""), map.Text("product", ""), map.Text("service", ""));
                return (run, _) => run.Rule.Source.Fits(source);
            case "contains_field":
                var field = map.Text("field");
                return (run, _) => run.Rule.Condition.Tests.Any(test => test.Field == field);
            case "contains_detection_item":
                var (name, value) = (map.Text("field"), SigmaText.Parse(map.Text("value", "")));
                return (run, _) => run.Rule.Condition.Tests.Any(test =>
                    test.Field == name && test.Values.OfType<TextValue>().Any(one => one.Text == value));
            case "processing_item_applied":
                var id = map.Text("processing_item_id");
                return (run, _) => run.Applied.Contains(id);
            case "processing_state":
                return State(map);
            case "is_sigma_rule":
                return static (_, _) => true;
            case "is_sigma_correlation_rule":
                return static (_, _) => false;
            case "tag":
                var tag = map.Text("tag");
                return (run, _) => run.Rule.Head.Tags.Contains(tag, StringComparer.OrdinalIgnoreCase);
            default:
                map.Error("type", $"'{type}' is not a supported rule condition");
                return null;
        }
    }

    /// <summary>Reads a condition on a test of a field; null after a mistake.</summary>
    public static Func<PipelineRun, Test, bool>? OfTest(YamlMap map)
    {
        var (type, isAll, isNot) = (map.Text("type"), map.Text("cond", "any") == "all", map.Flag("negate", false));
        switch (type)
        {
            case "match_string":
                if (ExpressionOf(map, "pattern", map.Text("pattern")) is not { } expression) return null;
                return Values(value => isNot != (value is TextValue text && expression.IsMatch(text.Text.Plain)));
            case "match_value":
                var wanted = SigmaText.Parse(map.Text("value"));
                return Values(value => value is TextValue text && text.Text == wanted);
            case "contains_wildcard":
                return Values(value =>
                    value is TextValue text && text.Text.Pieces.Any(piece => piece.Kind is PieceKind.Any or PieceKind.One));
            case "is_null":
                return Values(value => value is NullValue);
            case "processing_state":
                return State(map);
            default:
                map.Error("type", $"'{type}' is not a supported detection item condition");
                return null;
        }

        Func<PipelineRun, Test, bool> Values(Func<SigmaValue, bool> holds) =>
            (_, test) => isAll ? test.Values.All(holds) : test.Values.Any(holds);
    }

    /// <summary>Reads a condition on the name of a field; null after a mistake.</summary>
    public static Func<PipelineRun, Test, bool>? OfField(YamlMap map)
    {
        var type = map.Text("type");
        if (type == "processing_state") return State(map);
        if (type is not ("include_fields" or "exclude_fields"))
        {
            map.Error("type", $"'{type}' is not a supported field name condition");
            return null;
        }

        var fields = ItemReader.Texts(map, "fields");
        var isIncluded = type == "include_fields";
        if (map.Text("mode", "plain") != "re") return (_, test) => fields.Contains(test.Field) == isIncluded;
        var expressions = fields.Select(field => ExpressionOf(map, "fields", $"^(?:{field})")).OfType<Pattern>().ToList();
        return (_, test) => expressions.Any(expression => expression.IsMatch(test.Field)) == isIncluded;
    }

    /// <summary>Reads a regular expression; null after a mistake. Its time is proportional to the length of the text.</summary>
    public static Pattern? ExpressionOf(YamlMap map, string key, string text)
    {
        var pattern = Pattern.Compile(text, out var error);
        if (pattern is null) map.Error(key, $"is not a supported regular expression: {error}");
        return pattern;
    }

    private static Func<PipelineRun, Test, bool> State(YamlMap map)
    {
        var (key, value) = (map.Text("key"), map.Text("val"));
        return (run, _) => run.State.GetValueOrDefault(key) == value;
    }
}
