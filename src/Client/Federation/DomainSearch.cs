using System.Text.Json;
using Massif.Contracts;
using Massif.Domain;
using Massif.Query;
using Massif.Query.Results;
using Massif.Query.Stages;

namespace Massif.Client;

/// <summary>The requests of one search to one of several domains. A failure is kept, and ends them.</summary>
internal sealed class DomainSearch(NamedDomain domain, DomainMark mark, DomainScope? earlier)
{
    private const int MaxOrigins = 10_000;

    private const string TooLarge = "its part of the result is too large to merge with those of other domains. Narrow the search, " +
        "group by fields with fewer values, or search this domain alone";

    private readonly Dictionary<string, ReplicaStatus> _outvoted = [];

    public NamedDomain Domain => domain;

    public DomainMark Mark => mark;

    public string Name => domain.Name;

    /// <summary>Gets or sets the state for the next page.</summary>
    public DomainScope State { get; set; } = earlier ?? new(domain.Name, new(null, new(0, 0), [], null));

    /// <summary>Gets its last answer, without the result.</summary>
    public SearchAnswer Answer => State.Answer;

    public bool HasFailed => Answer.Error is not null;

    /// <summary>Gets whether a share has failed at a limit, or with an error that a slice does not report.</summary>
    public bool IsTooLarge => Answer.Error == TooLarge;

    /// <summary>Gets or sets the forwarded events that another domain of the search has too.</summary>
    public IReadOnlyList<ForwardedCopies> Copies { get; set; } = [];

    private VotingClient Client => domain.Client;

    /// <summary>Finds the feature level, the positions to search, and from which domains some of those events are.</summary>
    public async Task OpenAsync(SearchRequest request, CancellationToken cancel)
    {
        var range = (request.Clock, request.Since, request.Until);
        if (HasFailed || State.Range == range) return;
        if (State.Level == 0) State = State with { Level = await FindLevelAsync(cancel) };
        var origins = new SearchRequest
        {
            Kind = SearchKind.Values,
            Where = DomainFilter.Forwarded,
            Field = DomainFilter.Origin,
            IsExact = true,
            Limit = MaxOrigins,
            Clock = request.Clock,
            Since = request.Since,
            Until = request.Until,
        };
        var (bound, first) = (new BoundSearch(Client, Own(origins)), State.Range is null ? null : Answer.Scope);
        if (await ShareAsync(bound, () => new Aggregation(new(MaxOrigins, mayEstimate: false), false), cancel) is not { } share) return;
        var values = ApiJson.TryRead<SearchResponse>(SliceResults.ToJson(share))!.Values!;
        State = State with { Range = range, Origins = [.. values.Select(one => one.Value)] };
        if (first is not null && first == Answer.Scope) State = State with { Answer = Answer with { Scope = first } }; // With its versions.
    }

    /// <summary>Returns a request as this domain gets it.</summary>
    public SearchRequest RequestFor(SearchRequest request) =>
        Own(request with { Where = DomainFilter.WithoutCopies(DomainFilter.Decide(request.Where, Name), Copies) });

    /// <summary>Returns the ordinary response to a result of <see cref="RequestFor"/>; null if it has failed.</summary>
    public async Task<JsonElement?> AskAsync(SearchRequest own, CancellationToken cancel)
    {
        var answer = await Client.SearchAsync(own with { Scope = Answer.Scope }, cancel);
        Keep(answer, own);
        return answer.Json;
    }

    /// <summary>Returns a result of <see cref="RequestFor"/> with the versions of what it reads; null if that has failed.</summary>
    public async Task<BoundSearch?> BindAsync(SearchRequest own, CancellationToken cancel)
    {
        var bound = await BoundSearch.BindAsync(Client, own, cancel);
        if (bound.Failure is { } failure) Keep(failure, own);
        return HasFailed ? null : bound;
    }

    /// <summary>Merges the domain's slices for one pass. Returns null if that has failed.</summary>
    public async Task<PartialResult?> ShareAsync(BoundSearch bound, Func<PartialResult> create, CancellationToken cancel)
    {
        SearchAnswer answer;
        try
        {
            var vote = new SearchVote(Client.Options, Client.Connections) { NewShare = create };
            answer = bound.WithVersions(await Client.InSearchSlotAsync(() => vote.AskAsync(bound.Request, cancel), cancel));
            if (answer.Json is null && await bound.FindChangeAsync(answer, cancel) is { } change) answer = answer with { Error = change };
        }
        catch (InsufficientMemoryException)
        {
            answer = BoundSearch.Invalid(TooLarge);
        }
        catch (Exception limit) when (limit is SearchException or StageException)
        {
            answer = BoundSearch.Invalid(limit.Message);
        }
        catch (Exception malformed) when (IsMalformed(malformed))
        {
            answer = BoundSearch.Failed("its cores sent an invalid response");
        }

        Keep(answer, bound.Request);
        return answer.Share;
    }

    /// <summary>Returns whether reading what a domain has sent can throw it. More than f of its cores are faulty then.</summary>
    public static bool IsMalformed(Exception failure) => failure
        is FormatException or JsonException or ArgumentException or IndexOutOfRangeException or InvalidOperationException
        or KeyNotFoundException or OverflowException;

    /// <summary>Makes the domain missing.</summary>
    public void Fail(string error) => State = State with { Answer = Answer with { Json = null, Error = error } };

    private SearchRequest Own(SearchRequest request)
    {
        request = request with
        {
            Scope = State.Range is null ? null : Answer.Scope with { Now = request.Now },
            HasExactStages = Feature.ExactStages.IsAt(State.Level),
            OmitsArrival = !Feature.EventTimes.IsAt(State.Level),
        };
        return domain.Narrow?.Invoke(request) ?? request;
    }

    // The level only rises, so the local description is right if it has the newest.
    private async Task<int> FindLevelAsync(CancellationToken cancel)
    {
        var known = Client.Options.Follower?.Current.FeatureLevel ?? Client.Options.FeatureLevel;
        return known == FeatureLevels.Newest ? known : (await Client.GetFeaturesAsync(cancel)).ActiveLevel ?? known;
    }

    private void Keep(SearchAnswer answer, SearchRequest request)
    {
        foreach (var core in answer.Replicas.Where(core => core.State == ReplicaState.Differs)) _outvoted[core.Id] = core;
        var cores = answer.Replicas is [] ? Answer.Replicas : answer.Replicas;
        var kept = answer.WithRangesOf(Answer) with
        {
            Json = answer.Json is null ? null : JsonElement.Parse("{}"),
            Share = null,
            Replicas = [.. cores.Select(core => _outvoted.GetValueOrDefault(core.Id, core))],
            Clock = request.Clock,
            Since = request.Since,
            Until = request.Clock == SearchClock.Arrival ? request.Until : null,
        };
        State = State with { Answer = kept };
    }
}
