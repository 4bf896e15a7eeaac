using System.Globalization;
using System.Text;
using Massif.Cep;
using Massif.Configuration;
using Massif.Events;
using Massif.Query;

namespace Massif.Admin;

/// <summary>Runs one process over an event log, case by case, with the engine that the cores use.</summary>
/// <remarks>The log names the case, activity and person of each event, so the rule's fields and conditions do not apply.</remarks>
internal sealed class ProcessBacktest : ICorrelationOutput
{
    private const int InstancesPerEngine = 1_000, NamesShown = 5;
    private readonly OrderedDictionary<AlarmId, PastAlarm> _alarms = [];
    private readonly Dictionary<string, byte[]> _activities = [];
    private readonly List<string> _unknown = [];
    private readonly BatchBuilder _batch = new();
    private readonly EventDraft _draft = new();
    private readonly RuleDefinition _rule;
    private readonly ProcessDefinition _process;
    private readonly ProcessLog _log;
    private AlarmKeyField[] _key = [];
    private ulong _seq;
    private int _paused, _restarted;

    private ProcessBacktest(RuleDefinition rule, ProcessLog log)
    {
        (_rule, _process, _log) = (rule, rule.Process!, log);
        var names = _process.ActivityNames().Select(ProcessFile.Normalize).ToList();
        foreach (var name in log.Steps.Select(step => step.Activity).Distinct())
        {
            var index = names.IndexOf(name);
            if (index < 0) index = names.FindIndex(one => one.Equals(name, StringComparison.OrdinalIgnoreCase));
            if (index < 0) _unknown.Add(name);
            else _activities[name] = BytesOf(index);
        }
    }

    /// <summary>Runs the processes that have an activity of the log.</summary>
    /// <exception cref="InvalidDataException">There is no such process.</exception>
    public static BacktestResult Run(ProcessLog log, RuleSet rules, CancellationToken cancel)
    {
        List<string> notes = log.Skipped == 0 ? [] : [$"events skipped because their lifecycle transition is not complete: {log.Skipped}."];
        notes.AddRange(log.Choices.Distinct());
        if (log.Events == 0) return new([], 0, 0, 0) { Notes = notes };
        var tests = rules.Rules.Where(rule => rule.Definition.Process is not null)
            .Select(rule => new ProcessBacktest(rule.Definition, log)).Where(test => test._activities.Count > 0).ToList();
        if (tests.Count == 0)
        {
            var names = Some(log.Steps.Select(step => step.Activity).Distinct());
            throw new InvalidDataException($"no process has an activity of the log ({names}); check --rules and --activity-column");
        }

        var end = log.Steps.Max(step => step.Time);
        var statistics = tests.ConvertAll(test => test.RunInstances(Math.Max(1, end), cancel));
        if (log.Steps.Any(step => step.Time == 0)) notes.Add("deadlines were not checked in cases without timestamps.");
        var start = log.Steps.Min(step => step.Time > 0 ? step.Time : end);
        return new([.. tests.SelectMany(test => test._alarms.Values)], log.Events, start, end)
        {
            Processes = statistics,
            Notes = [.. notes, .. tests.SelectMany(test => test.Notes().Select(note => $"{test._rule.Id}: {note}."))],
        };
    }

    /// <inheritdoc />
    public void OnAlarm(Alarm alarm) => _alarms[alarm.Id] = PastAlarm.Of(_rule, alarm, _alarms.GetValueOrDefault(alarm.Id)) with
    {
        Key = _key,
    };

    private static byte[] BytesOf(int number) => Encoding.UTF8.GetBytes(number.ToString(CultureInfo.InvariantCulture));

    private static string Some(IEnumerable<string> names) =>
        string.Join(", ", names.Take(NamesShown + 1).Select((name, index) => index < NamesShown ? $"'{name}'" : "..."));

