using System.CommandLine;
using System.Globalization;
using Massif.Admin;
using Massif.Cep;
using Massif.Client;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Cli;

/// <summary><c>massif alarm</c>: alarms that f+1 replicas report identically.</summary>
internal static class AlarmCommand
{
    /// <summary>Makes the command.</summary>
    public static Command Create()
    {
        var command = new Command(
            "alarm",
            "List and triage alarms. An alarm is shown only if f + 1 replicas report it identically. See docs/detect/alarms.md.");
        command.Add(CreateList());
        command.Add(CreateShow());
        foreach (var other in new AlarmWorkCommands(new AlarmIds()).Create().Concat(ExceptionCommands.Create())) command.Add(other);
        return command.PerTenant().WithExamples(
            "massif alarm ls",
            "massif alarm show 1db601c05fddf3397da4a6b9d3dacdb2  # use the full ID, as printed by ls",
            "massif alarm close 1db601c0 --text \"address blocked\"  # a prefix of the ID is enough",
            "massif alarm except 1db601c0 --for 30d --reason \"our own scanner\"");
    }

    /// <summary>Returns an alarm as one line: last event time, severity, rule, key, count, id.</summary>
    public static string Line(AlarmInfo alarm) => string.Create(
        CultureInfo.InvariantCulture,
        $"{alarm.Last} {alarm.Severity} {alarm.Rule} {Key(alarm)} count={alarm.Count} {alarm.Id}")
        + TimingWording.SuffixOf(alarm.Timing);

    private static Command CreateList()
    {
        var domain = DomainLocation.CreateRepeatedOption();
        var timeout = OperatorAccess.TimeoutOption();
        var json = new Option<bool>("--json") { Description = "Print one JSON object per line, exactly as the replicas sent it." };
        var all = new Option<bool>("--all") { Description = "Include closed and snoozed alarms." };
        var (severity, about) = (AlarmChoice.SeverityOption(), AlarmChoice.AboutOption());
        var cases = new Option<bool>("--cases")
        {
            Description = "Print the triage record of each alarm instead, as one JSON object with state, verdict, assignee, and comments.",
        };
        var command = new Command(
            "ls",
            "List open alarms, oldest first. Closed and snoozed alarms are omitted.\n\n" +
            "Exit status:\n0: Success.\n1: Fewer than f + 1 replicas of a domain responded.")
        {
            domain, timeout, severity, about, all, json, cases,
            new TenantOption(allowsAll: true),
            new Option<bool>("--with-state") { Description = "With --json, add the field state to each alarm." },
        };
        TimeRange.AddTo(command, "alarms with events").SetAction((parse, cancel) => new AlarmListing(
            parse, parse.GetValue(severity), parse.GetValue(about), parse.GetValue(all), parse.GetValue(json), parse.GetValue(cases))
            .RunAsync(cancel));
        return command.WithExamples(
            "massif alarm ls --domain /etc/massif",
            "massif alarm ls --severity high critical --about db-1",
            "massif alarm ls --about 10.0.9.0/24 --json | jq -r .id | xargs massif alarm close --text \"our scanner\"",
            "massif alarm ls --all --cases | jq 'select(.assignee == \"alice\")'");
    }

    private static Command CreateShow()
    {
        var id = AlarmChoice.One();
        var domain = OperatorAccess.DomainOption();
        var timeout = OperatorAccess.TimeoutOption();
        var json = new Option<bool>("--json")
        {
            Description = "Print the alarm and its events as one JSON object per line, exactly as the replicas sent them.",
        };
        var command = new Command(
            "show",
            "Show an alarm with its triage history and events.\n\n" +
            "Exit status:\n0: Success.\n1: Fewer than f + 1 replicas report the alarm identically.")
        {
            id, domain, timeout, json,
        };
        command.SetAction((parse, cancel) => ShowAsync(parse, parse.GetValue(id)!, parse.GetValue(json), cancel));
        return command.WithExamples("massif alarm show $(massif alarm ls --json | jq -r .id | tail -n 1)");
    }

    private static async Task ShowAsync(ParseResult parse, string id, bool json, CancellationToken cancel)
    {
        using var client = await OperatorAccess.ConnectAsync(parse, cancel);
        var (output, error) = (parse.InvocationConfiguration.Output, parse.InvocationConfiguration.Error);
        id = await AlarmChoice.CompleteAsync(client, id, error.WriteLine, cancel) ?? throw Failure.NotDone();
        var (asked, ruled) = (client.GetAlarmWorkAsync(null, cancel), KnownRules.AskAsync(client, DomainLocation.Of(parse), cancel));
        var detail = await client.GetAlarmAsync(id, cancel);
        var (work, rules) = (await asked, await ruled);
        var alarm = detail.Alarm ?? throw Failure.NotDone($"{id}: {detail.Error}");
        await output.WriteLineAsync(json ? Output.Json(parse, alarm.Json) : Describe(alarm, rules.Of(alarm.Rule), client.Options.Tenant));
        if (!json && alarm.Process is { } finding) DescribeFinding(output, finding);
        if (!json) DescribeWork(output, work, id);
        if (!work.Answered) await error.WriteLineAsync(client.Options.WhyUnknown("the triage state"));
        if (!json && alarm.Edge.Length == 0) await output.WriteLineAsync("  none: the cores raised this alarm without listing events");
        foreach (var one in detail.Events)
            await output.WriteLineAsync(json ? Output.Json(parse, one) : $"  {EventLine.Of(one)}");
        if (detail.Outage is { } outage) await error.WriteLineAsync(outage);
        foreach (var missing in detail.Outage is null ? detail.Missing : [])
            await error.WriteLineAsync($"{missing}: fewer than f+1 replicas report this event identically; they may have deleted it");
        if (alarm.EventsOmitted > 0) await error.WriteLineAsync($"{alarm.EventsOmitted} more events are counted but not listed.");
    }

