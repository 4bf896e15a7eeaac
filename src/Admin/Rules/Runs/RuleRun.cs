using Massif.Cep;
using Massif.Events;
using Massif.Mis.Edge.Processing.Probes;
using Massif.Reb.Protocol;
using Massif.Telemetry;

namespace Massif.Admin;

/// <summary>Runs rules over events that were written earlier, as a domain would have done at the time.</summary>
/// <remarks>
/// The events have the times of their lines, and the probes of the program see them first. Not thread-safe.
/// </remarks>
internal sealed class RuleRun : ICorrelationOutput
{
    private const long Second = 1_000_000_000;
    private readonly Action<Alarm> _raised; // Takes each revision.
    private readonly CorrelationEngine _engine;
    private readonly EventMatcher _matcher;
    private readonly BatchMatches _matches = new();
    private readonly long[] _missingKeys, _unusable, _undecided;
    private readonly EdgeProbes _probes;
    private readonly ScheduleReplay _schedules;
    private readonly BatchBuilder _batch = new();
    private readonly EventDraft _alert = new();
    private readonly bool _waits; // A rule waits for events that do not come.
    private string _edge = "edge";
    private long _now, _lastSecond;
    private ulong _seq;

    /// <summary>Makes a run without state.</summary>
    /// <param name="rules">The rules.</param>
    /// <param name="raised">Takes each alarm.</param>
    /// <param name="probes">Whether the probes see the events first. Those of an archive have already seen them.</param>
    public RuleRun(RuleSet rules, Action<Alarm> raised, bool probes = true)
    {
        _probes = new(probes ? ProbeSet.Standard : [], [], _edge, new Counters());
        _raised = raised;
        _engine = new(rules, new() { EventsPerAlarm = 1 });
        _missingKeys = new long[rules.Rules.Length];
        _unusable = new long[rules.Rules.Length];
        _undecided = new long[rules.Rules.Length];
        _matcher = new(rules, _engine.Channels)
        {
            OnMissingKey = rule => _missingKeys[rule]++,
            OnUnusableValue = rule => _unusable[rule]++,
        };
        _schedules = new(rules, OnScheduledAlarm);
        _waits = _engine.Processes.Count > 0 || rules.Rules.Any(rule => rule.Definition.Unless is not null);
    }

    /// <summary>Gets the latest time of an event, nanoseconds since 1970 UTC.</summary>
    public long Now => _now;

    /// <summary>Gets, for each rule in order, how many matching events it skipped because they lack a key field.</summary>
    public IReadOnlyList<long> MissingKeys => _missingKeys;

    /// <summary>Gets for each rule how many values to aggregate were no numbers or out of range.</summary>
    public IReadOnlyList<long> UnusableValues => _unusable;

    /// <summary>Gets for each rule how many events it could not decide within its budget.</summary>
    public IReadOnlyList<long> Undecided => _undecided;

    /// <summary>Gets the statistics of each process; complete after <see cref="End"/>.</summary>
    public IReadOnlyList<ProcessStatistics> Processes => _engine.Processes;

    /// <summary>Gets the runs of the scheduled rules.</summary>
    public ScheduleReplay Schedules => _schedules;

    /// <summary>Gets whether a rule reached its memory limit and evicted keys.</summary>
    public bool HasEvicted => _engine.ForgottenKeys > 0;

    /// <summary>Gets or sets the edge of the next events.</summary>
    public string Edge
    {
        get => _edge;
        set
        {
            if (value == _edge) return;
            Send();
            _edge = value;
        }
    }

    /// <summary>Takes the next event. Its observed time is when it happened.</summary>
    public void Take(EventDraft draft)
    {
        Advance(draft.TimeObserved);
        Add(draft);
        _probes.Take(draft, new Instant(_now));
        ReadAlerts();
    }

    /// <summary>Lets time pass without events, at least until this time.</summary>
    public void Advance(long time)
    {
        if (_schedules.NextDue <= time)
        {
            Send();
            _schedules.RunUntil(time);
        }

        if (_waits && time / Second > _lastSecond) Send(); // The wait of these events begins before the time moves on.
        _now = Math.Max(_now, time);
        _engine.LatestTime = _now + CorrelationLimits.AnswerDelayNanoseconds; // Nothing is late here.
        _probes.Advance(new Instant(_now));
        ReadAlerts();
        if (!_waits || _now / Second == _lastSecond) return;
        _lastSecond = _now / Second;
        Send();
        _engine.OnTime(this);
    }

    /// <summary>Runs each scheduled search once, just after the last event.</summary>
    public void RunSchedules()
    {
        Send();
        _schedules.RunAll(_now + Second);
    }

    /// <summary>Applies the rules to the last events.</summary>
    public void End()
    {
        Send();
        _engine.Finish(this);
    }

    /// <inheritdoc />
    public void OnAlarm(Alarm alarm) => _raised(alarm);

    private void OnScheduledAlarm(Alarm alarm, long time)
    {
        _raised(alarm);
        _engine.LatestTime = Math.Max(_engine.LatestTime, time);
        if (alarm.Revision == 1) _engine.CountScheduled(alarm, time, this);
    }

    private void ReadAlerts()
    {
        while (_probes.TryRead(_alert, new(_now, null, TimeQuality.Unsync, ClockStep: false))) Add(_alert);
    }

    private void Add(EventDraft draft)
    {
        _schedules.Begin(_now);
        if (_batch.TryAdd(draft)) return;
        Send();
        _batch.TryAdd(draft);
    }

    private void Send()
    {
        if (_batch.Count == 0) return;
        var batch = _batch.Build();
        _matcher.Find(batch, _matches);
        _schedules.Take(batch, _edge, _seq + 1);
        foreach (var (rule, _, events) in _matches.Undecided) _undecided[rule] += events;
        _engine.OnBatch(new(_edge, 0, 1), ++_seq, _matches, this);
        _batch.Reset();
    }
}
