using System.Globalization;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using Massif.Cep;
using Massif.Configuration;

namespace Massif.RuleLanguages;

/// <summary>Writes rules in the form of a rule file (docs/detect/rules.md).</summary>
public static class RuleFileWriter
{
    private static readonly JsonSerializerOptions Readable = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <summary>Returns the rules as items of the list <c>rules</c>.</summary>
    /// <param name="rules">The rules.</param>
    /// <param name="indent">How many spaces come before each item.</param>
    public static string Items(IEnumerable<RuleDefinition> rules, int indent = 2)
    {
        var text = new StringBuilder();
        foreach (var rule in rules) Write(text, rule, new string(' ', indent));
        return text.ToString();
    }

    private static void Write(StringBuilder text, RuleDefinition rule, string indent)
    {
        text.Append(indent).Append("- id: ").Append(rule.Id).Append('\n');
        Add("version", Number(rule.Version), isUsed: true);
        Add("title", InQuotes(rule.Title), isUsed: true);
        Add("description", InQuotes(rule.Description), rule.Description.Length > 0);
        Add("author", InQuotes(rule.Author), rule.Author.Length > 0);
        Add("imported", InQuotes(rule.Imported), rule.Imported.Length > 0);
        Add("severity", YamlMap.Word(rule.Severity), isUsed: true);
        Add("attack", $"[{string.Join(", ", rule.Attack)}]", rule.Attack.Count > 0);
        Add("alarms_of", List(rule.AlarmsOf), rule.AlarmsOf.Count > 0);
        Add("where", InQuotes(rule.Where), rule.Where.Length > 0);
        if (rule.Schedule is { } schedule)
        {
            Add("search", InQuotes(schedule.Search), isUsed: true);
            Add("every", YamlMap.DurationText(TimeSpan.FromSeconds(schedule.EverySeconds)), isUsed: true);
            Add("over", YamlMap.DurationText(TimeSpan.FromSeconds(schedule.OverSeconds)), isUsed: true);
            Add("into", InQuotes(schedule.Into ?? ""), schedule.Into is not null);
        }

        Add("key", List(rule.Key), rule.Process is null);
        Add("process", "", rule.Process is not null);
        foreach (var line in rule.Process is { } process ? ProcessWriter.Lines(rule.Key, process) : [])
            text.Append(indent).Append("    ").Append(line).Append('\n');
        Add("distinct", rule.Distinct, rule.Distinct.Length > 0);
        Add("sum", rule.Sum, rule.Sum.Length > 0);
        Add("average", rule.Average, rule.Average.Length > 0);
        Add("percentile", rule.Percentile, rule.Percentile.Length > 0);
        Add("first_seen", rule.FirstSeen, rule.FirstSeen.Length > 0);
        Add("percentile_of", Number(rule.PercentileOf), rule.Percentile.Length > 0);
        Add("learn_seconds", Number(rule.LearnSeconds), rule.FirstSeen.Length > 0);
        Add("threshold", Number(rule.Threshold), rule.Threshold != 1);
        Add(rule.InOrder ? "sequence" : "all_of", "", rule.Steps.Count > 0);
        foreach (var step in rule.Steps) Write(text, step, $"{indent}    - ", $"{indent}      ");
        Add("unless", "", rule.Unless is not null);
        if (rule.Unless is { } unless) Write(text, unless, $"{indent}    ", $"{indent}    ");
        Add("window_seconds", Number(rule.WindowSeconds), rule is { Process: null, Schedule: null });
        Add("close_seconds", Number(rule.CloseSeconds), rule.Process is null);
        Add("keep", rule.Keep ?? "", rule.Keep is not null);
        Add("reaction", "", rule.Reaction is not null);
        if (rule.Reaction is { } reaction) Write(text, reaction, $"{indent}    ");

        void Add(string key, string value, bool isUsed)
        {
            if (isUsed) text.Append(indent).Append("  ").Append(key).Append(value.Length > 0 ? ": " : ":").Append(value).Append('\n');
        }
    }

    private static void Write(StringBuilder text, RuleStep step, string first, string indent)
    {
        if (step.AlarmsOf.Count > 0) text.Append(first).Append("alarms_of: ").Append(List(step.AlarmsOf)).Append('\n');
        if (step.Where.Length > 0)
            text.Append(step.AlarmsOf.Count > 0 ? indent : first).Append("where: ").Append(InQuotes(step.Where)).Append('\n');
        if (step.Key.Count > 0) text.Append(indent).Append("key: ").Append(List(step.Key)).Append('\n');
        if (step.Count > 1) text.Append(indent).Append("count: ").Append(Number(step.Count)).Append('\n');
        if (step.WindowSeconds > 0) text.Append(indent).Append("window_seconds: ").Append(Number(step.WindowSeconds)).Append('\n');
    }

    private static void Write(StringBuilder text, RuleReaction reaction, string indent)
    {
        var edges = reaction.IsAtOrigin ? "origin" : reaction.Edges.Count == 0 ? "all" : List(reaction.Edges);
        text.Append(indent).Append(reaction.Action.Key).Append(": ").Append(reaction.Action.Value).Append('\n');
        if (reaction.Agent is not null) text.Append(indent).Append("agent: ").Append(reaction.Agent).Append('\n');
        text.Append(indent).Append("for: ").Append(Number(reaction.Seconds)).Append("s\n");
        text.Append(indent).Append("mode: ").Append(YamlMap.Word(reaction.Mode)).Append('\n');
        text.Append(indent).Append("edges: ").Append(edges).Append('\n');
        if (reaction.AtLeast > 1) text.Append(indent).Append("at_least: ").Append(Number(reaction.AtLeast)).Append('\n');
        if (reaction.Except.Count > 0) text.Append(indent).Append("except: ").Append(List(reaction.Except)).Append('\n');
        if (reaction.NeedsApproval) text.Append(indent).Append("approval: true\n");
    }

    private static string Number(decimal number) => number.ToString(CultureInfo.InvariantCulture);

    private static string List(IEnumerable<string> texts) => $"[{string.Join(", ", texts.Select(InQuotes))}]";

    // Single quotes leave backslashes alone, so a condition stays readable. Only double quotes can hold control characters.
    private static string InQuotes(string text) => text.Any(char.IsControl)
        ? JsonSerializer.Serialize(text, Readable)
        : $"'{text.Replace("'", "''", StringComparison.Ordinal)}'";
}
