using System.Buffers;
using System.Collections.Immutable;
using System.Globalization;
using System.Text.Json.Serialization;
using Massif.Cep;
using Massif.Contracts;
using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Replicated.Framework;
using Massif.Replicated.Level2;
using Massif.Telemetry;

namespace Massif.Replicated.Alarms;

/// <summary>What changed in the work on alarms.</summary>
/// <param name="Change">The number of the last change: what to ask for next.</param>
/// <param name="Changed">The JSON of the records that changed since, in the order of their last change.</param>
/// <param name="Exceptions">All exceptions, oldest first.</param>
public sealed record TriagePage(
    long Change, ImmutableArray<ReadOnlyMemory<byte>> Changed, ImmutableArray<KeptException> Exceptions);

/// <summary>An exception, and what it held back.</summary>
/// <param name="Exception">The exception.</param>
/// <param name="Held">How many alarms it held back. An alarm that was there before it is not counted.</param>
/// <param name="LastHeld">When it held back something for the last time, in agreed time; null if it never did.</param>
public readonly record struct KeptException(AlarmException Exception, long Held, DateTimeOffset? LastHeld);

/// <summary>The work of people on alarms, in the one order of all replicas: who did what with which alarm, and exceptions.</summary>
public sealed class AlarmTriage : StoredState, IOrderedApplication
{
    /// <summary>Most alarms whose cases are kept: as many as there are alarms.</summary>
    public const int AlarmsMax = AlarmStore.CapacityDefault;

    /// <summary>Most bytes of their JSON. Above it, the case is dropped whose last change is the oldest; closed ones go first.</summary>
    public const int BytesMax = AlarmAction.WorkBytesMax;

    /// <summary>Most exceptions, with those that have ended.</summary>
    public const int ExceptionsMax = 500;

    private const string WithdrawnCause = "cause.prediction_withdrawn";

    private static readonly StateFormat Format = new StateFormat(Level2Json.AsciiApi)
        .With<StoredTriage>("time change exception_next -signed cases exceptions evicted_until")
        .With<AlarmCase>("alarm change state since closed_until verdict assignee snoozed_until notes notes_omitted")
        .With<AlarmState>("open acknowledged closed snoozed")
        .With<AlarmVerdict>("true_positive false_positive benign")
        .With<AlarmNote>("time by did text action cause")
        .With<StoredException>("exception held last_held")
        .With<AlarmException>("number rule key since until by reason alarm exact ended_by where")
        .With<ExceptionField>("field value");

    private readonly Counters.Counter _dropped, _held;
    private readonly Dictionary<string, KeptTriage> _byAlarm = new(StringComparer.Ordinal);
    private readonly SortedDictionary<long, KeptTriage> _byChange = [];
    private readonly SortedSet<long> _withdrawn = []; // The changes of cases that hold nothing but a withdrawal.
    private readonly List<KeptException> _exceptions = [];
    private readonly bool _hasCodes, _keepsEnded, _evictsClosed;
    private DateTimeOffset _now;
    private DateTimeOffset? _evictedUntil; // When the latest alarm was closed that has been evicted with its case.
    private long _change;
    private long _exceptionNext = 1;
    private long _bytes;

    /// <summary>Creates one without alarms or cases.</summary>
    /// <param name="counters">Counts what is dropped and held back.</param>
    /// <param name="domain">The domain, whose feature level decides whether notes are stored as codes or as sentences.</param>
    /// <param name="alarmsKept">The capacity of <see cref="Store"/>.</param>
    public AlarmTriage(Counters counters, DomainDescription? domain = null, int alarmsKept = AlarmStore.CapacityDefault)
        : base("alarm-cases", Format, domain?.FeatureLevel)
    {
        (_dropped, _held) = (counters.Of("massif_alarm_cases_dropped_total"), counters.Of("massif_alarms_excepted_total"));
        _hasCodes = domain?.Has(Feature.CodedHistory) is not false;
        _keepsEnded = domain?.Has(Feature.TimeReset) is not false;
        _evictsClosed = domain?.Has(Feature.LastingTriage) is not false;
        Tenant = domain?.Tenant ?? DomainTenant.Default;
        Store = new(alarmsKept, Tenant.Scale(AlarmStore.BytesDefault)) { IsInWork = IsInWork };
    }

