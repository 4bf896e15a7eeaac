using System.Runtime.InteropServices;
using Massif.Admin;
using Massif.Client;
using Massif.Client.Queries;
using Massif.Contracts;

namespace Massif.Mcp;

/// <summary>Runs one search, and adds to the answer what it has left out and why it may be empty.</summary>
internal sealed class SearchRun(CallerSet callers, ToolAnswer answer)
{
    // The hints must not use up the time of a call that has its result.
    private static readonly TimeSpan HintTimeout = TimeSpan.FromSeconds(15);

    private readonly DomainSet _domains = callers.ForSearch();
    private bool _hasGaps = callers.Missing.Count > 0;

    private SoleDomain Sole => SoleDomain.Of(_domains, callers.IsSeveral);

    /// <summary>Returns the items of a member of the result, but little more than an answer can hold, and whether there are more.</summary>
    public async Task<(List<object> Rows, bool HasMore)> ReadAsync(
        UserQuery query, SearchRequest request, string member, CancellationToken cancel)
    {
        var (rows, bytes, next) = (new List<object>(), 0, request);
        SearchAnswer? first = null;
        while (true)
        {
            var (voted, page) = await ReadPageAsync(next, cancel);
            first ??= voted;
            var items = voted.Json!.Value.GetProperty(member);
            rows.AddRange(items.EnumerateArray().Select(item => (object)Sole.AddTo(item, request.Kind)));
            bytes += JsonMarshal.GetRawUtf8Value(items).Length;
            if (page.Next is null || rows.Count >= request.Limit || bytes >= ToolAnswer.BytesMax)
            {
                if (callers.IsSeveral) answer.Add("domains", voted.Domains.Select(one => one.Domain.Name));
                await ExplainAsync(query, request, first, cancel);
                return (rows, page.More == true || page.Next is not null);
            }

            next = request with { From = page.Next, Scope = voted.Scope, Limit = request.Limit - rows.Count };
        }
    }

    private async Task<(SearchAnswer, SearchResponse)> ReadPageAsync(SearchRequest request, CancellationToken cancel)
    {
        var voted = await _domains.SearchAsync(request, cancel);
        if (voted.Read() is not { } page)
        {
            var error = $"The search failed: {Sole.Prefix}{voted.Error?.TrimEnd('.') ?? "invalid response"}.";
            throw voted.IsInvalid ? Failure.Invalid(error) : Failure.NotDone(error);
        }

        // This is the first page, or cores have failed or deleted events since then.
        var isChecked = voted.Scope == request.Scope && voted.Missing.Count == 0;
        foreach (var gap in isChecked ? [] : await SearchGap.FindAsync(_domains, request, voted, cancel))
        {
            answer.AddGap(gap.Sentence);
            _hasGaps |= gap.IsError;
        }

        foreach (var note in page.Notes ?? [])
        {
            if (note.Kind == "omitted") answer.AddGap(note.Text);
            else answer.Warn(note.Text);
        }

        answer.WarnOf(voted.Replicas);
        return (voted, page);
    }

    private async Task ExplainAsync(UserQuery query, SearchRequest request, SearchAnswer first, CancellationToken cancel)
    {
        foreach (var hint in query.Hints) answer.Warn(hint.Message);
        using var end = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        end.CancelAfter(HintTimeout);
        try
        {
            var advice = await new ResultCheck(_domains.SearchAsync)
                .ExplainAsync(KnownValues.AddHints(query), request, first, end.Token);
            var explanations = _hasGaps ? [] : advice.Explanations; // The matches may be in the part that was not searched.
            foreach (var hint in explanations.Concat(advice.Warnings)) answer.Warn(hint.Message + RemedyOf(hint));
            foreach (var corrected in advice.Corrections) answer.Warn($"This query has matches: {corrected}");
        }
        catch (OperationCanceledException) when (!cancel.IsCancellationRequested)
        {
            answer.Warn("The check for mistyped fields and values took too long, so there are no hints.");
        }

        static string RemedyOf(QueryHint hint) => hint switch
        {
            { Corrected: { } corrected } => $" This query has matches: {corrected}",
            { Clock: { } clock } => $" Set the argument clock to {(clock == SearchClock.Event ? "event" : "arrival")}.",
            _ => "",
        };
    }
}
