using System.Collections.Concurrent;
using System.CommandLine;
using System.Globalization;
using Massif.Admin;
using Massif.Client;
using Massif.Configuration;
using Massif.Query;

namespace Massif.Cli;

/// <summary><c>massif incident</c>: alarms that probably belong to one attack.</summary>
internal static class IncidentCommand
{
    private const int MaxAlarmsWithLines = 12; // With three lines each, about a screen.

    /// <summary>Makes the command.</summary>
    public static Command Create()
    {
        var command = new Command(
            "incident",
            "List and triage incidents (groups of related alarms). An incident has a risk score, an owner, notes and attachments. " +
            "See docs/detect/incidents.md.");
        command.Add(CreateList());
        command.Add(CreateShow());
        foreach (var work in new AlarmWorkCommands(new IncidentIds()).Create().Concat(CaseCommands.Create())) command.Add(work);
        command.Add(KeepCommand.Create());
        return command.PerTenant().WithExamples(
            "massif incident ls",
            "massif incident show 1db601c0  # a prefix of the ID is enough",
            "massif incident close 1db601c0 --text \"address blocked\"");
    }

    private static Command CreateList()
    {
        var (domain, timeout, json) = (DomainLocation.CreateRepeatedOption(), OperatorAccess.TimeoutOption(), JsonOption());
        var since = PastTime.Option(
            "--since", "List only incidents active after this time: 7d, 12h, 30m, or a timestamp such as 2026-12-01T08:00:00Z.");
        var until = PastTime.Option("--until", "List only incidents that began before this time, in the same forms.");
        var all = new Option<bool>("--all") { Description = "Include closed and snoozed incidents." };
        var (severity, about) = (AlarmChoice.SeverityOption(), AlarmChoice.AboutOption());
        var owner = new Option<string?>("--owner") { Description = "List only incidents assigned to this user.", HelpName = "NAME" };
        var mine = new Option<bool>("--mine") { Description = "List only incidents assigned to you." };
        var unassigned = new Option<bool>("--unassigned") { Description = "List only incidents assigned to nobody." };
        var command = new Command(
            "ls",
            "List open incidents, highest risk first. Closed and snoozed incidents are omitted.\n\n" +
            "Exit status:\n0: Success.\n1: Fewer than f + 1 replicas of a domain responded.")
        {
            domain, timeout, since, until, severity, about, owner, mine, unassigned, all, json, new TenantOption(allowsAll: true),
        };
        command.SetAction(async (parse, cancel) =>
        {
            var (from, to) = (parse.GetValue(since) ?? DateTimeOffset.MinValue, parse.GetValue(until) ?? DateTimeOffset.MaxValue);
            if (from >= to) throw Failure.Invalid("--since must be before --until.");
            if (new Option[] { owner, mine, unassigned }.Count(option => parse.GetResult(option) is { Implicit: false }) > 1)
                throw Failure.Invalid("Specify only one of --owner, --mine and --unassigned.");
            using var connected = await OperatorAccess.ConnectAllAsync(parse, cancel);
            var assignee = parse.GetValue(unassigned) ? IncidentFilter.Nobody : parse.GetValue(owner);
            var filter = new IncidentFilter { About = parse.GetValue(about), Since = from, Until = to, Owner = assignee };
            var (tenants, errors) = await KnownIncidents.AskChosenAsync(
                parse, ListedDomain.AllOf(parse, connected.Set), mergesFloods: filter.About is null, cancel);
            if (assignee is not null || parse.GetValue(mine))
            {
                errors.AddRange(tenants.Where(known => !known.Work.Answered)
                    .Select(known => known.Domain.Qualify("Without the triage state, incidents cannot be selected by owner.")).Distinct());
                tenants.RemoveAll(known => !known.Work.Answered);
            }

            var now = TimeProvider.System.GetUtcNow();
            var listed = tenants
                .SelectMany(known => known.Incidents.Where(FilterIn(known).Holds).Select(info => (Info: info, Known: known)))
                .Where(one => AlarmChoice.Fits(parse.GetValue(severity), YamlMap.Word(one.Info.Incident.Severity)))
                .OrderBy(one => IncidentFilter.RankOf(one.Info.Incident, now))
                .ToList();
            var shown = listed.FindAll(one => parse.GetValue(all) || one.Info.NeedsWork);
            if (parse.GetValue(json)) shown.ForEach(one => IncidentView.PrintJson(parse, [one.Info], one.Known));
            else if (shown.Count > 0) IncidentView.PrintList(parse, shown);
            else if (errors.Count == 0) IncidentView.PrintNone(parse, tenants, listed.Count);
            if (listed.Count > shown.Count)
            {
                await parse.InvocationConfiguration.Error.WriteLineAsync(string.Create(
                    CultureInfo.InvariantCulture,
                    $"Closed or snoozed incidents that are not listed: {listed.Count - shown.Count}. List them: --all"));
            }

            if (shown.Count(one => IncidentFilter.IsInFuture(one.Info.Incident, now)) is > 0 and var future)
            {
                await parse.InvocationConfiguration.Error.WriteLineAsync(string.Create(
                    CultureInfo.InvariantCulture, $"Incidents that a wrong clock has dated in the future: {future}. See: massif check"));
            }

            if (errors.Count > 0) throw Failure.NotDone(errors);

            // An operator can have another name in each domain.
            IncidentFilter FilterIn(KnownIncidents known) =>
                parse.GetValue(mine) ? filter with { Owner = OperatorAccess.IdIn(known.Cores.Options.Certificate) } : filter;
        });
        return command.WithExamples(
            "massif incident ls --since 24h --severity high critical",
            "massif incident ls --mine --about web-1",
            "massif incident ls --json | jq 'select(.risk >= 60) | .title'");
    }

