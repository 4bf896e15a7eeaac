using Massif.Client;
using Massif.Client.Queries;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;
using Massif.Ledger;
using Massif.Query;
using Massif.Query.Erasures;

namespace Massif.Admin;

/// <summary>What the erasure of a query would delete, and what it would leave.</summary>
internal sealed class ErasurePlan
{
    /// <summary>The most values that it looks for outside the events that the query matches. Each costs a part of a search.</summary>
    public const int MaxNames = 256;

    private readonly OperationContext _context;
    private readonly ErasureSearch _search;
    private readonly string _typed;
    private readonly long _began;
    private LedgerRecordSearch? _ledger;
    private long? _firstEvent, _lastEvent;

    private ErasurePlan(OperationContext context, ErasureSearch search, WholeValues selection, string typed, ErasurePeriod period)
    {
        (_context, _search, _typed, Selection) = (context, search, typed, selection);
        Period = period;
        _began = context.Time.GetTimestamp();
    }

    /// <summary>Gets the values that the query has matched.</summary>
    public WholeValues Selection { get; }

    /// <summary>Gets the period of the events.</summary>
    public ErasurePeriod Period { get; }

    /// <summary>Gets or sets the events to erase, oldest first.</summary>
    public List<EventToErase> Events { get; set; } = [];

    /// <summary>Gets the values that the erasure is about: those of each term of which it takes every event in its period.</summary>
    public ErasedNames Names { get; private set; } = new([]);

    /// <summary>Gets the number of such values beyond <see cref="MaxNames"/>.</summary>
    public int UncheckedNames { get; private set; }

    public OtherEvents Others { get; private set; } = new();

    /// <summary>Gets the alarms that list an event to erase.</summary>
    public List<AlarmInfo> ListingAlarms { get; } = [];

    /// <summary>Gets the other alarms that have a name, although none of their events has it.</summary>
    public List<AlarmInfo> NamingAlarms { get; } = [];

    /// <summary>Gets the entries of the ledger that have a name.</summary>
    public List<LedgerRecord> Records { get; } = [];

    /// <summary>Gets the audit records among them that are to be erased, which those on hold are not.</summary>
    public List<ErasedRecord> AuditRecords { get; } = [];

    /// <summary>Gets what people have written with a name; null without names.</summary>
    public WrittenTexts? Written { get; private set; }

    /// <inheritdoc cref="EventErasure.NamesSource"/>
    public bool NamesSource => _context.Has(Feature.ErasedNames) && _search.SourceNames.Any(Names.OccursIn);

    /// <summary>Gets whether there is nothing to erase.</summary>
    public bool IsEmpty => Events.Count == 0 && Quotes is null;

    /// <summary>Gets what the decision names besides events; null for nothing.</summary>
    public ErasedQuotes? Quotes
    {
        get
        {
            var quotes = new ErasedQuotes(AuditRecords, NamingAlarms.ConvertAll(alarm => alarm.Id))
            {
                Decisions = Written?.Decisions is [_, ..] decisions ? decisions : null,
                Texts = Written?.Texts is [_, ..] texts ? texts : null,
            };
            return _context.Has(Feature.ErasedNames) && quotes.Count > 0 ? quotes : null;
        }
    }

    /// <summary>Begins a plan with the events that the cores have.</summary>
    /// <param name="context">The operator.</param>
    /// <param name="query">The query.</param>
    /// <param name="period">Its period.</param>
    /// <param name="warn">Receives the sentences about parts of the history that no core has.</param>
    /// <param name="cancel">Cancels the reading.</param>
    public static async Task<ErasurePlan> SearchAsync(
        OperationContext context, UserQuery query, ErasurePeriod period, Action<string> warn, CancellationToken cancel)
    {
        if (query.Condition is not { } where) throw Failure.Invalid(ErasureSearch.Everything);
        if (Subsearches.In(where).Count > 0) throw Failure.Invalid("The query of an erasure cannot have a subsearch.");
        var plan = new ErasurePlan(context, new(context, warn), Parse(where, query.Filter), query.Filter, period);
        plan.Events = await plan._search.FindAsync(plan.Selection, period, cancel);
        return plan;
    }

    /// <summary>Finds the rest. It fails if a legal hold or an open case needs any of the events or alarms.</summary>
    public async Task CompleteAsync(CancellationToken cancel)
    {
        await _context.RequireNoHoldAsync(Events, cancel);
        await FindNamesAsync(cancel);
        if (Events.Count == 0 && Names.Values.Count == 0) return;
        var survey = await AlarmSurvey.ReadAsync(_context, cancel);
        await FindAlarmsAsync(survey, cancel);
        await FindRecordsAsync(cancel);
        if (Names.Values.Count > 0) Written = await WrittenTexts.FindAsync(survey, Names, Records, refillsTables: Events.Count > 0, cancel);
    }

