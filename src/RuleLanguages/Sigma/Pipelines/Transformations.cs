using Massif.Configuration;
using Massif.RuleLanguages.Sigma.Model;
using Massif.RuleLanguages.Sigma.Reading;

namespace Massif.RuleLanguages.Sigma.Pipelines;

/// <summary>What the steps of a pipeline can do. All but <c>event_data_mapping</c> have the names and keys of pySigma.</summary>
internal static class Transformations
{
    /// <summary>Reads what a step does. Nothing after a mistake, which is reported.</summary>
    public static Action<PipelineRun, Func<Test, bool>> Read(YamlMap map) => map.Text("type") switch
    {
        "field_name_mapping" => Rename(MappingOf(map), static (names, field) => names.GetValueOrDefault(field)),
        "event_data_mapping" => MapEventData(MappingOf(map)),
        "field_name_prefix_mapping" => Rename(MappingOf(map), WithOtherPrefix),
        "field_name_prefix" => Rename(map.Text("prefix"), static (prefix, field) => field.Length > 0 ? [prefix + field] : null),
        "field_name_suffix" => Rename(map.Text("suffix"), static (suffix, field) => field.Length > 0 ? [field + suffix] : null),
        "drop_detection_item" => Change(static (_, test) => test with { Values = [] }),
        "add_condition" => AddCondition(map),
        "change_logsource" => ChangeSource(map),
        "set_state" => SetState(map),
        "set_custom_attribute" => SetAttribute(map),
        "rule_failure" => Fail(map),
        "detection_item_failure" => FailTest(map),
        "nest" => Nest(map),
        "add_field" or "remove_field" or "set_field" or "convert_type" or "regex" => Nothing, // For queries of other products.
        _ when ValueTransformations.Read(map) is { } change => Change(change),
        var type => Unknown(map, type),
    };

    /// <summary>Returns a change of each test that the step is for.</summary>
    private static Action<PipelineRun, Func<Test, bool>> Change(Func<PipelineRun, Test, Expression> change) => (run, isFor) =>
        run.Rule = run.Rule with { Condition = run.Rule.Condition.Map(test => isFor(test) ? change(run, test) : test) };

    private static Action<PipelineRun, Func<Test, bool>> Rename<T>(T with, Func<T, string, IReadOnlyList<string>?> rename) =>
        Change((_, test) => Rename(test, field => rename(with, field)));

    private static Expression Rename(Test test, Func<string, IReadOnlyList<string>?> rename)
    {
        var renamed = test with { Values = [.. test.Values.Select(ReferenceOf)] };
        return rename(test.Field) switch
        {
            null => renamed,
            [var one] => renamed with { Field = one },
            var several => new AnyOf([.. several.Select(name => renamed with { Field = name })]),
        };

        SigmaValue ReferenceOf(SigmaValue value) =>
            value is FieldValue other && rename(other.Field) is [var name, ..] ? other with { Field = name } : value;
    }

    /// <summary>
    /// Tests a Windows value both in the field to which it is mapped and in its own label, whose name has no spaces. The field is filled
    /// only for some event IDs, and may be normalized. The label is missing in Snare's format, and in events that older edges parsed.
    /// </summary>
    private static Action<PipelineRun, Func<Test, bool>> MapEventData(Dictionary<string, IReadOnlyList<string>> names) =>
        Change((_, test) =>
        {
            test = test with { Field = test.Field.Replace(" ", "", StringComparison.Ordinal) };
            if (!names.ContainsKey(test.Field) || test.Values.Count == 0) return Rename(test, names.GetValueOrDefault);
            var absent = test with { Values = [.. test.Values.Where(MeansAbsent)] };
            var present = test with { Values = [.. test.Values.Where(value => !MeansAbsent(value))] };
            return new AnyOf(
            [
                Rename(present, names.GetValueOrDefault),
                new Test($"labels.{test.Field}", [.. present.Values.Where(value => value is not NetworkValue)]),
                new AllOf([Rename(absent, names.GetValueOrDefault), absent with { Field = $"labels.{test.Field}" }]),
            ]);
        });