    private static string Describe(AlarmInfo alarm, RuleFact rule, string tenant) => string.Create(
        CultureInfo.InvariantCulture,
        $"""
        {Output.Printable(alarm.Title)}{(rule.Description.Length == 0 ? "" : $"\n{Output.Printable(rule.Description)}")}
        id        {alarm.Id}
        rule      {alarm.Rule}, severity {alarm.Severity}{FactsOf(rule)}{(alarm.Lists == "" ? "" : $"\nlists     {alarm.Lists}")}
        key       {Key(alarm)}{(alarm.Target is var (field, value) ? $"\ntarget    {field}={Output.Printable(value)}" : "")}
        edge      {EdgeOf(alarm)}{(alarm.Replayed ? ", from replayed logs" : "")}
        first     {alarm.First}
        last      {alarm.Last}{TimingOf(alarm)}
        count     {alarm.Count}
        incident  {(alarm.Process is { IsWithdrawn: true } ? "none" : $"massif incident show {IncidentOf(alarm, tenant)}")}
        """);

    private static string TimingOf(AlarmInfo alarm)
    {
        var timing = alarm.Timing;
        var late = timing.LateSeconds > 0 ? $"\nlate      by {TimingWording.DelayOf(timing)}, reported at {alarm.Reported}" : "";
        if (timing.IsOver && !alarm.Replayed) late += $"\n          {TimingWording.NoReaction}";
        return TimingWording.WithdrawalOf(timing) is { } reason ? $"{late}\nwithdrawn {reason}" : late;
    }

    private static string IncidentOf(AlarmInfo alarm, string tenant) => DomainTenant.Qualify(tenant, (alarm.Incident ?? alarm.Id)[..8]);

    private static void DescribeFinding(TextWriter output, ProcessFinding finding)
    {
        output.WriteLine($"finding   {ProcessWording.Of(finding)}\n          {ProcessWording.MeaningOf(finding)}");
        if (finding.Goal.Length > 0) output.WriteLine($"goal      {Output.Printable(finding.Goal)}");
        output.WriteLine($"activity  {Output.Printable(finding.Activity)}");
    }

    internal static string EdgeOf(AlarmInfo alarm) => alarm.Edge.Length > 0 ? alarm.Edge : "-";

    private static string FactsOf(RuleFact rule) =>
        Finds(rule) + (rule.Author.Length > 0 ? $"\nauthor    {Output.Printable(rule.Author)}" : "");

    private static string Finds(RuleFact rule) => rule.Techniques.Count > 0 ? $", ATT&CK {string.Join(", ", rule.Techniques)}" : "";

    private static void DescribeWork(TextWriter output, AlarmWork work, string id)
    {
        var now = TimeProvider.System.GetUtcNow();
        if (work.Answered) output.WriteLine($"state     {YamlMap.Word(work.StateOf(id, now))}{EndOf(work, id, now)}");
        if (work.Triage.GetValueOrDefault(id) is { } one)
        {
            if (one.Verdict is { } verdict) output.WriteLine($"verdict   {VerdictWording.NameOf(verdict)}");
            if (one.Assignee is { } who) output.WriteLine($"who       {who}");
            output.WriteLine(one.NotesOmitted > 0 ? $"notes ({one.NotesOmitted} older ones omitted):" : "notes:");
            foreach (var note in one.Notes)
            {
                var time = note.Time.ToString("yyyy-MM-dd HH:mm:ss'Z'", CultureInfo.InvariantCulture);
                var (did, said) = (ChangeWording.Of(note.Action, note.Did), ChangeWording.Of(note.Cause, note.Text));
                var text = $"{(note.By is { } by ? $"{by} " : "")}{did}{(said is null ? "" : $": {said}")}";
                output.WriteLine($"  {time} {string.Join("\n      ", text.Split('\n').Select(Output.Printable))}");
            }
        }

        output.WriteLine("events:");
    }

    private static string EndOf(AlarmWork work, string id, DateTimeOffset now)
    {
        var (one, state) = (work.Triage.GetValueOrDefault(id), work.StateOf(id, now));
        var end = state == AlarmState.Closed ? one?.ClosedUntil : state == AlarmState.Snoozed ? one?.SnoozedUntil : null;
        return end is { } time && time > now ? $" until {time.ToString("yyyy-MM-dd HH:mm'Z'", CultureInfo.InvariantCulture)}" : "";
    }

    internal static string Key(AlarmInfo alarm) =>
        string.Join(' ', alarm.Key.Select(field => $"{field.Key}={Output.Printable(field.Value)}"));
}
