using Massif.Cep;
using Massif.Contracts;
using Massif.Query;

namespace Massif.Outputs.Notifications;

/// <summary>
/// Decides which message is due: one for each incident, another one when it becomes more severe, spreads, or goes on after somebody closed
/// it, and one summary of what is too much for an hour. Times are arguments, in nanoseconds since 1970 UTC; the clock may step.
/// </summary>
/// <remarks>
/// A flood of unimportant incidents must not delay the message about the attack behind it. So only messages that are at least as severe
/// count against the limit of an hour.
/// </remarks>
internal sealed class Notifier
{
    /// <summary>Most alarms that are kept. Of further ones only the number is known, beginning with the least severe.</summary>
    public const int AlarmsMax = 2_000;

    private const int FloodSources = 21; // The smallest flood that Incidents.Join forms.
    private const long Second = 1_000_000_000;
    private const long Hour = 3_600 * Second;
    private const long Kept = 24 * Hour; // Later alarms do not join these any more.

    private readonly NotificationSettings _settings;
    private readonly MessageMaker _maker;
    private readonly Dictionary<string, KnownAlarm> _alarms;
    private NotifierState _state; // Without its alarms.

    /// <summary>Makes one that continues.</summary>
    /// <param name="maker">Writes the messages.</param>
    /// <param name="settings">The settings.</param>
    /// <param name="state">The state of the last run.</param>
    public Notifier(MessageMaker maker, NotificationSettings settings, NotifierState state)
    {
        (_maker, _settings) = (maker, settings);
        _alarms = state.Alarms.ToDictionary(one => one.Alarm.Id, one => one with { Alarm = one.Alarm with { Target = one.Target } });
        _state = state with { Alarms = [] };
    }

    /// <summary>Gets what the next run has to know.</summary>
    public NotifierState State => _state with { Alarms = [.. _alarms.Values.Select(known => known with { Target = known.Alarm.Target })] };

    /// <summary>Gets about how many messages wait: one for each incident with news.</summary>
    public int Queued => (_state.Missing == MissingAlarms.None ? 0 : 1) + _alarms.Values
        .Where(known => known is { Due: not null, Told: null } or { UpdateDue: not null } or { RecoveryDue: not null } || known.IsWithdrawn)
        .DistinctBy(known => known.Alarm.Incident ?? known.Alarm.Id).Count();

    private long HourEnd => _state.HourBegan + Hour;

    /// <summary>Takes a revision of an alarm.</summary>
    /// <param name="alarm">The alarm.</param>
    /// <param name="made">When it was made.</param>
    /// <param name="now">The time.</param>
    /// <returns>Whether people are told of such alarms.</returns>
    public bool Add(Alarm alarm, long made, long now)
    {
        if (alarm.Replayed && !_settings.Replayed) return false;
        if (alarm.Process is { IsWithdrawn: true } or { CameTrue: true })
        {
            if (alarm.Process.IsWithdrawn) Withdraw(alarm.Id.ToString(), now);
            else _alarms.Remove(alarm.Id.ToString()); // The violation follows as a new alarm.
            return true;
        }

        if (alarm.Timing.IsWithdrawn)
        {
            if (alarm.Timing.Withdrawal == AlarmWithdrawal.Merged) _alarms.Remove(alarm.Id.ToString()); // The other alarm stands for it.
            else if (alarm.Timing.IsVoid) Withdraw(alarm.Id.ToString(), now, alarm.Timing);
            return true;
        }

        if (now - made > _settings.AgeMax.Ticks * 100)
        {
            if (alarm.Revision == 1) Miss(_state.Missing.With(alarm.Severity), NextHourEnd(now)); // One line in the next summary.
            return true;
        }

        Add(AlarmOf(alarm), alarm.Edges, isFirst: alarm.Revision == 1, now);
        if (_alarms.TryGetValue(alarm.Id.ToString(), out var known))
            _alarms[known.Alarm.Id] = known with { Events = AlarmEvents.Add(known.Events, alarm) };
        return true;
    }

    public static IncidentAlarm AlarmOf(Alarm alarm) => new(
        alarm.Id.ToString(), alarm.RuleId, alarm.Title + Formats.Descriptions.ListsOf(alarm), alarm.Severity, [.. alarm.Key],
        alarm.First, alarm.Last, alarm.Count)
    {
        Description = alarm.Description,
        Author = alarm.Author.Length > 0 ? alarm.Author : null,
        Target = alarm.Target,
        Account = AlarmRoles.EnteredAccountOf(alarm.Severity, alarm.Key, alarm.Related),
        Incident = alarm.Incident?.ToString(),
        Timing = alarm.Timing,
    };

