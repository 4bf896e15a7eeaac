namespace Massif.Outputs.Notifications.PagerDuty;

/// <summary>Turns a notification into an alert, and records it so that it can be acknowledged and resolved.</summary>
internal sealed class PagerDutyTransport(PagerDutyClient client, PageBook book, Action onAccepted) : ITransport
{
    public async Task<string?> SendAsync(Notification message, CancellationToken cancel)
    {
        // A message keeps its ID when it is sent again, and gets another when the incident becomes more severe or outlasts its closing.
        var full = message.Original ?? message;
        var key = $"massif-{full.Thread}-{full.Id[..8]}";
        if (full.Kind == NotificationKind.Test) return await client.TriggerAsync(key, message, cancel);

        // Nobody is woken for a withdrawal or a recovery, or for what was closed while the message waited.
        var isNeeded = full.Kind is not (NotificationKind.Withdrawal or NotificationKind.Recovery)
            && (full.Ended.Count < full.Incidents.Count || full.Missing != MissingAlarms.None);
        foreach (var incident in full.Ended) book.End(incident);
        if (isNeeded) book.Open(key, full);
        book.TrySave(); // Before the request, whose response may be lost.
        if (!isNeeded) return null;

        if (await client.TriggerAsync(key, message, cancel) is { } reason) return reason;
        onAccepted();
        if (full.Kind == NotificationKind.Incident) book.End(full.Thread, except: key);
        book.TrySave();
        return null;
    }

    public ValueTask DisposeAsync() => default; // The destination owns the client.
}