    /// <summary>Adds the entries that the ledger has got since the last call.</summary>
    public async Task FindRecordsAsync(CancellationToken cancel)
    {
        if (Names.Values.Count == 0 || !_context.Has(Feature.ErasedNames)) return;
        // The record of a search just before the command is still waiting.
        var rest = ErasedQuotes.AuditDelay - _context.Time.GetElapsedTime(_began);
        if (rest > TimeSpan.Zero && !_context.IsDryRun) await Task.Delay(rest, _context.Time, cancel);
        var found = await (_ledger ??= new(_context, Names.Values)).ReadAsync(cancel);
        var holds = await _context.ReadHoldsAsync(_context.Tenant, cancel);
        Records.AddRange(found);
        var audit = found.Where(one => one.Kind == LeafKind.Audit).Select(LedgerRecordSearch.ToErased);
        AuditRecords.AddRange(audit.Where(one => !holds.Any(one.IsHeldBy)));
    }

    private static WholeValues Parse(string condition, string typed) =>
        WholeValues.TryParse(condition, typed, out var selection, out var error) ? selection : throw Failure.Invalid($"CONDITION: {error}");

    private static long TimeOf(DateTimeOffset? time, long absent) =>
        time is { } known && Rfc3339.TryParse($"{known.UtcDateTime:O}", out var nanoseconds) ? nanoseconds : absent;

    private async Task FindNamesAsync(CancellationToken cancel)
    {
        var taken = Events.Select(one => one.Id).ToHashSet();
        var names = new List<string>();
        foreach (var term in Selection.ListNamingTerms())
            if (!term.HasFurtherConditions || !await MatchesOthersAsync(term)) names.AddRange(term.Names);
        // A regular expression can match whole lines.
        names = [.. names.Where(name => name.Length <= LedgerRecordSearch.MaxValueLength && !name.Contains('\n', StringComparison.Ordinal))
            .Distinct(StringComparer.OrdinalIgnoreCase)];
        UncheckedNames = Math.Max(0, names.Count - MaxNames);
        Others = await OtherEvents.FindAsync(_search, names.Take(MaxNames), taken, cancel);

        // A query that matches nothing can complete an earlier erasure, or else is mistaken.
        Names = new([.. names.Take(MaxNames).Where(name => Events.Count > 0 || Others.Lack(name))]);

        ValueTask<bool> MatchesOthersAsync(NamingTerm term)
        {
            var alone = Parse(term.Condition, _typed);
            return _search.ReadAsync(term.Condition, Period, cancel)
                .AnyAsync(one => !taken.Contains(one.Place.Id) && alone.Take(one.Content.View), cancel);
        }
    }

    private async Task FindAlarmsAsync(AlarmSurvey survey, CancellationToken cancel)
    {
        var ids = Events.Select(one => $"{one.Id}").ToHashSet();
        var certain = new ErasedNames([.. Names.Values.Except(Others.Unfinished)]);
        var (first, last) = (TimeOf(Period.Since, long.MinValue), TimeOf(Period.Until, long.MaxValue));
        first = Events.Select(one => one.Time).Append(first).Min(); // What arrived in a period can have raised earlier alarms.
        foreach (var alarm in survey.Alarms)
        {
            var hasName = AlarmSurvey.HasName(alarm, certain) && AlarmSurvey.Overlaps(alarm, first, last);
            var listed = hasName ? await survey.ListEventsAsync(alarm, cancel) : alarm.Events;
            if (listed.Any(ids.Contains)) ListingAlarms.Add(alarm with { Events = listed });
            else if (hasName && !listed.Any(Others.Ids.Contains)) NamingAlarms.Add(alarm);
        }

        RequireRoom(survey, first, last);
        var naming = NamingAlarms.Select(alarm => alarm.Id).ToHashSet();
        var cases = await survey.FindOpenCasesAsync(_search, Events, alarm => naming.Contains(alarm.Id) || MayOmitEvent(alarm), cancel);
        if (cases.Count == 0) return;
        throw Failure.NotDone(
        [
            "Open cases need some of these events or their alarms, so nothing was erased:",
            .. cases.Select(id => $"  {id}"),
            "To erase them, close each case first: massif incident close ID",
        ]);
    }

    // The cores count exactly, and refuse the events beyond the limit. Below feature level 5, they would leave copies of the values.
    private void RequireRoom(AlarmSurvey survey, long first, long last)
    {
        if (Events.Count == 0 || survey.Alarms.Count <= EventErasure.MaxChangedAlarms) return;
        var listing = ListingAlarms.ToDictionary(alarm => alarm.Id);
        var changed = survey.Alarms.Count(alarm => listing.ContainsKey(alarm.Id)
            ? alarm.Revision > 1
            : MayOmitEvent(alarm) || alarm.Links.Any(link => Names.OccursIn(link.Name) && AlarmSurvey.Overlaps(alarm, first, last)));
        if (changed <= EventErasure.MaxChangedAlarms) return;
        throw Failure.NotDone(
            FormattableString.Invariant($"This would change {changed:N0} alarms, and the limit is {EventErasure.MaxChangedAlarms:N0}, ")
            + "so nothing was erased. Erase the events in parts, with --since and --until.");
    }

    // The cores then take its key.
    private bool MayOmitEvent(AlarmInfo alarm) => (alarm.EventsOmitted > 0 || alarm.Revision > 1)
        && AlarmSurvey.HasName(alarm, new([.. Selection.Matched.Values.Intersect(Names.Values)]))
        && AlarmSurvey.Overlaps(
            alarm,
            _firstEvent ??= Events.Min(one => Math.Min(one.Arrival, one.OwnTime)),
            _lastEvent ??= Events.Max(one => Math.Max(one.Arrival, one.OwnTime)));
}
