using System.Globalization;
using Massif.Cep;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Query;
using Massif.Query.Intel;
using Massif.Query.Tables;

namespace Massif.RuleFiles;

/// <summary>Reads one rule of a rule file.</summary>
internal static class RuleReader
{
    private const int ExamplesMax = 50, LinesMax = 200, AttackMax = 32;

    /// <summary>Reads the rule and its examples.</summary>
    public static RuleDefinition Read(YamlMap map, Dialect dialect)
    {
        var sequence = map.Maps("sequence", 0, RuleDefinition.StepsMax);
        var all = map.Maps("all_of", 0, RuleDefinition.StepsMax);
        if (sequence.Count > 0 && all.Count > 0) map.Error("all_of", "cannot be combined with 'sequence'");
        var (steps, first) = (sequence.Count > 0 ? sequence : all, map.Text("first_seen", ""));
        var window = first.Length > 0 ? RuleDefinition.MemorySecondsMax : RuleDefinition.WindowSecondsMax;
        var alarmsOf = AlarmsOf(map);
        var process = ProcessReader.Find(map);
        var schedule = ScheduleReader.Read(map, dialect);
        var minKeys = schedule is null ? 1 : 0; // The compiler of a search can suggest its key.
        var definition = new RuleDefinition
        {
            Id = map.Text("id"),
            Version = (int)map.Integer("version", 1, int.MaxValue),
            Title = map.Text("title"),
            Description = map.Text("description", ""),
            Author = OriginOf(map, "author", dialect),
            Imported = OriginOf(map, "imported", dialect),
            Severity = map.Enum<AlarmSeverity>("severity", AlarmSeverity.Medium),
            Attack = TextsOf(map, "attack", 0, AttackMax, "an ATT&CK technique"),
            AlarmsOf = alarmsOf,
            Where = map.Text("where", steps.Count + alarmsOf.Count > 0 || process is not null || schedule is not null ? "" : null),
            Schedule = schedule,
            Key = TextsOf(process ?? map, process is null ? "key" : "case", minKeys, RuleDefinition.KeyFieldsMax, "the name of a field"),
            Process = process is null ? null : ProcessReader.Read(process),
            Threshold = dialect >= Dialect.Typed && HasAmount(map) ? AmountOf(map, dialect)
                : map.Integer("threshold", 1, HasAmount(map) ? RuleDefinition.AmountMax : RuleDefinition.ThresholdMax, 1),
            Distinct = map.Text("distinct", ""),
            Sum = map.Text("sum", ""),
            Average = map.Text("average", ""),
            Percentile = map.Text("percentile", ""),
            PercentileOf = (int)map.Integer("percentile_of", 1, 100, 95),
            FirstSeen = first,
            LearnSeconds = (int)map.Integer("learn_seconds", 0, RuleDefinition.MemorySecondsMax, 24 * 3600),
            Steps = [.. steps.Select(step => StepOf(step, hasWindow: dialect >= Dialect.Decoded))],
            InOrder = sequence.Count > 0,
            Unless = map.Map("unless", required: false) is { } unless ? StepOf(unless, hasWindow: false) : null,
            WindowSeconds = (int)map.Integer("window_seconds", 1, window, 60),
            CloseSeconds = (int)map.Integer(
                map.Has("suppress_seconds") ? "suppress_seconds" : "close_seconds", // The older name, in files that people have.
                0,
                RuleDefinition.CloseSecondsMax,
                4 * 3600),
            Reaction = map.Map("reaction", required: false) is { } reaction ? ReactionReader.Read(reaction) : null,
            Keep = KeepOf(map),
            Examples = [.. map.Maps("examples", 0, ExamplesMax).Select(ExampleOf)],
        };
        map.End();
        return definition;
    }

    /// <summary>Returns the map of a step in which there is a mistake; that of the rule if there is none.</summary>
    /// <param name="map">The rule.</param>
    /// <param name="step">The number of the step, from 1; 0 for the rule itself.</param>
    public static YamlMap MapOf(YamlMap map, int step)
    {
        if (step == 0) return map;
        var steps = map.Maps("sequence", 0, RuleDefinition.StepsMax);
        if (steps.Count == 0) steps = map.Maps("all_of", 0, RuleDefinition.StepsMax);
        return step <= steps.Count ? steps[step - 1] : map.Map("unless", required: false) ?? map;
    }

    // A key that is not asked for is an error, as these must be below feature level 4.
    private static string OriginOf(YamlMap map, string key, Dialect dialect) =>
        dialect >= Dialect.Decoded && map.Has(key) ? map.Text(key, "") : "";

    private static string? KeepOf(YamlMap map)
    {
        const string Key = "keep";
        if (!map.Has(Key)) map.Refuse(Key, "is empty; name a period such as 7y");
        var period = map.Text(Key, "");
        if (map.Has(Key) && !KeepPeriod.IsValid(period)) map.Error(Key, $"must be {KeepPeriod.Syntax}");
        return period.Length > 0 ? period : null;
    }

