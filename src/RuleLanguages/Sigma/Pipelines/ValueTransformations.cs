using System.Text;
using System.Text.RegularExpressions;
using Massif.Configuration;
using Massif.Query;
using Massif.RuleLanguages.Sigma.Model;

namespace Massif.RuleLanguages.Sigma.Pipelines;

/// <summary>The steps of a pipeline that change the values of a test.</summary>
internal static class ValueTransformations
{
    private const int ValuesMax = 4_096; // Of one test, after placeholders were replaced.

    /// <summary>Reads such a step; null if its type is another one.</summary>
    public static Func<PipelineRun, Test, Expression>? Read(YamlMap map) => map.Text("type") switch
    {
        "value_placeholders" => Placeholders(map, static (run, name) => run.ValuesOf(name)?.Select(SigmaText.Parse)
            ?? throw new SigmaException($"no pipeline defines %{name}%")),
        "wildcard_placeholders" => Placeholders(map, static (_, _) => [new SigmaText([Piece.Any])]),
        "replace_string" => ReplaceText(map),
        "map_string" => MapText(map),
        "set_value" => SetValue(map),
        "case" => ChangeCase(map),
        _ => null,
    };

    private static Func<PipelineRun, Test, Expression> Placeholders(
        YamlMap map, Func<PipelineRun, string, IEnumerable<SigmaText>> valuesOf)
    {
        var (included, excluded) = (ItemReader.Texts(map, "include"), ItemReader.Texts(map, "exclude"));
        return (run, test) => test with { Values = [.. test.Values.SelectMany(value => Replace(run, value)).Take(ValuesMax + 1)] };

        bool IsHandled(string name) => included.Count > 0 ? included.Contains(name) : !excluded.Contains(name);

        IEnumerable<SigmaValue> Replace(PipelineRun run, SigmaValue value)
        {
            if (value is not TextValue text) return [value];
            var at = text.Text.Pieces.ToList().FindIndex(piece => piece.Kind == PieceKind.Placeholder && IsHandled(piece.Text));
            if (at < 0) return [value];
            var replaced = text.Text.Replace(at, valuesOf(run, text.Text.Pieces[at].Text));
            return replaced.SelectMany(one => Replace(run, text with { Text = one }));
        }
    }

    private static Func<PipelineRun, Test, Expression> ReplaceText(YamlMap map)
    {
        var (expression, replacement) = (ItemConditions.ExpressionOf(map, "regex", map.Text("regex")), map.Text("replacement", ""));
        return Change(text =>
            expression is null ? text : text with { Text = text.Text.Map(part => ReplaceMatches(expression, part, replacement)) });
    }

    /// <summary>Python writes <c>\1</c> for a group. .NET's <c>$1</c>, <c>${name}</c>, <c>$&amp;</c> and <c>$$</c> work too.</summary>
    private static string ReplaceMatches(Pattern expression, string text, string replacement)
    {
        const string Reference = @"\$\$|\$&|[\\$](?<group>[0-9]+)|\$\{(?<group>\w+)\}";
        var result = new StringBuilder();
        var end = 0;
        for (var match = expression.Match(text); match is not null; match = match.Next())
        {
            result.Append(text, end, match.Index - end);
            result.Append(Regex.Replace(replacement, Reference, reference => Resolve(reference, match)));
            end = match.Index + match.Length;
        }

        return result.Append(text, end, text.Length - end).ToString();

        string Resolve(Match reference, PatternMatch match)
        {
            if (reference.Value == "$$") return "$";
            var group = reference.Value == "$&" ? "0" : reference.Groups["group"].Value;
            return expression.GroupNames.Contains(group) ? match.Group(group) ?? "" : reference.Value;
        }
    }

    private static Func<PipelineRun, Test, Expression> MapText(YamlMap map)
    {
        var mapping = new Dictionary<SigmaText, IReadOnlyList<SigmaText>>();
        if (map.Map("mapping") is { } section)
            foreach (var name in section.Entries.Keys)
                mapping[SigmaText.Parse(name)] = [.. ItemReader.Texts(section, name).Select(SigmaText.Parse)];
        return (_, test) => test with
        {
            Values =
            [
                .. test.Values.SelectMany(value => value is TextValue text && mapping.TryGetValue(text.Text, out var others)
                    ? others.Select(SigmaValue (other) => text with { Text = other })
                    : [value]),
            ],
        };
    }

    private static Func<PipelineRun, Test, Expression> SetValue(YamlMap map)
    {
        var value = ItemReader.Texts(map, "value") is [var one] ? SigmaText.Of(one) : SigmaText.Of("");
        return (_, test) => test with { Values = [new TextValue(value)] };
    }

    private static Func<PipelineRun, Test, Expression> ChangeCase(YamlMap map)
    {
        var isUpper = map.Text("method", "lower") == "upper";
        return Change(text => text with { Text = text.Text.Map(part => isUpper ? part.ToUpperInvariant() : part.ToLowerInvariant()) });
    }

    private static Func<PipelineRun, Test, Expression> Change(Func<TextValue, TextValue> change) =>
        (_, test) => test with { Values = [.. test.Values.Select(value => value is TextValue text ? change(text) : value)] };
}