    /// <summary>Gets whose quota scales the limits.</summary>
    internal DomainTenant Tenant { get; }

    /// <summary>Gets the tenant's part of <see cref="BytesMax"/>.</summary>
    internal int ByteLimit => Tenant.Scale(BytesMax, least: 128 * 1024);

    /// <summary>Gets the tenant's part of <see cref="ExceptionsMax"/>.</summary>
    internal int ExceptionLimit => Tenant.Scale(ExceptionsMax, least: 50);

    /// <summary>Gets the alarms. Their cases decide which are dropped first; they are stored with the state of correlation.</summary>
    public AlarmStore Store { get; }

    /// <summary>Gets or sets the cases of incidents; null without <see cref="Feature.Incidents"/>.</summary>
    internal ICasework? Casework { get; set; }

    /// <summary>Gets the triage of all alarms, in the order of its last change.</summary>
    internal IEnumerable<AlarmCase> Cases => _byChange.Values.Select(one => one.Value);

    /// <summary>Gets the exceptions that have ended.</summary>
    internal IEnumerable<AlarmException> EndedExceptions => _exceptions.Where(HasEnded).Select(one => one.Exception);

    /// <summary>Gets the number of the last change.</summary>
    internal long LastChange => _change;

    /// <summary>Gets each signer's last action at feature level 1, in seconds since 1970 UTC.</summary>
    internal SortedDictionary<string, long> Level1Signed { get; } = new(StringComparer.Ordinal);

    /// <inheritdoc />
    public override bool IsStoredWhenEmpty => true;

    /// <inheritdoc />
    public void BeginCut(long time)
    {
        _now = TimeOf(time);
        // The time may be wrong (T18), so only the limit deletes an exception.
        if (_exceptions.Count > 0 && !_keepsEnded) _exceptions.RemoveAll(IsOld);
    }

    /// <inheritdoc />
    public void ResetTime(TimeReset reset)
    {
        if (_evictedUntil > _now) _evictedUntil = _now;
        if (_exceptions.Count > 0) _change++; // Those that the wrong time has passed hold again.
        for (var i = 0; i < _exceptions.Count; i++)
        {
            var one = _exceptions[i].Exception;
            if (one.Until <= _now || (one.Since <= _now && one.EndedBy is null)) continue;
            var until = one.EndedBy is null ? reset.Move(one.Until) : _now;
            _exceptions[i] = _exceptions[i] with { Exception = one with { Since = reset.Clamp(one.Since), Until = until } };
        }

        foreach (var later in _byChange.Values.Select(one => one.Value).Where(one => one.Since > _now).ToList())
        {
            Put(later with
            {
                Change = ++_change,
                Since = _now,
                ClosedUntil = later.ClosedUntil is { } closed ? reset.Move(closed) : null,
                SnoozedUntil = later.SnoozedUntil is { } snoozed ? reset.Move(snoozed) : null,
            });
        }
    }

    /// <summary>Returns the case of an alarm; null if nobody did anything with it.</summary>
    public AlarmCase? Find(string alarm) => _byAlarm.GetValueOrDefault(alarm)?.Value;

    /// <summary>
    /// Returns whether people work on an alarm: they did something with it, and did not close it. One that only the attack has opened again
    /// does not count: an attacker could do that with many.
    /// </summary>
    public bool IsInWork(AlarmId alarm) => _byAlarm.Count > 0
        && Find(alarm.ToString()) is { State: not AlarmState.Closed } known
        && (known.Assignee is not null || known.Notes is not [.., { By: null }]);

