using Massif.Cep;
using Massif.Configuration;

namespace Massif.RuleLanguages;

/// <summary>Writes the process of a rule as YAML.</summary>
public static class ProcessWriter
{
    /// <summary>Returns the key <c>net</c> in flow style, which is valid in any map, with a separator before each transition.</summary>
    public static string Net(PetriNet net, string separator)
    {
        var transitions = net.Transitions.Select(one =>
            $"{separator}{{{(one.Activity is "" ? "" : $"activity: {Name(one.Activity)}, ")}from: {List(one.From)}, to: {List(one.To)}}}");
        return $"net: {{start: {List(net.Start)}, end: {List(net.End)}, transitions: [{string.Join(',', transitions)}]}}";
    }

    /// <summary>Returns a name as a key or value.</summary>
    public static string Name(string name) => name == "null" ? "'null'" : YamlText.Value(name);

    /// <summary>Returns the lines below <c>process</c>, without indentation.</summary>
    internal static IEnumerable<string> Lines(IReadOnlyList<string> key, ProcessDefinition process) =>
    [
        $"case: {List(key)}",
        $"person: {Name(process.Person)}",
        .. Net(process.Net, "\n  ").Split('\n'),
        $"activities: {{{string.Join(", ", process.Activities.Select(one => $"{Name(one.Name)}: {Name(one.Where)}"))}}}",
        $"goals: [{string.Join(", ", process.Goals.Select(Goal))}]",
        $"horizon: {process.Horizon}",
        $"grace: {YamlMap.DurationText(process.Grace)}",
        $"expires: {YamlMap.DurationText(process.Expires)}",
        $"midway: {(process.JoinsMidway ? "true" : "false")}",
        $"deviations: {(process.ReportsDeviations ? "true" : "false")}",
    ];

    private static string Goal(ProcessGoal goal)
    {
        var form = goal.Kind switch
        {
            ProcessGoalKind.Precedes => Entry("precedes", goal.Other),
            ProcessGoalKind.Responds => Entry("responds_to", goal.Other) + Entry("within", YamlMap.DurationText(goal.Within))
                + Entry("warn", YamlMap.DurationText(goal.Warn)),
            ProcessGoalKind.AtMost => $", at_most: {goal.Count}",
            ProcessGoalKind.DifferentPerson => Entry("different_person", goal.Other),
            _ => Entry("after", goal.Other) + Entry("until", goal.Until),
        };
        return $"{{name: {Name(goal.Name)}{Entry(goal.Kind == ProcessGoalKind.Never ? "never" : "activity", goal.Activity)}{form}"
            + $"{(goal.Severity is { } severity ? Entry("severity", YamlMap.Word(severity)) : "")}}}";
    }

    private static string Entry(string key, string value) => value.Length > 0 ? $", {key}: {Name(value)}" : "";

    private static string List(IEnumerable<string> names) => $"[{string.Join(", ", names.Select(Name))}]";
}
