using System.CommandLine;
using Massif.Admin;
using Massif.Cep;
using Massif.Contracts;
using Massif.WebConsole.Reports;

namespace Massif.Cli;

/// <summary><c>massif incident create</c>, <c>attach</c>, <c>detach</c>, <c>merge</c>, <c>split</c> and <c>report</c>.</summary>
internal static class CaseCommands
{
    private delegate Task Edit(ParseResult parse, DomainSession session, KnownIncidents known, IncidentEdit edit, CancellationToken cancel);

    public static IEnumerable<Command> Create() => [Open(), Attach(), Detach(), Merge(), Split(), Export()];

    private static Command Open()
    {
        var title = new Option<string>("--title") { Description = "What the case is about.", HelpName = "TEXT", Required = true };
        var severity = new Option<string>("--severity") { Description = "Default: medium.", DefaultValueFactory = _ => "medium" };
        severity.AcceptOnlyFromAmong("low", "medium", "high", "critical");
        var since = PastTime.Option("--since", "Start of the search: 12h, or a timestamp. Default: 24h.");
        var until = PastTime.Option("--until", "End of the search. Default: now.");
        var (text, json) = (AlarmWorkCommands.TextOption(), new Option<bool>("--json") { Description = "Print the ID as a JSON object." });
        var command = new Command(
            IncidentEdit.Create,
            "Open a case that no rule has raised, such as for the result of a hunt, and print its ID. Of a search with stages, the " +
            "case stores the first 100 rows and the events behind them.") { title, severity };
        var (events, search) = AddItems(command, isRequired: false);
        foreach (var option in new Option[] { since, until, text, json, Help.YesOption() }) command.Add(option);
        return command.Bind(async (parse, session, cancel) =>
        {
            var start = TimeProvider.System.GetUtcNow().AddDays(-1);
            var wanted = new NewCase(parse.GetValue(title)!, Enum.Parse<AlarmSeverity>(parse.GetValue(severity)!, ignoreCase: true))
            {
                Attachments = ItemsOf(parse, events, search, (parse.GetValue(since), parse.GetValue(until)), start),
                Text = parse.GetValue(text),
            };
            var id = await CaseOperations.CreateAsync(session, wanted, cancel);
            if (parse.GetValue(json)) Output.PrintEach(parse, [new ActionResult(IncidentEdit.Create, ActionResult.Applied, id)]);
            else session.Show($"Opened the incident {id}");
        }).WithExamples(
            "massif incident create --title \"Laptop reported stolen\" --severity high",
            "massif incident create --title Beaconing --search 'dest_port=4444 | stats count by src_ip' --since 7d");
    }

    private static List<CaseAttachment> ItemsOf(
        ParseResult parse, Option<string[]> events, Option<string?> search, (DateTimeOffset? Since, DateTimeOffset? Until) range,
        DateTimeOffset defaultSince)
    {
        var (items, query) = (parse.GetValue(events)!.Select(id => new CaseAttachment(id.Trim())).ToList(), parse.GetValue(search));
        if (query is not null) items.Add(CaseOperations.Search(query, range.Since ?? defaultSince, range.Until));
        else if (range != default) throw Failure.Invalid("A time range requires --search.");
        QueryArgument.Of(query, CaseReader.Advice, parse);
        return items;
    }

    private static Command Attach()
    {
        var since = PastTime.Option("--since", "Start of the search: 12h, or a timestamp. Default: an hour before the incident.");
        var until = PastTime.Option("--until", "End of the search. Default: now.");
        var command = new Command(IncidentEdit.Attach, "Attach events or a search to an incident. Reports and kept records include them.");
        var (events, search) = AddItems(command);
        command.Add(since);
        command.Add(until);
        var json = new Option<bool>("--json") { Description = "Print one JSON object." };
        command.Add(json);
        return Bind(command, async (parse, session, known, edit, cancel) =>
        {
            var first = DateTimeOffset.UnixEpoch.AddTicks((await known.FindAsync(edit.Incident, cancel)).Incident.First / 100);
            var items = ItemsOf(parse, events, search, (parse.GetValue(since), parse.GetValue(until)), first.AddHours(-1));
            var result = await CaseOperations.ApplyAsync(session, edit with { Attachments = items }, cancel);
            if (parse.GetValue(json)) Output.PrintEach(parse, [new ActionResult(edit.Do, ActionResult.Applied, edit.Incident)]);
            else session.Print(result);
        }).WithExamples(
            "massif incident attach 1db601c0 --event edge1/1/42/0", "massif incident attach 1db601c0 --search host.name:web-1 --since 2h");
    }

    private static Command Detach()
    {
        var command = new Command(IncidentEdit.Detach, "Remove attached events or searches from an incident.");
        var (events, search) = AddItems(command);
        return Bind(command, async (parse, session, _, edit, cancel) =>
        {
            var items = parse.GetValue(events)!.Select(id => new CaseAttachment(id.Trim())).ToList();
            if (parse.GetValue(search)?.Trim() is { } query)
            {
                var file = await new CaseReader(session.Cores).ReadFileAsync(edit.Incident, cancel);
                items.AddRange(file.Attachments().Where(one => one.Query == query || one.Query == CaseOperations.Stored(query)));
                if (items is not [.., { Event: null }]) throw Failure.NotDone($"The search {query} is not attached.");
            }

            session.Print(await CaseOperations.ApplyAsync(session, edit with { Attachments = items }, cancel));
        }).WithExamples("massif incident detach 1db601c0 --event edge1/1/42/0");
    }