    /// <summary>Follows a change of an incident. A source that leaves a flood is announced with its next alarm.</summary>
    public void Add(IncidentChange change)
    {
        var (incident, other) = (change.Incident.ToString(), change.Other?.ToString());
        if (change.Kind == IncidentChangeKind.Merged)
        {
            foreach (var known in _alarms.Values.Where(known => known.Alarm.Incident == other).ToList())
                _alarms[known.Alarm.Id] = known with { Alarm = known.Alarm with { Incident = incident } };
        }

        if (change is { Kind: IncidentChangeKind.Closed, By: "" }) // People close with a decision, which says more.
        {
            foreach (var known in _alarms.Values.Where(known => known.Alarm.Incident == incident && change.Time > known.ClosedAt).ToList())
                _alarms[known.Alarm.Id] = known with { ClosedAt = change.Time, ClosedUntil = known.ClosedUntil ?? change.Time };
        }

        foreach (var id in change.Kind == IncidentChangeKind.Recovered ? change.Alarms.Select(id => id.ToString()) : [])
        {
            if (_alarms.TryGetValue(id, out var known) && change.Time > known.ClosedAt)
                _alarms[id] = known with { ClosedAt = change.Time, ClosedUntil = change.Time, RecoveryDue = change.Time };
        }

        if (change.Kind != IncidentChangeKind.Split) return;
        foreach (var id in change.Alarms.Select(id => id.ToString()))
        {
            if (_alarms.TryGetValue(id, out var known) && known.Alarm.Incident != other)
                _alarms[id] = known with { Alarm = known.Alarm with { Incident = other }, Told = change.By.Length > 0 ? known.Told : null };
        }
    }

    /// <summary>Takes a revision of an alarm of which people are told.</summary>
    /// <param name="alarm">The alarm.</param>
    /// <param name="edges">The edges that have seen it.</param>
    /// <param name="isFirst">Whether this is its first revision.</param>
    /// <param name="now">The time.</param>
    public void Add(IncidentAlarm alarm, IReadOnlyList<string> edges, bool isFirst, long now)
    {
        var due = now + (_settings.Wait.Ticks * 100);
        if (_alarms.TryGetValue(alarm.Id, out var known))
        {
            if ((alarm.Count, alarm.First, alarm.Last) == (known.Alarm.Count, known.Alarm.First, known.Alarm.Last)) return; // A repeat.
            if (known.Alarm.Timing.LateSeconds == 0) alarm = alarm with { Timing = default }; // A backdated line must not delay it.
            known = known with { Alarm = alarm, Seen = now, Edges = edges };
            if (known.ClosedUntil is null) known = known with { Due = known.Due ?? due };
            else if (alarm.Last > known.ClosedUntil) known = known with { Due = due, Told = null, ClosedUntil = null };
            _alarms[alarm.Id] = known;
        }
        else if (_alarms.Count < AlarmsMax || MakeRoom(alarm, isFirst, now))
        {
            _alarms.Add(alarm.Id, new(alarm, now) { Edges = edges, Due = due, Arrived = now });
            if (BuiltInRule.IsOutage(alarm.Rule)) DropRecoveryBefore(alarm);
        }
    }

    /// <summary>Takes what somebody did with alarms. A decision that comes again changes nothing.</summary>
    public void Add(PastDecision decision, long now)
    {
        if (PastDecision.ResetsTime(decision)) ResetTime(now);
        var time = TimeOf(decision.Time);
        foreach (var (alarm, isClosed, until) in AlarmStateChange.In(decision))
        {
            if (!_alarms.TryGetValue(alarm, out var known)) continue;
            if (!isClosed && time >= known.ClosedAt) _alarms[alarm] = known with { ClosedUntil = null };
            if (isClosed && time > known.ClosedAt)
                _alarms[alarm] = known with { ClosedAt = time, ClosedUntil = until is { } end ? TimeOf(end) : time };
        }
    }

    /// <summary>Entries of the feed are missing. They may have been alarms.</summary>
    public void AddGap(long now) => Miss(_state.Missing with { Gaps = _state.Missing.Gaps + 1 }, now + (_settings.Wait.Ticks * 100));

