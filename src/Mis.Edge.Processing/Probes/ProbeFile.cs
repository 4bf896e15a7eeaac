using System.Collections.Immutable;
using Massif.Cep.Probes;
using Massif.Configuration;
using Massif.Events;
using Massif.Mis.Edge.Processing.Pipeline;
using Massif.Query;

namespace Massif.Mis.Edge.Processing.Probes;

/// <summary>A probe from a file, with the examples that are in the same file.</summary>
/// <param name="File">The file.</param>
/// <param name="Probe">The probe.</param>
/// <param name="Examples">The examples.</param>
public sealed record ProbeOfFile(string File, Probe Probe, IReadOnlyList<ProbeExample> Examples);

/// <summary>Reads a probe file (docs/collect/probes.md). All mistakes are reported together, with file and line.</summary>
public static class ProbeFile
{
    private const int ExamplesMax = 100;
    private const int SecondsMax = 2_592_000; // 30 days.
    private const string WordForm = "1 to 32 characters of a-z, 0-9, '.', '_' and '-'";

    /// <summary>The severities that an alert can have.</summary>
    private enum Level
    {
        Critical = 2,
        Error = 3,
        Warning = 4,
        Notice = 5,
        Informational = 6,
    }

    /// <summary>Reads a text. If there is a mistake, returns null, and <paramref name="errors"/> has the reasons.</summary>
    /// <param name="file">The name of the text in messages.</param>
    /// <param name="text">The text.</param>
    /// <param name="errors">Gets the mistakes.</param>
    public static ProbeOfFile? Parse(string file, string text, ConfigErrors errors) =>
        Read(YamlDocument.Parse(file, text, errors), errors, EarlierConditions.None);

    /// <summary>Reads a file.</summary>
    public static ProbeOfFile? Load(string path, ConfigErrors errors, EarlierConditions? earlier = null) =>
        Read(YamlDocument.Load(path, errors), errors, earlier ?? EarlierConditions.None);

    private static ProbeOfFile? Read(YamlMap? root, ConfigErrors errors, EarlierConditions earlier)
    {
        if (root is null) return null;
        var before = errors.Count;
        var name = root.Value("probe", Word, WordForm);
        var title = root.Text("title");
        var alert = root.Value("alert", Word, WordForm);
        var level = root.Enum<Level>("level", Level.Warning);
        var key = EventKey.ReadFields(root);
        if (key.Length == 0 && !root.Has("key")) root.Error("key", "is missing: list the fields that identify a sequence of events");
        var suppress = root.Integer("suppress_seconds", 0, SecondsMax, 60);
        var (events, conditions) = ReadEvents(root, earlier);
        var states = ReadStates(root, events);
        var examples = root.Maps("examples", 1, ExamplesMax).Select(ProbeExample.Read).ToList();
        root.End();
        if (errors.Count > before || name is null || alert is null) return null;
        var probe = new Probe
        {
            Name = name,
            Title = title,
            Alert = alert,
            Severity = (int)level,
            Key = [.. key],
            SuppressNanoseconds = suppress * 1_000_000_000,
            Events = [.. conditions],
            States = [.. states],
        };
        return new(root.File, probe, examples);
    }

    private static (List<string> Names, List<EventFilter> Conditions) ReadEvents(YamlMap root, EarlierConditions earlier)
    {
        var (names, conditions) = (new List<string>(), new List<EventFilter>());
        if (root.Map("events") is not { } section) return (names, conditions);
        var budget = new PatternBudget(PatternCost.OfQuery);
        var count = section.Entries.Count;
        if (count is 0 or > Probe.EventsMax) root.Error("events", $"has {count} events", $"1 to {Probe.EventsMax}");
        foreach (var name in InOrder(section))
        {
            names.Add(name); // Also if its condition is wrong, so that states do not report it as unknown.
            var text = section.Text(name);
            if (text.Length == 0) continue;
            if (earlier.TryParse(text, budget, out var condition, out var error)) conditions.Add(condition);
            else section.Error(name, error);
        }

        return (names, conditions);
    }

    private static List<ProbeState> ReadStates(YamlMap root, List<string> events)
    {
        if (root.Map("states") is not { } section) return [];
        var names = InOrder(section);
        if (names.Count is 0 or > Probe.StatesMax) root.Error("states", $"has {names.Count} states", $"1 to {Probe.StatesMax}");
        var states = new List<ProbeState>();
        foreach (var name in names)
        {
            if (section.Map(name) is not { } map) continue;
            var steps = ReadSteps(map, events, names);
            states.Add(new(steps, ReadTimeout(map, names)));
            map.End();
        }

        if (states.Count < names.Count) return states; // Already reported.
        var reached = states.SelectMany(state => state.Steps.Select(step => step?.Next).Append(state.After?.Next)).ToHashSet();
        for (var i = 1; i < names.Count; i++)
            if (!reached.Contains(i)) section.Error(names[i], "this state is unreachable");
        return states;
    }

    private static ImmutableArray<ProbeStep?> ReadSteps(YamlMap state, List<string> events, List<string> states)
    {
        var steps = new ProbeStep?[events.Count];
        if (state.Map("allow") is not { } section) return [.. steps];
        foreach (var name in section.Entries.Keys)
        {
            var number = events.IndexOf(name);
            if (number < 0) section.Error(name, "is not an event of this probe", string.Join(", ", events));
            else steps[number] = ReadStep(section, name, states);
        }

        if (steps.Count(step => step?.Times > 1) > 1) state.Error("allow", "only one event of a state can have 'times'");
        return [.. steps];
    }

    private static ProbeStep ReadStep(YamlMap section, string name, List<string> states)
    {
        if (section.Entries[name] is not YamlMap) return new(StateOf(section, name, states));
        var map = section.Map(name)!;
        var step = new ProbeStep(
            StateOf(map, "next", states),
            (int)map.Integer("times", 2, Probe.TimesMax),
            map.Has("different") ? map.Value("different", FieldOf, "a text, keyword, address or number field") : null);
        map.Know(one => one.Text("different", ""));
        map.End();
        return step;
    }

    private static ProbeTimeout? ReadTimeout(YamlMap state, List<string> states)
    {
        if (state.Map("after", required: false) is not { } map) return null;
        var seconds = map.Integer("seconds", 1, SecondsMax);
        int? next = map.Has("next") ? StateOf(map, "next", states) : null;
        map.Know(one => one.Text("next", ""));
        map.End();
        return new(seconds * 1_000_000_000, next);
    }

    private static int StateOf(YamlMap map, string key, List<string> states)
    {
        var name = map.Text(key);
        var number = states.IndexOf(name);
        if (number < 0 && name.Length > 0) map.Error(key, $"unknown state \"{name}\"", string.Join(", ", states));
        return Math.Max(0, number);
    }

    // The order has a meaning, and YAML does not keep it.
    private static List<string> InOrder(YamlMap map) => [.. map.Entries.Keys.OrderBy(map.LineOf)];

    private static EventField? FieldOf(string name) => FieldNames.TryParse(name, out var field) && KeyReader.CanRead(field) ? field : null;

    private static EventWord? Word(string text) => EventWord.TryCreate(text, out var word) ? word : null;
}
