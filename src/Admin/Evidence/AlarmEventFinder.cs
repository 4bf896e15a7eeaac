using System.Globalization;
using System.Runtime.InteropServices;
using System.Text;
using Massif.Cep;
using Massif.Client;
using Massif.Contracts;

namespace Massif.Admin;

/// <summary>The events of some alarms that the alarms do not list.</summary>
/// <param name="Found">The IDs of those in the archive, with the size of their JSON.</param>
/// <param name="Lacking">How many others the alarms count.</param>
/// <param name="Error">Why a search failed, if events are lacking.</param>
internal sealed record UnlistedEvents(IReadOnlyDictionary<string, int> Found, long Lacking, string? Error);

/// <summary>Searches the archive for the events of alarms. Each revision after the first lists only 16, and counts the rest.</summary>
/// <param name="cores">The cores.</param>
/// <param name="rules">The rules that the cores use; null if they are unknown.</param>
/// <param name="known">All alarms of the domain.</param>
internal sealed class AlarmEventFinder(VotingClient cores, RuleSet? rules, IReadOnlyList<AlarmInfo> known)
{
    private const int MaxEvents = 1_000_000, PageSize = 2_000;

    // The archive follows the alarms, normally within milliseconds.
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(2), LagTimeout = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan RetryInterval = TimeSpan.FromMilliseconds(250);

    private readonly long _start = TimeProvider.System.GetTimestamp();
    private readonly Dictionary<string, int> _found = [];
    private readonly Dictionary<string, long> _lacking = [];
    private string? _error;

    /// <summary>Finds the events. A finder serves one call.</summary>
    public async Task<UnlistedEvents> FindAsync(IReadOnlyList<AlarmInfo> alarms, CancellationToken cancel)
    {
        // An alarm that omits nothing can still have events: those since its last revision, and repeats of a distinct value.
        foreach (var alarm in alarms) await SearchAsync(alarm, cancel);
        foreach (var id in alarms.SelectMany(alarm => alarm.Events)) _found.Remove(id);

        // Lost events have no IDs to compare. Alarms that share a listed event are taken to lack the same ones.
        var (counted, total) = (new HashSet<string>(), 0L);
        var shortfalls = known.Where(alarm => _lacking.GetValueOrDefault(alarm.Id) > 0).OrderByDescending(alarm => _lacking[alarm.Id]);
        foreach (var alarm in shortfalls)
        {
            if (!counted.Overlaps(alarm.Events)) total += _lacking[alarm.Id];
            counted.UnionWith(alarm.Events);
        }

        return new(_found, total, total > 0 ? _error : null);
    }

    private static bool OmitsEvents(AlarmInfo alarm) => alarm.EventsOmitted > 0 || alarm.Revision > AlarmLimits.MaxRevisions;

    private static DateTimeOffset TimeOf(string text) => DateTimeOffset.Parse(text, CultureInfo.InvariantCulture);

    private async Task SearchAsync(AlarmInfo alarm, CancellationToken cancel)
    {
        if (!_lacking.TryAdd(alarm.Id, 0)) return;
        var record = ApiJson.TryRead<AlarmRecord>(Encoding.UTF8.GetBytes(alarm.Json))!;
        var rule = rules?.Rules.Select(one => one.Definition).FirstOrDefault(one => (one.Id, one.Version) == (record.Rule, record.Version));
        var query = rule is null ? null : AlarmQuery.OfRule(record, rule);
        var isChain = rule?.CountedRules().Any() == true;
        // Such a rule adds every match to its open alarm.
        var countsAll = query is not null && !isChain && rule!.Schedule is null
            && rule is { FirstSeen: "", Unless: null, Process: null } or { Steps.Count: > 0 };
        if (!countsAll && !OmitsEvents(alarm)) return;

        // The numbers of a rule that counts alarms include an event once for each alarm, so those alarms are checked instead.
        var counted = isChain ? CountedBy(alarm, rule!) : [];
        foreach (var other in counted)
        {
            foreach (var id in other.Events) _found.TryAdd(id, KeepRequests.EventBytes);
            await SearchAsync(other, cancel);
        }

        if (counted.Count > 0 && query is null) return;
        var request = new SearchRequest
        {
            Where = query ?? AlarmQuery.OfKey(record),
            Clock = SearchClock.Event,
            Since = TimeOf(alarm.First).AddTicks(-1),
            Until = TimeOf(countsAll ? alarm.Closes : alarm.Last).AddTicks(1),
            Limit = PageSize,
        };
        // An open alarm also accepts late events from the window before its first one.
        var earliest = request.Since.Value.AddSeconds(countsAll ? -rule!.WindowSeconds : 0);
        if (rule?.Distinct.Length > 0) request = request with { Since = earliest };
        var isCount = countsAll && rule is { Steps: [], Distinct: "", Sum: "", Average: "", Percentile: "" };
        while (true)
        {
            if (await WasCountedByArrivalAsync(request, alarm, cancel)) request = request with { Clock = SearchClock.Arrival };
            var (events, weight, answer) = request.Where is null ? default : await ReadAsync(request, alarm, cancel);
            var lacking = alarm.Process is not null ? alarm.EventsOmitted - weight : alarm.EventsOmitted - events;
            // The store has dropped revisions of a long attack, and with them their numbers.
            if (isCount && alarm.Revision > AlarmLimits.MaxRevisions && events == weight)
                lacking = Math.Max(lacking, alarm.Count - alarm.Events.Count - weight);
            _lacking[alarm.Id] = counted.Count > 0 ? 0 : Math.Max(0, lacking);
            if (_lacking[alarm.Id] == 0 || answer is null || _found.Count >= MaxEvents) return;
            if (await MayCatchUpAsync(answer, cancel)) await Task.Delay(RetryInterval, cancel);
            else if (request.Since > earliest) request = request with { Since = earliest };
            else return;
        }
    }

