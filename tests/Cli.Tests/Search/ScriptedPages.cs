using System.Text.Json;
using Massif.Client;

namespace Massif.Cli.Tests;

/// <summary>Answers the requests of a search with prepared pages, and fails those after the last page.</summary>
internal sealed class ScriptedPages(params string[] pages)
{
    public const string Failure = "fewer than 2 cores agree";

    /// <summary>Gets the range of positions that every page reports.</summary>
    public static SearchScope Scope { get; } = new(3, 70);

    public List<SearchRequest> Requests { get; } = [];

    public Task<SearchAnswer> AskAsync(SearchRequest request)
    {
        Requests.Add(request);
        var page = pages.ElementAtOrDefault(Requests.Count - 1);
        return Task.FromResult<SearchAnswer>(page is null ? new(null, Scope, [], Failure) : new(JsonElement.Parse(page), Scope, [], null));
    }
}
