using System.Text.Json;
using Massif.Cep;
using Massif.Client;
using Massif.Client.Queries;
using Massif.Contracts;
using Massif.Events;
using Massif.Query;
using static System.FormattableString;

namespace Massif.Admin;

/// <summary>Reads cases and what they refer to.</summary>
internal sealed class CaseReader(VotingClient cores)
{
    public static readonly QueryAdvice Advice = new(Statistics: null, IsStored: true);

    private const int MaxMessages = 50;

    /// <summary>Returns whether the cores have assigned the ID of an incident, and so can have its case.</summary>
    public static bool IsAgreed(Incident incident) => incident.Alarms[0].Incident is not null;

    /// <summary>Returns the clock of an attached search.</summary>
    public static SearchClock ClockOf(CaseAttachment search) => search.ByEventTime == true ? SearchClock.Event : SearchClock.Arrival;

    /// <summary>Returns when an event arrived, in nanoseconds since 1970 UTC.</summary>
    public static long ArrivalOf(JsonElement one) =>
        Rfc3339.TryParse(one.GetProperty("event.created").GetString()!, out var time) ? time : 0;

    /// <summary>Returns the request for the events of an attached search.</summary>
    public static SearchRequest RequestFor(CaseAttachment search, UserQuery query) => query.Error is { } error
        ? throw Failure.Invalid($"The query is invalid: {error}")
        : new() { Where = query.Condition, Clock = ClockOf(search), Since = search.Since, Until = search.Until, Limit = 2_000 };

    /// <summary>Returns one page of a search, and fails unless it is complete.</summary>
    public async Task<SearchAnswer> AskAsync(SearchRequest request, CancellationToken cancel)
    {
        var answer = await cores.SearchAsync(request, cancel);
        if (answer.Json is null) throw Failure.NotDone($"The search failed: {answer.Error}");
        return (await cores.KeptSinceAsync(answer, cancel)).Any(limit => limit.IsIncomplete && limit.Concerns(request.Since))
            ? throw Failure.NotDone("The search is incomplete, because too few cores have a part of its range.")
            : answer;
    }

    /// <summary>Returns the incident that has, or once had, an ID with a prefix, or an alarm with one.</summary>
    public async Task<Incident> FindAsync(IReadOnlyList<Incident> incidents, string prefix, CancellationToken cancel)
    {
        bool Matches(string id) => id.StartsWith(prefix, StringComparison.Ordinal);
        var found = incidents.Where(one => Matches(one.Id)).ToList();
        found.AddRange([.. incidents.Where(one => one.Alarms.Any(alarm => Matches(alarm.Id) && !found.Exists(own => own.Id == alarm.Id)))]);
        var stored = found.Count == 0 && incidents.Any(IsAgreed) ? await QueryAsync(prefix, cancel) : new(0, 0, []);
        foreach (var file in stored.Cases)
        {
            if (incidents.FirstOrDefault(one => one.Id == file.Incident) is { } live) found.Add(live);
            else if (file.Alarms.Count > 0) found.Add(IncidentCase.InfoOf(file, Assets.None).Incident);
        }

        var ids = found.Select(one => one.Id).Distinct().Take(5).ToList();
        var dropped = stored.Dropped > 0 ? Invariant($" Old cases that only the ledger still has: {stored.Dropped:N0}.") : "";
        return ids.Count == 1 ? found[0] : throw Failure.NotDone(ids.Count == 0
            ? $"{prefix}: no such incident.{dropped} See: massif incident ls --all"
            : $"{prefix}: several incidents have an alarm with this prefix: {string.Join(", ", ids)}").WithCode(Failure.NotFound);
    }

    /// <summary>Returns the case of an incident or an alarm, by its full ID.</summary>
    public async Task<CaseFile> ReadFileAsync(string id, CancellationToken cancel) =>
        (await QueryAsync(id, cancel)).Cases is [var file, ..] ? file : new(id, [], []);

    /// <summary>Returns the incidents that only their cases remember; null if too few cores agree.</summary>
    public async Task<List<IncidentInfo>?> ReadEvictedAsync(Assets assets, CancellationToken cancel) => cores.Options.IsRestricted
        ? []
        : (await cores.QueryAsync(CaseworkApi.Get, new(), cancel))?.Cases.Select(file => IncidentCase.InfoOf(file, assets)).ToList();