    private RuleSet Compile()
    {
        var process = _process with
        {
            Activities = [.. _process.ActivityNames().Select((name, index) => new ProcessActivity(name, $"labels.step == \"{index}\""))],
            Person = "user.name",
            Grace = TimeSpan.Zero,
            Expires = TimeSpan.FromDays(140 * 365),
        };
        var rule = _rule with { Where = "", Key = ["labels.case"], Reaction = null, Process = process };
        return RuleSet.TryCreate([rule], out var rules, out var errors) ? rules : throw new InvalidDataException(errors[0].Message);
    }

    private ProcessStatistics RunInstances(long end, CancellationToken cancel)
    {
        var rules = Compile();
        long finished = 0, fitting = 0, deviated = 0, violated = 0;
        foreach (var cases in _log.Instances.Chunk(InstancesPerEngine))
        {
            cancel.ThrowIfCancellationRequested();

            // Each case is complete and in order, so none of its deadlines must wait for late events.
            var limits = new CorrelationLimits { CountsByArrival = true };
            var engine = new CorrelationEngine(rules, limits) { LatestTime = end + CorrelationLimits.AnswerDelayNanoseconds };
            foreach (var (number, (name, steps)) in cases.Index())
            {
                var before = engine.Processes[0];
                _key = [new(_rule.Key is [var field] ? field.TrimEnd('?') : "case", name)];
                RunInstance(engine, BytesOf(number), steps, end);
                var after = engine.Processes[0];
                var runs = Math.Max(1, after.Started - before.Started);
                if (runs > 1) _restarted++;
                if (after.Finished - before.Finished == runs) finished++;
                if (after.Fitting - before.Fitting == runs) fitting++;
                if (after.Deviated > before.Deviated) deviated++;
                if (after.Violated > before.Violated) violated++;
            }
        }

        return new(_rule.Id, _log.Instances.Count, finished, fitting, deviated, violated, 0, 0);
    }

    private void RunInstance(CorrelationEngine engine, byte[] key, List<ProcessStep> all, long end)
    {
        var steps = all.Where(step => _activities.ContainsKey(step.Activity)).OrderBy(step => step.Time).ToList();
        var expires = _process.Expires.Ticks * TimeSpan.NanosecondsPerTick;
        if (steps.Zip(steps.Skip(1)).Any(pair => pair.Second.Time - pair.First.Time > expires)) _paused++;
        foreach (var step in steps)
        {
            _draft.Reset("-"u8);
            _draft.TimeObserved = step.Time > 0 ? step.Time : end;
            _draft.AddAttribute("case"u8, key);
            _draft.AddAttribute("step"u8, _activities[step.Activity]);
            if (step.Person.Length > 0) _draft.SetText(EventField.UserName, Encoding.UTF8.GetBytes(step.Person));
            if (_batch.TryAdd(_draft)) continue;
            Send(engine);
            _batch.TryAdd(_draft);
        }

        if (_batch.Count > 0) Send(engine);
        engine.OnTime(this);
    }

    private void Send(CorrelationEngine engine)
    {
        engine.OnBatch(new("log", 0, 1), ++_seq, _batch.Build(), this);
        _batch.Reset();
    }

    private IEnumerable<string> Notes()
    {
        if (_log.Steps.Count(step => !_activities.ContainsKey(step.Activity)) is > 0 and var ignored)
            yield return $"events ignored because the model lacks their activity: {ignored} ({Some(_unknown)})";
        if (_process.Goals.Any(goal => goal.Kind == ProcessGoalKind.DifferentPerson) && _log.Steps.All(step => step.Person.Length == 0))
            yield return "no event has a person, so different_person was not checked; specify --person-column";
        if (_restarted > 0) yield return $"cases that begin again after their end, which resets their goals: {_restarted}";
        if (_paused == 0) yield break;
        yield return $"cases that a domain would split, because they pause for more than {YamlMap.DurationText(_process.Expires)}: "
            + $"{_paused}. Increase process.expires";
    }
}
