using System.CommandLine;
using System.Text.Json;
using Massif.Admin;
using Massif.Cep;
using Massif.Client;
using Massif.Events;

namespace Massif.Cli;

/// <summary>Runs rules over the events that the replicas of a domain keep.</summary>
internal static class ArchiveTest
{
    private const int PageMax = 10_000;
    private const int WhereBytesMax = 5_000; // Of a request line, which has at most 8 KiB.

    /// <summary>Reads the events, as f + 1 replicas have them, and runs the rules. Null if that fails, which is printed.</summary>
    /// <param name="parse">The command line.</param>
    /// <param name="client">Asks the replicas.</param>
    /// <param name="rules">The rules.</param>
    /// <param name="where">The condition for the events to read; null for all.</param>
    /// <param name="times">The time of the events: from when on, and until when.</param>
    /// <param name="cancel">Ends it.</param>
    public static async Task<BacktestResult?> RunAsync(
        ParseResult parse,
        VotingClient client,
        RuleSet rules,
        string? where,
        (DateTimeOffset? From, DateTimeOffset? To) times,
        CancellationToken cancel)
    {
        var (test, draft) = (new Backtest(rules, probes: false), new EventDraft());
        var progress = new BacktestProgress(parse.InvocationConfiguration.Error);
        var warnings = new SearchWarnings(parse, client);
        var page = new SearchRequest { Where = where, Since = times.From, Until = times.To, Limit = PageMax };
        while (true)
        {
            var answer = await warnings.SearchAsync(page, cancel);
            if (answer.Json is not { } json)
            {
                progress.End();
                parse.InvocationConfiguration.Error.WriteLine($"massif rules backtest: {Output.Printable(answer.Trouble!)}");
                return null;
            }

            foreach (var one in json.GetProperty("events").EnumerateArray())
            {
                EventJsonReader.Read(one, draft);
                test.Take(draft, EdgeOf(one));
            }

            progress.Tell(null, test.Events, test.Alarms);
            if (!json.TryGetProperty("next", out var next)) break;
            page = page with { From = next.GetString(), Scope = answer.Scope };
        }

        progress.End();
        warnings.Print();
        var result = test.End() with { IsIncomplete = warnings.IsIncomplete };
        if (result.Events == 0 && page.Where is not null)
        {
            var any = await client.SearchAsync(new() { Since = times.From, Until = times.To, Limit = 1 }, cancel);
            result = result with { LeavesOutOthers = any.Json?.GetProperty("events").GetArrayLength() > 0 };
        }

        var end = times.To is { } to && to < DateTimeOffset.UtcNow ? to : DateTimeOffset.UtcNow;
        return result with { End = Math.Max(result.End, (end - DateTimeOffset.UnixEpoch).Ticks * 100) }; // Most events were not asked for.
    }

    /// <summary>Returns a condition for the events that the rules can count; null if it is too large for a search.</summary>
    public static string? WhereOf(RuleSet rules)
    {
        var where = AnyOf([.. rules.Rules.SelectMany(rule => ConditionsOf(rule.Definition))]);
        // A search may look for fewer texts than a rule.
        return Uri.EscapeDataString(where).Length <= WhereBytesMax && EventFilter.TryParse(where, out _, out _) ? where : null;
    }

    private static string EdgeOf(JsonElement one) => one.GetProperty("event.id").GetString()!.Split('/')[0];

    private static IEnumerable<string> ConditionsOf(RuleDefinition rule)
    {
        if (rule.Steps.Count == 0 && rule.AlarmsOf.Count == 0) yield return rule.Where;
        if (AnyOf([.. rule.Steps.Where(step => rule.AlarmsOfStep(step).Count == 0).Select(step => step.Where)]) is { Length: > 0 } steps)
            yield return rule.Where.Length == 0 ? steps : $"({rule.Where}) and ({steps})";
        if (rule.Unless is { AlarmsOf: [] } answer) yield return answer.Where;
    }

    private static string AnyOf(string[] conditions) =>
        conditions is [var only] ? only : string.Join(" or ", conditions.Select(one => $"({one})"));
}