    /// <summary>Returns what changed after a number; 0 returns all.</summary>
    public TriagePage After(long change) => new(
        _change, [.. _byChange.SkipWhile(one => one.Key <= change).Select(one => one.Value.Json)],
        [.. _exceptions.Where(one => !_keepsEnded || !IsOld(one))]);

    /// <summary>
    /// Takes a revision of an alarm, in the order of the cores. Returns false if an exception holds it back, or if it would bring back
    /// an evicted alarm. It reopens a closed alarm if the attack went on after that, and after the time until which it stays closed.
    /// </summary>
    public bool Takes(Alarm alarm)
    {
        if (_exceptions.FindLastIndex(one => Covers(one.Exception, alarm)) is >= 0 and var at)
        {
            var isNew = alarm.Revision == 1;
            _exceptions[at] = _exceptions[at] with { Held = _exceptions[at].Held + (isNew ? 1 : 0), LastHeld = _now };
            if (isNew) _held.Add();
            return false;
        }

        if (IsLateRevisionOfEvicted(alarm)) return false;
        if (_byAlarm.Count == 0 || Find(alarm.Id.ToString()) is not { State: AlarmState.Closed } closed) return true;
        if (TimeOf(alarm.Last) <= (closed.ClosedUntil ?? closed.Since)) return true; // The revision only tells what was before.
        var note = new AlarmNote(_now, null, "", null) { Action = Change.Of("note.fired_again"), Cause = Change.Of("cause.fired_again") };
        Keep(closed with { State = AlarmState.Open, Verdict = null }, note);
        return true;
    }

    /// <summary>Closes the alarm of a withdrawn prediction at an agreed time, in nanoseconds since 1970 UTC.</summary>
    internal void Withdraw(AlarmId alarm, long time) => Close(alarm, time, WithdrawnCause);

    /// <summary>Closes an alarm without a decision, at an agreed time and with the code of a cause.</summary>
    internal void Close(AlarmId alarm, long time, string cause)
    {
        _now = TimeOf(time); // The snapshot of an empty state has no time.
        var before = Find(alarm.ToString()) ?? new(alarm.ToString(), 0);
        var note = new AlarmNote(_now, null, "", null) { Action = Change.Of("note.closed"), Cause = Change.Of(cause) };
        Keep(before with { State = AlarmState.Closed, SnoozedUntil = null }, note);
    }

    /// <summary>Returns whether an exception covers an alarm.</summary>
    internal bool IsSuppressed(Alarm alarm) => _exceptions.Exists(one => Covers(one.Exception, alarm));

    /// <summary>Returns why an action cannot be applied in the current state; null if it can.</summary>
    internal string? Validate(AlarmAction action, SignedText decision)
    {
        return action.Verb switch
        {
            AlarmVerb.Close when action.Verdict is not null && !_hasCodes => AlarmAction.VerdictNeedsUpgrade,
            AlarmVerb.Close when action.Until is { } until => SpanError(until - decision.Time, AlarmAction.ClosedMax),
            AlarmVerb.Snooze => SpanError(action.Until - decision.Time, AlarmAction.SnoozeMax),
            AlarmVerb.Except when SpanError(action.Until - decision.Time, AlarmAction.ExceptionMax) is { } error => error,
            AlarmVerb.Except when KeyError(action.Key) is { } error => error,
            AlarmVerb.Except => LimitError(),
            AlarmVerb.Unexcept when ConditionsAt(_now).Any(one => one.Number == action.Exception) =>
                "an exception with a condition is ended by a decision of the kind tuning",
            AlarmVerb.Unexcept when _exceptions.Find(one => one.Exception.Number == action.Exception).Exception?.HoldsAt(_now) != true =>
                string.Create(CultureInfo.InvariantCulture, $"there is no active exception {action.Exception}"),
            _ => null,
        };
    }

