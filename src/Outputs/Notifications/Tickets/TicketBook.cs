using System.Text;
using System.Text.Json;
using Massif.Cep;
using Massif.Events;
using Massif.Storage;

namespace Massif.Outputs.Notifications.Tickets;

/// <summary>Records what each ticket must show. A ticket that is up to date can be evicted, because its marker finds it again.</summary>
internal sealed class TicketBook(TicketOptions options, DestinationContext context)
{
    /// <summary>The end of the name of its file.</summary>
    public const string Suffix = "tickets.json";

    /// <summary>The most tickets of one severity or above that wait. Those whose attack is over count separately.</summary>
    public const int WaitingMax = 1_000;

    /// <summary>The title of the placeholder that opens the ticket of a split whose alarms are unknown.</summary>
    public const string SplitTitle = "Split incident";

    private const int KeptMax = 5_000; // Tickets, alarms and unsent comments, each.
    private const int AppliedMax = 8_192; // One block.

    private readonly string _path = Path.Combine(context.Directory, $"{context.Output}.{Suffix}");
    private readonly long _started = context.Time.GetTimestamp();
    private readonly long _startedAt = (context.Time.GetUtcNow() - DateTimeOffset.UnixEpoch).Ticks * 100;

    public TicketState State { get; private set; } = new(options.Target, [], [], []);

    public TimeSpan Now => context.Time.GetElapsedTime(_started);

    public IEnumerable<Ticket> Waiting => State.Tickets.Values.Where(ticket => ticket.Due is not null);

    /// <summary>Returns false if there is no file.</summary>
    /// <exception cref="JsonException">The file is corrupt.</exception>
    public bool Load()
    {
        if (!File.Exists(_path)) return false;
        var state = JsonSerializer.Deserialize(File.ReadAllBytes(_path), TicketJsonContext.Default.TicketState)
            ?? throw new JsonException();
        foreach (var ticket in state.Tickets.Values)
        {
            // The file may be an old copy, so any ticket may have been created a moment ago.
            (ticket.Due, ticket.SettledAt) = (ticket.Due is null ? null : TimeSpan.Zero, options.Settle);
            if (state.Target != options.Target) ticket.Key = null;
        }

        State = state with { Target = options.Target };
        return true;
    }

    /// <summary>Reports the loss of the file in a ticket of its own, because that of today's gap may be closed.</summary>
    public void AddLoss()
    {
        var cause = $"The gateway lost {Path.GetFileName(_path)}, with any tickets and comments that were unsent.";
        AddGap($"{_startedAt}", cause, _startedAt);
    }

    public void Save()
    {
        var alarms = 0;
        foreach (var (index, ticket) in State.Tickets.Values.OrderByDescending(one => one.Seen).ToList().Index())
        {
            if (index >= KeptMax && ticket.Due is null) State.Tickets.Remove(ticket.Incident);
            if (alarms + ticket.Alarms.Count > KeptMax) ticket.Alarms = [.. ticket.Alarms.DistinctBy(one => (one.Rule, one.Severity))];
            alarms += ticket.Alarms.Count;
        }

        var kept = State.Tickets.Values.SelectMany(ticket => ticket.Alarms).Select(alarm => alarm.Id);
        foreach (var id in State.Events.Keys.Except(kept).ToList()) State.Events.Remove(id);
        State.Applied.RemoveRange(0, Math.Max(0, State.Applied.Count - AppliedMax));
        Directory.CreateDirectory(context.Directory);
        AtomicFile.Write(_path, JsonSerializer.SerializeToUtf8Bytes(State, TicketJsonContext.Default.TicketState), isPrivate: true);
    }

    /// <summary>Returns the ticket of an incident, or of the one that absorbed it.</summary>
    public Ticket Resolve(string incident)
    {
        var ticket = Get(incident);
        while (ticket.MergedInto is { } survivor) ticket = Get(survivor);
        return ticket;
    }

    public void Reject(string incident, TicketComment comment, string reason) => State.Rejected.Add(new(incident, comment, reason));

    /// <summary>Returns the record that makes the book try again.</summary>
    public OutputRecord RecordOf(TicketRejection one) =>
        new(new($"ticket/{one.Incident}/{one.Comment.Reference}"), Get(one.Incident).Seen, Encoding.UTF8.GetBytes(one.Comment.Text))
        {
            Quotes = one.Comment.Quotes is { } mark ? [mark] : null,
        };