    /// <summary>Follows a backward step of the clock, so that no wait gets longer.</summary>
    public void SetBack(long step)
    {
        foreach (var (id, known) in _alarms.ToList())
        {
            _alarms[id] = known with
            {
                Due = known.Due - step,
                Arrived = known.Arrived - step,
                Seen = known.Seen - step,
                UpdateDue = known.UpdateDue - step,
                RecoveryDue = known.RecoveryDue - step,
                QuietUntil = known.QuietUntil - step,
            };
        }

        _state = _state with { HourBegan = _state.HourBegan - step };
        if (_state.Missing != MissingAlarms.None) _state = _state with { MissingDue = _state.MissingDue - step };
    }

    /// <summary>Returns how long nothing is due, at most a minute; null if nothing waits.</summary>
    public TimeSpan? PauseAt(long now)
    {
        var next = long.MaxValue;
        foreach (var known in _alarms.Values) next = Math.Min(next, known.Due ?? long.MaxValue);
        foreach (var known in _alarms.Values) next = Math.Min(next, known.UpdateDue ?? long.MaxValue);
        foreach (var known in Recovered()) next = Math.Min(next, known.RecoveryDue!.Value);
        if (_state.Missing != MissingAlarms.None) next = Math.Min(next, _state.MissingDue);
        return next == long.MaxValue ? null : TimeSpan.FromTicks(Math.Clamp(next - now, 0, 60 * Second) / 100);
    }

    /// <summary>Returns the message that is due; null if none is. It is due until <see cref="OnSent"/>.</summary>
    public Notification? Next(long now)
    {
        if ((NextIncident(now) ?? NextUpdate(now) ?? NextWithdrawal(now) ?? NextRecovery(now)) is not { } message) return null;
        var open = _alarms.Values.Where(known => known is { ClosedUntil: null, IsWithdrawn: false })
            .SelectMany(known => new[] { known.Alarm.Id, known.Alarm.Incident }).ToHashSet();
        var ended = message.Incidents.Where(one => !open.Contains(one.Id) && !one.Alarms.Any(alarm => open.Contains(alarm.Id)));
        return message with { Ended = [.. ended.Select(one => one.Id)] };
    }

    /// <summary>Returns the IDs of the alarms and events that a message quotes.</summary>
    public List<string> QuotesOf(Notification message) =>
        [.. message.Incidents.SelectMany(one => one.Alarms).SelectMany(alarm => (_alarms[alarm.Id].Events ?? []).Prepend(alarm.Id))];

    /// <summary>The message was sent.</summary>
    public void OnSent(Notification message, long now)
    {
        foreach (var incident in message.Incidents) Settle(incident, incident.Severity);
        var quietUntil = now + (message.IsUpdate ? Hour : _settings.FloodWait.Ticks * 100);
        foreach (var alarm in message.Incidents.SelectMany(incident => incident.Alarms))
            _alarms[alarm.Id] = _alarms[alarm.Id] with { UpdateDue = null, QuietUntil = quietUntil };
        foreach (var alarm in message.Kind == NotificationKind.Recovery ? message.Incidents.SelectMany(incident => incident.Alarms) : [])
            _alarms[alarm.Id] = _alarms[alarm.Id] with { RecoveryDue = null };
        if (message.Kind == NotificationKind.Withdrawal)
            foreach (var alarm in message.Incidents.SelectMany(incident => incident.Alarms)) _alarms.Remove(alarm.Id);
        if (message.Missing != MissingAlarms.None) _state = _state with { Missing = MissingAlarms.None };
        var counted = message.IsUpdate ? AlarmSeverity.Low : message.Severity; // Updates must not delay new incidents.
        _state = now >= HourEnd
            ? _state with { HourBegan = now, Severities = [counted] }
            : _state with { Severities = [.. _state.Severities, counted] };
    }

    private static long TimeOf(DateTimeOffset time) => (time - DateTimeOffset.UnixEpoch).Ticks * 100;

    /// <summary>Returns what the alarms of a flood have in common; null for an alarm that cannot be part of one.</summary>
    public static string? FloodOf(IncidentAlarm alarm) =>
        alarm.Severity < AlarmSeverity.Critical && AlarmRoles.SourceOf(alarm.Key) is not null && AlarmRoles.TargetOf(alarm.Fields) is { } to
            ? $"{alarm.Rule} {to.Value}"
            : null;

