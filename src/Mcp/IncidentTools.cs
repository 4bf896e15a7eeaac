using System.Globalization;
using Massif.Admin;
using Massif.Cep;
using Massif.Client;
using Massif.Configuration;
using Massif.Events;
using Massif.Query;

namespace Massif.Mcp;

/// <summary>The tools that read incidents.</summary>
internal static class IncidentTools
{
    // So few that the lines, the rules and the notes fit into the answer too.
    private const int AlarmsShown = 10, AlarmsWithLines = 5, EntriesShown = 50;

    public static ReadTool List { get; } = new(
        "incidents", "List incidents",
        "List the open incidents, highest risk first. An incident joins the alarms that probably belong to one attack.",
        AlarmChoice.Parameters, ListAsync)
    {
        CombinesDomains = true,
    };

    public static ReadTool Show { get; } = new(
        "incident", "Show an incident",
        "Tell the story of one incident: whom it concerns, what its rules mean and advise, its alarms in order, the log lines that show "
        + "it, and the notes, blocks and other actions so far.",
        [new("id", "The ID of the incident or of one of its alarms, or its first 6 or more digits.") { IsRequired = true }],
        (callers, call, cancel) => callers.FindAsync(caller => ShowAsync(caller, call, cancel)));

    private static async Task<ToolAnswer> ListAsync(CallerSet callers, ToolCall call, CancellationToken cancel)
    {
        var (answer, choice) = (new ToolAnswer(), new AlarmChoice(call));
        var limit = call.ReadLimit(answer);
        var known = await callers.ReadEachAsync(answer, (caller, part) => ReadAsync(caller, choice.About is null, part, cancel));
        var matches =
            from one in known
            from info in one.Result.Incidents
            let incident = info.Incident
            where choice.About?.Holds(incident) != false && choice.Fits(incident.Severity, incident.First, incident.Last)
            orderby incident.Risk descending
            select (one.Domain, one.Result.Work, Info: info);
        var rows = choice.Show(matches.ToList(), one => one.Info.NeedsWork, known.Select(one => (one.Domain, one.Result.List)), answer)
            .Select(one => Describe(one.Info, one.Work, one.Domain));
        answer.AddRows("incidents", rows, limit, "Narrow the list with about, severity or since.");
        return answer;
    }

    private static async Task<ToolAnswer> ShowAsync(Caller caller, ToolCall call, CancellationToken cancel)
    {
        var (answer, reader, prefix) = (new ToolAnswer(), new CaseReader(caller.Cores), AlarmChoice.ReadPrefix(call));
        var (incidents, _, work, rules) = await ReadAsync(caller, mergesFloods: true, answer, cancel);
        var incident = await reader.FindAsync([.. incidents.Select(one => one.Incident)], prefix, cancel);
        var info = incidents.Find(one => one.Incident == incident) ?? IncidentInfo.Of(incident, work, TimeProvider.System.GetUtcNow());
        var whole = await reader.ReadAsync(info, work, cancel);
        foreach (var warning in whole.Warnings) answer.AddGap(warning);

        var meanings = from alarm in incident.Alarms.OrderByDescending(alarm => alarm.Severity).DistinctBy(alarm => alarm.Rule)
                       let rule = rules.Of(alarm.Rule)
                       select new { alarm.Rule, Meaning = rule.DescriptionWithAuthor, rule.Techniques };
        var entries = from section in whole.Sections(time => time.ToString("u", CultureInfo.InvariantCulture))
                      from item in section
                      select new { Section = section.Key, item.Line, item.Text };
        var lines = await ReadLinesAsync(caller.Cores, incident, answer, cancel);

        answer.Say("The lines are a sample from each step of the incident. The tool alarm returns whole events.");
        answer.Add("incident", Describe(info, work));
        answer.AddRows(
            "alarms", incident.Worst(AlarmsShown).Select(Describe), AlarmsShown, "These are the worst; the tool alarms lists all.",
            hasMore: incident.Alarms.Count > AlarmsShown);
        answer.AddRows("lines", lines, ToolCall.RowsMax, "The tool alarm returns the others.");
        answer.AddRows("rules", meanings, AlarmsShown, "The tool rule shows each.");
        answer.AddRows("case_entries", entries, EntriesShown, "The console shows all.");
        return answer;
    }

    private static async Task<KnownIncidents> ReadAsync(Caller caller, bool mergesFloods, ToolAnswer answer, CancellationToken cancel)
    {
        var cores = caller.Cores;
        var (list, work) = await AlarmChoice.ReadAllAsync(cores, answer, cancel);
        var rules = await ActiveRules.ReadFactsAsync(caller, answer, cancel);
        var assets = await ReadAssetsAsync(caller, answer, cancel);
        var (incidents, gap) = await IncidentListing.ReadAsync(cores, list, work, rules, assets, mergesFloods, cancel);
        if (gap is not null) answer.AddGap(gap);
        return new(incidents, list, work, rules);
    }

    private static async Task<Assets> ReadAssetsAsync(Caller caller, ToolAnswer answer, CancellationToken cancel)
    {
        try
        {
            return caller.Home is { } home && !caller.Cores.Options.IsRestricted
                ? await AssetOperations.ReadAsync(caller.Cores, home, cancel)
                : await AssetClient.ReadAsync(caller.Cores, cancel) ?? Assets.None;
        }
        catch (AssetsUnavailableException)
        {
            answer.Warn("The assets cannot be read, so the risk ignores what machines are worth.");
            return Assets.None;
        }
    }

    private static async Task<List<object>> ReadLinesAsync(
        VotingClient cores, Incident incident, ToolAnswer answer, CancellationToken cancel)
    {
        var chosen = AlarmLines.Choose(incident.Alarms, AlarmsWithLines).ToList();
        var found = await AlarmLines.ReadAsync(chosen, cores.GetAlarmAsync, cancel);
        var rows = new List<object>();
        foreach (var alarm in chosen)
        {
            var (lines, note, hasFailed) = found[alarm];
            rows.AddRange(lines.Select(line => new { Alarm = alarm, Event = line.Id, line.Time, line.Text }));
            if (note is null) continue;
            if (hasFailed) answer.AddGap($"Alarm {alarm}: {note}");
            else answer.Warn($"Alarm {alarm}: {note}");
        }

        return rows;
    }

    private static object Describe(IncidentInfo info, AlarmWork work, string? domain = null) => new
    {
        Domain = domain,
        info.Incident.Id,
        info.Incident.Title,
        Severity = YamlMap.Word(info.Incident.Severity),
        info.Incident.Risk,
        State = AlarmChoice.WordFor(info.State, work),
        info.Assignees,
        First = Rfc3339.ToString(info.Incident.First),
        Last = Rfc3339.ToString(info.Incident.Last),
        AlarmCount = info.Incident.Alarms.Count,
        Entities = info.Incident.Entities.Select(entity => new { entity.Field, entity.Value }),
    };

    private static object Describe(IncidentAlarm alarm) => new
    {
        alarm.Id,
        alarm.Rule,
        alarm.Title,
        Severity = YamlMap.Word(alarm.Severity),
        Key = alarm.Key.ToDictionary(field => field.Field, field => field.Value),
        alarm.Target,
        alarm.Count,
        First = Rfc3339.ToString(alarm.First),
        Last = Rfc3339.ToString(alarm.Last),
        Timing = TimingWording.MarkOf(alarm.Timing),
    };

    private sealed record KnownIncidents(List<IncidentInfo> Incidents, AlarmList List, AlarmWork Work, RuleFacts Rules);
}
