using System.Text.Json;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;
using Massif.Query;

namespace Massif.Client;

/// <summary>Searches the archives of the cores.</summary>
public static class SearchClient
{
    /// <summary>Searches in the events that the replicas keep.</summary>
    public static async Task<SearchAnswer> SearchAsync(this VotingClient client, SearchRequest request, CancellationToken cancel)
    {
        if (Subsearches.In(request.Where) is [_, ..] subsearches)
        {
            var run = new SubsearchRun(request, one => client.SearchAsync(one, cancel), inner => client.FindLimitsAsync(inner, cancel));
            return await run.RunAsync(subsearches);
        }

        if (request.Kind == SearchKind.Table) request = request with { HasExactStages = await client.HasExactStagesAsync(cancel) };

        // The cores of earlier releases deny a gateway every request that names a clock.
        var known = client.Options.Follower?.Current.FeatureLevel ?? client.Options.FeatureLevel;
        if (request.Clock == SearchClock.Arrival && !Feature.EventTimes.IsAt(known))
        {
            var level = (await client.GetFeaturesAsync(cancel)).ActiveLevel ?? known;
            request = request with { OmitsArrival = !Feature.EventTimes.IsAt(level) };
        }

        var answer = await client.InSearchSlotAsync(() => AskAsync(client, request, slicesLookups: true, cancel), cancel);
        var arrivedBefore = request.Clock == SearchClock.Arrival ? request.Until : null;
        return answer with { Clock = request.Clock, Since = request.Since, Until = arrivedBefore };
    }

    /// <summary>
    /// Returns since when a search had events to look at, if older ones were deleted or too few replicas answered for them. So a reader
    /// knows that an answer about an earlier time is not complete. Written-off periods follow. Of a search with pages, pass the first.
    /// </summary>
    public static async Task<IReadOnlyList<KeptSince>> KeptSinceAsync(
        this VotingClient client, SearchAnswer answer, CancellationToken cancel)
    {
        var kept = await client.FindLimitsAsync(answer, cancel);
        if (!kept.Exists(one => one.Have + one.Silent == 0)) return await client.AddWriteOffsAsync(answer, kept, cancel);
        var gaps = (await client.GetStatusAsync(cancel)).Replicas.Select(core => core.Report?.Archive?.Gaps ?? []).ToList();
        kept = kept.ConvertAll(one =>
            one with { IsLost = one.Have + one.Silent == 0 && EndsInGap(answer.Scope.FirstOf(one.Channel ?? "")) });
        return await client.AddWriteOffsAsync(answer, kept, cancel);

        bool EndsInGap(ulong first) => gaps.Count(own => own.Any(gap => gap.Last + 1 >= first)) >= client.Options.OneCorrect;
    }

    /// <summary>Returns which events a search could not read, without the written-off periods.</summary>
    internal static async Task<List<KeptSince>> FindLimitsAsync(this VotingClient client, SearchAnswer answer, CancellationToken cancel)
    {
        var (scope, kept) = (answer.Scope, new List<KeptSince>());
        if (answer.Json is null) return kept;
        if (scope.First > scope.Last)
        {
            // New replicas have nothing yet. If no replica has ever had anything, the domain is new.
            var have = answer.Ranges.Count(range => range.First <= range.Last);
            var startLater = answer.Ranges.Count(range => range.First > 1);
            if (have > 0 || startLater >= (answer.Silent > 0 ? 1 : client.Options.OneCorrect))
                kept.Add(new(null, null, have, answer.Silent, client.Options.OneCorrect) { IsEvicted = IsEvicted("") });
            return kept;
        }

        kept.AddRange(await client.FindEndsOfHolesAsync(scope, cancel));
        if (scope.First > 1)
        {
            var names = string.Join(", ", scope.Channels.Keys.Select(name => $"\"{name}\""));
            var time = await client.OldestAsync(scope, names.Length == 0 ? null : $"not massif.channel in ({names})", cancel);
            var others = Since(null, time, range => range.First) with { What = names.Length == 0 ? "Events" : "Events in other channels" };
            if (time is null && others.IsIncomplete)
            {
                // Without a time, searches for the last minutes would be incomplete too. An event of any channel gives one.
                var later = scope.Channels.RemoveRange(scope.Channels.Keys.Where(name => scope.FirstOf(name) < scope.First));
                others = others with { Time = await client.OldestAsync(scope with { Channels = later }, null, cancel) };
            }

            if (time is not null || names.Length == 0 || others.Have + others.Silent > 0) kept.Add(others);
        }

        foreach (var (name, first) in scope.Channels)
            if (first > 1 && await client.OldestAsync(scope, $"massif.channel == \"{name}\"", cancel) is { } own)
                kept.Add(Since(name, own, range => range.FirstOf(name)) with { What = $"Events in channel {name}" });
        return kept;

        KeptSince Since(string? channel, DateTimeOffset? time, Func<SearchScope, ulong> firstOf)
        {
            var have = answer.Ranges.Count(range => firstOf(range) < firstOf(scope) && firstOf(range) <= range.Last);
            return new(channel, time, have, answer.Silent, client.Options.OneCorrect) { IsEvicted = IsEvicted(channel ?? "") };
        }

        // Once expiry has passed the last evicted position, the earlier events would be gone anyway.
        bool IsEvicted(string channel) => client.Options.OneCorrect <= answer.Ranges.Count(range =>
            range.Evicted?.GetValueOrDefault(channel) is > 0 and var last && last + 1 >= range.FirstOf(channel));
    }

