namespace Massif.Cep;

/// <summary>Checks that the parts of a process fit together, and builds its model.</summary>
internal static class ProcessCheck
{
    /// <summary>Returns the model; null after reporting each error with its property.</summary>
    public static ProcessModel? Build(ProcessDefinition process, Action<string, string> report)
    {
        var errors = ErrorsIn(process).ToList();
        try
        {
            if (errors.Count == 0) return ProcessModel.Of(process);
        }
        catch (FormatException error)
        {
            errors.Add(("net", error.Message));
        }

        foreach (var (property, message) in errors) report($"process.{property}", message);
        return null;
    }

    private static IEnumerable<(string Property, string Message)> ErrorsIn(ProcessDefinition process)
    {
        var (names, transitions) = (process.ActivityNames(), process.Net.Transitions.Count);
        if (names.Count is 0 or > ProcessDefinition.ActivitiesMax || transitions is 0 or > ProcessDefinition.TransitionsMax)
        {
            yield return ("net",
                $"must have 1 to {ProcessDefinition.ActivitiesMax} activities and 1 to {ProcessDefinition.TransitionsMax} transitions");
            yield break;
        }

        if (names.Any(name => name.Length is 0 or > ProcessDefinition.NameMax))
            yield return ("net", $"the name of an activity must have 1 to {ProcessDefinition.NameMax} characters");
        var used = process.Net.Transitions.Select(one => one.Activity).Concat(process.Goals.SelectMany(goal => goal.ActivityNames()));
        foreach (var name in names.Except(used)) yield return ($"activities.{name}", "is used by neither the net nor a goal");
        if (process.Goals.Count > ProcessDefinition.GoalsMax) yield return ("goals", $"must list at most {ProcessDefinition.GoalsMax}");
        var seen = new HashSet<string>(StringComparer.Ordinal);
        foreach (var goal in process.Goals.Take(ProcessDefinition.GoalsMax))
        {
            var error = seen.Add(goal.Name) ? ErrorIn(goal, names, process.Expires) : "is a duplicate name";
            if (error is not null) yield return ("goals", $"'{goal.Name}' {error}");
        }
    }

    private static string? ErrorIn(ProcessGoal goal, IReadOnlyList<string> activities, TimeSpan expires) => goal switch
    {
        { Name.Length: > ProcessDefinition.NameMax } => $"is longer than {ProcessDefinition.NameMax} characters",
        _ when goal.ActivityNames().Except(activities).FirstOrDefault() is { } unknown =>
            $"names the unknown activity '{unknown}'; the activities are: {string.Join(", ", activities)}",
        { Kind: ProcessGoalKind.Precedes or ProcessGoalKind.Responds } when goal.Other.Length == 0 || goal.Activity == goal.Other =>
            "requires two different activities",
        { Until.Length: > 0, Other.Length: 0 } => "has 'until' without 'after'",
        { Until.Length: > 0 } when goal.Until == goal.Activity || goal.Until == goal.Other => "requires another activity for 'until'",
        _ when goal.Within > expires => "has a deadline after the case expires; increase process.expires",
        _ => null,
    };
}