    /// <summary>Takes a record. Returns the reason if it is rejected.</summary>
    public string? Add(OutputRecord record)
    {
        if (record.Id.ToString().Split('/') is ["ticket", var retried, var reference])
        {
            var ticket = Get(retried);
            if (!record.Bytes.IsEmpty) Queue(Resolve(retried), new(Encoding.UTF8.GetString(record.Bytes.Span), reference));
            else if (ticket.Alarms.Count > 0) ticket.ShownAlarms = 0; // The title is sent again.
            Schedule(ticket);
            return null;
        }

        if (record.Bytes.IsEmpty) return AddGap(record.Time);
        if (NotificationOptions.ChangeIn(record) is { } change) return Add(change with { Time = record.Time }, record.Id.ToString());
        if (NotificationOptions.DecisionIn(record.Bytes.Span) is not null) return null;
        var alarm = Alarm.Read(record.Bytes.Span);
        if (alarm.Replayed && !options.Settings.Replayed) return null;
        if (alarm.Incident is not { } incident) return "the alarm has no incident, because it was raised before the domain's upgrade";
        if (alarm.Process is { IsWithdrawn: true })
        {
            var text = $"No longer predicted: {SafeText.Of(alarm.Title)}";
            return Add(new IncidentChange(incident, IncidentChangeKind.Noted, null, [], "", text, record.Time), record.Id.ToString());
        }

        if (alarm.Timing.IsWithdrawn) return Withdraw(alarm, incident, record);
        if (alarm.Revision == 1) Reopen(incident.ToString(), record.Time);
        State.Events[$"{alarm.Id}"] = AlarmEvents.Add(State.Events.GetValueOrDefault($"{alarm.Id}"), alarm);
        var isNew = alarm.Id == incident && alarm.Revision == 1 && record.Time >= _startedAt;
        return Add(incident.ToString(), Notifier.AlarmOf(alarm), record.Time, isNew);
    }

    private string? Withdraw(Alarm alarm, AlarmId incident, OutputRecord record)
    {
        var ticket = Resolve(incident.ToString());
        if (alarm.Timing.IsVoid && ticket is { Key: null, MayExist: false } && ticket.Alarms.RemoveAll(one => one.Id == $"{alarm.Id}") > 0)
            return null; // Nobody has seen it.
        var text = $"Withdrawn: {SafeText.Of(alarm.Title)}. {TimingWording.WithdrawalOf(alarm.Timing)}";
        return Add(new IncidentChange(incident, IncidentChangeKind.Noted, null, [], "", text, record.Time), record.Id.ToString());
    }

    private string? Add(string incident, IncidentAlarm alarm, long time, bool isNew)
    {
        if (State.Tickets.GetValueOrDefault(incident) is not ({ Due: not null } or { Key: not null })
            && Waiting.Count(one => one.Key is null && one.Severity >= alarm.Severity && one.IsOver == alarm.Timing.IsOver) >= WaitingMax)
            return $"{WaitingMax} tickets are already waiting";
        if (isNew) State.Tickets.TryAdd(incident, new(incident)); // No earlier run can have created it, so nothing has to settle.
        var ticket = Resolve(incident);
        if (ticket.Alarms.Count == 0) ticket.Arrived = Now;
        ticket.Alarms.RemoveAll(known => known.Id == alarm.Id);
        ticket.Alarms.Add(alarm with { Key = alarm.Fields, Account = null, Target = null }); // The target is not stored.
        ticket.Seen = time;
        if (ticket.Key is null || ticket.HasGrown || ticket.Lacks(alarm) || alarm.Severity > ticket.ShownSeverity) Schedule(ticket);
        return null;
    }

    /// <summary>A new alarm proves that its incident is open and separate. Restored cores announce neither.</summary>
    private void Reopen(string incident, long time)
    {
        // An alarm that is delivered again is no later than the close or merge that followed it.
        if (State.Tickets.GetValueOrDefault(incident) is not { IsClosed: true } ticket || time <= ticket.ClosedAt) return;
        (ticket.MergedInto, ticket.IsClosed) = (null, false);
        Queue(ticket, TicketComment.Of("Reopened by a new alarm", $"reopened {time}"));
    }

    private string? AddGap(long time) => // One ticket a day.
        AddGap(Rfc3339.ToString(time)[..10], "Some entries were deleted or expired before this gateway received them.", time);

