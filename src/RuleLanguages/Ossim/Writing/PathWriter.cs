using Massif.Cep;
using Massif.RuleLanguages.Ossim.Model;

namespace Massif.RuleLanguages.Ossim.Writing;

/// <summary>What a way through a directive looks for, in Massif's own language.</summary>
/// <param name="Rule">The rule, without a name.</param>
/// <param name="Last">The condition for the event that raises the alarm.</param>
/// <param name="Plugin">What its first events are.</param>
/// <param name="Notes">What is different from the directive.</param>
internal sealed record WrittenPath(RuleDefinition Rule, string Last, string Plugin, IReadOnlyList<string> Notes);

/// <summary>Writes one way through a directive, from its root to the rule that raises an alarm.</summary>
internal sealed class PathWriter
{
    private const string OneForAll = "massif.channel?"; // Events have few channels, so this key hardly divides them.

    // A key stores 1,024 events of all steps and forgets a quarter of them at the limit.
    private const int EventsMax = 700;

    private const int DefaultSeconds = 3600, SecondsOfOne = 60;

    private static readonly string[] Addresses = ["SRC_IP", "DST_IP"];
    private static readonly RuleDefinition Named = new() { Id = "ossim", Version = 1, Title = "OSSIM", Where = "", Key = [] };

    private readonly IReadOnlyList<DirectiveRule> _path;
    private readonly EventFinder _finder;
    private readonly Variables _variables;
    private readonly List<FoundEvents> _events;
    private readonly List<string> _notes = [];

    /// <summary>Initializes a new instance of the <see cref="PathWriter"/> class.</summary>
    /// <param name="path">The rules from the root, one of each level.</param>
    /// <param name="finder">Finds the events.</param>
    /// <exception cref="DirectiveException">No parser gives the events of a rule.</exception>
    public PathWriter(IReadOnlyList<DirectiveRule> path, EventFinder finder)
    {
        (_path, _finder, _variables) = (path, finder, new(path));
        _events = [.. path.Select(finder.Find)];
    }

    /// <summary>Writes the rule.</summary>
    /// <exception cref="DirectiveException">It says something that Massif cannot do.</exception>
    public WrittenPath Write()
    {
        var keys = Keys(out var equal);
        var steps = new List<Step>();
        foreach (var (rule, events) in _path.Zip(_events))
        {
            var conditions = rule.Tests.Keys.Order(StringComparer.Ordinal)
                .Select(name => _finder.Test(events.Plugin, name, _variables.ValuesOf(new(rule.Level, name))))
                .Where(text => text.Length > 0)
                .Prepend(events.Where)
                .Concat(equal.Where(one => one.Level == rule.Level).Select(one => one.Test));
            var different = rule is { Occurrence: > 1, Different.Length: > 0 } ? EventFinder.FieldOf(events.Plugin, rule.Different) : "";
            Step next = new([.. conditions], keys[rule.Level - 1], (long)rule.Occurrence * events.Count, different);
            if (steps.Count > 0 && steps[^1].IsLike(next)) steps[^1] = steps[^1].With(next);
            else steps.Add(next);
        }

        // If all events of the levels before are also events of the last one, they do not have to be counted beside its different values.
        if (steps[^1] is { Different.Length: > 0 } last && steps.TrueForAll(step => step.Count == 1 || step == last)
            && steps.TrueForAll(step => last.Conditions.All(step.Conditions.Contains) && step.Key.SequenceEqual(last.Key)))
            steps.RemoveRange(0, steps.Count - 1);
        var written = steps.Count == 1 ? OfOne(steps[0]) : OfSteps(steps);
        return new(written with { WindowSeconds = Window() }, steps[^1].Where, _events[0].Plugin.Name, _notes);
    }

    private static RuleDefinition OfOne(Step step)
    {
        var isDistinct = step.Different.Length > 0;
        var needed = isDistinct ? step.DifferentCount : step.Count;
        var most = isDistinct ? RuleDefinition.DistinctMax : RuleDefinition.ThresholdMax;
        if (needed > most) throw new DirectiveException($"it requires {needed} events; the limit for a rule is {most}");
        if (step.Key.Contains(step.Different))
            throw new DirectiveException("it can never match: it requires distinct values of an address that must stay constant");
        return Named with { Where = step.Where, Key = step.Key, Threshold = needed, Distinct = step.Different };
    }

