using System.Text.Json;
using Massif.Admin;
using Massif.Client;
using Massif.Client.Queries;
using Massif.Contracts;
using Massif.Query.Highlights;
using Massif.Query.Stages;

namespace Massif.WebConsole.Search.Pages;

/// <summary>One search and what has arrived of its results. Each search has its own, so a late response cannot mix into the next.</summary>
internal sealed class SearchResults(SearchedDomains client, UserQuery query, EventSelection selection, EventLayout layout) : IDisposable
{
    /// <summary>The most events that the page shows.</summary>
    public const int MaxRows = 1000;

    private const int PageSize = 50;

    private readonly CancellationTokenSource _running = new();
    private SearchRequest _request = selection.Span.Select(new() { Where = query.Condition });
    private string? _next;
    private bool _isFull;
    private Action? _changed;
    private int _searches;

    public EventSelection Selection => selection;

    public SearchSpan Span => selection.Span;

    /// <summary>Gets how many of Massif's own events a search that found nothing has hidden.</summary>
    public long HiddenMatches { get; private set; }

    public Highlighter Highlighter { get; } = Highlighter.Of(query.Condition);

    public IReadOnlyList<EventFields>? Events { get; private set; }

    /// <summary>Gets the result of a query with stages.</summary>
    public ResultViews? Views { get; private set; }

    /// <summary>Gets the warnings and explanations from the data. They arrive after the result.</summary>
    public ResultAdvice Advice { get; private set; } = ResultAdvice.None;

    /// <summary>Gets the coverage of each domain that has answered; null until it is known.</summary>
    public IReadOnlyList<SearchCoverage>? Coverage { get; private set; }

    /// <summary>Gets the domains that any part of the result lacks.</summary>
    public IReadOnlyList<MissingDomain> Missing { get; private set; } = [];

    /// <summary>Gets whether events may exist that the result lacks.</summary>
    public bool IsIncomplete => Missing is not [] || Coverage?.Any(one => one.IsIncomplete) is true;

    public IReadOnlyList<TimeCount>? Times { get; private set; }

    public long? Count => Times?.Sum(interval => interval.Count);

    /// <summary>Gets the request that selects the same events; null until the count has ended, which has priority.</summary>
    public SearchRequest? Matches => Times is null && CountError is null ? null : Visible(_request);

    /// <summary>Gets the response if the events could not be loaded.</summary>
    public SearchAnswer? Failure { get; private set; }

    public string? CountError { get; private set; }

    public IReadOnlyList<ReplicaStatus> Outvoted { get; private set; } = [];

    public bool IsLoadingMore { get; private set; }

    public bool IsSearching => _searches > 0 && !IsCanceled;

    public bool IsCanceled => _running.IsCancellationRequested;

    public SearchProgress? Progress { get; private set; }

    /// <summary>Gets whether the events or rows are only the first of a search that has not completed.</summary>
    public bool IsPreview { get; private set; }

    public bool CanLoadMore =>
        !IsCanceled && Events is { Count: < MaxRows } && Events.Count != Count && (layout.IsByTime ? _next is not null : _isFull);

    public void Cancel() => _running.Cancel();

    public void Dispose()
    {
        _running.Cancel();
        _running.Dispose();
    }

    /// <summary>Loads the first events or rows and then what describes them, and reports each step.</summary>
    public Task LoadAsync(Action changed) => RunAsync(async cancel =>
    {
        _changed = changed;
        if (await (query.Plan is { } plan ? LoadRowsAsync(plan, cancel) : LoadPageAsync(cancel)) is not { } first) return;
        changed();
        await Task.WhenAll(DescribeAsync(first, changed, cancel), ExplainAsync(first, changed, cancel));
    });

    public Task LoadMoreAsync() => RunAsync(async cancel =>
    {
        if (IsLoadingMore || !CanLoadMore) return;
        IsLoadingMore = true;
        await LoadPageAsync(cancel);
        IsLoadingMore = false;
    });

    private SearchRequest Visible(SearchRequest request) => request with { Where = selection.Visible(request.Where) };

    private async Task RunAsync(Func<CancellationToken, Task> load)
    {
        try
        {
            if (!_running.IsCancellationRequested) await load(_running.Token);
        }
        catch (OperationCanceledException)
        {
            // The user has canceled, another search has started, or the page is closed.
        }
    }

