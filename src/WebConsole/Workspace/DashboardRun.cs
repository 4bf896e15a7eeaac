using Massif.Client;
using Massif.WebConsole.Access;

namespace Massif.WebConsole;

/// <summary>Where panels get their data.</summary>
/// <param name="Client">Searches events.</param>
/// <param name="Alarms">Returns the alarms, or null if they are unknown, and how many the cores have evicted.</param>
internal sealed record PanelSource(UserClient Client, Func<Task<(IReadOnlyList<AlarmInfo>? All, long Evicted)>> Alarms);

/// <summary>A warning about the part of the archive that was searched.</summary>
/// <param name="Message">The text.</param>
/// <param name="IsIncomplete">Whether events are missing that the cores may still have.</param>
internal sealed record CoverageWarning(string Message, bool IsIncomplete = false)
{
    /// <summary>Gets whether the cores cannot confirm that no recent event is missing.</summary>
    public bool IsUnconfirmed { get; private init; }

    /// <summary>Gets whether a report with this warning cannot count as complete.</summary>
    public bool MakesReportIncomplete => IsIncomplete || IsUnconfirmed;

    /// <summary>Returns what a search may lack.</summary>
    public static async Task<IReadOnlyList<CoverageWarning>> FindAsync(
        UserClient client, SearchAnswer answer, SearchSpan span, CancellationToken cancel)
    {
        var (lag, kept) = (client.GetLagAsync(answer, span.Until, cancel), client.KeptSinceAsync(answer, cancel));
        var single = await client.FindSingleCoreEventsAsync(answer, span.Since, cancel).ConfigureAwait(false);
        var warnings = (await kept.ConfigureAwait(false)).Where(one => one.Concerns(span.Since))
            .Select(one => new CoverageWarning(one.Sentence(Text.Utc), one.IsIncomplete)).ToList();
        if (single is not null) warnings.Add(new(single.Sentence(Text.Utc)));
        if (await lag.ConfigureAwait(false) is { } behind)
            warnings.Add(new(behind.Message, behind.Reason == SearchLagReason.ArchiveBehind) { IsUnconfirmed = true });
        return warnings;
    }
}

/// <summary>Runs panels for one time range and filter, each query at most once. Thread-safe.</summary>
public sealed class DashboardRun
{
    private const int MaxResults = 4 * Dashboard.MaxPanels;

    private readonly Dictionary<Panel, Task<PanelResult>> _results = [];
    private readonly Dictionary<SearchRequest, Task<SearchAnswer>> _searches = [];
    private readonly Dictionary<SearchScope, (ulong Last, Task<IReadOnlyList<CoverageWarning>> Warnings)> _coverage = [];
    private readonly Lock _gate = new();
    private readonly PanelSource _source;
    private readonly TimeAxis _axis;
    private readonly string? _filter;
    private readonly CancellationToken _cancel;

    internal DashboardRun(PanelSource source, SearchSpan span, string? filter, CancellationToken cancel) =>
        (_source, Span, _axis, _filter, _cancel) = (source, span, new(span), filter, cancel);

    internal SearchSpan Span { get; }

    /// <summary>Gets the URL parameter <c>own</c>.</summary>
    internal string? Own { get; init; }

    /// <summary>Returns the result of a panel. A failure is a result too.</summary>
    internal Task<PanelResult> ResultAsync(Panel panel)
    {
        lock (_gate)
        {
            if (_results.TryGetValue(panel.Query, out var known)) return known;
            if (_results.Count == MaxResults) _results.Clear();
            return _results[panel.Query] = Task.Run(() => RunAsync(panel), _cancel);
        }
    }

    /// <summary>Returns what a result may lack. A check also serves the panels that searched further than the checked one.</summary>
    internal Task<IReadOnlyList<CoverageWarning>> CheckAsync(PanelResult result)
    {
        if (result.Answer is not { } answer) return Task.FromResult<IReadOnlyList<CoverageWarning>>([]);
        var start = answer.Scope with { Last = 0 };
        lock (_gate)
        {
            if (_coverage.TryGetValue(start, out var known) && known.Last <= answer.Scope.Last) return known.Warnings;
            if (_coverage.Count == MaxResults) _coverage.Clear();
            return (_coverage[start] = (answer.Scope.Last, CoverageWarning.FindAsync(_source.Client, answer, Span, _cancel))).Warnings;
        }
    }

    /// <summary>Runs a search, or joins the same one of another panel.</summary>
    private Task<SearchAnswer> SearchAsync(SearchRequest request)
    {
        lock (_gate)
        {
            if (_searches.TryGetValue(request, out var known)) return known;
            if (_searches.Count == MaxResults) _searches.Clear();
            return _searches[request] = Task.Run(() => _source.Client.SearchAsync(request, _cancel), _cancel);
        }
    }

    private async Task<PanelResult> RunAsync(Panel panel)
    {
        if (panel.Check() is var (key, message)) return new($"{key}: {message}", []);
        if (panel.Count == PanelCount.Alarms) return await CountAlarmsAsync(panel);
        var query = Condition.ParseWithStages(panel.Search, Span.Zone);
        var selection = new EventSelection(Conditions.And(query.Condition, _filter), Span, Own, query.Plan);
        var events = new EventTally(SearchAsync, panel, selection, _axis);
        try
        {
            if (query.Plan is { } plan) return await StagePanel.RunAsync(_source.Client, panel, plan, selection, _cancel);
            var tally = await events.RunAsync();
            var warnings = query.Hints.Select(hint => hint.Message).Concat([tally.Warning, events.Estimate]);
            var result = PanelResult.Of(panel, _axis, tally, (also, part) => selection.Link(also, part));
            return result with { Answer = events.First, Warnings = [.. warnings.OfType<string>()] };
        }
        catch (Exception error) when (error is IOException or ArgumentException) // The combined condition can be too long.
        {
            return new(error.Message, []);
        }
    }

    private async Task<PanelResult> CountAlarmsAsync(Panel panel)
    {
        if (await _source.Alarms() is not ({ } alarms, var evicted)) return new("Fewer than f + 1 cores returned the alarms.", []);
        var (where, warnings) = (Conditions.And(panel.Search, _filter), new List<string>());
        if (AlarmQuery.Parse(where).Error is not null)
        {
            where = panel.Search;
            warnings.Add("Not filtered: the filter cannot be applied to alarms.");
        }
        else if (_filter is not null)
        {
            warnings.Add("The filter is applied to the keys and targets of alarms, not to their events.");
        }

        if (evicted > 0) warnings.Add($"{Text.Count(evicted, "older alarm is", "older alarms are")} no longer retained.");
        var cells = AlarmQuery.Select(alarms, where, Span)
            .CountBy(alarm => (Time: TimeOf(alarm), Value: AlarmQuery.ValueOf(alarm, panel.Field)))
            .Select(one => new Cell(one.Key.Time, one.Key.Value, one.Value))
            .Where(cell => cell.Value is not null || panel.IsOverTime || panel.Field.Length == 0).ToList();
        return PanelResult.Of(panel, _axis, new(cells, cells.Count), LinkTo) with { Warnings = warnings };

        long TimeOf(AlarmInfo alarm) => panel.IsOverTime && Text.TryTime(alarm.Last, out var last) ? last.ToUnixTimeSeconds() : 0;

        string LinkTo(string? also, SearchSpan? part) =>
            $"/dashboards/-/alarms{SearchLink.In(Conditions.And(where, also), part ?? Span)["/search".Length..]}";
    }
}
