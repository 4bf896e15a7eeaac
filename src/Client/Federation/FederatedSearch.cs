using System.Text.Json;
using System.Text.Json.Nodes;
using Massif.Domain;
using Massif.Query;
using Massif.Query.Results;
using Massif.Query.Stages;

namespace Massif.Client;

/// <summary>Runs one request in several domains, and decides what a failure in one of them means.</summary>
/// <remarks>
/// A domain without a confirmed result is missing, and the others are searched without it. A query that one domain rejects is refused.
/// A later page fails instead of losing a domain, because its rows must continue the earlier ones.
/// </remarks>
internal sealed class FederatedSearch
{
    private readonly SearchRequest _request;
    private readonly List<DomainSearch> _domains;

    public FederatedSearch(IReadOnlyList<NamedDomain> domains, SearchRequest request)
    {
        _request = request with { Now = request.Kind == SearchKind.Table ? request.Scope?.Now ?? TimeProvider.System.GetUtcNow() : null };
        _domains =
        [
            .. domains.OrderBy(one => one.Name, StringComparer.Ordinal).Select((one, number) => new DomainSearch(
                one, new(one.Name, number), request.Scope?.Domains.FirstOrDefault(known => known.Name == one.Name))),
        ];
    }

    private List<DomainSearch> Present => _domains.FindAll(one => !one.HasFailed);

    public async Task<SearchAnswer> RunAsync(CancellationToken cancel)
    {
        var before = Present;
        await Task.WhenAll(before.Select(one => one.OpenAsync(_request, cancel)));
        try
        {
            while (true)
            {
                var (failed, present) = (before.FindAll(one => one.HasFailed), Present);
                if (failed.FindAll(one => one.Answer.IsInvalid) is [_, ..] rejecting) return Refusal(rejecting, present);
                if (present is []) return Failure(_domains);
                if (failed is not [] && _request.From is not null) return Failure(failed);
                RequireOneLevel(present);
                await new CopyFinder(present).RunAsync(cancel);
                if (await SearchAsync(present, cancel) is { } json) return AnswerWith(json, null);
            }
        }
        catch (Exception refusal) when (refusal is SearchException or StageException)
        {
            return AnswerWith(null, refusal.Message) with { IsInvalid = true };
        }
    }

    private static void RequireOneLevel(List<DomainSearch> present)
    {
        var (lowest, highest) = (present.MinBy(one => one.State.Level)!, present.MaxBy(one => one.State.Level)!);
        if (lowest.State.Level == highest.State.Level) return;
        throw new SearchException(
            $"domain {lowest.Name} is at feature level {lowest.State.Level} and domain {highest.Name} at {highest.State.Level}, so a " +
            $"query does not mean the same in both. Search them apart, or run in {lowest.Name}: {Features.UpgradeCommand}");
    }

    private static string Describe(IEnumerable<DomainSearch> failed) => string.Join("; ", failed.GroupBy(one => one.Answer.Error)
        .Select(same => $"domain{(same.Count() > 1 ? "s" : "")} {string.Join(", ", same.Select(one => one.Name))}: {same.Key}"));

    /// <summary>Returns the result; null if a domain has failed.</summary>
    private Task<JsonElement?> SearchAsync(List<DomainSearch> present, CancellationToken cancel)
    {
        if (DomainFilter.IsDomain(_request.SplitBy) || DomainFilter.IsDomain(_request.SortBy))
            throw new SearchException($"only filters and stages can read {DomainField.Name}, as in: | timechart count() by massif.domain");
        var isByTime = _request.Clock == SearchClock.Event && Feature.EventTimes.IsAt(present[0].State.Level);
        return _request switch
        {
            { Kind: SearchKind.Events, SortBy: null } => new EventMerge(present, _request, isByTime).RunAsync(cancel),
            { Kind: SearchKind.Values } when DomainFilter.IsDomain(_request.Field) => CountByDomainAsync(present, cancel),
            _ => new ShareMerge(present, _request, isByTime).RunAsync(cancel),
        };
    }

    private async Task<JsonElement?> CountByDomainAsync(List<DomainSearch> present, CancellationToken cancel)
    {
        var count = _request with { Kind = SearchKind.Count, OnProgress = null };
        var answers = await Task.WhenAll(present.Select(one => one.AskAsync(one.RequestFor(count), cancel)));
        if (present.Exists(one => one.HasFailed)) return null;
        var counts = present.Zip(answers, (one, json) => (one.Name, Count: json!.Value.GetProperty("count").GetInt64()))
            .Where(one => one.Count > 0).OrderByDescending(one => one.Count).ToList();
        var values = counts.Take(_request.Limit).Select(one => new JsonObject { ["value"] = one.Name, ["count"] = one.Count });
        return JsonElement.Parse(new JsonObject { ["values"] = new JsonArray([.. values]), ["different"] = counts.Count }.ToJsonString());
    }

    // An error of the query itself is the same everywhere, and needs no name.
    private SearchAnswer Refusal(List<DomainSearch> rejecting, List<DomainSearch> others)
    {
        var isOfQuery = others is [] && rejecting.TrueForAll(one => one.Answer.Error == rejecting[0].Answer.Error && !one.IsTooLarge);
        return AnswerWith(null, isOfQuery ? rejecting[0].Answer.Error : Describe(rejecting)) with { IsInvalid = true };
    }

    private SearchAnswer Failure(List<DomainSearch> failed) =>
        AnswerWith(null, Describe(failed)) with { IsTimedOut = failed.TrueForAll(one => one.Answer.IsTimedOut) };

    private SearchAnswer AnswerWith(JsonElement? json, string? error)
    {
        var scope = new SearchScope(1, 1)
        {
            Domains = [.. _domains.Select(one => one.State)],
            Now = _request.Now,
            SubsearchValues = _request.Scope?.SubsearchValues,
        };
        var cores = _domains.SelectMany(one => one.Answer.Replicas.Select(core => core with { Id = $"{one.Name}/{core.Id}" }));
        return new(json, scope, [.. cores], error)
        {
            Domains = [.. Present.Select(one => new DomainAnswer(one.Domain, one.Answer))],
            Missing = [.. _domains.Where(one => one is { HasFailed: true, Answer.IsInvalid: false })
                .Select(one => new MissingDomain(one.Name, one.Answer.Error!))],
        };
    }
}