    /// <summary>Returns the time of the first event after the newest hole, for each channel that has one.</summary>
    private static async Task<List<KeptSince>> FindEndsOfHolesAsync(
        this VotingClient client, SearchScope scope, CancellationToken cancel)
    {
        var kept = new List<KeptSince>();
        if (scope.Expired is not { } expired) return kept;
        foreach (var name in expired.Channels.Where(name => expired.Of(name).Count > 0))
        {
            var next = expired.Of(name)[^1].Last + 1;
            var rest = new SearchRequest { From = $"{new FeedPlace(next, 0)}" }.Rest(scope);
            var time = next > scope.Last ? null : await client.OldestAsync(rest, null, cancel);
            kept.Add(new(name.Length == 0 ? null : name, time, 0, 0, client.Options.OneCorrect)
            {
                What = name.Length > 0 ? $"Events in channel {name}"
                    : expired.Channels.Count > 1 ? "Events in other channels" : "Events",
                IsExceptHeld = true,
            });
        }

        return kept;
    }

    /// <inheritdoc cref="SearchLagCheck.RunAsync"/>
    public static Task<SearchLag?> GetLagAsync(
        this VotingClient client, SearchAnswer answer, DateTimeOffset? until, CancellationToken cancel) =>
        new SearchLagCheck(client.Options, client.Connections).RunAsync(answer, until, cancel);

    /// <summary>Returns whether the domain has <see cref="Feature.ExactStages"/>. The local description may be outdated.</summary>
    public static async Task<bool> HasExactStagesAsync(this VotingClient client, CancellationToken cancel)
    {
        var known = client.Options.Follower?.Current;
        return known?.Has(Feature.ExactStages) == true
            || Feature.ExactStages.IsAt((await client.GetFeaturesAsync(cancel)).ActiveLevel ?? known?.FeatureLevel ?? FeatureLevels.Newest);
    }

    private static async Task<DateTimeOffset?> OldestAsync(
        this VotingClient client, SearchScope scope, string? where, CancellationToken cancel)
    {
        var answer = await client.SearchAsync(new() { Clock = SearchClock.Arrival, Limit = 1, Scope = scope, Where = where }, cancel);
        return answer.Json?.GetProperty("events").EnumerateArray().FirstOrDefault() is { ValueKind: JsonValueKind.Object } oldest
            ? oldest.GetProperty("event.created").GetDateTimeOffset()
            : null;
    }

    private static async Task<SearchAnswer> AskAsync(
        VotingClient client, SearchRequest original, bool slicesLookups, CancellationToken cancel)
    {
        var bound = await BoundSearch.BindAsync(client, original, cancel);
        if (bound.Failure is { } failure) return failure;
        var (request, lookups) = (bound.Request, slicesLookups ? bound.Lookups : null);
        var answer = await new SearchVote(client.Options, client.Connections) { Lookups = lookups }.AskAsync(request, cancel);
        if (answer.Json is not null || await bound.FindChangeAsync(answer, cancel) is not { } change) return bound.WithVersions(answer);

        // One request keeps the versions that it began with, so it completes however often they change.
        var wasSliced = lookups is not null && answer.Scope.Plan.HasCuts;
        var mayHaveShownRows = request.Scope is not null || (bound.Plan is { IsStreaming: true } && request.OnProgress is not null);
        return wasSliced && !mayHaveShownRows
            ? await AskAsync(client, original, slicesLookups: false, cancel)
            : BoundSearch.Failed(change);
    }
}