    // An alarm does not say at which feature level it was raised. Below level 5, it begins with the arrival of an event.
    private async Task<bool> WasCountedByArrivalAsync(SearchRequest request, AlarmInfo alarm, CancellationToken cancel)
    {
        if (request.Where is null || request.Clock == SearchClock.Arrival) return false;
        var first = TimeOf(alarm.First);
        var instant = request with { Clock = SearchClock.Arrival, Since = first.AddTicks(-1), Until = first.AddTicks(1) };
        if ((await cores.SearchAsync(instant, cancel)).Json is not { } page) return false;
        var times = page.GetProperty("events").EnumerateArray().Select(FoundTimes.Of).ToList();
        return times.Exists(one => one.Arrived == alarm.First) && !times.Exists(one => one.Happened == alarm.First);
    }

    private List<AlarmInfo> CountedBy(AlarmInfo chain, RuleDefinition rule)
    {
        var (ids, listed) = (rule.CountedRules().ToHashSet(), chain.Events.ToHashSet());
        return [.. known.Where(other => (rule.CountsAllRules() ? other.Rule != chain.Rule : ids.Contains(other.Rule))
            && string.CompareOrdinal(other.First, chain.First) >= 0 && string.CompareOrdinal(other.First, chain.Last) <= 0
            && (listed.Overlaps(other.Events)
                || chain.Key.All(key => other.Target?.Value == key.Value || other.Key.Any(field => field.Value == key.Value))))];
    }

    /// <summary>Returns how many unlisted events match up to the last revision, their lines, and the last response.</summary>
    private async Task<(long Events, long Weight, SearchAnswer? Answer)> ReadAsync(
        SearchRequest request, AlarmInfo alarm, CancellationToken cancel)
    {
        var (listed, events, weight) = (alarm.Events.ToHashSet(), 0L, 0L);
        var last = TimeOf(alarm.Last).AddTicks(1);
        while (true)
        {
            var answer = await cores.SearchAsync(request, cancel);
            if (answer.Json is not { } page)
            {
                _error = answer.Error;
                return (events, weight, answer);
            }

            foreach (var one in page.GetProperty("events").EnumerateArray())
            {
                var id = one.GetProperty("event.id").GetString()!;
                if (listed.Contains(id) || (_found.Count >= MaxEvents && !_found.ContainsKey(id))) continue;
                _found[id] = JsonMarshal.GetRawUtf8Value(one).Length;
                if (TimeOf(FoundTimes.Of(one).On(request.Clock)) > last) continue; // It must not make up for a lost one.
                events++;
                weight += one.TryGetProperty("massif.count", out var count) ? count.GetInt64() : 1;
            }

            if (_found.Count >= MaxEvents) _error = "one request keeps at most 1,000,000 events";
            if (_found.Count >= MaxEvents || !page.TryGetProperty("next", out var next) || next.GetString() is not { } cursor)
                return (events, weight, answer);
            request = request with { From = cursor, Scope = answer.Scope };
        }
    }

    private async Task<bool> MayCatchUpAsync(SearchAnswer answer, CancellationToken cancel) =>
        TimeProvider.System.GetElapsedTime(_start) is var elapsed && (elapsed < Grace || (elapsed < LagTimeout && answer.Json is not null
            && await cores.GetLagAsync(answer, null, cancel) is { Reason: SearchLagReason.ArchiveBehind }));
}