    private static Command Merge()
    {
        var (others, yes) = (AlarmChoice.Several("OTHER"), Help.YesOption());
        others.Description = "IDs of the incidents to merge with it.";
        var command = new Command(IncidentEdit.Merge, "Merge incidents, with their notes and attachments. All their IDs keep working.");
        return Bind(command, async (parse, session, known, edit, cancel) =>
        {
            var ids = new List<string>();
            foreach (var id in parse.GetValue(others)!.Prepend(edit.Incident))
            {
                var incident = (await known.FindAsync(id, cancel)).Incident;
                if (ids.Contains(incident.Id)) continue;
                ids.Add(incident.Id);
                session.Say($"To merge: {incident.Id}  {incident.Title}");
            }

            if (ids.Count == 1) throw Failure.NotDone("These are already one incident.");
            session.Confirm(parse.GetValue(yes));
            session.Print(await CaseOperations.ApplyAsync(session, edit with { Ids = ids[1..] }, cancel));
            session.Show($"The merged incident is {(await new CaseReader(session.Cores).ReadFileAsync(ids[0], cancel)).Incident}");
        }, others, yes).WithExamples("massif incident merge 1db601c0 8f21aa04 --text \"same intruder\"");
    }

    private static Command Split()
    {
        var (alarms, yes) = (AlarmChoice.Several("ALARM"), Help.YesOption());
        var command = new Command(IncidentEdit.Split, "Move alarms of an incident into an incident of their own.");
        return Bind(command, async (parse, session, _, edit, cancel) =>
        {
            var found = await AlarmChoice.FindAsync(session.Cores, parse.GetValue(alarms)!, session.Say, cancel) ?? throw Failure.NotDone();
            foreach (var alarm in found) session.Say($"To split off: {alarm.Id}  {alarm.Title}");
            session.Confirm(parse.GetValue(yes));
            session.Print(await CaseOperations.ApplyAsync(session, edit with { Ids = [.. found.Select(alarm => alarm.Id)] }, cancel));
            var file = await new CaseReader(session.Cores).ReadFileAsync(edit.Incident, cancel);
            if (file.Entries.LastOrDefault(one => one.Action.Code == "case.split") is { } split)
                session.Show($"The new incident is {split.Action["to"]}");
        }, alarms, yes).WithExamples("massif incident split 1db601c0 8f21aa04 --text \"the backup job\"");
    }

    private static Command Export()
    {
        var (id, file) = (IncidentIds.One(), LedgerOutput.CreateOption("report"));
        var command = new Command(
            IncidentEdit.Report,
            "Write an incident's report as one HTML file. It has the timeline, the notes, and proofs that massif verify checks offline." +
            "\n\nExit status:\n0: Everything is proved.\n1: Something is not, which the report lists, or there is no report.") { id, file };
        return command.Bind(async (parse, session, cancel) =>
        {
            var known = await KnownIncidents.AskAsync(parse, session.Cores, cancel);
            var subject = await known.ReadCaseAsync(parse.GetValue(id)!, cancel);
            var (html, gaps) = await new CaseProver(session, subject).ExportAsync(CaseDocument.RenderAsync, cancel);
            foreach (var gap in gaps) session.Say($"NOT PROVED: {gap}");
            var code = await LedgerOutput.WriteAsync(parse, parse.GetValue(file), html, cancel);
            return code == ExitCodes.Ok && gaps.Count > 0 ? ExitCodes.Failed : code;
        }).WithExamples("massif incident report 1db601c0 --out report.html");
    }

    private static (Option<string[]> Events, Option<string?> Search) AddItems(Command command, bool isRequired = true)
    {
        var search = new Option<string?>("--search") { Description = "The query of a search, which can have stages.", HelpName = "QUERY" };
        var events = new Option<string[]>("--event") { Description = "The event.id of events.", AllowMultipleArgumentsPerToken = true };
        command.Add(events);
        command.Add(search);
        command.Validators.Add(result =>
        {
            if (isRequired && (result.GetResult(events) ?? result.GetResult(search)) is null)
                result.AddError("Specify --event, --search, or both.");
        });
        return (events, search);
    }

    private static Command Bind(Command command, Edit run, Argument? more = null, Option? yes = null)
    {
        var (id, text) = (IncidentIds.One(), AlarmWorkCommands.TextOption());
        command.Add(id);
        if (more is not null) command.Add(more);
        command.Add(text);
        command.Add(yes ?? Help.YesOption());
        return command.Bind(async (parse, session, cancel) =>
        {
            var known = await KnownIncidents.AskAsync(parse, session.Cores, cancel);
            var incident = (await known.FindAsync(parse.GetValue(id)!, cancel)).Incident;
            await run(parse, session, known, new(command.Name, incident.Id, Text: parse.GetValue(text)), cancel);
        });
    }
}