    private static bool MeansAbsent(SigmaValue value) => value is NullValue or ExistsValue { Exists: false }
        or TextValue { Text: { Pieces.IsEmpty: true } or { IsPlain: true, Plain: "-" } };

    private static string[]? WithOtherPrefix(IReadOnlyDictionary<string, IReadOnlyList<string>> names, string field)
    {
        foreach (var (prefix, others) in names)
        {
            if (prefix.Length > 0 && field.StartsWith(prefix, StringComparison.Ordinal))
                return [.. others.Select(other => other + field[prefix.Length..])];
        }

        return null;
    }

    /// <summary>Reads the names. The key null is for keywords, which have no field.</summary>
    private static Dictionary<string, IReadOnlyList<string>> MappingOf(YamlMap map)
    {
        var names = new Dictionary<string, IReadOnlyList<string>>(StringComparer.Ordinal);
        if (map.Map("mapping") is not { } section) return names;
        foreach (var name in section.Entries.Keys)
        {
            if (ItemReader.Texts(section, name) is { Count: > 0 } others) names[name is "null" or "~" ? "" : name] = others;
            else section.Error(name, "has no field name");
        }

        return names;
    }

    private static Action<PipelineRun, Func<Test, bool>> AddCondition(YamlMap map)
    {
        var (isNot, isTemplate) = (map.Flag("negated", false), map.Flag("template", false));
        if (map.Map("conditions") is not { Entries.Count: > 0 } conditions) return Nothing;
        var added = DetectionReader.Read(conditions);
        return (run, _) =>
        {
            var source = run.Rule.Source;
            var filled = added;
            if (isTemplate) filled = added.Map(test => test with { Values = [.. test.Values.Select(value => Fill(value, source))] });
            run.Rule = run.Rule with { Condition = new AllOf([isNot ? new Not(filled) : filled, run.Rule.Condition]) };
        };
    }

    private static SigmaValue Fill(SigmaValue value, LogSource source) => value is not TextValue text ? value : text with
    {
        Text = text.Text.Map(one => one
            .Replace("$category", source.Category, StringComparison.Ordinal)
            .Replace("$product", source.Product, StringComparison.Ordinal)
            .Replace("$service", source.Service, StringComparison.Ordinal)),
    };

    private static Action<PipelineRun, Func<Test, bool>> ChangeSource(YamlMap map)
    {
        var source = new LogSource(map.Text("category", ""), map.Text("product", ""), map.Text("service", ""));
        return (run, _) => run.Rule = run.Rule with { Source = source };
    }

    private static Action<PipelineRun, Func<Test, bool>> SetState(YamlMap map)
    {
        var (key, value) = (map.Text("key"), map.Text("val"));
        return (run, _) => run.State[key] = value;
    }

    private static Action<PipelineRun, Func<Test, bool>> SetAttribute(YamlMap map)
    {
        var (name, value) = (map.Text("attribute"), map.Text("value"));
        return (run, _) => run.Rule = run.Rule with
        {
            Attributes = new Dictionary<string, string>(run.Rule.Attributes, StringComparer.Ordinal) { [name] = value },
        };
    }

    private static Action<PipelineRun, Func<Test, bool>> Fail(YamlMap map)
    {
        var message = map.Text("message");
        return (_, _) => throw new SigmaException(message);
    }

    private static Action<PipelineRun, Func<Test, bool>> FailTest(YamlMap map)
    {
        var message = map.Text("message");
        return Change((_, _) => throw new SigmaException(message));
    }

    private static Action<PipelineRun, Func<Test, bool>> Nest(YamlMap map)
    {
        var items = map.Maps("items", 1, int.MaxValue).Select(ItemReader.Read).ToList();
        return (run, isFor) =>
        {
            foreach (var item in items.Where(item => item.Applies(run))) item.Apply(run, test => isFor(test) && item.IsFor(run, test));
        };
    }

    private static Action<PipelineRun, Func<Test, bool>> Unknown(YamlMap map, string type)
    {
        map.Error("type", $"'{type}' is not a supported transformation");
        return Nothing;
    }

    private static void Nothing(PipelineRun run, Func<Test, bool> isFor)
    {
        // Only the id of the step is noted.
    }
}
