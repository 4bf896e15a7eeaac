using Massif.Contracts;
using Massif.Domain;
using Massif.Ledger;
using Massif.Query.Erasures;
using static System.FormattableString;

namespace Massif.Admin;

/// <summary>Lists what still has an erased value in a tenant's state and ledger: mostly what people have written.</summary>
/// <param name="context">The operator.</param>
/// <param name="plan">The erasure.</param>
/// <param name="isCarriedOut">Whether the cores hide its events. Until then, it cannot tell what stays of alarms.</param>
internal sealed class RemainingPlaces(OperationContext context, ErasurePlan plan, bool isCarriedOut)
{
    private readonly List<string> _places = [];

    private ErasedNames Names => plan.Names;

    /// <summary>Returns one line for each place. The lines are not escaped.</summary>
    public async Task<List<string>> ListAsync(CancellationToken cancel)
    {
        if (plan.UncheckedNames > 0)
            _places.Add(Invariant($"unknown, for {plan.UncheckedNames} values beyond the first {ErasurePlan.MaxNames}: erase each again"));
        if (Names.Values.Count == 0) return _places;
        AddEntries("audit records on legal hold", plan.Records.Where(one => one.Kind == LeafKind.Audit)
            .ExceptBy(plan.AuditRecords.Select(one => one.Entry), one => one.Index));
        if (!isCarriedOut) return [.. _places, .. plan.Written!.Kept];

        // The cores leave out what a new hold or a reopened case needs.
        var survey = await AlarmSurvey.ReadAsync(context, cancel);
        var records = plan.Quotes?.Decisions is null ? plan.Records : await new LedgerRecordSearch(context, Names.Values).ReadAsync(cancel);
        var written = await WrittenTexts.FindAsync(survey, Names, records, refillsTables: plan.Events.Count > 0, cancel);
        _places.AddRange(written.Kept);
        _places.AddRange(written.Describe().Select(line => $"{line} (run this command again)"));
        await AddAlarmsAsync(survey, cancel);
        return _places;
    }

    private void AddEntries(string what, IEnumerable<LedgerRecord> records) => _places.AddRange(LedgerRecordSearch.Describe(what, records));

    private static string[] TextsOf(Contracts.CaseAlarm copy) =>
        copy.Rule == Cep.BuiltInRule.Manual.Id ? [copy.Title] : [.. copy.Key.Values];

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
            if (file.Alarms.Any(copy => !stored.Contains(copy.Id) && TextsOf(copy).Any(gone.OccursIn)))
                _places.Add($"an evicted alarm of the incident {file.Incident}");
        }

        if (!context.Has(Feature.ErasedNames) || !plan.Records.Exists(one => one.Kind == LeafKind.Alarm)) return;
        var records = await new LedgerRecordSearch(context, gone.Values).ReadAsync(cancel);
        AddEntries("alarms", records.Where(one => one.Kind == LeafKind.Alarm));
    }
}
