using System.Text.Json;
using Massif.Contracts;

namespace Massif.Client;

/// <summary>Revisions of alarms that f + 1 cores list identically, in the order in which they were raised.</summary>
/// <param name="Alarms">The revisions.</param>
/// <param name="Next">The ordinal after which the next page begins.</param>
public sealed record ConfirmedAlarms(IReadOnlyList<AlarmInfo> Alarms, long Next);

/// <summary>Follows the alarms for a caller that remembers nothing but an ordinal.</summary>
public static class AlarmPages
{
    /// <summary>Returns the revisions after an ordinal; null if too few cores respond.</summary>
    public static Task<ConfirmedAlarms?> GetAlarmPageAsync(this VotingClient client, long after, int limit, CancellationToken cancel) =>
        client.VoteAsync(AlarmApi.List.PathFor(new(after, limit)), answers => Count(client.Options.Votes, answers, after), cancel);

    /// <summary>Ends the page where f + 1 correct cores have come, so that no core can make the caller skip an alarm.</summary>
    internal static ConfirmedAlarms? Count(Votes votes, IEnumerable<JsonElement?> answers, long after)
    {
        var pages = answers.Select(answer => ApiJson.TryRead<AlarmsResponse>(answer)).OfType<AlarmsResponse>().ToList();
        if (pages.Count <= 2 * votes.Faults) return null;
        var next = Math.Max(after, votes.ReachedByCorrect(pages.Select(page => page.Next)));
        var byOrdinal = pages.SelectMany(page => page.Alarms.DistinctBy(one => one.Ordinal))
            .Where(one => one.Ordinal > after && one.Ordinal <= next).ToLookup(one => one.Ordinal, one => one.Alarm.ToString());
        return new([.. byOrdinal.OrderBy(same => same.Key).SelectMany(votes.IdenticalJson).Select(AlarmInfo.Parse)], next);
    }
}
