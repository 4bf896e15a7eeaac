using System.Text.Json;
using Massif.Contracts;

namespace Massif.Client;

/// <summary>Votes on the counts of processes, which under load differ slightly between correct cores.</summary>
internal static class ProcessVote
{
    /// <summary>Returns what f + 1 cores report identically, or else medians; null if too few cores responded for either.</summary>
    public static ProcessesResponse? Count(ClientOptions options, IReadOnlyList<JsonElement?> responses)
    {
        if (options.Votes.Latest<ProcessesResponse>(responses, one => one.Processes.Sum(counts => counts.Started)) is { } identical)
            return identical;
        var lists = responses.Select(response => ApiJson.TryRead<ProcessesResponse>(response)?.Processes)
            .OfType<IReadOnlyList<ProcessCounts>>()
            .Where(list => list.All(one => one is not null));
        var sameRules = options.Votes.Group(lists, list => (list.Count, string.Join(' ', list.Select(one => one.Rule))))
            .FirstOrDefault(same => same.Count() > 2 * options.Faults);
        return sameRules is null
            ? null
            : new([.. Enumerable.Range(0, sameRules.Key.Count)
                .Select(at => MedianOf([.. sameRules.Select(list => list[at])], options.Votes))]);
    }

    private static ProcessCounts MedianOf(List<ProcessCounts> reports, Votes votes)
    {
        long Of(Func<ProcessCounts, long> count) => votes.Median([.. reports.Select(count)]);
        return new(
            reports[0].Rule, Of(one => one.Started), Of(one => one.Running), Of(one => one.Finished), Of(one => one.Fitting),
            Of(one => one.Deviated), Of(one => one.Violated), Of(one => one.Expired), Of(one => one.Evicted));
    }
}
