using System.Collections.Immutable;
using System.Text.Json;
using Massif.Contracts;
using Massif.Events;
using Massif.Query.Results;

namespace Massif.Client;

/// <summary>Chooses the scope of one search, and accepts what f + 1 replicas answer identically.</summary>
/// <remarks>
/// Replicas archive at their own pace and may keep different lengths of time. So the question names positions that enough of them have.
/// A search may take long. The others get as much time again as the first f + 1 needed, so that a silent one delays nobody for long.
/// </remarks>
internal sealed class SearchVote(ClientOptions options, ReplicaConnection[] replicas)
{
    private const int ChannelsMax = 64;
    private const string NoArchive = SearchReply.NoArchive;

    private static readonly TimeSpan ShortestGrace = TimeSpan.FromSeconds(1); // Replicas of one busy machine take turns.
    private static readonly TimeSpan ShortestShare = TimeSpan.FromMilliseconds(250); // To say what they have, replicas look up nothing.

    private readonly DateTimeOffset _began = TimeProvider.System.GetUtcNow();
    private List<RangeResponse> _ranges = [];

    /// <summary>Gets what the stages look up; null to run stages with lookups in one piece.</summary>
    public MergeLookups? Lookups { get; init; }

    /// <summary>Gets the factory for an empty <see cref="SearchAnswer.Share"/> that takes the slices; null for a response.</summary>
    public Func<PartialResult>? NewShare { get; init; }

    /// <summary>Answers a search.</summary>
    public async Task<SearchAnswer> AskAsync(SearchRequest request, CancellationToken cancel)
    {
        var answer = await AskOnceAsync(request, cancel);
        // The end of an epoch interrupts the search on all cores.
        var isInterrupted = !answer.IsFinal && answer.Replicas.Count(core => core.State == ReplicaState.Silent) > options.Faults;
        return isInterrupted && options.ExpectsRenewals ? await AskOnceAsync(request, cancel) : answer;
    }

    private async Task<SearchAnswer> AskOnceAsync(SearchRequest request, CancellationToken cancel)
    {
        // Replicas may have deleted the oldest of these positions meanwhile. Then the question goes on with what they have.
        if (request.Scope is { } given && await AskAsync(request, given, cancel) is { IsFinal: true } same) return WithRanges(same);
        var ranges = await RangesAsync(request, cancel);
        SearchScope[] claims = [.. ranges.Select(one => one.Range).OfType<SearchScope>()];
        ReplicaStatus[] states = [.. ranges.Select((one, i) => SearchReply.StatusOf(replicas[i], one.Failure))];
        if (claims.Length < options.OneCorrect)
        {
            var lack = ranges.Count(one => one.Responded) < options.OneCorrect ? "responded" : "have an archive available";
            return new(null, new(0, 0), states, $"{options.TooFew()} {lack}");
        }

        var answer = default(SearchAnswer);
        var plan = SlicePlan.From(claims.Select(claim => claim.Cuts), options);
        var abstained = new HashSet<string>();
        foreach (var scope in Scopes().Distinct())
        {
            var last = Math.Min(scope.Last, request.Scope?.Last ?? scope.Last);
            answer = await AskAsync(request, scope with { Last = last, Plan = plan }, cancel);
            abstained.UnionWith(answer.Replicas.Where(core => new SearchReply(null, core.Note).LacksMember).Select(core => core.Id));
            // If it is not final, a liar has claimed more than it has.
            if (!answer.IsFinal) continue;
            if (answer.Replicas.Count == 0) answer = answer with { Replicas = states }; // An empty scope needs no request.
            return WithRanges(answer);
        }

        return answer ?? new(null, new(0, 0), states, $"no {options.OneCorrect} archives have events in common");

        // A core that misses a member claims more than it can search, so the others may have to agree on a scope without it.
        IEnumerable<SearchScope> Scopes()
        {
            foreach (var scope in ScopesOf(claims)) yield return scope;
            SearchScope[] others = [.. ranges.Where(one => !abstained.Contains(one.Id)).Select(one => one.Range).OfType<SearchScope>()];
            foreach (var scope in ScopesOf(others).Where(scope => scope.First <= scope.Last)) yield return scope;
        }
    }