    private async Task DescribeAsync(SearchAnswer first, Action changed, CancellationToken cancel)
    {
        Coverage = await SearchCoverage.OfAsync(client, first, Span, cancel);
        changed();
        if (query.Plan is not null) return;
        var axis = new TimeAxis(Span);
        var answer = await SearchAsync(axis.Count(_request), cancel);
        if (answer.Json is { } times) Times = axis.Read(times);
        else CountError = answer.Error;
        changed();
    }

    private async Task ExplainAsync(SearchAnswer first, Action changed, CancellationToken cancel)
    {
        if (first.Missing is not []) return; // What the other domains lack may be in the missing one.
        if (!selection.HasOwn && (Events is [] || Views is { Table.Rows.Count: 0 }))
        {
            var own = new SearchRequest { Kind = SearchKind.Count, Where = Conditions.And(OwnEvents.Only, query.Condition) };
            HiddenMatches = (await ProbeAsync(Span.Select(own), cancel)).Read()?.Count ?? 0;
            changed();
            if (HiddenMatches > 0) return; // That is the explanation.
        }

        var check = new ResultCheck((one, end) => ProbeAsync(Visible(one), end));
        Advice = await check.ExplainAsync(KnownValues.AddHints(query), _request, first, cancel);
        changed();
    }

    private async Task<SearchAnswer> ProbeAsync(SearchRequest request, CancellationToken cancel)
    {
        var answer = await client.SearchAsync(request, cancel);
        return answer.Missing is [var missing, ..] ? answer with { Json = null, Error = $"the domain {missing.Name} is missing" } : answer;
    }

    private async Task<SearchAnswer?> LoadRowsAsync(StagePlan plan, CancellationToken cancel)
    {
        var isGrouped = plan.Stages.Any(stage => stage.Aggregates.Count > 0);
        _request = Span.Table(query.Condition, plan, isGrouped ? ResultTable.MaxRows : MaxRows);
        var answer = await SearchAsync(
            _request, cancel, rows => Views = new(new(plan, ApiJson.TryRead<SearchResponse>(rows)!, selection), Span));
        if (answer.Read() is { } response) Views = new(new(plan, response, selection), Span);
        else Failure = answer;
        return Failure is not null ? null : answer;
    }

    // A sorted result has no next page, so it is requested again with a higher limit.
    private async Task<SearchAnswer?> LoadPageAsync(CancellationToken cancel)
    {
        var limit = layout.IsByTime ? PageSize : Math.Clamp(2 * (Events?.Count ?? 0), PageSize, MaxRows);
        var (request, earlier) = (layout.Order(_request) with { Limit = limit, From = _next, IsUrgent = true }, Events);
        var answer = await SearchAsync(request, cancel, earlier is null ? first => Events = EventFields.In(first) : null);
        Failure = answer.Json is null ? answer : null;
        if (answer.Json is not { } page) return null;
        var events = EventFields.In(page);
        Events = layout.IsByTime ? [.. earlier ?? [], .. events] : events;
        (_next, _isFull) = (page.TryGetProperty("next", out var next) ? next.GetString() : null, events.Count == limit);
        _request = _request with { Scope = answer.Scope };
        return answer;
    }

    private async Task<SearchAnswer> SearchAsync(SearchRequest request, CancellationToken cancel, Action<JsonElement>? preview = null)
    {
        var hasEnded = false;
        IProgress<SearchProgress> onPage = new Progress<SearchProgress>(progress =>
        {
            if (hasEnded || IsCanceled) return;
            Progress = progress;
            if (preview is not null && progress.Rows.Any())
            {
                IsPreview = true;
                preview(progress.Preview!.Value);
            }

            _changed?.Invoke();
        });
        _searches++;
        _changed?.Invoke();
        request = request with { OnProgress = onPage.Report, SubsearchColumns = query.SubsearchColumns };
        var answer = await client.SearchAsync(Visible(request), cancel);
        (hasEnded, _searches, Progress, IsPreview) = (true, _searches - 1, null, IsPreview && answer.Json is null);
        Missing = [.. Missing.UnionBy(answer.Missing, domain => domain.Name)];
        Outvoted = [.. Outvoted.UnionBy(answer.Replicas.Where(core => core.State == ReplicaState.Differs), core => core.Id)];
        return answer;
    }
}