    /// <summary>Returns the active exceptions that have a condition, oldest first.</summary>
    internal IEnumerable<AlarmException> ConditionsAt(DateTimeOffset now) =>
        _exceptions.Select(one => one.Exception).Where(one => one.Where is not null && one.HoldsAt(now));

    /// <summary>Returns why there is no room for another exception; null if there is.</summary>
    internal string? LimitError() => _exceptions.Count >= ExceptionLimit && !_exceptions.Exists(HasEnded)
        ? string.Create(
            CultureInfo.InvariantCulture, $"the limit of {ExceptionLimit} exceptions is reached; remove some{Tenant.QuotaHint()}")
        : null;

    /// <summary>Adds or ends an exception with a condition.</summary>
    internal void Apply(TuningEdit edit, string who, DateTimeOffset now)
    {
        (_now, _change) = (now, _change + 1);
        if (edit.Exception is { } number) End(number, who);
        else Add(new(0, edit.Rules[0], [], now, edit.EndFrom(now)!.Value, who, edit.Reason!, "") { Where = edit.Where });
    }

    /// <summary>Counts the events that an exception has suppressed.</summary>
    internal void CountSuppressed(long number, long events)
    {
        var at = _exceptions.FindIndex(one => one.Exception.Number == number);
        _exceptions[at] = _exceptions[at] with { Held = _exceptions[at].Held + events, LastHeld = _now };
    }

    /// <summary>Deletes the text of a stored note.</summary>
    internal void EraseNote(string alarm, int index)
    {
        var before = Find(alarm)!;
        var notes = before.Notes.SetItem(index, before.Notes[index] with { Text = ErasedText.Remainder });
        Put(before with { Change = ++_change, Notes = notes });
    }

    /// <summary>Deletes an exception.</summary>
    internal void RemoveException(long number) => _change += _exceptions.RemoveAll(one => one.Exception.Number == number);

    /// <summary>Deletes the exceptions that ended so long ago that no client sees them, and so none can name them for erasure.</summary>
    internal void RemoveUnlistedExceptions() => _exceptions.RemoveAll(IsOld);

    /// <summary>Applies a valid action at an agreed time, in nanoseconds since 1970 UTC.</summary>
    internal void Apply(AlarmAction action, SignedText decision, long time)
    {
        _now = TimeOf(time);
        var who = decision.PersonName ?? decision.Operator;
        if (action.Verb == AlarmVerb.Unexcept) End(action.Exception, who);
        if (action.Verb == AlarmVerb.Except)
        {
            var (until, reason) = (action.Until!.Value, action.Text!);
            Add(new(0, action.Rule!, [.. action.Key], _now, until, who, reason, action.Alarms[0]) { IsExact = action.IsExact });
        }

        var note = new AlarmNote(_now, who, "", action.Text) { Action = action.Note() };
        foreach (var alarm in action.Alarms) Keep(Next(Find(alarm) ?? new(alarm, 0) { Since = _now }, action, who), note);
    }

    /// <inheritdoc />
    /// <remarks>Nothing until somebody did something.</remarks>
    public override void Snapshot(IBufferWriter<byte> destination)
    {
        if (_change == 0) return;
        var exceptions = _exceptions.ConvertAll(one => new StoredException(new(Json.Parts.ToBytes(one.Exception)), one.Held, one.LastHeld));
        Json.Write(destination, new StoredTriage(
            _now, _change, _exceptionNext, Level1Signed, [.. _byChange.Values.Select(one => one.Stored)], exceptions, _evictedUntil));
    }

    /// <inheritdoc />
    protected override void Read(ReadOnlySpan<byte> state, StateJson json)
    {
        var stored = state.IsEmpty ? new(default, 0, 1, null, [], []) : json.Read<StoredTriage>(state);
        Clear();
        (_now, _change, _exceptionNext, _evictedUntil) = (stored.Time, stored.Change, stored.ExceptionNext, stored.EvictedUntil);
        foreach (var (signer, seconds) in stored.Signed ?? []) Level1Signed.Add(signer, seconds);
        foreach (var one in stored.Cases) Put(json.Parts.Read<AlarmCase>(one.Utf8.Span));
        foreach (var (exception, held, last) in stored.Exceptions)
            _exceptions.Add(new(json.Parts.Read<AlarmException>(exception.Utf8.Span), held, last));
    }

