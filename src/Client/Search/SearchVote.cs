using System.Collections.Immutable;
using System.Net;
using System.Text.Json;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Client;

/// <summary>Asks all replicas to search, and accepts what f + 1 of them answer identically.</summary>
/// <remarks>
/// Replicas archive at their own pace and may keep different lengths of time. So the question names positions that enough of them have.
/// A search may take long. The others get as much time again as the first f + 1 needed, so that a silent one delays nobody for long.
/// </remarks>
internal sealed class SearchVote(ClientOptions options, ReplicaConnection[] replicas)
{
    private const int ChannelsMax = 64;
    private const string NoArchive = "its archive is disabled";
    private const string NotCovered = "its archive does not cover the whole search";
    private const string InvalidQuery = "HTTP 400: ";
    private const string TooOld = InvalidQuery + "sorting and splitting require feature level 2. Run: " + Features.UpgradeCommand;
    private const string UnknownResult = InvalidQuery + "result "; // From a core of an earlier release.
    private const string TimedOut = "HTTP 422: ";
    private const string Failed = "HTTP 500: ";
    private const string MemberFailed = "HTTP 503: member ";

    private static readonly string[] Refusals = [InvalidQuery, TimedOut];
    private static readonly TimeSpan LongestSearch = TimeSpan.FromSeconds(40); // A replica stops after 30 s.
    private static readonly TimeSpan ShortestGrace = TimeSpan.FromSeconds(1); // Replicas of one busy machine take turns.
    private static readonly TimeSpan ShortestShare = TimeSpan.FromMilliseconds(250); // To say what they have, replicas look up nothing.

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
        if (request.Scope is { } given && await AskAsync(request, given, cancel) is { IsFinal: true } same) return same;
        var ranges = await RangesAsync(cancel);
        SearchScope[] claims = [.. ranges.Select(one => one.Range).OfType<SearchScope>()];
        ReplicaStatus[] states =
            [.. ranges.Select((one, i) => Status(i, one.Range is null ? StateOf(one.Error) : ReplicaState.Agrees, one.Error))];
        if (claims.Length < options.OneCorrect)
            return new(null, new(0, 0), states, $"fewer than {options.OneCorrect} cores have an archive available");

        var answer = default(SearchAnswer);
        string[] unresponsive = [.. ranges.Where(one => !one.Responded).Select(one => one.Id)];
        var unknown = ranges.Count(one => one.Range is null && one.Error != NoArchive);
        var abstained = new HashSet<string>();
        foreach (var scope in Scopes().Distinct())
        {
            answer = await AskAsync(request, scope with { Last = Math.Min(scope.Last, request.Scope?.Last ?? scope.Last) }, cancel);
            abstained.UnionWith(answer.Replicas.Where(replica => LacksMember(replica.Note)).Select(replica => replica.Id));
            // If it is not final, a liar has claimed more than it has.
            if (!answer.IsFinal) continue;
            if (answer.Replicas.Count == 0) answer = answer with { Replicas = states }; // An empty scope needs no request.
            return answer with { Claims = claims, Silent = unknown, Unresponsive = unresponsive };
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
    /// are correct.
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
        return new[] { CommonTo(best[..options.OneCorrect], channels), safe }
            .OfType<SearchScope>()
            .Where(scope => scope.First <= scope.Last)
            .Distinct();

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
        if (scope.First > scope.Last) return new(EmptySearch.ResultOf(request), scope, [], null) { IsFinal = true };
        using var end = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        end.CancelAfter(LongestSearch);
        var began = TimeProvider.System.GetTimestamp();
        var path = request.PathFor(scope);
        var votes = new Dictionary<string, int>(StringComparer.Ordinal);
        var answers = new (string? Text, string? Error)[replicas.Length];
        var running = replicas.Select((replica, i) => OneAsync(replica, i)).ToList();
        var (agreed, judged) = (default(string), 0);
        while (running.Count > 0)
        {
            var done = await Task.WhenAny(running);
            running.Remove(done);
            var (number, text, error) = await done;
            answers[number] = (text, error);
            var key = text ?? error!;
            // If so many have looked at their archives without agreement, the others may be liars that never answer.
            if (text is not null || error == NotCovered || LacksMember(error)) judged++;
            // But a correct one that only takes longer has to be heard: otherwise an answer about a shorter time would follow.
            if (agreed is null && judged == replicas.Length - options.Faults) LeaveTime(options.Timeout, 5);
            if (text is null && !IsRefusal(key)) continue;
            votes[key] = votes.GetValueOrDefault(key) + 1;
            if (agreed is not null || votes[key] < options.OneCorrect) continue;
            agreed = key;
            if (request.IsUrgent) await end.CancelAsync();
            else LeaveTime(options.SearchWaitsForAll ? options.Timeout : ShortestGrace, 1);
        }

        cancel.ThrowIfCancellationRequested();
        return Judge(request, scope, answers, agreed);

        void LeaveTime(TimeSpan least, int times)
        {
            var time = TimeProvider.System.GetElapsedTime(began) * times;
            end.CancelAfter(time < least ? least : time);
        }

        async Task<(int, string?, string?)> OneAsync(ReplicaConnection replica, int number)
        {
            try
            {
                var answer = await replica.AskAsync(path, end.Token);
                using (answer.Document)
                {
                    if (answer.Absent) return (number, null, NoArchive);
                    if (answer.ErrorStatus == HttpStatusCode.Conflict) return (number, null, NotCovered);
                    if (answer.Document is { } result && IgnoresParameter(request, result.RootElement)) return (number, null, TooOld);
                    if (answer.Error?.StartsWith(UnknownResult, StringComparison.Ordinal) == true)
                        return (number, null, InvalidQuery + SearchApi.StagesNeedUpgrade);
                    var text = answer.Document is null ? null : KeyOf(request, answer.Document.RootElement);
                    return (number, text, text is null ? answer.Error ?? "invalid response" : null);
                }
            }
            catch (OperationCanceledException)
            {
                return (number, null, "timed out");
            }
        }
    }

