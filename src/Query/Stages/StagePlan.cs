using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using Massif.Events;

namespace Massif.Query.Stages;

/// <summary>The checked stages of a query. Immutable, so that several threads can run it on different events.</summary>
public sealed class StagePlan
{
    /// <summary>The most characters of all stages together.</summary>
    public const int LengthMax = 4_096;

    internal StagePlan(string text, StageScope scope, IReadOnlyList<StageOutline> stages) => (Text, Scope, Stages) = (text, scope, stages);

    /// <summary>Gets the text that it was parsed from.</summary>
    public string Text { get; }

    /// <summary>Gets the stages.</summary>
    public IReadOnlyList<StageOutline> Stages { get; }

    /// <summary>Gets its inputs other than events.</summary>
    public StageContext Context => Scope.Context;

    /// <summary>Gets the names of the columns that the stages select or compute.</summary>
    public IEnumerable<string> Columns => Scope.Columns.Select(column => column.Name);

    /// <summary>Gets whether its rows are events, with the columns as further fields.</summary>
    public bool ReturnsEvents => Scope.HasEvents;

    /// <summary>Gets whether each page reads only its own events. Otherwise each page repeats the search.</summary>
    public bool IsStreaming => Scope.Phases is [] && Scope.Order.IsNewestFirst;

    /// <summary>Gets the fields of events that it reads, as they were typed.</summary>
    public IEnumerable<string> Fields => Scope.Fields.Distinct();

    /// <summary>Gets the names of the indicator lists that it reads.</summary>
    public IEnumerable<string> Lists => Scope.Lists.Distinct();

    /// <summary>Gets the names after <c>lookup</c> that belong to a table or to one indicator list.</summary>
    public IEnumerable<string> Lookups => Scope.Lookups.Distinct();

    /// <summary>Gets the names of the context's tables that it reads. Other <see cref="Lookups"/> are among <see cref="Lists"/>.</summary>
    public IEnumerable<string> Tables => Scope.Tables.Distinct();

    /// <summary>Gets those of <see cref="Lists"/> whose entries may be needed to merge parts. The others are read for each event.</summary>
    public IEnumerable<string> ListsOfMerge => Scope.Lists.Skip(Scope.ReadPerEvent.Lists).Distinct();

    /// <summary>Gets the same for <see cref="Tables"/>.</summary>
    public IEnumerable<string> TablesOfMerge => Scope.Tables.Skip(Scope.ReadPerEvent.Tables).Distinct();

    /// <summary>Gets whether it reads assets, tables or indicator lists.</summary>
    public bool HasLookups => ReadsAssets || Scope.Lists.Count > 0 || Scope.Tables.Count > 0;

    /// <summary>Gets the comparisons of its <c>where</c> stages.</summary>
    public IEnumerable<SearchComparison> WhereComparisons =>
        Scope.Conditions.SelectMany(tree => SearchOutline.ComparisonsIn(tree, excludes: false));

    /// <summary>Gets whether it reads the assets.</summary>
    public bool ReadsAssets => Scope.ReadsAssets;

    /// <summary>Gets the interval of its last <c>timechart</c>; null if it has none.</summary>
    public TimeSpan? Span => Scope.Span is { } span ? TimeSpan.FromTicks((long)(span * new ExactNumber(1, 7)).Floor()) : null;

    /// <summary>Gets the field whose times its last <c>timechart</c> reads; null if it has none.</summary>
    public string? TimeField => Scope.TimeField;

    /// <summary>Gets whether its stages have a subsearch or begin with a table, so that its scan differs from its filter.</summary>
    public bool HasOtherInputs => Scope.Subsearches.Count > 0 || !Scope.ReadsEvents;

    /// <summary>Gets whether its rows begin as events, rather than as those of a table.</summary>
    public bool ReadsEvents => Scope.ReadsEvents;