    // After the clock was set back, a time can be hours ahead.
    private static bool IsDue(long due, long now) => due <= now || due > now + Hour;

    private Notification? NextIncident(long now)
    {
        if (now < _state.HourBegan) _state = _state with { HourBegan = now }; // The clock was set back.
        var hasMissing = _state.Missing != MissingAlarms.None && IsDue(_state.MissingDue, now);
        var due = FindDue(now);
        if (due.Count == 0 && !hasMissing) return null;
        var isNewHour = now >= HourEnd;
        var waits = due.Exists(incident => incident.Alarms.Any(alarm => _alarms[alarm.Id].Waits));
        if (isNewHour && (hasMissing || (waits && due.Count > 1)))
        {
            var closedAt = due.Select(ClosedAt).DefaultIfEmpty().Max();
            return _maker.Summary(due, closedAt, hasMissing ? _state.Missing : MissingAlarms.None, _state.MissingDue);
        }

        var late = due.FindAll(incident => incident.Delay.IsOver);
        if (late.Count > 1 && (isNewHour || Left(late.Max(incident => incident.Severity)) > 0))
            return _maker.Summary(late, late.Max(ClosedAt), MissingAlarms.None, 0);

        var worst = due.MaxBy(incident => incident.Severity);
        if (worst is not null && (isNewHour || Left(worst.Severity) > 0))
        {
            var isLast = !isNewHour && Left(worst.Severity) == 1;
            var restAt = isLast || _settings.PerHour == 1 ? NextHourEnd(now) : default(long?);
            return _maker.Of(worst, EdgesOf(worst), NewsOf(worst), ClosedAt(worst), restAt);
        }

        if (hasMissing && Left(_state.Missing.Severity) > 0) return _maker.Summary([], 0, _state.Missing, _state.MissingDue);

        foreach (var alarm in due.SelectMany(incident => incident.Alarms))
            _alarms[alarm.Id] = _alarms[alarm.Id] with { Due = HourEnd, Waits = true };
        if (hasMissing) _state = _state with { MissingDue = HourEnd };
        return null;
    }

    /// <summary>Returns the message about an announced incident that has further keys.</summary>
    private Notification? NextUpdate(long now)
    {
        bool IsWaiting(KnownAlarm known) => known.UpdateDue is { } time && IsDue(time, now);
        if (!_alarms.Values.Any(IsWaiting)) return null;
        var hasRoom = now >= HourEnd || Left(AlarmSeverity.Low) > 0;
        foreach (var incident in hasRoom ? JoinAlarms().OrderByDescending(one => one.Severity).ToList() : [])
        {
            var alarms = incident.Alarms.Select(alarm => _alarms[alarm.Id]).ToList();
            if (alarms.Exists(IsWaiting) && FurtherKeys.Of(alarms, known => known.UpdateDue is not null) is [_, ..] keys)
                return _maker.Of(incident, EdgesOf(incident), IncidentNews.HasSpread, ClosedAt(incident), null, keys);
        }

        foreach (var known in _alarms.Values.Where(IsWaiting).ToList())
            _alarms[known.Alarm.Id] = known with { UpdateDue = hasRoom ? null : HourEnd };
        return null;
    }

    /// <summary>Takes the new alarms of an announced incident, and plans an update if they have further keys.</summary>
    private void Absorb(Incident incident, AlarmSeverity told, long now)
    {
        var alarms = incident.Alarms.Select(alarm => _alarms[alarm.Id]).ToList();
        if (FurtherKeys.Of(alarms, known => known.Told is null) is [_, ..])
        {
            var due = Math.Max(now, alarms.Max(known => known.QuietUntil));
            foreach (var known in alarms.Where(known => known.Told is null)) _alarms[known.Alarm.Id] = known with { UpdateDue = due };
        }

        Settle(incident, told);
    }

    private IEnumerable<Incident> JoinAlarms()
    {
        var alarms = _alarms.Values.Where(known => !known.IsWithdrawn).Select(known => known.Alarm);
        return Incidents.Join(alarms, Assets.None, mergesFloods: true).Select(WithoutClosed);
    }

    private List<string> EdgesOf(Incident incident) =>
        [.. incident.Alarms.SelectMany(alarm => _alarms[alarm.Id].Edges).Distinct().Order(StringComparer.Ordinal)];

