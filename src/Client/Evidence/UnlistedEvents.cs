using System.Globalization;
using Massif.Contracts;

namespace Massif.Client;

/// <summary>A revision of an alarm lists only about 100 new events. The archive has the rest of a burst.</summary>
public static class UnlistedEvents
{
    private const int ListedPerRevision = 100, MaxSearches = 32, PageSize = 2_000;

    /// <summary>Returns the IDs of the events with the key of a large alarm in its time range, as far as they are found and fit.</summary>
    public static async Task<List<string>> FindAsync(VotingClient cores, IReadOnlyCollection<string> alarms, CancellationToken cancel)
    {
        var (ids, wanted) = (new List<string>(), alarms.ToHashSet());
        var large = (await cores.GetAlarmsAsync(cancel)).Alarms.Where(alarm => wanted.Contains(alarm.Id))
            .Where(alarm => alarm.Key.Count > 0 && (alarm.Count > ListedPerRevision || alarm.EventsOmitted > 0));
        foreach (var alarm in large.OrderBy(alarm => alarm.Count).Take(MaxSearches))
        {
            var request = new SearchRequest
            {
                Where = string.Join(" and ", alarm.Key.Select(key => $"{key.Key} == {Quote(key.Value)}")),
                Since = DateTimeOffset.Parse(alarm.First, CultureInfo.InvariantCulture).AddTicks(-1),
                Until = DateTimeOffset.Parse(alarm.Last, CultureInfo.InvariantCulture).AddTicks(1),
                Limit = PageSize,
            };
            while (ids.Count < KeepRequest.MaxEvents && await cores.SearchAsync(request, cancel) is { Json: { } page } answer)
            {
                ids = [.. ids.Union(page.GetProperty("events").EnumerateArray().Select(one => one.GetProperty("event.id").GetString()!))];
                request = request with { From = answer.Read()?.Next, Scope = answer.Scope };
                if (request.From is null) break;
            }
        }

        return [.. ids.Take(KeepRequest.MaxEvents)];
    }

    private static string Quote(string value) =>
        $"\"{value.Replace("\\", "\\\\", StringComparison.Ordinal).Replace("\"", "\\\"", StringComparison.Ordinal)}\"";
}
