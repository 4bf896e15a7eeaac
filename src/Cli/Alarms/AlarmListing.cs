using System.CommandLine;
using System.Globalization;
using System.Text;
using Massif.Admin;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Cli;

/// <summary>One run of <c>massif alarm ls</c>, in one tenant or in all, of one or more domains.</summary>
/// <param name="parse">The command line.</param>
/// <param name="severities">The severities to list; null or none for all.</param>
/// <param name="about">What the alarms are about; null for everything.</param>
/// <param name="withClosed">Whether closed and snoozed alarms are listed too.</param>
/// <param name="asJson">Whether to print JSON.</param>
/// <param name="asCases">Whether to print what users did with the alarms.</param>
internal sealed class AlarmListing(ParseResult parse, string[]? severities, AlarmFilter? about, bool withClosed, bool asJson, bool asCases)
{
    private readonly bool _isOfAll = TenantOption.IsAll(parse);
    private readonly TimeRange _range = TimeRange.Of(parse);

    /// <summary>Prints the list. Fails afterward if the alarms of a tenant are unknown.</summary>
    public async Task RunAsync(CancellationToken cancel)
    {
        using var connected = await OperatorAccess.ConnectAllAsync(parse, cancel);
        var domains = await Task.WhenAll(ListedDomain.AllOf(parse, connected.Set).Select(domain =>
            (_isOfAll ? domain.Client.InAllTenants() : [domain.Client]).ReadEachAsync(one => ReadAsync(domain, one, cancel), cancel)));
        var tenants = domains.SelectMany(own => own).ToArray();
        var now = TimeProvider.System.GetUtcNow();
        var wanted = tenants
            .SelectMany(tenant => tenant.List.Alarms.Where(IsWanted).Select(one => new Row(tenant, one, tenant.Work.StateOf(one.Id, now))))
            .OrderBy(row => row.Alarm.Reported, StringComparer.Ordinal).ToList();
        var shown = wanted.FindAll(row => withClosed || row.State is AlarmState.Open or AlarmState.Acknowledged);
        if (asCases) shown.ForEach(PrintCase);
        else if (asJson) shown.ForEach(PrintJson);
        else if (shown.Count > 0) PrintTable(shown);
        else if (tenants.All(tenant => tenant.List.Answered)) PrintNone(tenants);

        foreach (var note in tenants.SelectMany(tenant => Output.NotesOf(tenant.List.Replicas).Select(tenant.Domain.Qualify)).Distinct())
            Say(note);
        var hidden = wanted.Count - shown.Count;
        if (hidden > 0) Say($"Closed or snoozed alarms that are not listed: {hidden}. List them: --all");
        foreach (var tenant in tenants)
            foreach (var note in NotesOf(tenant)) Say(tenant.Domain.Qualify(_isOfAll ? $"{tenant.Name}: {note}" : note));

        var unread = tenants.Where(tenant => !tenant.List.Answered).GroupBy(tenant => tenant.Domain, tenant => tenant.Name).ToList();
        if (unread.Count > 0) throw Failure.NotDone(unread.Select(names => DescribeUnread(names.Key, names)));
    }

    private static async Task<TenantAlarms> ReadAsync(ListedDomain domain, VotingClient client, CancellationToken cancel)
    {
        var work = client.GetAlarmWorkAsync(null, cancel);
        return new(domain, client.Options.Tenant, await client.GetAlarmsAsync(cancel), await work);
    }

    private static IEnumerable<string> NotesOf(TenantAlarms tenant)
    {
        var (options, list, work) = (tenant.Domain.Client.Options, tenant.List, tenant.Work);
        if (list.Answered && !work.Answered) yield return options.WhyUnknown("the triage state");
        if (list.Unconfirmed.Count is > 0 and var count)
            yield return $"Unconfirmed alarms: {count}. Fewer than {options.OneCorrect} replicas report them; they may be false.";
        if (list.Dropped == 0) yield break;
        yield return string.Create(
            CultureInfo.InvariantCulture,
            $"{list.Dropped:N0} older alarm revisions were evicted or erased. See docs/detect/alarms.md");
    }

    private static DateTimeOffset TimeOf(string text) => DateTimeOffset.Parse(text, CultureInfo.InvariantCulture);

    private static string With(string json, string name, string word) => $"{json[..^1]},\"{name}\":\"{word}\"}}";

    private bool IsWanted(AlarmInfo alarm) => AlarmChoice.Fits(severities, alarm.Severity) && about?.Holds(alarm) != false
        && (_range.Has(TimeOf(alarm.First), TimeOf(alarm.Last)) || _range.Has(TimeOf(alarm.Reported)));

    private string DescribeUnread(ListedDomain domain, IEnumerable<string> tenants)
    {
        var where = _isOfAll ? $" in these tenants: {string.Join(", ", tenants)}" : "";
        return domain.Qualify($"{domain.Client.Options.TooFew("replicas", true)} responded, so no alarm can be confirmed{where}.");
    }

    private string WithOrigin(string json, Row row) => row.Tenant.Domain.AddTo(_isOfAll ? With(json, "tenant", row.Tenant.Name) : json);

    private void PrintCase(Row row)
    {
        if (row.Case is not { } record) return;
        parse.InvocationConfiguration.Output.WriteLine(Output.Json(parse, WithOrigin(Encoding.UTF8.GetString(record.ToJson()), row)));
    }

    private void PrintJson(Row row)
    {
        var json = WithOrigin(row.Alarm.Json, row);
        Output.PrintRaw(parse, parse.GetValue<bool>("--with-state") ? With(json, "state", row.StateName) : json);
    }

    private void PrintTable(List<Row> rows)
    {
        var table = new TextTable("DOMAIN", "TENANT", "LAST", "SEVERITY", "STATE", "WHO", "RULE", "KEY", "COUNT", "EDGE", "ID");
        foreach (var row in rows)
        {
            var alarm = row.Alarm;
            table.Row(
                row.Tenant.Domain.Name,
                _isOfAll ? row.Tenant.Name : "",
                alarm.Last,
                new(alarm.Severity, Output.ColourOf(alarm.Severity)),
                row.StateName,
                row.Case?.Assignee ?? "",
                Output.RuleName(alarm.Rule, alarm.Title) + (alarm.Lists == "" ? "" : $" ({alarm.Lists})")
                    + Cep.TimingWording.SuffixOf(alarm.Timing),
                AlarmCommand.Key(alarm),
                alarm.Count.ToString(CultureInfo.InvariantCulture),
                AlarmCommand.EdgeOf(alarm),
                _isOfAll ? DomainTenant.Qualify(row.Tenant.Name, alarm.Id) : alarm.Id);
        }

        table.Print(parse);
    }

    private void PrintNone(TenantAlarms[] tenants) => parse.InvocationConfiguration.Output.WriteLine(
        tenants.All(tenant => tenant.List.Alarms.Count == 0) ? "No alarms." : _range.IsLimited ? "No alarms match." : "No open alarms.");

    private void Say(string line) => parse.InvocationConfiguration.Error.WriteLine(line);

    private sealed record TenantAlarms(ListedDomain Domain, string Name, AlarmList List, AlarmWork Work);

    private sealed record Row(TenantAlarms Tenant, AlarmInfo Alarm, AlarmState State)
    {
        public AlarmCase? Case => Tenant.Work.Triage.GetValueOrDefault(Alarm.Id);

        public string StateName => Output.StateOf(Tenant.Work, State);
    }
}
