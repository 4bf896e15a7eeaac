using System.Text;
using Massif.Client;
using Massif.Client.Queries;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;
using Massif.Query.Erasures;

namespace Massif.Admin;

/// <summary>A tenant's alarms and the work on them, at one moment.</summary>
/// <param name="Context">The operator.</param>
/// <param name="Alarms">The latest revision of each alarm.</param>
/// <param name="Work">Their triage.</param>
/// <param name="Cases">The cases.</param>
internal sealed record AlarmSurvey(OperationContext Context, IReadOnlyList<AlarmInfo> Alarms, AlarmWork Work, IReadOnlyList<CaseFile> Cases)
{
    private const int ParallelReads = 8;

    public static async Task<AlarmSurvey> ReadAsync(OperationContext context, CancellationToken cancel)
    {
        var list = await context.Cores.GetAlarmsAsync(cancel);
        var work = await context.Cores.GetAlarmWorkAsync(null, cancel);
        if (!list.Answered || !work.Answered) throw context.Unknown("the alarms");
        var cases = await ReadCasesAsync(new(Include: CaseworkApi.All));
        // Below feature level 5, that has only the cases without alarms, and without their entries.
        var incidents = list.Alarms.Select(alarm => alarm.Incident).Concat(cases.Select(file => file.Incident)).OfType<string>().Distinct();
        if (context.Has(Feature.ErasedNames)) return new(context, list.Alarms, work, cases);
        var all = new List<CaseFile>();
        foreach (var some in incidents.Chunk(ParallelReads))
            all.AddRange((await Task.WhenAll(some.Select(id => ReadCasesAsync(new(id))))).SelectMany(files => files));
        return new(context, list.Alarms, work, all);

        async Task<IReadOnlyList<CaseFile>> ReadCasesAsync(CaseworkRequest request) =>
            (await context.Cores.QueryAsync(CaseworkApi.Get, request, cancel) ?? throw context.Unknown("the cases")).Cases;
    }

    /// <summary>Returns whether an alarm has a name in its key, its target or its related values.</summary>
    public static bool HasName(AlarmInfo alarm, ErasedNames names) => names.OccursIn(alarm.Target?.Value)
        || (alarm.Rule == Cep.BuiltInRule.Manual.Id && names.OccursIn(alarm.Title))
        || alarm.Key.Any(part => names.OccursIn(part.Value)) || alarm.Related.Any(field => names.OccursIn(field.Value));

    /// <summary>Returns whether the events of an alarm overlap a period, in nanoseconds since 1970 UTC.</summary>
    public static bool Overlaps(AlarmInfo alarm, long first, long last) =>
        Rfc3339.TryParse(alarm.First, out var from) && Rfc3339.TryParse(alarm.Last, out var to) && from <= last && to >= first;

    /// <summary>Returns the events that all revisions of an alarm list.</summary>
    public async Task<IReadOnlyList<string>> ListEventsAsync(AlarmInfo alarm, CancellationToken cancel)
    {
        if (alarm.Revision == 1) return alarm.Events;
        var json = await Context.Cores.QueryAsync(AlarmApi.Get, new(alarm.Id), cancel) ?? throw Context.Unknown($"the alarm {alarm.Id}");
        return AlarmInfo.Parse(Encoding.UTF8.GetString(json.Utf8.Span)).Events;
    }

    /// <summary>Returns the incidents on which somebody is working.</summary>
    public HashSet<string> ListInWork() =>
        [.. Cases.Where(IsOpen).Select(file => file.Incident), .. Alarms.Where(IsInWork).Select(IncidentOf)];

    /// <summary>Returns the incidents on which somebody is working, and that would lose an event or a value.</summary>
    /// <param name="search">Repeats the searches that are attached.</param>
    /// <param name="events">The events to erase.</param>
    /// <param name="losesValue">Returns whether an alarm loses a value even if it lists none of them.</param>
    /// <param name="cancel">Cancels the reading.</param>
    public async Task<List<string>> FindOpenCasesAsync(
        ErasureSearch search, IReadOnlyList<EventToErase> events, Func<AlarmInfo, bool> losesValue, CancellationToken cancel)
    {
        var ids = events.Select(one => $"{one.Id}").ToHashSet();
        var (open, inWork) = (Cases.Where(IsOpen).ToList(), ListInWork());
        var found = new List<string>();
        foreach (var alarm in Alarms.Where(alarm => inWork.Contains(IncidentOf(alarm))))
        {
            if (found.Contains(IncidentOf(alarm))) continue;
            if (losesValue(alarm) || (await ListEventsAsync(alarm, cancel)).Any(ids.Contains)) found.Add(IncidentOf(alarm));
        }

        foreach (var (file, attachment) in open.SelectMany(file => file.Attachments(), (file, one) => (file, one)))
        {
            if (ids.Count == 0 || found.Contains(file.Incident)) continue;
            var isFilter = attachment is { Event: null, Result: null };
            if (isFilter ? await FindsAsync(attachment) : attachment.ListedEvents().Any(ids.Contains)) found.Add(file.Incident);
        }

        return found;

        ValueTask<bool> FindsAsync(CaseAttachment attached)
        {
            var query = UserQuery.ParseAttached(attached.Query);
            return search.ReadAsync(query.Condition, new(attached.Since, attached.Until, CaseReader.ClockOf(attached)), cancel)
                .AnyAsync(one => ids.Contains($"{one.Place.Id}"), cancel);
        }
    }

    private static bool IsOpen(CaseFile file) => file is { Closed: false, Entries.Count: > 0 };

    private static string IncidentOf(AlarmInfo alarm) => alarm.Incident ?? alarm.Id;

    // The store of cases can be full, or newer than the work.
    private bool IsInWork(AlarmInfo alarm) => Work.Triage.GetValueOrDefault(alarm.Id)?.IsWorkedOn() == true;
}
