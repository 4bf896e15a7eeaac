using Massif.Cep;
using Massif.Configuration;

namespace Massif.RuleFiles;

/// <summary>The parts of a process as text, for comparing and showing rules.</summary>
internal static class ProcessText
{
    /// <summary>Returns the properties, with empty values for a rule without a process.</summary>
    public static IEnumerable<(string Name, string Value)> Properties(ProcessDefinition? process) =>
    [
        ("process.net", process is null ? "" : Of(process.Net)),
        ("process.activities", string.Join("; ", process?.Activities.Select(one => $"{one.Name}: {one.Where}") ?? [])),
        ("process.goals", string.Join("; ", process?.Goals.Select(Of) ?? [])),
        ("process.person", process?.Person ?? ""),
        ("process.horizon", $"{process?.Horizon}"),
        ("process.grace", process is null ? "" : YamlMap.DurationText(process.Grace)),
        ("process.expires", process is null ? "" : YamlMap.DurationText(process.Expires)),
        ("process.midway", Of(process?.JoinsMidway)),
        ("process.deviations", Of(process?.ReportsDeviations)),
    ];

    private static string Of(bool? flag) => flag switch { true => "true", false => "false", null => "" };

    private static string Of(IReadOnlyList<string> places) => $"[{string.Join(", ", places)}]";

    private static string Of(PetriNet net) => $"start {Of(net.Start)}; end {Of(net.End)}; "
        + string.Join("; ", net.Transitions.Select(one => $"{one.Activity} {Of(one.From)} -> {Of(one.To)}".TrimStart()));

    private static string Of(ProcessGoal goal)
    {
        var form = goal.Kind switch
        {
            ProcessGoalKind.Precedes => $"{goal.Activity} precedes {goal.Other}",
            ProcessGoalKind.Responds => $"{goal.Activity} responds to {goal.Other} within {YamlMap.DurationText(goal.Within)}, "
                + $"warn {YamlMap.DurationText(goal.Warn)}",
            ProcessGoalKind.AtMost => $"at most {goal.Count} of {goal.Activity}",
            ProcessGoalKind.DifferentPerson => $"{goal.Activity} and {goal.Other} by different people",
            _ => $"never {goal.Activity}{Clause("after", goal.Other)}{Clause("until", goal.Until)}",
        };
        return $"{goal.Name}: {form}{(goal.Severity is { } severity ? $" ({YamlMap.Word(severity)})" : "")}";
    }

    private static string Clause(string word, string activity) => activity.Length > 0 ? $" {word} {activity}" : "";
}
