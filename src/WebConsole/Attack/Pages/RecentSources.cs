using System.Runtime.CompilerServices;
using System.Text.Json;
using Massif.Admin;
using Massif.Client;
using Massif.Contracts;
using Massif.Query.Stages;
using Massif.WebConsole.Access;

namespace Massif.WebConsole.Attack.Pages;

/// <summary>Finds out which kinds of events arrive, with at most five searches a minute however many rules there are.</summary>
internal sealed class RecentSources(TimeProvider time) : IDisposable
{
    private const int MaxValues = 1_000;

    // Only these logs have settings, and few enough codes to list.
    private const string HasSettings = "(event.dataset starts_with windows or event.dataset == auditd)";
    private const string ProcessStart = "4688";

    private readonly KeptAnswers<Survey> _surveys = new(time);

    /// <summary>Returns the coverage within the visitor's channels.</summary>
    public async Task<RuleCoverage> GetAsync(UserClient client, RuleSnapshot rules, IReadOnlySet<string> disabled)
    {
        var survey = (await _surveys.GetAsync(client, now => SearchAsync(client, now.AddDays(-1)), default))!;
        if (survey.Events is not { } events) return new(new Dictionary<string, bool?>(), [], survey.Warnings);
        if (survey.Results.TryGetValue(rules, out var known) && known.Disabled.SetEquals(disabled)) return known.Coverage;
        var coverage = await Task.Run(() => RuleCoverage.Of(rules.Set, events, disabled)) with { Warnings = survey.Warnings };
        survey.Results.AddOrUpdate(rules, new(disabled, coverage));
        return coverage;
    }

    /// <inheritdoc />
    public void Dispose() => _surveys.Dispose();

    private static async Task<Survey?> SearchAsync(UserClient client, DateTimeOffset since)
    {
        var range = new SearchRequest
        {
            Kind = SearchKind.Values,
            Clock = SearchClock.Arrival,
            Since = since,
            Limit = MaxValues,
            IsUrgent = true,
        };
        var answer = await client.SearchAsync(range with { Field = KindCondition.Program }, default);
        if (answer.Read()?.Values is not { } programs)
            return new(null, [$"It is unknown which sources send, because a search failed: {answer.Error}"]);
        var limits = await client.KeptSinceAsync(answer, default);
        var warnings = limits.Where(one => one.Concerns(since)).Select(one => one.Sentence(Text.Utc)).ToList();
        if (await client.GetLagAsync(answer, since.AddHours(23), default) is { } lag) warnings.Add(lag.Message);
        if (programs.Count == MaxValues) warnings.Add($"Only the {Text.Count(MaxValues)} most frequent programs count as sending.");
        if ((await FindKindsAsync(client, range, warnings) ?? await FindDatasetsAsync(client, range)) is not { } events)
            return new(null, warnings);

        var lists = (await client.QueryAsync(IntelApi.Lists, Empty.Value, default))?.Lists;
        if (lists is null) warnings.Add("The cores returned no indicator lists, so rules that use them count as without data.");
        var active = (lists ?? []).Where(list => list.Indicators > 0 && !(list.Expires <= since.AddDays(1)));
        events = events with { Programs = [.. programs.Select(one => one.Value)], Lists = [.. active.Select(list => list.Name)] };
        var tables = (await client.QueryAsync(TableApi.List, Empty.Value, default))?.Tables ?? [];
        return new(events with { Tables = [.. tables.Select(table => table.Name)] }, warnings);
    }

    private static async Task<RecentEvents?> FindKindsAsync(UserClient client, SearchRequest range, List<string> warnings)
    {
        var kinds = new List<EventKind>();
        foreach (var (where, fields) in new[] { ($"not {HasSettings}", EventKind.Fields[..3]), (HasSettings, EventKind.Fields) })
        {
            var stages = $"stats count() as n by {string.Join(", ", fields.Select(StageSyntax.KeepingNull))} | sort -n";
            var answer = await client.SearchAsync(range with { Kind = SearchKind.Table, Where = where, Stages = stages }, default);
            if (answer.Read() is not { Rows: { } rows } response)
            {
                warnings.Add($"The settings of sources are not checked, because a search failed: {answer.Error}");
                return null;
            }

            if (response.More == true) warnings.Add($"Only the {Text.Count(rows.Count)} most frequent kinds of events count as sending.");
            kinds.AddRange(rows.Select(row => EventKind.Of(field => fields.Contains(field) ? TextOf(row, field) : null)));
        }

        var starts = kinds.FindAll(kind => kind is { Dataset: "windows.security", Code: ProcessStart });
        if (starts.Count == 0 || await HasCommandLinesAsync(client, range, warnings)) return new(kinds);
        return new([.. kinds.Except(starts), .. starts.Select(kind => kind with { LacksCommandLine = true })]);
    }

    private static async Task<bool> HasCommandLinesAsync(UserClient client, SearchRequest range, List<string> warnings)
    {
        const string Where = $"event.dataset == windows.security and event.code == {ProcessStart} and process.command_line != \"\"";
        var answer = await client.SearchAsync(range with { Kind = SearchKind.Events, Where = Where, Limit = 1 }, default);
        var events = answer.Read()?.Events;
        if (events is null) warnings.Add($"Event {ProcessStart} counts as without command lines, because a search failed: {answer.Error}");
        return events is [_, ..];
    }

    // Block summaries answer this, so it can succeed where the stages time out.
    private static async Task<RecentEvents?> FindDatasetsAsync(UserClient client, SearchRequest range)
    {
        var datasets = (await client.SearchAsync(range with { Field = EventKind.Fields[0] }, default)).Read()?.Values;
        return datasets is null ? null : new([.. datasets.Select(one => new EventKind(one.Value))]) { Settings = [] };
    }

    private static string TextOf(JsonElement row, string column) => row.TryGetProperty(column, out var value) ? value.ToString() : "";

    private sealed record Result(IReadOnlySet<string> Disabled, RuleCoverage Coverage);

    private sealed record Survey(RecentEvents? Events, IReadOnlyList<string> Warnings)
    {
        public ConditionalWeakTable<RuleSnapshot, Result> Results { get; } = [];
    }
}
