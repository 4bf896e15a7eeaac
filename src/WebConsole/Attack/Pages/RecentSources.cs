using System.Runtime.CompilerServices;
using Massif.Admin;
using Massif.Client;
using Massif.Contracts;
using Massif.WebConsole.Access;

namespace Massif.WebConsole.Attack.Pages;

/// <summary>Which rules had data in the last 24 hours.</summary>
/// <param name="HasData">By rule ID; null if it is unknown.</param>
/// <param name="Warnings">Why the result may be incomplete.</param>
internal sealed record RuleCoverage(IReadOnlyDictionary<string, bool?> HasData, IReadOnlyList<string> Warnings);

/// <summary>Finds out which sources send, with at most five searches a minute however many rules there are.</summary>
internal sealed class RecentSources(TimeProvider time) : IDisposable
{
    private const int ValuesMax = 1_000;
    private readonly KeptAnswers<Survey> _surveys = new(time);

    /// <summary>Returns the coverage within the visitor's channels.</summary>
    public async Task<RuleCoverage> GetAsync(UserClient client, RuleSnapshot rules)
    {
        var survey = (await _surveys.GetAsync(client, now => SearchAsync(client, now.AddDays(-1)), default))!;
        return await Task.Run(() => survey.Results.GetValue(
            rules,
            _ => new(survey.Values is { } values ? new SourceCoverage(values) { Lists = survey.Lists }.Of(rules.Set) : [],
                survey.Warnings)));
    }

    /// <inheritdoc />
    public void Dispose() => _surveys.Dispose();

    private static async Task<Survey?> SearchAsync(UserClient client, DateTimeOffset since)
    {
        var (values, warnings) = (new Dictionary<string, IReadOnlyList<string>>(), new List<string>());
        var request = new SearchRequest { Kind = SearchKind.Values, Since = since, Limit = ValuesMax, IsUrgent = true };
        foreach (var field in SourceCoverage.Fields)
        {
            var answer = await client.SearchAsync(request with { Field = field }, default);
            if (!Add(field, answer)) return new(null, [$"It is unknown which sources send, because a search failed: {answer.Error}"]);
            if (field != SourceCoverage.Dataset) continue;
            var limits = await client.KeptSinceAsync(answer, default);
            warnings.AddRange(limits.Where(one => one.Concerns(since)).Select(one => one.Sentence(Text.Utc)));
            if (await client.GetLagAsync(answer, since.AddHours(23), default) is { } lag) warnings.Add(lag.Message);
        }

        if (values[SourceCoverage.Dataset].Contains("windows.eventlog"))
        {
            request = request with { Field = SourceCoverage.WindowsChannel, Where = "event.dataset starts_with windows" };
            var answer = await client.SearchAsync(request, default);
            if (!Add(request.Field, answer)) warnings.Add($"All Windows event log channels count as sending: {answer.Error}");
        }

        var lists = (await client.QueryAsync(IntelApi.Lists, Empty.Value, default))?.Lists;
        if (lists is null) warnings.Add("The cores returned no indicator lists, so rules that use them count as without data.");
        warnings.AddRange(values.Where(one => one.Value.Count == ValuesMax)
            .Select(one => $"Only the {Text.Count(ValuesMax)} most frequent values of {one.Key} count as sending."));
        var active = (lists ?? []).Where(list => list.Indicators > 0 && !(list.Expires <= since.AddDays(1)));
        return new(values, warnings) { Lists = [.. active.Select(list => list.Name)] };

        bool Add(string field, SearchAnswer answer) =>
            answer.Read()?.Values is { } found && values.TryAdd(field, [.. found.Select(one => one.Value)]);
    }

    private sealed record Survey(Dictionary<string, IReadOnlyList<string>>? Values, IReadOnlyList<string> Warnings)
    {
        public IReadOnlyList<string> Lists { get; init; } = [];

        public ConditionalWeakTable<RuleSnapshot, RuleCoverage> Results { get; } = [];
    }
}
