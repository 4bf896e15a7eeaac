using System.Runtime.InteropServices;
using System.Text.Json;
using Massif.Client;
using Massif.Client.Queries;
using Massif.Contracts;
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
internal sealed record QueryResult(
    IReadOnlyList<SearchColumn> Columns, IReadOnlyList<JsonElement> Rows, bool Truncated, bool Complete, IReadOnlyList<SearchNote> Notes,
    IReadOnlyList<string> Warnings);

/// <summary>Runs one query for a token. Many callers read only the status and the rows, so rows are left out only on request.</summary>
internal sealed class QueryRun(VotingClient cores, QueryParameters parameters)
{
    private const long BytesMax = 16 * 1024 * 1024;

    private static readonly QueryAdvice Advice = new(Statistics: null);

    private readonly List<JsonElement> _rows = [];
    private readonly List<SearchNote> _notes = [];
    private readonly List<string> _warnings = [];
    private long _bytes;
    private bool _hasGaps;

    /// <exception cref="QueryException">There is no result that the caller accepts.</exception>
    public async Task<QueryResult> RunAsync(CancellationToken cancel)
    {
        var query = UserQuery.Parse(parameters.Query, Advice, SearchMoment.At(TimeProvider.System.GetUtcNow(), parameters.Zone));
        if (query.Error is { } error) throw QueryException.BadRequest($"query: {error}");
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
        for (var last = first; page.Next is { } next && _rows.Count < request.Limit && _bytes < BytesMax;)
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
        _warnings.AddRange(await new ResultCheck(cores.SearchAsync).WarnAsync(query, request, first, cancel));
        if (_rows.Count == 0) _warnings.AddRange(query.HintsIfEmpty.Where(hint => hint.Corrected is null).Select(hint => hint.Message));
        var keys = _rows.SelectMany(row => row.EnumerateObject()).Select(field => new SearchColumn(field.Name, "value"));
        var columns = (page.Columns ?? []).Concat(keys).DistinctBy(column => column.Name);
        var isComplete = !isTruncated && !_hasGaps && !_notes.Exists(note => note.Kind == "omitted");
        return new([.. columns], _rows, isTruncated, isComplete, [.. _notes.Distinct()], [.. _warnings.Distinct()]);
    }

    private async Task<(SearchAnswer, SearchResponse)> ReadPageAsync(SearchRequest request, CancellationToken cancel)
    {
        var answer = await cores.SearchAsync(request, cancel);
        if (answer.Read() is not { } page)
        {
            var error = $"The search failed: {answer.Error ?? "invalid response"}.";
            throw answer.IsInvalid ? QueryException.BadRequest(error)
                : answer.IsTimedOut ? QueryException.TimedOut(error)
                : QueryException.Unavailable(error);
        }

        // This is the first page, or cores have failed or deleted events since then.
        if (answer.Scope != request.Scope) await CheckCoverageAsync(request, answer, cancel);
        var rows = answer.Json!.Value.GetProperty(request.Kind == SearchKind.Table ? "rows" : "events");
        _rows.AddRange(rows.EnumerateArray());
        _bytes += JsonMarshal.GetRawUtf8Value(rows).Length;
        _notes.AddRange(page.Notes ?? []);
        _warnings.AddRange(answer.Replicas.Where(core => core.State == ReplicaState.Differs)
            .Select(core => $"{core.Id} returned a different result, and was outvoted."));
        return (answer, page);
    }

    private async Task CheckCoverageAsync(SearchRequest request, SearchAnswer answer, CancellationToken cancel)
    {
        foreach (var (gap, isError) in await SearchGap.FindAsync(cores, request, answer, cancel))
        {
            if (isError && !parameters.AllowsPartial)
                throw new QueryException(StatusCodes.Status503ServiceUnavailable, "incomplete", $"{gap} To accept that, set partial=true.");
            _warnings.Add(gap);
            _hasGaps = true;
        }
    }
}
