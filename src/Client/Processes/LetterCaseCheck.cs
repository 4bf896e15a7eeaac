using Massif.Cep;

namespace Massif.Client;

/// <summary>Checks whether letter case is the reason why a search found nothing.</summary>
public static class LetterCaseCheck
{
    // The check only produces a hint, and a case-insensitive search can take much longer than the original one.
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(10);

    /// <summary>Returns the case-insensitive form of the condition if that form has a match; otherwise null.</summary>
    /// <param name="request">The search that found nothing.</param>
    /// <param name="search">Runs a search.</param>
    /// <param name="cancel">Cancels the check.</param>
    public static async Task<string?> FindAsync(
        SearchRequest request, Func<SearchRequest, CancellationToken, Task<SearchAnswer>> search, CancellationToken cancel)
    {
        ArgumentNullException.ThrowIfNull(request);
        ArgumentNullException.ThrowIfNull(search);
        if (request.Where is null || CaselessCondition.Of(request.Where) is not { } caseless) return null;
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        timeout.CancelAfter(Timeout);
        try
        {
            var answer = await search(
                request with { Kind = SearchKind.Events, Where = caseless, Limit = 1, From = null, IsUrgent = true }, timeout.Token);
            return answer.Read()?.Events?.Count > 0 ? caseless : null;
        }
        catch (OperationCanceledException) when (!cancel.IsCancellationRequested)
        {
            return null;
        }
    }
}
