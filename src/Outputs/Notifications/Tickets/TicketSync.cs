using Massif.Cep;
using Massif.Configuration;
using Massif.Events;
using Massif.Query;

namespace Massif.Outputs.Notifications.Tickets;

/// <summary>Brings a ticket up to date. Every step can be repeated, so the gateway may stop between any two.</summary>
internal sealed class TicketSync(TicketOptions options, TicketClient client, TicketBook book, DestinationContext context)
{
    private static readonly TimeSpan Poll = TimeSpan.FromSeconds(10);

    /// <summary>Returns whether the hourly limit delays a ticket. Less severe tickets do not count against more severe ones.</summary>
    public bool IsLimited(Ticket ticket) => ticket is { Key: null, Alarms.Count: > 0, Severity: var severity }
        && book.State.Opened.Count(one => one.Severity >= severity && (ticket.IsOver || !one.IsOver)) >= options.Settings.PerHour;

    /// <summary>Returns when the ticket is due again; null if it is up to date.</summary>
    public async Task<TimeSpan?> RunAsync(Ticket ticket, CancellationToken cancel)
    {
        if (ticket.Key is null && HeldUntil(ticket) is var until && until > book.Now) return until;
        var incident = Incidents.Join(ticket.Alarms.Select(alarm => alarm with { Incident = ticket.Incident }), Assets.None)
            .SingleOrDefault();
        var values = options.ValuesOf(ticket.Incident, ticket.Severity, incident?.Title ?? "");
        var isSettled = book.Now >= ticket.SettledAt; // Before the search, which may be slow.
        ticket.Key ??= (await client.FindAsync(values, cancel)).FirstOrDefault();
        if (ticket.Key is null)
        {
            if (!isSettled) return book.Now + (options.Settle < Poll ? options.Settle : Poll);
            if (ticket.MayExist) await client.ConfirmAccessAsync(values, cancel);
            if (incident is null) // It was deleted or merged, or the output's filter excludes its alarms.
            {
                foreach (var comment in ticket.WasReplaced ? ticket.Comments : [])
                    book.Reject(ticket.Incident, comment, $"incident {ticket.Incident[..12]}: the ticket was deleted or is hidden");
                ticket.Comments.Clear();
                return null;
            }

            await CreateAsync(ticket, incident, values, cancel);
        }

        // A ticket that existed before needs no placeholder. The next run makes the title without it.
        if (ticket.Alarms.RemoveAll(one => one is { Rule: "split", Title: TicketBook.SplitTitle } && ticket.Lacks(one)) > 0)
            return book.Now;

        try
        {
            if (!await UpdateAsync(ticket, ticket.Key!, values, cancel)) return book.Now + Poll;
        }
        catch (DestinationException failure) when (failure is { Status: 400 or 403 or 404 or 410, RetryAfter.Ticks: <= 0 })
        {
            await client.ConfirmAccessAsync(values, cancel);
            if (failure.Status is not (404 or 410) || ticket.WasReplaced) throw;

            // Only once: a ticket that the account may create but not read looks deleted too.
            (ticket.Key, ticket.SettledAt) = (null, book.Now + options.Settle);
            if (ticket.IsClosed == true) ticket.Alarms.Clear();
            ticket.WasReplaced = true;
            throw;
        }

        if (!ticket.NeedsDuplicateCheck) return null;
        if (book.Now < ticket.SettledAt) return ticket.SettledAt;

        // A proxy may have repeated the request, or the system stored an earlier one very late.
        foreach (var other in (await client.FindAsync(values, cancel)).Where(other => other.Id != ticket.Key!.Id))
        {
            await client.CommentAsync(other, values, TicketComment.Of($"Duplicate of ticket {ticket.Key!.Name}", "duplicate"), cancel);
            await client.RunAsync("close", other, values, cancel);
        }

        ticket.NeedsDuplicateCheck = false;
        return null;
    }

    /// <summary>Delays an incident that repeats one with a ticket while more such arrive, so the cores can merge them first.</summary>
    private TimeSpan HeldUntil(Ticket ticket)
    {
        var floods = ticket.Alarms.Select(Notifier.FloodOf).ToHashSet();
        if (floods.Count == 0 || floods.Contains(null)) return default;
        var alike = book.State.Tickets.Values.Where(one => floods.IsSubsetOf(one.Alarms.Select(Notifier.FloodOf))).ToList();
        if (!alike.Exists(one => one is { Key: not null, IsClosed: not true })) return default;
        return new[] { alike.Max(one => one.Arrived) + options.Settings.FloodWait, ticket.Arrived + TimeSpan.FromHours(1) }.Min();
    }