    private static AlarmCase Next(AlarmCase before, AlarmAction action, string who)
    {
        AlarmCase To(AlarmState state) => before with
        {
            State = state,
            ClosedUntil = null,
            SnoozedUntil = null,
            Verdict = state == AlarmState.Closed ? action.Verdict ?? before.Verdict : null,
        };
        return action.Verb switch
        {
            AlarmVerb.Acknowledge => To(AlarmState.Acknowledged) with { Assignee = before.Assignee ?? who },
            AlarmVerb.Close => To(AlarmState.Closed) with { ClosedUntil = action.Until },
            AlarmVerb.Except => To(AlarmState.Closed),
            AlarmVerb.Reopen => To(AlarmState.Open),
            AlarmVerb.Snooze => To(AlarmState.Open) with { SnoozedUntil = action.Until },
            AlarmVerb.Assign => before with { Assignee = action.To },
            _ => before,
        };
    }

    private bool Covers(AlarmException exception, Alarm alarm) =>
        exception.HoldsAt(_now) && exception.Rule == alarm.RuleId && exception.Where is null
        && (!exception.IsExact || exception.Key.Length == alarm.Key.Length)
        && CoversKey(exception, alarm);

    // Its lambdas allocate on entry, which the exceptions of other rules must not cost each alarm.
    private static bool CoversKey(AlarmException exception, Alarm alarm) =>
        exception.Key.All(one => alarm.Key.Any(has => has.Field == one.Field && KeyNetwork.Covers(one.Field, one.Value, has.Value)));

    private static string? KeyError(IEnumerable<ExceptionField> key) =>
        key.Select(one => KeyNetwork.ErrorIn(one.Field, one.Value)).FirstOrDefault(error => error is not null) is { } wrong
            ? $"key: {wrong}"
            : null;

    private static string? SpanError(TimeSpan? span, TimeSpan most) => span > TimeSpan.Zero && span <= most
        ? null
        : string.Create(CultureInfo.InvariantCulture, $"until: must be in the future, and at most {most.TotalDays} days away");

    private static DateTimeOffset TimeOf(long nanoseconds) => DateTimeOffset.UnixEpoch.AddTicks(nanoseconds / 100);

    private static bool IsWithdrawal(AlarmNote note) =>
        note.Cause?.Code is WithdrawnCause or WithdrawnAlarms.MergedCause or WithdrawnAlarms.RefutedCause;

    private bool HasEnded(KeptException one) => !one.Exception.HoldsAt(_now);

    private bool IsOld(KeptException one) => one.Exception.Until + AlarmException.KeptAfterEnd <= _now;

    private void Add(AlarmException exception)
    {
        // There is one that has ended; otherwise the action does not count.
        if (_exceptions.Count >= ExceptionLimit)
            _exceptions.Remove(_keepsEnded ? _exceptions.MinBy(one => one.Exception.Until) : _exceptions.Find(HasEnded));
        _exceptions.Add(new(exception with { Number = _exceptionNext++ }, 0, null));
    }

    private void End(long number, string who)
    {
        var at = _exceptions.FindIndex(one => one.Exception.Number == number);
        _exceptions[at] = _exceptions[at] with { Exception = _exceptions[at].Exception with { Until = _now, EndedBy = who } };
        _change++;
    }