    /// <summary>Agreed time was reset (T18). What was closed during the wrong time counts as closed now.</summary>
    private void ResetTime(long now)
    {
        foreach (var known in _alarms.Values.Where(known => known.ClosedAt > now).ToList())
            _alarms[known.Alarm.Id] = known with { ClosedAt = now, ClosedUntil = known.ClosedUntil - (known.ClosedAt - now) };
    }

    private void Withdraw(string id, long now, AlarmTiming timing = default)
    {
        if (!_alarms.TryGetValue(id, out var known)) return;
        var alarm = known.Alarm with { Timing = timing };
        _alarms[id] = known with { Alarm = alarm, IsWithdrawn = true, Due = now + (_settings.Wait.Ticks * 100) };
    }

    /// <summary>Returns one message for all withdrawn alarms. One that was never announced is just forgotten.</summary>
    private Notification? NextWithdrawal(long now)
    {
        var withdrawn = _alarms.Values.Where(known => known.IsWithdrawn).ToLookup(known => known.Told is not null);
        foreach (var known in withdrawn[false]) _alarms.Remove(known.Alarm.Id);
        if (!withdrawn[true].Any(known => IsDue(known.Due ?? now, now))) return null;
        if (now >= HourEnd || Left(AlarmSeverity.Low) > 0) return _maker.Withdrawal([.. withdrawn[true].Select(known => known.Alarm)]);
        foreach (var known in withdrawn[true]) _alarms[known.Alarm.Id] = known with { Due = HourEnd };
        return null;
    }

    /// <summary>Returns the outages whose end is to be announced. Their beginning is announced first.</summary>
    private IEnumerable<KnownAlarm> Recovered() => _alarms.Values.Where(known => known is { RecoveryDue: not null, Due: null });

    private Notification? NextRecovery(long now)
    {
        var recovered = Recovered().ToList();
        if (!recovered.Exists(known => IsDue(known.RecoveryDue!.Value, now))) return null;
        if (now >= HourEnd || Left(AlarmSeverity.Low) > 0) return _maker.Recovery([.. recovered.Select(known => known.Alarm)]);
        foreach (var known in recovered) _alarms[known.Alarm.Id] = known with { RecoveryDue = HourEnd };
        return null;
    }

    /// <summary>Nobody may read that a node is back after it has failed again.</summary>
    private void DropRecoveryBefore(IncidentAlarm outage)
    {
        var earlier = _alarms.Values.Where(known => known.RecoveryDue is not null && known.Alarm.Rule == outage.Rule);
        foreach (var known in earlier.Where(known => known.Alarm.Key.SequenceEqual(outage.Key)).ToList())
            _alarms[known.Alarm.Id] = known with { RecoveryDue = null };
    }

    /// <summary>Each outage is news, whatever people know of its incident.</summary>
    private bool HasNewOutage(Incident incident) =>
        incident.Alarms.Any(alarm => BuiltInRule.IsOutage(alarm.Rule) && _alarms[alarm.Id].Told is null);

    /// <summary>Returns how many messages of a severity may still be sent in this hour.</summary>
    private int Left(AlarmSeverity severity) => _settings.PerHour - _state.Severities.Count(sent => sent >= severity);

    private long NextHourEnd(long now) => now >= HourEnd ? now + Hour : HourEnd;

    /// <summary>Returns the incidents of which people have to be told. Those that they know well enough need no further look.</summary>
    private List<Incident> FindDue(long now)
    {
        var due = new List<Incident>();
        if (!_alarms.Values.Any(known => known.Due is { } time && IsDue(time, now))) return due;
        var floods = _alarms.Values.Where(known => known.ClosedUntil is null).GroupBy(known => FloodOf(known.Alarm))
            .Where(alike => alike.Key is not null && alike.Any(known => known.Told is not null))
            .ToDictionary(alike => alike.Key!, alike => alike.Max(known => known.Arrived) + (_settings.FloodWait.Ticks * 100));
        var backlogEnd = Backlog.HeldUntil(_alarms.Values, _settings);
        foreach (var incident in JoinAlarms())
        {
            if (!incident.Alarms.Any(alarm => _alarms[alarm.Id].Due is { } time && IsDue(time, now))) continue;
            if (ToldOf(incident) is { } told && told >= incident.Severity && !HasNewOutage(incident)) Absorb(incident, told, now);
            else if (incident.Alarms.Min(HeldUntil) is var until && IsDue(until, now)) due.Add(incident);
            else foreach (var alarm in incident.Alarms) _alarms[alarm.Id] = _alarms[alarm.Id] with { Due = until };
        }

        return due;

        long HeldUntil(IncidentAlarm alarm) => alarm.Timing.IsOver
            ? backlogEnd
            : Math.Min(floods.GetValueOrDefault(FloodOf(alarm) ?? ""), _alarms[alarm.Id].Arrived + Hour);
    }

