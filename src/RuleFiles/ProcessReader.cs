using Massif.Cep;
using Massif.Configuration;

namespace Massif.RuleFiles;

/// <summary>Reads the process of a rule.</summary>
internal static class ProcessReader
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1), GraceMax = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan ExpiresMax = TimeSpan.FromDays(3_650);
    private static readonly string[] Forms = ["precedes", "responds_to", "at_most", "different_person", "never"];
    private static readonly string[] WindowKeys = ["window_seconds", "close_seconds", "suppress_seconds", "threshold", "alarms_of"];

    /// <summary>Returns the map below <c>process</c>; null if the rule has none.</summary>
    public static YamlMap? Find(YamlMap rule)
    {
        // A key without a value is an error too: at feature level 1, every rule with this key must be rejected.
        if (!rule.Has("process")) rule.Refuse("process", "is empty");
        if (rule.Map("process", required: false) is not { } process) return null;
        rule.Refuse("key", "cannot be combined with 'process'; list the fields in process.case");
        foreach (var key in WindowKeys) rule.Refuse(key, "cannot be combined with 'process'");
        return process;
    }

    /// <summary>Reads everything but <c>case</c>, which the caller has read as the rule's key.</summary>
    public static ProcessDefinition Read(YamlMap map)
    {
        map.Refuse("model", "cannot be read here; use \"massif rules add\", or paste the net that \"massif process import\" prints");
        var defaults = new ProcessDefinition(map.Map("net") is { } net ? NetOf(net) : new([], [], []));
        var process = defaults with
        {
            Person = map.Text("person", defaults.Person),
            Activities = map.Map("activities", required: false) is { } activities
                ? [.. activities.Entries.Keys.Select(name => new ProcessActivity(name, activities.Text(name)))]
                : [],
            Goals = [.. map.Maps("goals", 0, ProcessDefinition.GoalsMax).Select(GoalOf).OfType<ProcessGoal>()],
            Horizon = (int)map.Integer("horizon", 0, ProcessDefinition.HorizonMax, defaults.Horizon),
            Grace = map.Duration("grace", TimeSpan.Zero, GraceMax, defaults.Grace),
            Expires = map.Duration("expires", Second, ExpiresMax, defaults.Expires),
            JoinsMidway = map.Flag("midway", defaults.JoinsMidway),
            ReportsDeviations = map.Flag("deviations", defaults.ReportsDeviations),
        };
        map.End();
        return process;
    }

    private static PetriNet NetOf(YamlMap map)
    {
        var transitions = map.Maps("transitions", 1, ProcessDefinition.TransitionsMax);
        var net = new PetriNet(PlacesOf(map, "start", 1), PlacesOf(map, "end", 0), [.. transitions.Select(TransitionOf)]);
        map.End();
        return net;
    }

    private static NetTransition TransitionOf(YamlMap map)
    {
        var transition = new NetTransition(map.Text("activity", ""), PlacesOf(map, "from", 0), PlacesOf(map, "to", 0));
        map.End();
        return transition;
    }

    private static List<string> PlacesOf(YamlMap map, string key, int least) => map.Has(key) && !map.HasList(key)
        ? [map.Text(key)]
        : RuleReader.TextsOf(map, key, least, ProcessDefinition.PlacesMax, "the name of a place");

    private static ProcessGoal? GoalOf(YamlMap map)
    {
        if (Array.FindAll(Forms, map.Has) is not [var form])
        {
            map.Error(map, $"requires exactly one of {string.Join(", ", Forms)}");
            return null;
        }

        var (name, activity) = (map.Text("name"), map.Text(form == "never" ? form : "activity"));
        ProcessGoal goal = form switch
        {
            "precedes" => new(name, ProcessGoalKind.Precedes, activity, map.Text(form)),
            "responds_to" => WithDeadline(new(name, ProcessGoalKind.Responds, activity, map.Text(form)), map),
            "at_most" => new(name, ProcessGoalKind.AtMost, activity) { Count = (int)map.Integer(form, 1, ProcessGoal.CountMax) },
            "different_person" => new(name, ProcessGoalKind.DifferentPerson, activity, map.Text(form)),
            _ => new(name, ProcessGoalKind.Never, activity, map.Text("after", "")) { Until = map.Text("until", "") },
        };
        goal = goal with { Severity = map.EnumOrNull<AlarmSeverity>("severity", optional: true) };
        map.End();
        return goal;
    }

    private static ProcessGoal WithDeadline(ProcessGoal goal, YamlMap map)
    {
        var within = map.Duration("within", Second, ExpiresMax);
        return goal with { Within = within, Warn = map.Duration("warn", TimeSpan.Zero, within, TimeSpan.FromTicks(within.Ticks / 5)) };
    }
}