    private string? AddGap(string key, string cause, long time)
    {
        var id = TicketComment.DigestOf($"{context.Output} {key}");
        var alarm = new IncidentAlarm(id, "output-gap", "Incidents may be missing", AlarmSeverity.Medium, [], time, time, 1)
        {
            Description = $"{cause} See: massif incident ls",
        };
        return Add(id, alarm, time, isNew: false);
    }

    private string? Add(IncidentChange change, string id)
    {
        if (State.Applied.Contains(id)) return null;
        State.Applied.Add(id);
        var ticket = Resolve(change.Incident.ToString());
        var other = change.Other is { } second ? Get(second.ToString()) : ticket;
        switch (change.Kind)
        {
            case IncidentChangeKind.Merged when other != ticket:
                if (other.Key is not null || change.By.Length > 0) Comment(ticket, $"Incident {other.Incident} was merged into this one");
                Merge(other, ticket, change.Time);
                Comment(other, $"Merged into incident {ticket.Incident}");
                break;
            case IncidentChangeKind.Split when other != ticket:
                Split(ticket, other, change);
                Comment(ticket, $"Incident {other.Incident} was split from this one");
                Comment(other, $"Split from incident {ticket.Incident}");
                break;
            case IncidentChangeKind.Noted or IncidentChangeKind.Recovered: Comment(ticket, "Note"); break;
            case IncidentChangeKind.Assigned: Comment(ticket, change.Text.Length > 0 ? "Owner set" : "Owner removed"); break;
            case IncidentChangeKind.Closed or IncidentChangeKind.Reopened:
                (ticket.IsClosed, ticket.ShownClosed) = (change.Kind == IncidentChangeKind.Closed, null);
                if (ticket.IsClosed == true) ticket.ClosedAt = change.Time;
                Comment(ticket, change.Kind.ToString());
                break;
        }

        return null;

        void Comment(Ticket target, string what)
        {
            // Quoted lines cannot be quick actions or formulas, or pass for the gateway's own.
            var quote = change.Text.Length == 0 ? "" : $":\n| {change.Text.ReplaceLineEndings("\n| ")}";
            var comment = TicketComment.Of($"{what} by {(change.By.Length > 0 ? change.By : "Massif")}{quote}", id);
            var isNote = change.Kind == IncidentChangeKind.Noted;
            Queue(target, comment with { Quotes = isNote ? Contracts.ErasedText.MarkOfNotes(change.Time) : null });
            target.Seen = change.Time;
        }
    }

    private void Queue(Ticket ticket, TicketComment comment)
    {
        if (Waiting.Sum(one => one.Comments.Count) < KeptMax) ticket.Comments.Add(comment);
        else Reject(ticket.Incident, comment, $"{KeptMax} comments are already waiting");
        Schedule(ticket);
    }

    private void Merge(Ticket absorbed, Ticket survivor, long time)
    {
        survivor.Alarms.AddRange(absorbed.Alarms);
        if (absorbed.Key is null) survivor.Comments.AddRange(absorbed.Comments);
        if (survivor.IsClosed == true && absorbed is { IsClosed: not true, Alarms.Count: > 0 }) survivor.IsClosed = false;
        (absorbed.Alarms, absorbed.MergedInto, absorbed.MergedAt, absorbed.IsClosed) = ([], survivor.Incident, time, true);
        absorbed.ClosedAt = time;
        Schedule(survivor);
    }

    private static void Split(Ticket from, Ticket to, IncidentChange change)
    {
        var moved = change.Alarms.Select(id => id.ToString()).ToHashSet();
        to.Alarms.AddRange(from.Alarms.Where(alarm => moved.Contains(alarm.Id)));
        if (to.Alarms.Count == 0 && from.Key is not null && change.By.Length > 0) // The alarms were evicted.
            to.Alarms.Add(new(to.Incident, "split", SplitTitle, from.Severity, [], change.Time, change.Time, moved.Count));
        from.Alarms.RemoveAll(alarm => moved.Contains(alarm.Id));
        (to.MergedInto, to.IsClosed) = (null, change.By.Length > 0 && from.IsClosed == true);
        if (to.IsClosed == true) to.ClosedAt = change.Time;
    }

    private Ticket Get(string incident) =>
        State.Tickets.GetValueOrDefault(incident) ?? (State.Tickets[incident] = new(incident) { SettledAt = options.Settle });

    private void Schedule(Ticket ticket)
    {
        var due = Now + options.Settings.Wait;
        if (ticket.Due is null || (ticket.Due > due && ticket.Failure.Attempts == 0)) ticket.Due = due;
    }
}