    private void Keep(AlarmCase next, AlarmNote note)
    {
        if (next.State != Find(next.Alarm)?.State) next = next with { Since = _now };
        if (!_hasCodes) note = note.Rendered() with { Action = null, Cause = null };
        Put((next with { Change = ++_change }).With(note));
        while (_byAlarm.Count > AlarmsMax || (_bytes > ByteLimit && _byAlarm.Count > 1))
        {
            // Not the new one: an alarm that somebody closes would be open again at once.
            // Senders can cause any number of withdrawals, so those go before the work of people.
            var old = _withdrawn.Count > 0
                ? _byChange[_withdrawn.Min]
                : OldestClosed() ?? _byChange.Values.First();
            Remove(old);
            Tell(old);
            // Without its case, a closed alarm or a withdrawn prediction would be open again.
            var isWithdrawn = old.Value.Notes.Any(IsWithdrawal);
            var isClosed = _evictsClosed && old.Value.State == AlarmState.Closed;
            if ((isClosed || isWithdrawn) && AlarmId.TryParse(old.Value.Alarm, out var id)) Store.Remove(id);
            if (isClosed && !isWithdrawn && !(_evictedUntil > old.Value.Since)) _evictedUntil = old.Value.Since;
            _dropped.Add();
        }
    }

    // One that must stay closed while its attack continues needs its case for that, so it goes last.
    private KeptTriage? OldestClosed()
    {
        KeptTriage? lasting = null;
        foreach (var one in _byChange.Values.SkipLast(1).Where(one => one.Value.State == AlarmState.Closed))
        {
            if (!_evictsClosed || !(one.Value.ClosedUntil > _now)) return one;
            lasting ??= one;
        }

        return lasting;
    }

    // The last revision of an alarm can come long after its events.
    private bool IsLateRevisionOfEvicted(Alarm alarm) =>
        alarm.Revision > 1 && TimeOf(alarm.Last) <= _evictedUntil && !Store.Has(alarm.Id) && Find(alarm.Id.ToString()) is null;

    private void Put(AlarmCase next)
    {
        if (_byAlarm.TryGetValue(next.Alarm, out var before)) Remove(before);
        next = next with { Notes = [.. next.Notes.Select(note => note.Rendered())] };
        var json = Json.Parts.ToBytes(next); // Its length decides what is dropped, so it must be equal on all cores.
        var stored = _hasCodes ? Json.Parts.ToBytes(next with { Notes = [.. next.Notes.Select(note => note.Stored())] }) : json;
        var kept = new KeptTriage(next, json, new(stored));
        _byAlarm.Add(next.Alarm, kept);
        _byChange.Add(next.Change, kept);
        if (next.Notes is [var only] && IsWithdrawal(only)) _withdrawn.Add(next.Change);
        _bytes += kept.Json.Length;
        Tell(kept);
    }

    private void Tell(KeptTriage one)
    {
        if (AlarmId.TryParse(one.Value.Alarm, out var id)) Store.Rank(id);
    }

    private void Remove(KeptTriage old)
    {
        _byAlarm.Remove(old.Value.Alarm);
        _byChange.Remove(old.Value.Change);
        _withdrawn.Remove(old.Value.Change);
        _bytes -= old.Json.Length;
    }

    private void Clear()
    {
        KeptTriage[] before = [.. _byAlarm.Values];
        _byAlarm.Clear();
        _byChange.Clear();
        _withdrawn.Clear();
        foreach (var one in before) Tell(one);
        Level1Signed.Clear();
        _exceptions.Clear();
        _bytes = 0;
    }

    private sealed record KeptTriage(AlarmCase Value, ReadOnlyMemory<byte> Json, RawJson<AlarmCase> Stored);

    private sealed record StoredTriage(
        DateTimeOffset Time, long Change, long ExceptionNext, SortedDictionary<string, long>? Signed,
        IReadOnlyList<RawJson<AlarmCase>> Cases, IReadOnlyList<StoredException> Exceptions,
        [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] DateTimeOffset? EvictedUntil = null);

    private sealed record StoredException(RawJson<AlarmException> Exception, long Held, DateTimeOffset? LastHeld);
}
