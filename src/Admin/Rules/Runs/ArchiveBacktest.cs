using System.Text.Json;
using Massif.Cep;
using Massif.Client;
using Massif.Events;
using Massif.Query;

namespace Massif.Admin;

/// <summary>Runs rules over the archived events of a domain.</summary>
/// <param name="search">Requests one page from the cores.</param>
/// <param name="progress">Receives the number of events and alarms after each page.</param>
internal sealed class ArchiveBacktest(Func<SearchRequest, CancellationToken, Task<SearchAnswer>> search, Action<long, int> progress)
{
    private const int WhereBytesMax = 5_000; // Of a request line, which has at most 8 KiB.

    /// <summary>Gets the number of events per request.</summary>
    public int PageSize { get; init; } = 10_000;

    /// <summary>Gets after how many events no further page is read.</summary>
    public long EventsMax { get; init; } = long.MaxValue;

    /// <summary>Gets after how many alarms no further page is read.</summary>
    public int AlarmsMax { get; init; } = int.MaxValue;

    /// <summary>Gets whether the domain has <c>Feature.ExactStages</c>.</summary>
    public bool HasExactStages { get; init; } = true;

    /// <summary>Runs the rules over the events that a search finds.</summary>
    /// <exception cref="IOException">Fewer than f + 1 cores returned the same page.</exception>
    public async Task<BacktestResult> RunAsync(RuleSet rules, SearchRequest events, CancellationToken cancel)
    {
        var (test, draft) = (new Backtest(rules, probes: false) { HasExactStages = HasExactStages }, new EventDraft());
        var page = events with { Limit = PageSize };
        while (true)
        {
            var answer = await search(page, cancel);
            cancel.ThrowIfCancellationRequested();
            var json = answer.Json ?? throw new IOException(answer.Error);
            foreach (var one in json.GetProperty("events").EnumerateArray())
            {
                EventJsonReader.Read(one, draft);
                test.Take(draft, EdgeOf(one));
            }

            progress(test.Events, test.Alarms);
            if (!json.TryGetProperty("next", out var next)) break;
            if (test.Events >= EventsMax || test.Alarms >= AlarmsMax) return test.End() with { IsTruncated = true };
            page = page with { From = next.GetString(), Scope = answer.Scope };
        }

        var end = events.Until is { } until && until < DateTimeOffset.UtcNow ? until : DateTimeOffset.UtcNow;
        if (rules.Rules is [{ Definition.Process: not null }]) test.Advance((end - DateTimeOffset.UnixEpoch).Ticks * 100);
        var result = test.End();
        if (result.Events == 0 && events.Where is not null)
        {
            var any = await search(events with { Where = null, Limit = 1 }, cancel);
            result = result with { LeavesOutOthers = any.Json?.GetProperty("events").GetArrayLength() > 0 };
        }

        return result with { End = Math.Max(result.End, (end - DateTimeOffset.UnixEpoch).Ticks * 100) }; // Most events were not asked for.
    }

    /// <summary>Returns a condition for the events that the rules can count; null if it is too large for a search.</summary>
    public static string? WhereOf(RuleSet rules)
    {
        if (rules.Rules.Any(rule => rule.Search is { FixedFilter: null })) return null;
        var where = AnyOf([.. rules.Rules.SelectMany(rule =>
            rule.Search?.FixedFilter!.Sources ?? ConditionsOf(rule.Definition.WithConditions(EventFilter.Expand)))]);
        // A search may look for fewer texts than a rule.
        var fits = Uri.EscapeDataString(where).Length <= WhereBytesMax && EventFilter.TryParseSearch(where, out _, out _);
        return fits && (rules.Lists.IsEmpty || !rules.Indicators.IsEmpty) ? where : null;
    }

    private static string EdgeOf(JsonElement one) => one.GetProperty("event.id").GetString()!.Split('/')[0];

    private static IEnumerable<string> ConditionsOf(RuleDefinition rule)
    {
        if (rule is { Steps: [], AlarmsOf: [], Process: null }) yield return rule.Where;
        var parts = rule.Process?.ActivityNames().Select(rule.Process.ConditionOf)
            ?? rule.Steps.Where(step => rule.AlarmsOfStep(step).Count == 0).Select(step => step.Where);
        if (AnyOf([.. parts]) is { Length: > 0 } steps)
            yield return rule.Where.Length == 0 ? steps : $"({rule.Where}) and ({steps})";
        if (rule.Unless is { AlarmsOf: [] } answer) yield return answer.Where;
    }

    private static string AnyOf(string[] conditions) =>
        conditions is [var only] ? only : string.Join(" or ", conditions.Select(one => $"({one})"));
}
