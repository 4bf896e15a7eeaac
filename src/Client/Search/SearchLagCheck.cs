using System.Globalization;
using Massif.Contracts;
using Massif.Events;

namespace Massif.Client;

/// <summary>Compares the last position that a search covered with the cores' feeds.</summary>
/// <remarks>The result is what at least f + 1 cores report, so faulty cores alone cannot invent a lag.</remarks>
internal sealed class SearchLagCheck(ClientOptions options, ReplicaConnection[] replicas)
{
    // Archives commit once a second, so under load the newest events are always missing. That is not worth a warning.
    private static readonly TimeSpan NormalDelay = TimeSpan.FromSeconds(5);

    // A search selects by the time of receipt, whereas the feed is indexed by the later time of agreement.
    private static readonly TimeSpan AgreementDelay = TimeSpan.FromMinutes(1);

    /// <summary>Returns the lag that affects a search; null if there is none.</summary>
    /// <param name="answer">The result of the search, or of its first page.</param>
    /// <param name="until">The end of its time range; null for none.</param>
    /// <param name="cancel">Cancels the check.</param>
    public async Task<SearchLag?> RunAsync(SearchAnswer answer, DateTimeOffset? until, CancellationToken cancel)
    {
        if (answer.Json is null || answer.Ranges.Count < options.OneCorrect) return null;
        var settled = (answer.Began ?? TimeProvider.System.GetUtcNow()) - NormalDelay;
        var isPast = answer.Clock == SearchClock.Arrival && until < settled - AgreementDelay;
        var end = isPast ? until!.Value + AgreementDelay : settled;
        if (end < DateTimeOffset.UnixEpoch) return null;
        var last = answer.Scope.First <= answer.Scope.Last
            ? answer.Scope.Last
            : options.Votes.Highest(answer.Ranges.Select(range => range.Last));

        // The search has already waited for the unresponsive ones.
        var responsive = replicas.Where(replica => !answer.Unresponsive.Contains(replica.Address.Id)).ToList();
        var timeout = options with { Replicas = [.. responsive.Select(replica => replica.Address)], OnSlow = null };
        var (first, second) = (new QuorumTimeout(timeout), new QuorumTimeout(timeout));
        var continuing = 0; // Cores whose feed continues after the time range.
        var reports = (await Task.WhenAll(responsive.Select(CountMissingAsync))).OfType<long>().ToList();
        if (reports.Count < options.OneCorrect) return new(SearchLagReason.Unknown);
        if (options.Votes.Highest(reports) is > 0 and var missing)
            return new(SearchLagReason.ArchiveBehind, missing == long.MaxValue ? null : missing);
        if (isPast && continuing >= options.OneCorrect) return null;
        if (answer.Unresponsive.Count > options.Faults) return new(SearchLagReason.NoQuorum);
        if (continuing >= options.OneCorrect) return null;

        // The feed has ended, either because nothing happens or because the cores cannot reach consensus.
        var third = new QuorumTimeout(timeout);
        var stalled = await Task.WhenAll(responsive.Select(async replica =>
        {
            var response = await replica.GetAsync(StatusApi.Status.Path, third, cancel);
            using (response.Document) return ApiJson.TryRead<Consensus>(response.Document?.RootElement)?.AgreementTrouble is not null;
        }));
        return stalled.Count(isStalled => isStalled) >= options.OneCorrect ? new(SearchLagReason.NoQuorum) : null;

        // Null if the core does not respond, and long.MaxValue if it has deleted too much of its feed to count.
        async Task<long?> CountMissingAsync(ReplicaConnection replica)
        {
            var time = end.UtcDateTime.ToString("yyyy-MM-ddTHH:mm:ssZ", CultureInfo.InvariantCulture);
            if (await FindAsync(replica, time, first) is not { } wanted) return null;
            if (wanted.HasMore) Interlocked.Increment(ref continuing);
            if (wanted.Place.Position <= last + 1) return 0;
            if (await FindAsync(replica, new FeedPlace(last + 1, 0).ToString(), second) is not { } searched) return null;
            return wanted.Events - searched.Events ?? long.MaxValue;
        }

        async Task<FeedFacts?> FindAsync(ReplicaConnection replica, string from, QuorumTimeout limit)
        {
            var response = await replica.GetAsync(FeedQueries.PathFor(from), limit, cancel);
            using (response.Document) return response.Document is null ? null : FeedQueries.Read(response.Document.RootElement);
        }
    }

    /// <summary>The part of a <see cref="ReplicaReport"/> that matters here.</summary>
    private sealed record Consensus(string? AgreementTrouble);
}
