using System.Runtime.InteropServices;
using System.Text.Json;
using Massif.Client;
using Massif.Client.Queries;
using Massif.Contracts;
using Massif.Mcp;
using Massif.Query;
using Microsoft.AspNetCore.Http;

namespace Massif.WebConsole.Tokens;

/// <summary>The result of a query.</summary>
/// <param name="Columns">The members that rows can have.</param>
/// <param name="Rows">The events, or the rows of the last stage.</param>
/// <param name="Truncated">Whether there are more rows.</param>
/// <param name="Complete">False if anything was left out, or lacks confirmation.</param>
/// <param name="Notes">Estimates, mixed kinds of values, and what a stage left out.</param>
/// <param name="Warnings">Unknown fields, outvoted cores, and times that were not searched.</param>
/// <param name="Domains">The domains that were searched. Absent if the console has only one.</param>
internal sealed record QueryResult(
    IReadOnlyList<SearchColumn> Columns, IReadOnlyList<JsonElement> Rows, bool Truncated, bool Complete, IReadOnlyList<SearchNote> Notes,
    IReadOnlyList<string> Warnings, IReadOnlyList<string>? Domains = null);

/// <summary>Runs one query for a token. Many callers read only the status and the rows, so rows are left out only on request.</summary>
internal sealed class QueryRun(TokenReach reach, QueryParameters parameters)
{
    private const long BytesMax = 16 * 1024 * 1024;

    private static readonly QueryAdvice Advice = new(Statistics: null);

    private readonly DomainSet _domains = new([.. reach.Granted.Select(one => new NamedDomain(one.Domain.Name, one.Cores))]);
    private readonly List<JsonElement> _rows = [];
    private readonly List<SearchNote> _notes = [];
    private readonly List<string> _warnings = [];
    private long _bytes;
    private bool _hasGaps;

    private SoleDomain Sole => SoleDomain.Of(_domains, reach.IsSeveral);

    /// <exception cref="QueryException">There is no result that the caller accepts.</exception>
    public async Task<QueryResult> RunAsync(CancellationToken cancel)
    {
        var query = UserQuery.Parse(parameters.Query, Advice, SearchMoment.At(TimeProvider.System.GetUtcNow(), parameters.Zone));
        if (query.Error is { } error) throw QueryException.BadRequest($"query: {error}");
        foreach (var domain in reach.LeftOut) AddGap(domain.Sentence, isError: true);
        var request = new SearchRequest
        {
            Kind = query.Plan is null ? SearchKind.Events : SearchKind.Table,
            Where = query.Condition,
            SubsearchColumns = query.SubsearchColumns,
            Stages = query.Plan?.Text,
            Clock = parameters.Clock,
            Zone = parameters.Zone,
            Since = parameters.Since,
            Until = parameters.Until,
            NewestFirst = query.Plan is null,
            Limit = parameters.Limit ?? QueryParameters.RowsMax,
        };
        var (first, page) = await ReadPageAsync(request, cancel);
        var last = first;
        while (page.Next is { } next && _rows.Count < request.Limit && _bytes < BytesMax)
        {
            var rest = request with { From = next, Scope = last.Scope, Limit = request.Limit - _rows.Count };
            (last, page) = await ReadPageAsync(rest, cancel);
        }

        var isTruncated = page.More == true || page.Next is not null;
        if (isTruncated && _rows.Count != parameters.Limit && !parameters.AllowsPartial)
        {
            throw new QueryException(StatusCodes.Status422UnprocessableEntity, "too_large", FormattableString.Invariant(
                $"Only {_rows.Count} rows of the result fit in a response. Narrow the query, or set limit to at most that number."));
        }

        _warnings.AddRange(query.Hints.Select(hint => hint.Message));
        _warnings.AddRange(await new ResultCheck(_domains.SearchAsync).WarnAsync(query, request, first, cancel));
        if (_rows.Count == 0) _warnings.AddRange(query.HintsIfEmpty.Where(hint => hint.Corrected is null).Select(hint => hint.Message));
        var keys = _rows.SelectMany(row => row.EnumerateObject()).Select(field => new SearchColumn(field.Name, "value"));
        var columns = (page.Columns ?? []).Concat(keys).DistinctBy(column => column.Name);
        var isComplete = !isTruncated && !_hasGaps && !_notes.Exists(note => note.Kind == "omitted");
        var searched = reach.IsSeveral ? last.Domains.Select(one => one.Domain.Name).ToList() : null;
        return new([.. columns], _rows, isTruncated, isComplete, [.. _notes.Distinct()], [.. _warnings.Distinct()], searched);
    }

    private async Task<(SearchAnswer, SearchResponse)> ReadPageAsync(SearchRequest request, CancellationToken cancel)
    {
        var answer = await _domains.SearchAsync(request, cancel);
        if (answer.Read() is not { } page)
        {
            var error = $"The search failed: {Sole.Prefix}{answer.Error ?? "invalid response"}.";
            throw answer.IsInvalid ? QueryException.BadRequest(error)
                : answer.IsTimedOut ? QueryException.TimedOut(error)
                : QueryException.Unavailable(error);
        }

        // This is the first page, or cores have failed or deleted events since then.
        var isChecked = answer.Scope == request.Scope && answer.Missing.Count == 0;
        foreach (var (gap, isError) in isChecked ? [] : await SearchGap.FindAsync(_domains, request, answer, cancel)) AddGap(gap, isError);
        var rows = answer.Json!.Value.GetProperty(request.Kind == SearchKind.Table ? "rows" : "events");
        _rows.AddRange(rows.EnumerateArray().Select(row => Sole.AddTo(row, request.Kind)));
        _bytes += JsonMarshal.GetRawUtf8Value(rows).Length;
        _notes.AddRange(page.Notes ?? []);
        _warnings.AddRange(answer.Replicas.Where(core => core.State == ReplicaState.Differs)
            .Select(core => $"{core.Id} returned a different result, and was outvoted."));
        return (answer, page);
    }

    private void AddGap(string gap, bool isError)
    {
        if (isError && !parameters.AllowsPartial)
            throw new QueryException(StatusCodes.Status503ServiceUnavailable, "incomplete", $"{gap} To accept that, set partial=true.");
        _warnings.Add(gap);
        _hasGaps = true;
    }
}
