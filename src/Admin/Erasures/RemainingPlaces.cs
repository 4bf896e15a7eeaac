using System.Text.Json;
using Massif.Cep.Erasures;
using Massif.Client;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Ledger;
using static System.FormattableString;

namespace Massif.Admin;

/// <summary>Lists what still has an erased value in a tenant's state and ledger: mostly what people have written.</summary>
/// <param name="context">The operator.</param>
/// <param name="plan">The erasure.</param>
/// <param name="isCarriedOut">Whether the cores hide its events. Until then, it cannot tell what stays of alarms.</param>
internal sealed class RemainingPlaces(OperationContext context, ErasurePlan plan, bool isCarriedOut)
{
    private const string UntilEvicted = "(no command removes it; it stays until it is evicted to make room)";

    private readonly List<string> _places = [];

    private ErasedNames Names => plan.Names;

    /// <summary>Returns one line for each place. The lines are not escaped.</summary>
    public async Task<List<string>> ListAsync(CancellationToken cancel)
    {
        if (plan.UncheckedNames > 0)
            _places.Add(Invariant($"unknown, for {plan.UncheckedNames} values beyond the first {ErasurePlan.MaxNames}: erase each again"));
        if (Names.Values.Count == 0) return _places;
        var survey = await AlarmSurvey.ReadAsync(context, cancel);
        AddCasework(survey);
        await AddTablesAsync(cancel);
        await AddSettingsAsync(cancel);
        AddEntries("audit records on legal hold", plan.Records.Where(one => one.Kind == LeafKind.Audit)
            .ExceptBy(plan.AuditRecords.Select(one => one.Entry), one => one.Index));
        AddEntries("decisions and changes", plan.Records.Where(one => one.Kind is LeafKind.Decision or LeafKind.Change));
        if (isCarriedOut) await AddAlarmsAsync(survey, cancel);
        return _places;
    }

    private void Add<T>(string place, T content)
    {
        if (Names.OccursIn(JsonSerializer.SerializeToElement(content, ApiJson.Options))) _places.Add(place);
    }

    private void AddEntries(string what, IEnumerable<LedgerRecord> records)
    {
        if (records.Select(one => Invariant($"{one.Index}")).ToList() is [_, ..] indexes)
            _places.Add($"{what} in the ledger (massif ledger erase --entry INDEX): {string.Join(' ', indexes)}");
    }

    private async Task<T> ReadAsync<T>(ApiEndpoint<Empty, T> endpoint, string what, CancellationToken cancel)
        where T : class => await context.Cores.QueryAsync(endpoint, Empty.Value, cancel) ?? throw context.Unknown(what);

    private void AddCasework(AlarmSurvey survey)
    {
        foreach (var file in survey.Cases)
        {
            var queries = file.Entries.SelectMany(entry => entry.Attachments ?? []).Select(one => one.Query);
            var texts = file.Entries.Select(entry => entry.Text).Concat(queries);
            Add($"a note or an attached search of the incident {file.Incident} {UntilEvicted}", texts);
        }

        var inCases = survey.Cases.SelectMany(file => file.Entries).Select(entry => entry.Text).ToHashSet();
        foreach (var triage in survey.Work.Triage.Values.OrderBy(one => one.Change))
        {
            var texts = triage.Notes.Select(note => note.Text).Where(text => !inCases.Contains(text));
            Add($"a note on the alarm {triage.Alarm} {UntilEvicted}", texts);
        }

        foreach (var exception in survey.Work.Exceptions.Select(one => one.Exception))
            Add(Invariant($"the exception {exception.Number} of the rule {exception.Rule}"), exception with { By = "" });
    }

    private async Task AddTablesAsync(CancellationToken cancel)
    {
        // The erasure makes the enabled rules fill their tables again.
        var disabled = (await ReadAsync(TuningApi.Disabled, "the disabled rules", cancel)).At(context.Time.GetUtcNow());
        var refilled = (await ReadAsync(ScheduleApi.List, "the scheduled rules", cancel)).Rules
            .Where(rule => plan.Events.Count > 0 && !disabled.ContainsKey(rule.Rule)).Select(rule => rule.Into).ToHashSet();
        foreach (var table in (await TableOperations.ListAsync(context, cancel)).Tables.Where(one => !refilled.Contains(one.Name)))
        {
            var rows = 0;
            for (int? next = 0; next is { } from;)
            {
                var page = await TableOperations.ReadPageAsync(context, table, from, cancel);
                rows += page.Rows.Count(row => row.Any(Names.OccursIn));
                next = page.Next;
            }

            if (rows > 0) _places.Add(Invariant($"the table {table.Name} (rows: {rows})"));
        }
    }

    private async Task AddSettingsAsync(CancellationToken cancel)
    {
        foreach (var item in (await ReadAsync(WorkspaceApi.Get, "the saved searches", cancel)).Items)
        {
            // A saved search is the query string of a URL.
            var kind = item.Type == WorkspaceItemType.Search ? "saved search" : "dashboard";
            Add<string[]>($"the {kind} {item.Name}", [item.Name, item.Text, item.Text.Replace('+', ' ')]);
        }

        var commands = await context.Cores.GetCommandsAsync(null, cancel);
        if (!commands.Answered) throw context.Unknown("the commands");
        foreach (var command in commands.Commands.Values.OrderBy(one => one.Change))
            Add($"the block or command {command.Id}", command with { By = "" });
        Add("the rules", PackedText.Unpack((await ReadAsync(DecisionApi.Rules, "the rules", cancel)).Text, out _));
        Add("the assets", (await ReadAsync(AssetApi.Get, "the assets", cancel)).Text);
        Add("the scheduled reports", await ReadAsync(ReportApi.List, "the scheduled reports", cancel));
        foreach (var past in (await ReadAsync(DecisionApi.History, "the history", cancel)).Decisions)
            Add(Invariant($"decision {past.Number} in the history, until newer ones replace it"), past.Lines());
    }

    private async Task AddAlarmsAsync(AlarmSurvey survey, CancellationToken cancel)
    {
        // Other alarms have a value from events that stay.
        var gone = new ErasedNames([.. Names.Values.Where(plan.Others.Lack)]);
        var named = plan.NamingAlarms.Select(alarm => alarm.Id).ToHashSet();
        foreach (var alarm in survey.Alarms)
        {
            var hasLink = alarm.Links.Any(link => gone.OccursIn(link.Name) || gone.OccursIn(link.Address));
            if (hasLink || AlarmSurvey.HasName(alarm, named.Contains(alarm.Id) ? Names : gone)) _places.Add($"the alarm {alarm.Id}");
        }

        var stored = survey.Alarms.Select(alarm => alarm.Id).ToHashSet();
        foreach (var file in survey.Cases)
        {
            if (file.Alarms.Any(copy => !stored.Contains(copy.Id) && copy.Key.Values.Any(gone.OccursIn)))
                _places.Add($"an evicted alarm of the incident {file.Incident}");
        }

        if (!context.Has(Feature.ErasedNames) || !plan.Records.Exists(one => one.Kind == LeafKind.Alarm)) return;
        var records = await new LedgerRecordSearch(context, gone.Values).ReadAsync(cancel);
        AddEntries("alarms", records.Where(one => one.Kind == LeafKind.Alarm));
    }
}