    private static Command CreateShow()
    {
        var (domain, timeout, json) = (OperatorAccess.DomainOption(), OperatorAccess.TimeoutOption(), JsonOption());
        var id = IncidentIds.One();
        var command = new Command(
            "show",
            "Show an incident with its log lines, its case and what to do next.\n\n" +
            "Exit status:\n0: Success.\n1: The incident does not exist, or fewer than f + 1 replicas responded.")
        {
            id, domain, timeout, json,
        };
        command.SetAction(async (parse, cancel) =>
        {
            using var client = await OperatorAccess.ConnectAsync(parse, cancel);
            var found = await KnownIncidents.AskAsync(parse, client, cancel);
            var whole = await found.ReadCaseAsync(parse.GetValue(id)!, cancel);
            whole.Warnings.ToList().ForEach(parse.InvocationConfiguration.Error.WriteLine);
            var chosen = AlarmLines.Choose(whole.Info.Incident.Alarms, MaxAlarmsWithLines);
            var lines = await AlarmLines.ReadAsync(chosen, client.GetAlarmAsync, cancel);
            if (parse.GetValue(json)) IncidentView.PrintJson(parse, [whole.Info], found, whole, lines);
            else IncidentView.Print(parse, whole, found, lines);
        });
        return command.WithExamples(
            "massif incident show $(massif incident ls --json | jq -r .id | head -n 1)  # show the incident with the highest risk");
    }

    private static Option<bool> JsonOption() => new("--json") { Description = "Print one JSON object per incident." };
}

