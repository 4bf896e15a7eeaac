using System.Text.Json;
using Massif.Admin;
using Massif.Cep;
using Massif.Client;
using Massif.Contracts;
using Massif.Events;
using static System.FormattableString;

namespace Massif.Mcp;

/// <summary>The tools that read alarms.</summary>
internal static class AlarmTools
{
    public static ReadTool List { get; } = new(
        "alarms", "List alarms",
        "List the open alarms, newest first. An alarm is what one rule found for one key, such as an address.",
        AlarmChoice.Parameters, ListAsync)
    {
        CombinesDomains = true,
    };

    public static ReadTool Show { get; } = new(
        "alarm", "Show an alarm", "Show one alarm, what its rule means, and the events that raised it.",
        [new("id", "The ID of the alarm, or its first 6 or more digits.") { IsRequired = true }, Parameter.Limit],
        (callers, call, cancel) => callers.FindAsync(caller => ShowAsync(caller, call, cancel)));

    private static async Task<ToolAnswer> ListAsync(CallerSet callers, ToolCall call, CancellationToken cancel)
    {
        var (answer, choice, now) = (new ToolAnswer(), new AlarmChoice(call), TimeProvider.System.GetUtcNow());
        var limit = call.ReadLimit(answer);
        var lists = await callers.ReadEachAsync(answer, (caller, part) => AlarmChoice.ReadAllAsync(caller.Cores, part, cancel));
        var matches =
            from one in lists
            from alarm in one.Result.List.Alarms.Reverse()
            where choice.About?.Holds(alarm) != false
            where choice.Fits(Enum.Parse<AlarmSeverity>(alarm.Severity, true), TimeOf(alarm.First), TimeOf(alarm.Reported))
            select (one.Domain, one.Result.Work, Alarm: alarm);
        if (lists.Count > 1) matches = matches.OrderByDescending(one => TimeOf(one.Alarm.Reported));
        var shown = choice.Show(
            matches.ToList(), one => one.Work.StateOf(one.Alarm.Id, now) is AlarmState.Open or AlarmState.Acknowledged,
            lists.Select(one => (one.Domain, one.Result.List)), answer);
        var rows = shown.Select(one => Describe(one.Alarm, one.Work, one.Domain));
        answer.AddRows("alarms", rows, limit, "Narrow the list with about, severity or since.");
        return answer;
    }

    private static async Task<ToolAnswer> ShowAsync(Caller caller, ToolCall call, CancellationToken cancel)
    {
        var (answer, cores) = (new ToolAnswer(), caller.Cores);
        var limit = call.ReadLimit(answer);
        var id = await AlarmChoice.FindIdAsync(cores, call, answer, cancel);
        var detail = await cores.GetAlarmAsync(id, cancel);
        var alarm = detail.Alarm
            ?? throw Failure.NotDone($"{id}: {detail.Error}.").WithCode(detail.Error == AlarmDetail.Absent ? Failure.NotFound : null);
        var rule = (await ActiveRules.ReadFactsAsync(caller, answer, cancel)).Of(alarm.Rule);
        answer.Add("alarm", Describe(alarm, await cores.GetAlarmWorkAsync(null, cancel)));
        answer.Add("rule", new { Meaning = rule.DescriptionWithAuthor, rule.Techniques });
        if (detail.Missing.Count > 0)
            answer.AddGap(detail.Outage ?? Invariant($"Its events that are deleted or unconfirmed: {detail.Missing.Count}."));
        var events = detail.Events.Select(json => (object)JsonElement.Parse(json));
        answer.AddRows("events", events, limit, "Search for the alarm's key to see the others.", hasMore: alarm.EventsOmitted > 0);
        return answer;
    }

    private static object Describe(AlarmInfo alarm, AlarmWork work, string? domain = null) => new
    {
        Domain = domain,
        alarm.Id,
        alarm.Rule,
        alarm.Title,
        alarm.Severity,
        State = AlarmChoice.WordFor(work.StateOf(alarm.Id, TimeProvider.System.GetUtcNow()), work),
        work.Triage.GetValueOrDefault(alarm.Id)?.Assignee,
        Key = alarm.Key.ToDictionary(),
        alarm.Target,
        alarm.Count,
        alarm.First,
        alarm.Last,
        Timing = TimingWording.MarkOf(alarm.Timing),
        alarm.Incident,
    };

    private static long TimeOf(string text) => Rfc3339.TryParse(text, out var time) ? time : 0;
}