    private static decimal AmountOf(YamlMap map, Dialect dialect)
    {
        const string Key = "threshold";
        var text = map.Text(Key, "1").Replace("_", "", StringComparison.Ordinal);
        var floor = dialect >= Dialect.Decoded && !map.Has("sum") ? -RuleDefinition.AmountMax : 0;
        if (decimal.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var amount)
            && amount > floor && amount <= RuleDefinition.AmountMax) return amount;
        map.Error(Key, FormattableString.Invariant($"must be a number above {floor} and at most {RuleDefinition.AmountMax}"));
        return 1;
    }

    private static bool HasAmount(YamlMap map) => map.Has("sum") || map.Has("average") || map.Has("percentile");

    private static RuleStep StepOf(YamlMap map, bool hasWindow)
    {
        const string Window = "window_seconds"; // It is asked for only if present, because errors list the keys that were asked for.
        var alarmsOf = AlarmsOf(map);
        var step = new RuleStep
        {
            AlarmsOf = alarmsOf,
            Where = map.Text("where", alarmsOf.Count > 0 ? "" : null),
            Key = TextsOf(map, "key", 0, RuleDefinition.KeyFieldsMax, "the name of a field"),
            Count = (int)map.Integer("count", 1, RuleStep.CountMax, 1),
            WindowSeconds = hasWindow && map.Has(Window) ? (int)map.Integer(Window, 1, RuleDefinition.WindowSecondsMax) : 0,
        };
        map.End();
        return step;
    }

    // A key without a value is an error too: at feature level 1, every rule with this key must be rejected.
    private static List<string> AlarmsOf(YamlMap map)
    {
        const string Key = "alarms_of";
        if (map.HasList(Key)) return TextsOf(map, Key, 1, RuleDefinition.AlarmsOfMax, "a rule ID");
        if (!map.Has(Key)) map.Refuse(Key, "is empty; name a rule ID or a list of them");
        return map.Text(Key, "") is { Length: > 0 } id ? [id] : [];
    }

    private static RuleExample ExampleOf(YamlMap map)
    {
        if (!map.Has("alarms")) map.Error("alarms", "is missing: the keys of the alarms, or [] if there must be none");
        var example = new RuleExample(
            map.LineOf("lines"),
            [.. map.List("lines", 1, LinesMax).Select(line => LineOf(map, line))],
            TextsOf(map, "alarms", 0, LinesMax, "the values of a key, separated by a space"));
        example = example with { Indicators = IndicatorsOf(map), Tables = TablesOf(map) };
        map.End();
        return example;
    }

    // An empty list is an error too: at feature level 1, every example with this key must be rejected.
    private static List<string> IndicatorsOf(YamlMap map)
    {
        const string Key = "indicators", Allowed = "an address, network, domain, URL, email address or hash";
        if (!map.Has(Key)) map.Refuse(Key, "is empty");
        var values = map.Has(Key) ? TextsOf(map, Key, 1, LinesMax, Allowed) : [];
        foreach (var value in values.Where(value => IndicatorKey.Parse(value) is null)) map.Error(Key, $"'{value}' is not {Allowed}");
        return values;
    }

    // An empty map is an error too: below feature level 5, every example with this key must be rejected.
    private static List<(string, IReadOnlyList<string>)> TablesOf(YamlMap example)
    {
        const string Key = "tables";
        if (!example.Has(Key)) example.Refuse(Key, "is empty");
        if (example.Map(Key, required: false) is not { } map) return [];
        if (map.Entries.Count == 0) example.Error(Key, "is empty");
        var tables = new List<(string, IReadOnlyList<string>)>();
        foreach (var name in map.Entries.Keys)
        {
            var keys = TextsOf(map, name, 0, LinesMax, "a key");
            if (LookupTable.CheckName(name) is { } error) map.Error(name, error);
            else if (keys.Exists(key => key.Length is 0 or > 1_024)) map.Error(name, "a key has 1 to 1,024 characters");
            else tables.Add((name, [.. keys.Distinct()]));
        }

        return tables;
    }

    private static ExampleLine LineOf(YamlMap example, YamlNode item)
    {
        if (item is YamlScalar scalar) return new(scalar.Text);
        if (item is not YamlMap map)
        {
            example.Error(item, $"is {item.Kind}", "a log line, or a map with 'line' or 'fields'");
            return new("");
        }

        var fields = map.Map("fields", required: false)?.Entries ?? new Dictionary<string, YamlNode>();
        var line = new ExampleLine(
            map.Text("line", fields.Count > 0 ? "" : null),
            fields.ToDictionary(field => field.Key, field => (field.Value as YamlScalar)?.Text ?? "", StringComparer.Ordinal),
            (int)map.Integer("repeat", 1, RuleDefinition.ThresholdMax, 1),
            (int)map.Integer("every_seconds", 0, RuleDefinition.WindowSecondsMax, 1));
        map.End();
        return line;
    }

    /// <summary>Reads a list of texts.</summary>
    public static List<string> TextsOf(YamlMap map, string key, int least, int most, string allowed)
    {
        var texts = new List<string>();
        foreach (var item in map.List(key, least, most))
        {
            if (item is YamlScalar scalar) texts.Add(scalar.Text);
            else map.Error(item, $"is {item.Kind}", allowed);
        }

        return texts;
    }
}