    private SearchAnswer Judge(SearchRequest request, SearchScope scope, (string? Text, string? Error)[] answers, string? agreed)
    {
        var isAnswer = agreed is not null && !IsRefusal(agreed);
        ReplicaStatus[] judged =
        [
            .. answers.Select((answer, i) => answer switch
            {
                (null, var failure) when failure != agreed => Status(i, StateOf(failure), failure),
                (not null, _) when isAnswer && answer.Text != agreed => Status(i, ReplicaState.Differs, "returned a different result"),
                _ => Status(i, ReplicaState.Agrees, null),
            }),
        ];
        if (isAnswer)
        {
            using var document = JsonDocument.Parse(agreed!);
            return new(document.RootElement.Clone(), scope, judged, null) { IsFinal = true };
        }

        if (agreed is not null)
        {
            var isSlow = agreed.StartsWith(TimedOut, StringComparison.Ordinal);
            var remedy = isSlow ? "; narrow the time range or the query" : "";
            var refusal = agreed[InvalidQuery.Length..] + remedy;
            return new(null, scope, judged, refusal) { IsFinal = true, IsInvalid = !isSlow, IsTimedOut = isSlow };
        }

        var results = answers.Count(answer => answer.Text is not null);
        var advice = request.Kind == SearchKind.Rows ? "; make sure that ORDER BY leaves no ties" : "";
        var error = results < options.OneCorrect
            ? $"too few cores completed the search (completed: {results}, required: {options.OneCorrect})"
            : $"no {options.OneCorrect} cores returned the same result{advice}";
        var causes = judged.Where(core => LacksMember(core.Note) || core.Note?.StartsWith(Failed, StringComparison.Ordinal) is true)
            .Select(core => $"; {core.Id}: {core.Note![Failed.Length..]}"); // All statuses have three digits.
        return new(null, scope, judged, error + string.Concat(causes))
        {
            // Then f + 1 correct replicas differ, so the reason is the question.
            IsFinal = results > 2 * options.Faults,
        };
    }

    private ReplicaStatus Status(int replica, ReplicaState state, string? note) => new(replicas[replica].Address.Id, state, note, null);

    // Cores of release 0.1.0 ignore parameters that they do not know.
    private static bool IgnoresParameter(SearchRequest request, JsonElement answer) => answer.ValueKind == JsonValueKind.Object
        && ((request is { Kind: SearchKind.Events, SortBy: not null } && !answer.TryGetProperty("more", out _))
            || (request is { Kind: SearchKind.Times, SplitBy: not null } && !answer.TryGetProperty("values", out _)));

    private static bool LacksMember(string? error) => error?.StartsWith(MemberFailed, StringComparison.Ordinal) is true;

    // If f + 1 say what is wrong with the question, that is the answer.
    private static bool IsRefusal(string text) => Array.Exists(Refusals, start => text.StartsWith(start, StringComparison.Ordinal));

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

    private async Task<List<(string Id, SearchScope? Range, string? Error, bool Responded)>> RangesAsync(CancellationToken cancel)
    {
        var timeout = new QuorumTimeout(options) { ShortestShare = options.SearchWaitsForAll ? null : ShortestShare };
        var ranges = new List<(string, SearchScope?, string?, bool)>();
        foreach (var (replica, answer) in replicas.Zip(await Task.WhenAll(replicas.Select(AskOneAsync))))
        {
            using (answer.Document)
            {
                var range = answer.Document is null ? null : ReadRange(answer.Document.RootElement);
                var responded = answer.Document is not null || answer.Absent || answer.ErrorStatus is not null;
                ranges.Add((replica.Address.Id, range, answer.Error ?? (range is null ? "invalid archive range" : null), responded));
            }
        }

        return ranges;

        async Task<Answer> AskOneAsync(ReplicaConnection replica)
        {
            var answer = await replica.GetAsync(SearchApi.Archive.Path, timeout, cancel);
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
        return new(range.First, range.Last) { Channels = channels, SingleCoreUntil = range.SingleCoreUntil ?? 0, Evicted = range.Evicted };
    }

    private static ReplicaState StateOf(string? error) => error is NotCovered or NoArchive ? ReplicaState.Behind : ReplicaState.Silent;
}
