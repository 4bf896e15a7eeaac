using Massif.Admin;
using Massif.Cep;
using Massif.Client;
using Massif.WebConsole.Access;

namespace Massif.WebConsole.Rules.Pages;

/// <summary>Runs tests and backtests of rules in the background, within limits that keep the console responsive.</summary>
internal sealed class TestRuns(TimeProvider time)
{
    private const int RunsMax = 4, MinutesMax = 2, EventsMax = 500_000, AlarmsMax = 10_000;
    private const int ExampleLinesMax = 100_000, ExampleCharactersMax = 32 << 20;
    private readonly SharedSlots _slots = new(RunsMax, maxPerParty: RunsMax / 2);

    /// <summary>Runs the examples of a rule.</summary>
    /// <exception cref="InvalidDataException">They are too large.</exception>
    public static List<ExampleResult> Examples(RuleDefinition rule, RuleSnapshot active, OwnParsers parsers, CancellationToken cancel)
    {
        var lines = rule.Examples.SelectMany(example => example.Lines).ToList();
        var characters = lines.Sum(line => (long)line.Repeat * (line.Text.Length + line.Fields.Values.Sum(value => value.Length)));
        if (lines.Sum(line => line.Repeat) > ExampleLinesMax || characters > ExampleCharactersMax)
            throw new InvalidDataException("The examples expand to more than 100,000 lines or 32 MiB. Use: massif rules test FILE");
        var results = ExampleTest.Run(ChainOf(rule, active), parsers: parsers).TakeWhile(_ => !cancel.IsCancellationRequested).ToList();
        cancel.ThrowIfCancellationRequested();
        return results;
    }

    /// <summary>Compiles a rule with those whose alarms it counts, leaving out their examples.</summary>
    /// <exception cref="InvalidDataException">One of them no longer exists.</exception>
    public static RuleSet ChainOf(RuleDefinition rule, RuleSnapshot active)
    {
        var chain = RuleDraft.ChainOf(rule, active.Set).Select(one => one.Id == rule.Id ? one : one with { Examples = [] });
        return RuleSet.TryCreate([.. chain], out var rules, out var errors) ? rules : throw new InvalidDataException(errors[0].Message);
    }

    /// <summary>Runs rules over the archived events that a visitor may see. Also returns why alarms may be missing.</summary>
    public static async Task<(BacktestResult Result, List<string> Warnings)> BacktestAsync(
        UserClient client, RuleSet rules, SearchSpan span, Action<long, int> progress, CancellationToken cancel)
    {
        var warnings = new List<string>();
        var test = new ArchiveBacktest(SearchAsync, progress)
        {
            PageSize = 2_000,
            EventsMax = EventsMax,
            AlarmsMax = AlarmsMax,
            HasExactStages = await client.HasExactStagesAsync(cancel),
        };
        var events = new SearchRequest { Where = ArchiveBacktest.WhereOf(rules), Since = span.Since, Until = span.Until };
        var result = await test.RunAsync(rules, events, cancel);
        if (result.IsTruncated)
        {
            warnings.Add($"Incomplete: stopped at {Text.DateClock(Text.Time(result.End))}, at the limit of {Text.Count(EventsMax)} " +
                $"events or {Text.Count(AlarmsMax)} alarms. Choose a shorter time range, or use: massif rules backtest");
        }

        if (client.Limit is not null) warnings.Add("Only events in your channels were read.");
        return (result, [.. warnings.Distinct(), .. result.Warnings(rules).Select(warning => $"Warning: {warning}")]);

        async Task<SearchAnswer> SearchAsync(SearchRequest page, CancellationToken token)
        {
            var answer = await client.SearchAsync(page, token);
            if (answer.Json is null || answer.Scope == page.Scope) return answer;
            var limits = await client.KeptSinceAsync(answer, token);
            warnings.AddRange(limits.Where(one => one.Concerns(page.Since)).Select(one => one.Sentence(Text.DateClock)));
            if (await client.GetLagAsync(answer, page.Until, token) is { } lag) warnings.Add(lag.Message);
            return answer;
        }
    }

    /// <summary>Returns the result of a run, or why there is none.</summary>
    public async Task<(T? Result, string? Error)> RunAsync<T>(string? user, Func<CancellationToken, Task<T>> run, CancellationToken cancel)
    {
        using var slot = _slots.TryTake(CurrentUser.PartyOf(user));
        if (slot is null) return (default, "The console is busy with other rule tests. Try again.");
        try
        {
            using var timeout = new CancellationTokenSource(TimeSpan.FromMinutes(MinutesMax), time);
            using var either = CancellationTokenSource.CreateLinkedTokenSource(cancel, timeout.Token);
            return (await Task.Run(() => run(either.Token), either.Token), null);
        }
        catch (OperationCanceledException)
        {
            return (default, cancel.IsCancellationRequested ? "Canceled." : $"Timed out after {MinutesMax} minutes. Test fewer events.");
        }
        catch (Exception error) when (error is IOException or InvalidDataException or OperationException)
        {
            return (default, error.Message);
        }
    }
}