    private async Task CreateAsync(Ticket ticket, Incident incident, Dictionary<string, string> values, CancellationToken cancel)
    {
        var text = new MessageMaker(context.Output, null).Of(incident, [], IncidentNews.IsNew, 0, null).Text;
        ticket.ShownSteps = [];
        foreach (var alarm in ticket.Alarms.Where(ticket.Lacks)) ticket.ShownSteps.Add(ticket.StepOf(alarm));
        (ticket.ShownSeverity, ticket.ShownClosed, ticket.NeedsDuplicateCheck) = (incident.Severity, false, true);
        ticket.ShownAlarms = ticket.Alarms.Count;
        book.Save();
        try
        {
            ticket.Key = await client.CreateAsync(values, text, cancel);
        }
        catch (Exception failure) when (failure is not DestinationException { Status: >= 400 and < 500 and not 408 })
        {
            ticket.SettledAt = book.Now + options.Settle; // The ticket may exist.
            throw;
        }

        ticket.SettledAt = book.Now + options.Settle;
        book.State.Opened.Add(new(context.Time.GetUtcNow(), incident.Severity, ticket.IsOver));
    }

    /// <summary>Returns false if it has to wait for the ticket into which it was merged.</summary>
    private async Task<bool> UpdateAsync(Ticket ticket, TicketKey key, Dictionary<string, string> values, CancellationToken cancel)
    {
        foreach (var alarm in ticket.Alarms.Where(ticket.Lacks))
        {
            var fields = string.Concat(alarm.Fields.Select(one => $"\n  {one.Field}: {SafeText.Of(one.Value)}"));
            var text = $"New {YamlMap.Word(alarm.Severity)} alarm at {Rfc3339.ToString(alarm.First)}: {SafeText.Of(alarm.Title, 300)}";
            text += TimingWording.SuffixOf(alarm.Timing) + SafeText.CreditOf(alarm);
            if (!ticket.ListsTargets) fields += "\nFurther targets of this rule are not listed.";
            await client.CommentAsync(key, values, TicketComment.Of(text + fields, ticket.StepOf(alarm)), cancel);
            ticket.ShownSteps.Add(ticket.StepOf(alarm));
        }

        for (; ticket.Comments.Count > 0; ticket.Comments.RemoveAt(0)) await client.CommentAsync(key, values, ticket.Comments[0], cancel);
        if (ticket.MergedInto is not null)
        {
            var survivor = book.Resolve(ticket.Incident);
            if (survivor.Key is null) return survivor.Due is null;
            var pointer = $"Continued in ticket {survivor.Key.Name}";
            await client.CommentAsync(key, values, TicketComment.Of(pointer, $"{pointer} {ticket.MergedAt}"), cancel);
        }

        // Someone may have closed the ticket by hand. Jira can lock closed issues, so the title changes only while it is open.
        var hasRisen = ticket.Severity > (ticket.ShownSeverity ?? AlarmSeverity.High);
        if (hasRisen && ticket.IsClosed != true) (ticket.IsClosed, ticket.ShownClosed) = (false, null);
        await ShowStateAsync(isClosed: false);
        if (ticket.ShownClosed != true && (hasRisen || (ticket.HasGrown && ticket.Severity == ticket.ShownSeverity)))
        {
            await client.RunAsync("update", key, values, cancel);
            ticket.ShownSeverity = ticket.Severity;
        }

        if (ticket.HasGrown) ticket.ShownAlarms = ticket.Alarms.Count;
        await ShowStateAsync(isClosed: true);
        return true;

        async Task ShowStateAsync(bool isClosed)
        {
            if (ticket.IsClosed != isClosed || ticket.ShownClosed == isClosed) return;
            ticket.ShownClosed = null; // The response may be lost.
            await client.RunAsync(isClosed ? "close" : "reopen", key, values, cancel);
            ticket.ShownClosed = isClosed;
        }
    }
}