    /// <summary>
    /// Returns at most two scopes to try one after the other, so that liars cannot make a search take much longer. The first is what the
    /// f + 1 replicas with the most claim to have. One of them may lie. So the second is one that 2f + 1 claim to have, and f + 1 of these
    /// are correct. If their holes differ, the first is also tried with wider ones.
    /// </summary>
    /// <remarks>
    /// A liar that claims to have little must not hide what others have. So in the order of the replicas those come last that lack new
    /// events, and before them those that lack old ones, of all channels or of one that is kept for another time. What they lack is
    /// measured by the (f + 1)-th worst claim, which is not worse than that of every correct replica. A domain without events has an
    /// empty scope.
    /// </remarks>
    internal IEnumerable<SearchScope> ScopesOf(IReadOnlyList<SearchScope> ranges)
    {
        var some = ranges.Where(range => range.First <= range.Last).ToList();
        if (some.Count < options.OneCorrect) return ranges.Count - some.Count >= options.OneCorrect ? [new(1, 0)] : [];
        var channels = some.SelectMany(range => range.Channels.Keys).Distinct().ToList();
        var (last, first) = (options.Votes.Lowest(some.Select(range => range.Last)), LatestFirst(range => range.First));
        var firsts = channels.ToDictionary(name => name, name => LatestFirst(range => range.FirstOf(name)));
        var best = some
            .OrderBy(range => range.Last < last)
            .ThenBy(range => (range.First > first ? 1 : 0) + channels.Count(name => range.FirstOf(name) > firsts[name]))
            .ThenBy(range => range.First)
            .ToList();
        var many = Math.Min((2 * options.Faults) + 1, best.Count);
        var safe = some
            .Select(one => best.Where(range => range.First <= one.Last && range.Last >= one.Last).Take(many).ToList())
            .Where(having => having.Count == many)
            .Select(having => CommonTo(having, channels))
            .MaxBy(scope => scope.Last - scope.First);
        var widest = CommonTo(best[..options.OneCorrect], channels);
        var holes = HoleVote.Of(some.ConvertAll(range => range.Expired), options.Faults);
        return new[] { Without(widest, holes.Confirmed), Without(widest, holes.Safe), Without(safe, holes.Safe) }
            .OfType<SearchScope>()
            .Where(scope => scope.First <= scope.Last)
            .Distinct();

        static SearchScope? Without(SearchScope? scope, ExpiredRanges? expired) =>
            scope is null ? null : scope with { Expired = expired };

        ulong LatestFirst(Func<SearchScope, ulong> of) => options.Votes.Highest(some.Select(of));
    }

    /// <summary>Returns what all of some replicas claim to have.</summary>
    private static SearchScope CommonTo(List<SearchScope> ranges, List<string> channels)
    {
        var first = ranges.Max(range => range.First);
        return new(first, ranges.Min(range => range.Last))
        {
            Channels = channels
                .Select(name => KeyValuePair.Create(name, ranges.Max(range => range.FirstOf(name))))
                .Where(own => own.Value != first)
                .ToImmutableSortedDictionary(),
        };
    }

    private async Task<SearchAnswer> AskAsync(SearchRequest request, SearchScope scope, CancellationToken cancel)
    {
        if (scope.First > scope.Last && NewShare is not null) return SearchAnswer.Of(NewShare(), scope, []);
        if (scope.First > scope.Last) return await EmptySearch.AnswerAsync(request, scope, Lookups, cancel);
        var plan = scope.Plan;
        if (!plan.HasCuts && NewShare is null) return await AskAllAsync(request, scope, cancel);
        SearchReply?[] faulted =
            [.. replicas.Select((_, i) => _ranges.ElementAtOrDefault(i)?.Failure ?? scope.Faulted.ElementAtOrDefault(i))];
        var sliced = new SlicedSearch(options, replicas, request, scope with { Faulted = faulted }, faulted, CurrentScopesAsync);
        if (NewShare is not null) return await sliced.SearchShareAsync(NewShare, cancel);
        var isWhole = plan.CountSlices(options) == 1; // Nothing is shared, and a response is smaller than the part of a slice.
        var lookups = Lookups is null || isWhole ? null : await Lookups.ReadAsync(plan.IsLong, cancel);
        return await sliced.SearchAsync(() => isWhole ? null : SliceResults.For(request, plan, lookups, cancel), cancel);

        async Task<IEnumerable<SearchScope>> CurrentScopesAsync() =>
            ScopesOf([.. (await RangesAsync(request, cancel)).Select(one => one.Range).OfType<SearchScope>()]);
    }