/// <summary>The incidents of a domain, of alarms that f + 1 replicas report identically.</summary>
/// <param name="Incidents">The incidents, highest risk first.</param>
/// <param name="Assets">What the machines are worth.</param>
/// <param name="Work">What people did with the alarms.</param>
/// <param name="Rules">What people should know of the rules.</param>
/// <param name="Cores">The cores, in the tenant of the incidents.</param>
/// <param name="Domain">Their domain.</param>
internal sealed record KnownIncidents(
    IReadOnlyList<IncidentInfo> Incidents, Assets Assets, AlarmWork Work, RuleFacts Rules, VotingClient Cores, ListedDomain Domain)
{
    public string Tenant => Cores.Options.Tenant;

    /// <summary>Returns the incidents of the tenants that the command line chooses, and an error for each that cannot be read.</summary>
    public static async Task<(List<KnownIncidents> Tenants, List<string> Errors)> AskChosenAsync(
        ParseResult parse, IReadOnlyList<ListedDomain> domains, bool mergesFloods, CancellationToken cancel)
    {
        var isOfAll = TenantOption.IsAll(parse);
        if (!isOfAll && domains is [var only]) return ([await AskAsync(parse, only.Client, cancel, mergesFloods)], []);
        var (notes, errors) = (new ConcurrentQueue<string>(), new ConcurrentQueue<string>());
        var tenants = await Task.WhenAll(domains.Select(domain =>
            (isOfAll ? domain.Client.InAllTenants() : [domain.Client]).ReadEachAsync(one => TryAskAsync(domain, one), cancel)));
        foreach (var note in notes.Order(StringComparer.Ordinal)) await parse.InvocationConfiguration.Error.WriteLineAsync(note);
        return ([.. tenants.SelectMany(own => own).OfType<KnownIncidents>()], [.. errors.Order(StringComparer.Ordinal)]);

        async Task<KnownIncidents?> TryAskAsync(ListedDomain domain, VotingClient one)
        {
            var tenant = one.Options.Tenant;
            try
            {
                return await ReadAsync(
                    domain, one, mergesFloods, note => notes.Enqueue(domain.Qualify(isOfAll ? $"{tenant}: {note}" : note)), cancel);
            }
            catch (OperationException failure)
            {
                var whose = isOfAll ? $" of the tenant {tenant}" : "";
                errors.Enqueue(domain.Qualify($"The incidents{whose} are missing. {failure.Message}"));
                return null;
            }
        }
    }

    public static Task<KnownIncidents> AskAsync(
        ParseResult parse, VotingClient client, CancellationToken cancel, bool mergesFloods = true) =>
        ReadAsync(new("", DomainLocation.Of(parse), client), client, mergesFloods, parse.InvocationConfiguration.Error.WriteLine, cancel);

    private static async Task<KnownIncidents> ReadAsync(
        ListedDomain domain, VotingClient client, bool mergesFloods, Action<string> say, CancellationToken cancel)
    {
        var directory = domain.Directory;
        var (worked, ruled) = (client.GetAlarmWorkAsync(null, cancel), KnownRules.AskAsync(client, directory, cancel));
        var list = await client.GetAlarmsAsync(cancel);
        var (work, rules) = (await worked, await ruled);
        foreach (var note in Output.NotesOf(list.Replicas)) say(note);
        if (!list.Answered)
            throw Failure.NotDone($"{client.Options.TooFew("replicas", true)} responded, so no alarm can be confirmed.");

        if (!work.Answered) say(client.Options.WhyUnknown("the triage state"));
        var assets = Assets.None;
        try
        {
            assets = await AssetOperations.ReadAsync(client, directory, cancel);
        }
        catch (AssetsUnavailableException e)
        {
            say(e.Message); // This must not hide incidents.
        }

        var (incidents, gap) = await IncidentListing.ReadAsync(client, list, work, rules, assets, mergesFloods, cancel);
        if (gap is not null) say(gap);
        return new(incidents, assets, work, rules, client, domain);
    }

    public async Task<IncidentInfo> FindAsync(string id, CancellationToken cancel)
    {
        var incident = await new CaseReader(Cores).FindAsync([.. Incidents.Select(one => one.Incident)], id, cancel);
        return Incidents.FirstOrDefault(one => one.Incident == incident)
            ?? IncidentInfo.Of(incident, Work, TimeProvider.System.GetUtcNow());
    }

    public async Task<IncidentCase> ReadCaseAsync(string id, CancellationToken cancel) =>
        await new CaseReader(Cores).ReadAsync(await FindAsync(id, cancel), Work, cancel);
}
