using Massif.Contracts;

namespace Massif.Client;

/// <summary>One alarm with its events.</summary>
/// <param name="Alarm">The alarm; null if f+1 replicas do not report it identically.</param>
/// <param name="Events">JSON of the events that f+1 replicas report identically, in the order of the alarm.</param>
/// <param name="Missing">Ids of the other events: deleted by retention, or not confirmed.</param>
/// <param name="Error">Why there is no alarm; null if there is one.</param>
public sealed record AlarmDetail(AlarmInfo? Alarm, IReadOnlyList<string> Events, IReadOnlyList<string> Missing, string? Error)
{
    /// <summary>The error if f+1 replicas do not have the alarm.</summary>
    public const string Absent = "no such alarm";

    /// <summary>Gets the replicas that report the alarm, byte for byte the same.</summary>
    public IReadOnlyList<string> Agreeing { get; init; } = [];

    /// <summary>Gets why the missing events may still exist; null unless f+1 replicas could not look for all of them.</summary>
    public string? Outage { get; init; }
}

/// <summary>Reads alarms and their triage state.</summary>
public static class AlarmClient
{
    private const int PageSize = 1_000;
    private const int PagesMax = 1_000; // Of one replica, which may be faulty.
    private const string TooSlow = "timed out while listing alarms";

    /// <summary>Returns the alarms of the domain.</summary>
    public static Task<AlarmList> GetAlarmsAsync(this VotingClient client, CancellationToken cancel) =>
        client.GetAlarmsAsync(new(), cancel);

    /// <summary>Returns the alarms of the domain that are not in the memory yet, and remembers them.</summary>
    public static async Task<AlarmList> GetAlarmsAsync(this VotingClient client, AlarmMemory memory, CancellationToken cancel)
    {
        var timeout = new QuorumTimeout(client.Options);
        memory.Begin(client.Options);
        using var end = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        var began = TimeProvider.System.GetTimestamp();
        var lists = client.Connections.Select((replica, i) => ListAsync(replica, i, memory, timeout, end.Token)).ToList();
        // Each list is looked at once per round: it may end at any moment.
        for (var running = lists; running.Count > client.Options.Faults; running = [.. running.Where(list => !list.IsCompleted)])
            await Task.WhenAny(running);
        // The others get as much time again. A faulty one could send page after page for half an hour.
        end.CancelAfter(client.Options.Timeout + TimeProvider.System.GetElapsedTime(began));
        var errors = await Task.WhenAll(lists);
        cancel.ThrowIfCancellationRequested();
        return memory.End(client.Options, errors);
    }

    /// <summary>Returns one alarm with its events.</summary>
    public static async Task<AlarmDetail> GetAlarmAsync(this VotingClient client, string id, CancellationToken cancel)
    {
        var path = AlarmApi.Get.PathFor(new(id));
        var (timeout, forEvents) = (new QuorumTimeout(client.Options), new QuorumTimeout(client.Options));
        var eventsAsked = Task.WhenAll(
            client.Connections.Select(replica => EventsAsync(replica, AlarmApi.Events.PathFor(new(id)), forEvents, cancel)));
        var answers = await Task.WhenAll(client.Connections.Select(replica => replica.GetAsync(path, timeout, cancel)));
        var told = await eventsAsked;
        var texts = answers.Select(answer => answer.Document?.RootElement.GetRawText()).ToArray();
        // Of several revisions, the latest: replicas that are behind and a faulty one that repeats their answer can be f+1 too.
        var info = client.Options.Votes.IdenticalJson(texts).Select(text => AlarmInfo.Parse(text))
            .MaxBy(alarm => (alarm.Revision, alarm.Moves));
        foreach (var answer in answers) answer.Document?.Dispose();
        if (info is null)
        {
            var absent = answers.Count(answer => answer.Absent);
            return new(null, [], [], absent >= client.Options.OneCorrect
                ? AlarmDetail.Absent
                : $"{client.Options.TooFew()} report it identically");
        }

        var events = new List<string>();
        var missing = new List<string>();
        foreach (var wanted in info.Events)
        {
            if (client.Options.Votes.IdenticalJson(told.Select(one => one.ById.GetValueOrDefault(wanted))).FirstOrDefault() is { } json)
                events.Add(json);
            else
                missing.Add(wanted);
        }

        var agreeing = client.Connections.Where((_, i) => texts[i] == info.Json).Select(replica => replica.Address.Id);
        var outage = missing.Count > 0 && told.Count(one => one.IsUnavailable) >= client.Options.OneCorrect
            ? $"{missing.Count} of this alarm's events {(missing.Count == 1 ? "is" : "are")} unavailable: the cold store or the archive "
                + "is not responding. Try again later."
            : null;
        return new(info, events, missing, null) { Agreeing = [.. agreeing], Outage = outage };
    }

    /// <summary>Returns what users did with alarms. With an earlier result, it requests only later changes.</summary>
    public static Task<AlarmWork> GetAlarmWorkAsync(this VotingClient client, AlarmWork? before, CancellationToken cancel)
    {
        var known = before is { Change: >= 0 } ? before : AlarmWork.None;
        return client.VoteAsync(
            AlarmApi.Cases.PathFor(new(known.Change)), responses => AlarmWorkVote.Count(client.Options, responses, known), cancel);
    }

    /// <summary>Reads what is new in the list of one replica. Returns why it cannot be read; null if it can.</summary>
    private static async Task<string?> ListAsync(
        ReplicaConnection replica, int number, AlarmMemory memory, QuorumTimeout timeout, CancellationToken cancel)
    {
        for (var page = 0; page < PagesMax; page++)
        {
            var path = AlarmApi.List.PathFor(memory.RequestFor(number, PageSize));
            if (cancel.IsCancellationRequested) return TooSlow;
            var answer = await WithoutEndAsync(replica.GetAsync(path, timeout, cancel));
            using (answer.Document)
            {
                if (answer.Document is null) return answer.Error;
                if (ApiJson.TryRead<AlarmsResponse>(answer.Document.RootElement) is not { } response) return "invalid alarm list";
                try
                {
                    if (memory.Take(number, response, out var isLast) is { } error) return error;
                    if (isLast) return null;
                }
                catch (FormatException)
                {
                    return "invalid alarm list";
                }
            }
        }

        return "too many alarms in the response";
    }

    private static async Task<Answer> WithoutEndAsync(Task<Answer> question)
    {
        try
        {
            return await question;
        }
        catch (OperationCanceledException)
        {
            return new(null, false, TooSlow);
        }
    }

    private static async Task<(Dictionary<string, string> ById, bool IsUnavailable)> EventsAsync(
        ReplicaConnection replica, string path, QuorumTimeout timeout, CancellationToken cancel)
    {
        var byId = new Dictionary<string, string>(StringComparer.Ordinal);
        var answer = await replica.GetAsync(path, timeout, cancel);
        using (answer.Document)
        {
            try
            {
                if (answer.Document is null) return (byId, !answer.Absent);
                foreach (var one in answer.Document.RootElement.GetProperty("events").EnumerateArray())
                {
                    if (one.GetProperty("event.id").GetString() is { } id) byId.TryAdd(id, one.GetRawText());
                }

                return (byId, answer.Document.RootElement.TryGetProperty("unavailable", out _));
            }
            catch (Exception exception) when (exception is InvalidOperationException or KeyNotFoundException)
            {
                // An invalid answer is not a vote.
            }
        }

        return (byId, false);
    }
}