    private async Task<SearchAnswer> AskAllAsync(SearchRequest request, SearchScope scope, CancellationToken cancel)
    {
        using var end = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        var began = TimeProvider.System.GetTimestamp();
        var parameters = request.ParametersFor(scope) with { Slice = SearchApi.WholeSlice };
        var all = replicas.Select(replica => SearchReply.AskAsync(replica, request, parameters, end.Token)).ToList();
        var (replies, agreed, judged) = (new List<SearchReply>(), default(SearchReply), 0);
        for (var running = all.ToList(); running.Count > 0 && agreed is null;)
        {
            var done = await Task.WhenAny(running);
            running.Remove(done);
            var reply = await done;
            replies.Add(reply);
            // If so many have looked at their archives without agreement, the others may be liars that never answer.
            if (reply.Text is not null || reply.IsNotCovered || reply.LacksMember) judged++;
            // But a correct one that only takes longer has to be heard: otherwise an answer about a shorter time would follow.
            if (judged == replicas.Length - options.Faults) LeaveTime(options.Timeout, 5);
            else if (running.Count == options.Faults) LeaveTime(3 * options.LongestTimeout, 5);
            if (!reply.IsVote || replies.Count(reply.Equals) < options.OneCorrect) continue;
            agreed = reply;
            if (request.IsUrgent) await end.CancelAsync();
            else LeaveTime(options.SearchWaitsForAll ? options.Timeout : ShortestGrace, 1);
        }

        var byCore = await Task.WhenAll(all);
        cancel.ThrowIfCancellationRequested();
        return SearchReply.Judge(options, replicas, request, scope, byCore, agreed);

        void LeaveTime(TimeSpan least, int times)
        {
            var time = TimeProvider.System.GetElapsedTime(began) * times;
            end.CancelAfter(time < least ? least : time);
        }
    }

    /// <summary>Adds what the cores claimed last, which explains the scope.</summary>
    private SearchAnswer WithRanges(SearchAnswer answer) => answer with
    {
        Ranges = [.. _ranges.Select(one => one.Range).OfType<SearchScope>()],
        Silent = _ranges.Count(one => one.Range is null && one.Error != NoArchive),
        Unresponsive = [.. _ranges.Where(one => !one.Responded).Select(one => one.Id)],
        Began = _began,
    };

    /// <summary>Returns a text that is the same for equal answers. Null if it cannot be read: a liar may write anything.</summary>
    internal static string? KeyOf(SearchRequest request, JsonElement answer)
    {
        if (request.Kind != SearchKind.Rows || request.Sql?.Contains("ORDER BY", StringComparison.OrdinalIgnoreCase) == true)
            return answer.ValueKind == JsonValueKind.Object ? answer.GetRawText() : null;
        try
        {
            // Rows without ORDER BY may come in any order.
            var sorted = answer.GetProperty("rows").EnumerateArray().Select(row => row.GetRawText()).Order(StringComparer.Ordinal);
            var more = answer.GetProperty("more").GetBoolean() ? "true" : "false";
            return $$"""{"rows":[{{string.Join(',', sorted)}}],"more":{{more}}}""";
        }
        catch (Exception wrong) when (wrong is InvalidOperationException or KeyNotFoundException)
        {
            return null;
        }
    }

    private async Task<List<RangeResponse>> RangesAsync(SearchRequest request, CancellationToken cancel)
    {
        var timeout = new QuorumTimeout(options) { ShortestShare = options.SearchWaitsForAll ? null : ShortestShare };
        var (ranges, times) = (new List<RangeResponse>(), request.ParametersFor(new(1, 1)));
        var path = SearchApi.Archive.PathFor(new(SlicePlan.Shares, times.Since, times.Until, times.Clock));
        foreach (var (replica, answer) in replicas.Zip(await Task.WhenAll(replicas.Select(AskOneAsync))))
        {
            using (answer.Document)
            {
                var range = answer.Document is null ? null : ReadRange(answer.Document.RootElement);
                var responded = answer.Document is not null || answer.Absent || answer.ErrorStatus is not null;
                ranges.Add(new(replica.Address.Id, range, answer.Error ?? (range is null ? "invalid archive range" : null), responded));
            }
        }

        return _ranges = ranges;

        async Task<Answer> AskOneAsync(ReplicaConnection replica)
        {
            var answer = await replica.GetAsync(path, timeout, cancel);
            // One without an archive says so, and nobody has to wait for it.
            if (answer.Absent || answer.ErrorStatus is not null) timeout.Answered(replica.Address.Id);
            return answer.Absent ? answer with { Error = NoArchive } : answer;
        }
    }

    /// <summary>Reads an answer of /v1/archive. Null if it cannot be read.</summary>
    internal static SearchScope? ReadRange(JsonElement answer)
    {
        if (ApiJson.TryRead<ArchiveResponse>(answer) is not { } range) return null;
        var firsts = range.Channels?.Take(ChannelsMax).Where(one => Person.IsChannel(one.Key)) ?? [];
        var channels = firsts.ToImmutableSortedDictionary(one => one.Key, one => Math.Max(1, one.Value));
        return new(range.First, range.Last)
        {
            Channels = channels,
            Expired = range.Expired is { Length: <= SearchApi.MaxExpiredLength } text ? ExpiredRanges.Parse(text) : null,
            SingleCoreUntil = range.SingleCoreUntil ?? 0,
            Evicted = range.Evicted,
            HasWriteOffs = range.HasWriteOffs ?? false,
            Cuts = range.Cuts,
        };
    }

    private sealed record RangeResponse(string Id, SearchScope? Range, string? Error, bool Responded)
    {
        public SearchReply? Failure => Range is null ? new(null, Error) : null;
    }
}