    /// <summary>Gets whether it and its subsearches group their events first, so that their order cannot matter.</summary>
    public bool GroupsFirst => Scope.AllSubsearches.Select(one => one.Scope).Prepend(Scope)
        .All(scope => !scope.ReadsEvents || (scope.Phases is [var first, ..] && first.Create(0) is GroupedRows));

    /// <summary>Gets whether one of its subsearches reads events.</summary>
    public bool SubsearchReadsEvents => Scope.Subsearches.Exists(one => one.ReadsEvents);

    internal StageScope Scope { get; }

    /// <summary>Returns the events to scan for the filter of the main query and for the subsearches; null for all.</summary>
    public EventFilter? ScanFor(EventFilter? filter)
    {
        var filters = Scope.AllSubsearches.Where(one => one.Scope.ReadsEvents).Select(one => one.Scope.Filter).ToList();
        if (ReadsEvents) filters.Add(filter);
        return filters.Contains(null) ? null : EventFilter.AnyOf([.. filters.OfType<EventFilter>()]);
    }

    /// <summary>Returns the error for a subsearch that asks for times that the scan lacks; null if none does.</summary>
    public string? FindWiderSubsearch(long since, long until = long.MaxValue)
    {
        const long Minute = 60_000_000_000; // A range that ends now was chosen a little before the search began.
        foreach (var subsearch in Scope.AllSubsearches)
        {
            var times = subsearch.Scope.Filter?.OwnTimes ?? TimeBounds.All;
            if (times.First > long.MinValue && times.First < since)
                return $"{subsearch.Title} begins before the time range. Widen the range, and limit the main query with earliest=";
            if (times.Last < long.MaxValue && times.Last >= until && (Context.Now ?? long.MaxValue) - Minute > until)
                return $"{subsearch.Title} ends after the time range. Widen the range, and limit the main query with latest=";
        }

        return null;
    }

    /// <summary>Returns the error for a filter, as it was typed, that its stages would ignore; null if they read it.</summary>
    public string? CheckFilter(string typed) => ReadsEvents || string.IsNullOrWhiteSpace(typed) ? null : TableInput.MustBeFirst;

    /// <summary>Returns the full name of the field that a column shows or aggregates: empty for a count of events, or else null.</summary>
    public string? SourceOf(string column) => Scope.SourceOf(column);

    /// <summary>Returns the full name of the field whose own values a column shows; null for an aggregate or a computed value.</summary>
    public string? FieldShownBy(string column) =>
        Scope.Columns.Find(one => one.Name == column) is { Slot: var slot } && !Scope.Aggregated.ContainsKey(slot)
            ? Scope.FieldOf(slot)
            : null;

    /// <summary>Reads stages, with or without the first <c>|</c>.</summary>
    /// <param name="text">The stages, or a whole query.</param>
    /// <param name="context">What they read besides events.</param>
    /// <param name="plan">Gets the plan.</param>
    /// <param name="error">Gets the first error, with its column in the text.</param>
    /// <param name="start">The offset of the stages in the text.</param>
    public static bool TryParse(
        string text, StageContext context, [NotNullWhen(true)] out StagePlan? plan, [NotNullWhen(false)] out string? error, int start = 0)
    {
        (plan, error) = (null, null);
        try
        {
            if (text.Length - start > LengthMax)
                throw StageScanner.Error(start + LengthMax, $"the limit is {StageParser.StagesMax} stages in {LengthMax} characters");
            var scope = new StageScope(context);
            plan = new(text[start..], scope, new StageParser(new(text) { At = start }, scope).ReadAll());
            return true;
        }
        catch (PredicateException invalid)
        {
            error = string.Create(CultureInfo.InvariantCulture, $"column {invalid.Error.Column}: {invalid.Error.Message}");
            return false;
        }
    }

    /// <summary>Reads stages that are known to be valid.</summary>
    /// <exception cref="StageException">They are not.</exception>
    public static StagePlan Parse(string text, StageContext context) =>
        TryParse(text, context, out var plan, out var error) ? plan : throw new StageException(error);
}