    /// <summary>Returns an incident with all that was done about it. What cannot be read becomes a warning.</summary>
    public async Task<IncidentCase> ReadAsync(IncidentInfo info, AlarmWork work, CancellationToken cancel)
    {
        var (incident, file, warnings) = (info.Incident, new CaseFile(info.Incident.Id, [], []), new List<string>());
        if (!work.Answered) return new(info, file) { Warnings = [cores.Options.WhyUnknown("the notes")] };
        var records = new List<EvidenceRecord>();
        try
        {
            if (IsAgreed(incident)) file = await ReadFileAsync(incident.Id, cancel);
            records = await new EvidenceClient(cores).ListAsync(null, cancel);
        }
        catch (Exception error) when (error is OperationException or EvidenceException)
        {
            warnings.Add(error.Message);
        }

        HashSet<string?> ids = [incident.Id, .. incident.Alarms.Select(one => one.Id), .. file.Alarms.Select(one => one.Id)];
        var addresses = incident.Alarms.SelectMany(one => one.Fields).Select(one => AddressRange.Parse(one.Value, out _))
            .OfType<AddressRange>().Distinct().ToList();
        var commands = await cores.GetCommandsAsync(null, cancel);
        if (!commands.Answered) warnings.Add(cores.Options.WhyUnknown("the blocks"));
        var blocks = commands.Commands.Values.Where(one => ids.Contains(one.Alarm)
            || (AddressRange.Parse(one.Target, out _) is { } range && addresses.Exists(address => range.Contains(address)))).ToList();
        var connected = BlockEnforcement.ConnectedEdges(
            blocks.Count > 0 ? (await cores.GetStatusAsync(cancel)).Replicas : [], cores.Options.Faults);

        var attachments = new List<(CaseAttachment, string?)>();
        foreach (var item in file.Attachments())
        {
            var isShown = item.Event is not null && attachments.Count < MaxMessages;
            var rows = item.Result is { Rows: [_, ..] } result ? string.Join('\n', result.Lines()) : null;
            attachments.Add((item, isShown ? await ReadMessageAsync(item.Event!, cancel) ?? "(not available)" : rows));
        }

        var whole = IncidentCase.Of(info, file, work);
        if (whole.File.Omitted > 0) warnings.Add(Invariant($"Actions that may be missing because of a limit: {whole.File.Omitted:N0}."));
        return whole with
        {
            Blocks = [.. blocks.OrderBy(one => (one.From, one.Change)).Select(one => (one, BlockEnforcement.StateOf(one, connected)))],
            Records = records.FindAll(record => ids.Contains(record.Label)),
            Attachments = attachments,
            Warnings = warnings,
        };
    }

    /// <summary>Returns the message of an event; null unless f + 1 cores have the event.</summary>
    public async Task<string?> ReadMessageAsync(string id, CancellationToken cancel)
    {
        if (await ReadEventAsync(id, cancel) is not { } found) return null;
        return found.TryGetProperty("message", out var message) ? message.ToString() : "";
    }

    /// <summary>Returns when each event of an attachment arrived, in nanoseconds since 1970 UTC.</summary>
    public async Task<List<long>> ReadArrivalsAsync(CaseAttachment item, CancellationToken cancel)
    {
        if (item.Event is not { } id) return await SearchAsync(item, ArrivalOf, cancel);
        return await ReadEventAsync(id, cancel) is { } found ? [ArrivalOf(found)] : [];
    }

    /// <summary>Returns the IDs of the attached events, and of those that the attached searches find.</summary>
    public async Task<List<string>> ReadEventIdsAsync(IEnumerable<CaseAttachment> items, Action<string> warn, CancellationToken cancel)
    {
        var ids = new List<string>();
        foreach (var item in items)
        {
            try
            {
                var found = item is { Event: null, Result: null } ? await SearchAsync(item, cancel) : [.. item.ListedEvents()];
                if (found.Count < item.Count) warn(Invariant($"The attached {item} finds only {found.Count:N0} of its events."));
                ids.AddRange(found);
            }
            catch (OperationException failure)
            {
                warn($"The events of the attached {item} are missing. {failure.Message}");
            }
        }

        return [.. ids.Distinct()];
    }

    /// <summary>Returns the IDs of the events that a search finds.</summary>
    public Task<List<string>> SearchAsync(CaseAttachment search, CancellationToken cancel) =>
        SearchAsync(search, one => one.GetProperty("event.id").GetString()!, cancel);

    private async Task<JsonElement?> ReadEventAsync(string id, CancellationToken cancel)
    {
        if (!EventId.TryParse(id, out var one)) throw Failure.Invalid($"\"{id}\" is not an event ID (EDGE/INCARNATION/BATCH/INDEX).");
        var json = await cores.QueryAsync(FeedApi.Event, new(one.Edge, one.Incarnation, one.Seq, one.Index), cancel);
        return json is { } found ? JsonElement.Parse(found.Utf8.Span) : null;
    }

    private async Task<List<T>> SearchAsync<T>(CaseAttachment search, Func<JsonElement, T> read, CancellationToken cancel)
    {
        var (request, found) = (RequestFor(search, UserQuery.ParseAttached(search.Query)), new List<T>());
        do
        {
            var answer = await AskAsync(request, cancel);
            found.AddRange(answer.Json!.Value.GetProperty("events").EnumerateArray().Select(read));
            if (found.Count > KeepRequest.MaxEvents) throw Failure.NotDone("More than 10,000 events match. Narrow the search.");
            request = request with { From = answer.Read()?.Next, Scope = answer.Scope };
        }
        while (request.From is not null);
        return found;
    }

    private async Task<CaseworkResponse> QueryAsync(string id, CancellationToken cancel) => cores.Options.IsRestricted
        ? new(0, 0, [])
        : await cores.QueryAsync(CaseworkApi.Get, new(id), cancel) ?? throw Failure.NotDone(cores.Options.WhyUnknown("the case"));
}
