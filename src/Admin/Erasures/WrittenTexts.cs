using Massif.Contracts;
using Massif.Domain;
using Massif.Ledger;
using Massif.Query.Erasures;
using static System.FormattableString;

namespace Massif.Admin;

/// <summary>What people have written with an erased value: which of it an erasure deletes, and which it must leave.</summary>
internal sealed class WrittenTexts
{
    private readonly OperationContext _context;
    private readonly ErasedNames _names;
    private readonly IReadOnlyList<LegalHold> _holds;
    private readonly List<string> _erased = [], _kept = [];
    private readonly HashSet<long> _secondsInWork = []; // Of the notes in open cases, whose decisions stay too.
    private readonly HashSet<long?> _entriesInWork = [];

    private WrittenTexts(OperationContext context, ErasedNames names, IReadOnlyList<LegalHold> holds) =>
        (_context, _names, _holds) = (context, names, holds);

    /// <summary>Gets the texts to erase from the replicated state.</summary>
    public List<ErasedText> Texts { get; } = [];

    /// <summary>Gets the decisions and changes to erase from the ledger.</summary>
    public List<ErasedRecord> Decisions { get; } = [];

    /// <summary>Gets a line for each place that stays. The lines are not escaped.</summary>
    public IEnumerable<string> Kept => _kept.Distinct();

    /// <summary>Searches the state of a tenant.</summary>
    /// <param name="survey">Its alarms and cases.</param>
    /// <param name="names">The values.</param>
    /// <param name="records">Its entries in the ledger that have one of them.</param>
    /// <param name="refillsTables">Whether the erasure makes the enabled rules fill their tables again.</param>
    /// <param name="cancel">Cancels the reading.</param>
    public static async Task<WrittenTexts> FindAsync(
        AlarmSurvey survey, ErasedNames names, IEnumerable<LedgerRecord> records, bool refillsTables, CancellationToken cancel)
    {
        var context = survey.Context;
        var found = new WrittenTexts(context, names, await context.ReadHoldsAsync(context.Tenant, cancel));
        found.AddCasework(survey);
        var configured = new ConfiguredValues(context, names);
        await configured.FindAsync(survey.Work, refillsTables, cancel);
        found._kept.AddRange(configured.InEffect);
        foreach (var (text, time, line) in configured.Former) found.Add(text, time, line);
        var history = await context.Cores.QueryAsync(DecisionApi.History, Empty.Value, cancel) ?? throw context.Unknown("the history");
        found.AddDecisions(
            [.. records.Where(one => one.Kind is LeafKind.Decision or LeafKind.Change)], history.Decisions, configured.InEffect.Count > 0);
        return found;
    }

    /// <summary>Returns a line for each place to erase. The lines are not escaped.</summary>
    public IEnumerable<string> Describe() => Decisions.Count == 0
        ? _erased.Distinct()
        : _erased.Distinct().Append($"decisions and changes in the ledger: {string.Join(' ', Decisions.Select(one => one.Entry))}");

    private bool IsHeld(DateTimeOffset time) => _holds.Any(new ErasedRecord(0, time.ToUnixTimeSeconds()).IsHeldBy);

    private void Add(ErasedText text, DateTimeOffset time, string line, string? blocker = null)
    {
        if (!_context.Has(Feature.ErasedNames)) blocker = Feature.ErasedNames.UpgradeMessage("erasing it requires");
        if (IsHeld(time)) blocker ??= "it is on legal hold";
        if (blocker is null) Texts.Add(text);
        (blocker is null ? _erased : _kept).Add(blocker is null ? line : $"{line} ({blocker})");
    }

    private void AddCasework(AlarmSurvey survey)
    {
        var inWork = survey.ListInWork();
        // A split gives its entry to both cases.
        _entriesInWork.UnionWith(survey.Cases.Where(file => inWork.Contains(file.Incident)).SelectMany(file => file.Entries)
            .Select(entry => entry.Ledger));
        foreach (var (incident, entry) in survey.Cases.SelectMany(file => file.Entries, (file, entry) => (file.Incident, entry)))
        {
            var (index, isOpen) = (entry.Ledger ?? 0, _entriesInWork.Contains(entry.Ledger));
            if (_names.OccursIn(entry.Text)) AddNote(new(ErasedText.CaseNote, index), entry.Time, "a note", incident, isOpen);
            if (entry.Attachments?.Any(one => _names.OccursIn(one.Query) || one.Result?.Texts().Any(_names.OccursIn) == true) == true)
                AddNote(new(ErasedText.Searches, index), entry.Time, "an attached search", incident, isOpen);
            // Such as the name of an assignee.
            if (isOpen && entry.Action.Args.Values.Any(_names.OccursIn)) _secondsInWork.Add(entry.Time.ToUnixTimeSeconds());
        }

        var incidents = survey.Alarms.ToDictionary(alarm => alarm.Id, alarm => alarm.Incident);
        foreach (var triage in survey.Work.Triage.Values.OrderBy(one => one.Change))
        {
            var incident = incidents.GetValueOrDefault(triage.Alarm) ?? triage.Alarm;
            foreach (var (index, note) in triage.Notes.Index().Where(one => one.Item.Cause is null && _names.OccursIn(one.Item.Text)))
            {
                var text = new ErasedText(ErasedText.AlarmNote, triage.NotesOmitted + index, triage.Alarm);
                AddNote(text, note.Time, "a note", incident, inWork.Contains(incident));
            }
        }
    }

    private void AddNote(ErasedText text, DateTimeOffset time, string what, string incident, bool isOpen)
    {
        if (isOpen) _secondsInWork.Add(time.ToUnixTimeSeconds());
        Add(text, time, $"{what} of the incident {incident}", isOpen ? "close the case, and run this command again" : null);
    }

    /// <summary>Takes a decision only once nothing that it has set up can still have the value.</summary>
    private void AddDecisions(List<LedgerRecord> records, IReadOnlyList<PastDecision> history, bool isConfigured)
    {
        const string Later = "run this command again when the rest is gone";
        var taken = records.FindAll(one => IsTaken(one.Fields[0], one.Time) && !IsHeld(one.Time) && !_entriesInWork.Contains(one.Index));
        Decisions.AddRange(taken.Select(LedgerRecordSearch.ToErased));
        var left = records.Except(taken).ToLookup(one => IsOwn(one.Fields[0]));
        if (left[true].Any())
            _kept.Add($"decisions and changes in the ledger ({Later}): {string.Join(' ', left[true].Select(one => one.Index))}");
        _kept.AddRange(LedgerRecordSearch.Describe("decisions and changes", left[false]));

        foreach (var past in history.Where(HasName))
        {
            var isFree = IsOwn(past.Kind) ? IsTaken(past.Kind, past.Time) : left[false].All(one => one.Fields[0] != past.Kind);
            var blocker = Leaf.IsPermanent(past.Kind) ? "this kind of decision cannot be erased" : isFree ? null : Later;
            Add(new(ErasedText.History, past.Number), past.Time, Invariant($"decision {past.Number} in the history"), blocker);
        }

        static bool IsOwn(string kind) => ErasedQuotes.IsCasework(kind) || ErasedQuotes.IsConfiguration(kind);

        bool IsTaken(string kind, DateTimeOffset time) => ErasedQuotes.IsCasework(kind)
            ? !_secondsInWork.Contains(time.ToUnixTimeSeconds())
            : ErasedQuotes.IsConfiguration(kind) && !isConfigured;

        bool HasName(PastDecision past) =>
            past.Lines().Concat((past.Details ?? []).SelectMany(change => change.Args.Values)).Any(_names.OccursIn);
    }
}