    /// <summary>
    /// Returns an incident with the severity and title of what is open in it. The rest is done, and stays in it only to show what was
    /// before.
    /// </summary>
    private Incident WithoutClosed(Incident incident)
    {
        var open = incident.Alarms.Where(alarm => _alarms[alarm.Id].ClosedUntil is null).ToList();
        if (open.Count == 0 || open.Count == incident.Alarms.Count) return incident;
        var worst = Incidents.Join(open, Assets.None).MaxBy(one => one.Severity)!;
        return incident with { Severity = worst.Severity, Title = worst.Title };
    }

    /// <summary>Returns the highest severity of what is open and known to people; null if they know nothing of it.</summary>
    private AlarmSeverity? ToldOf(Incident incident)
    {
        var all = incident.Alarms.Select(alarm => _alarms[alarm.Id]).ToList();
        var open = all.Where(known => known.ClosedUntil is null).ToList();
        return (open.Count > 0 ? open : all).Max(
            known => known.Told > known.Alarm.Severity ? known.Alarm.Severity : known.Told);
    }

    private IncidentNews NewsOf(Incident incident)
    {
        if (HasNewOutage(incident) && incident.Alarms.Any(alarm => _alarms[alarm.Id].Told is not null)) return IncidentNews.HasOutage;
        if (ToldOf(incident) is not null) return IncidentNews.IsMoreSevere;
        var isOpen = incident.Alarms.Any(alarm => _alarms[alarm.Id].ClosedUntil is null);
        return isOpen && ClosedAt(incident) > 0 ? IncidentNews.GoesOn : IncidentNews.IsNew;
    }

    private long ClosedAt(Incident incident) => incident.Alarms.Max(alarm => _alarms[alarm.Id].ClosedAt);

    private void Settle(Incident incident, AlarmSeverity told)
    {
        foreach (var alarm in incident.Alarms) _alarms[alarm.Id] = _alarms[alarm.Id] with { Due = null, Waits = false, Told = told };
    }

    /// <summary>Makes room for one alarm. Returns false if that one itself has to be left out.</summary>
    private bool MakeRoom(IncidentAlarm latest, bool isFirst, long now)
    {
        var old = _alarms.Values.Where(known => known.Due is null && now - known.Seen > Kept).Select(known => known.Alarm.Id).ToList();
        foreach (var id in old) _alarms.Remove(id);
        if (old.Count > 0) return true;

        // The message about a flood also covers the sources for which there is no room.
        var open = _alarms.Values.Where(known => known.ClosedUntil is null && known.Alarm.Incident == latest.Incident);
        var needed = latest.Incident is null ? FloodSources : 1;
        if (FloodOf(latest) is { } flood && open.Where(known => FloodOf(known.Alarm) == flood).Skip(needed - 1).Any()) return false;

        // What people know already must not hide what is new.
        var told = _alarms.Values.Where(known => known.Due is null && known.Alarm.Severity <= latest.Severity)
            .MinBy(known => (known.Alarm.Severity, known.Seen));
        if (isFirst && told is not null) return _alarms.Remove(told.Alarm.Id);

        var least = _alarms.Values.MinBy(known => (known.Alarm.Severity, known.Seen))!;
        if (least.Alarm.Severity >= latest.Severity)
        {
            // A later revision was counted with the first one.
            if (isFirst) Miss(_state.Missing.With(latest.Severity), NextHourEnd(now));
            return false;
        }

        _alarms.Remove(least.Alarm.Id);
        if (least.Told is null) Miss(_state.Missing.With(least.Alarm.Severity), NextHourEnd(now));
        return true;
    }

    private void Miss(MissingAlarms missing, long due) => _state = _state with
    {
        Missing = missing,
        MissingDue = _state.Missing == MissingAlarms.None ? due : Math.Min(due, _state.MissingDue),
    };
}