    private RuleDefinition OfSteps(List<Step> steps)
    {
        if (steps.Sum(step => step.Count) is > EventsMax and var sum)
            throw new DirectiveException($"it requires {sum} events across its steps; the limit is {EventsMax}");
        if (steps.Find(step => step.Count > RuleStep.CountMax) is { } large)
            throw new DirectiveException($"it requires {large.Count} events in one step; the limit is {RuleStep.CountMax}");
        if (steps.Exists(step => step.Different.Length > 0)) _notes.Add("counts all events of a level with sticky_different");
        var key = steps[0].Key;
        return Named with
        {
            Key = key,
            InOrder = true,
            Steps =
            [
                .. steps.Select(step => new RuleStep
                {
                    Where = step.Where,
                    Count = (int)step.Count,
                    Key = step.Key.SequenceEqual(key) ? [] : step.Key,
                }),
            ],
        };
    }

    /// <summary>Returns for each level the fields that name the same things.</summary>
    /// <param name="equal">Gets conditions for fields that must be equal in one event, with their level.</param>
    private List<IReadOnlyList<string>> Keys(out List<(int Level, string Test)> equal)
    {
        equal = [];
        if (_path.Count == 1) return [KeyOfFirst()];
        var keys = _path.Select(_ => new List<string>()).ToList();
        foreach (var same in _variables.Shared)
        {
            if (same.Any(variable => _events[variable.Level - 1].Plugin.Values.ContainsKey(variable.Name))) continue;
            var fields = same.Distinct().ToLookup(one => one.Level, one => EventFinder.FieldOf(_events[one.Level - 1].Plugin, one.Name));
            foreach (var level in fields)
                equal.AddRange(level.Skip(1).Select(field => (level.Key, $"{field} same_as {level.First()}")));
            if (fields.Count < _path.Count || fields.SelectMany(level => level).Select(EventFinder.IsAddress).Distinct().Count() > 1)
                _notes.Add($"does not compare {same.Key.Level}:{same.Key.Name}, which not all levels have");
            else
                for (var level = 1; level <= _path.Count; level++) keys[level - 1].Add(fields[level].First());
        }

        return [.. keys.Select(key => key.Count > 0 ? (IReadOnlyList<string>)key : [OneForAll])];
    }

    /// <summary>Returns for what an alarm of the root is: the addresses to which the next level refers, or both.</summary>
    private List<string> KeyOfFirst()
    {
        var (first, fields) = (_path[0], _events[0].Plugin.Fields);
        var possible = Addresses.Where(name => fields.ContainsKey(name) && name != first.Different).ToList();
        var referred = first.Next.SelectMany(rule => rule.Tests.Values).SelectMany(values => values)
            .Where(value => value.Level == 1).Select(value => value.Text).ToHashSet(StringComparer.Ordinal);
        if (possible.Exists(referred.Contains)) return [.. possible.Where(referred.Contains).Select(name => fields[name])];
        return possible.Count > 0 ? [.. possible.Select(name => $"{fields[name]}?")] : [OneForAll];
    }

    /// <summary>Returns the time in which all levels must have their events.</summary>
    private int Window()
    {
        var seconds = 0L;
        foreach (var (rule, events) in _path.Zip(_events))
        {
            if (rule.Level > 1 || rule.Occurrence > 1) seconds += rule.Seconds > 0 ? rule.Seconds : DefaultSeconds;
            if (events.Count > 1) seconds += events.Seconds;
        }

        return seconds > 0 ? (int)Math.Min(seconds, RuleDefinition.WindowSecondsMax) : SecondsOfOne;
    }

    /// <summary>The events of one level, or of several that look for the same.</summary>
    private sealed record Step(IReadOnlyList<string> Conditions, IReadOnlyList<string> Key, long Count, string Different)
    {
        public string Where => string.Join(" and ", Conditions);

        /// <summary>Gets how many different values there must be.</summary>
        public long DifferentCount { get; private init; } = Different.Length > 0 ? Count : 0;

        public bool IsLike(Step next) => next.Conditions.SequenceEqual(Conditions) && next.Key.SequenceEqual(Key)
            && (next.Different == Different || Count == 1);

        public Step With(Step next) => this with
        {
            Count = Count + next.Count,
            Different = next.Different.Length > 0 ? next.Different : Different,
            DifferentCount = Math.Max(DifferentCount, next.DifferentCount),
        };
    }
}
