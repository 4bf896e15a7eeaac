using System.Text.Json;
using System.Text.RegularExpressions;
using Massif.Cep;
using Massif.Cep.Stages;
using Massif.Configuration;
using Massif.Domain;
using Massif.Events;

namespace Massif.Client.Queries;

/// <summary>Finds the fields of a query that no event in its time range has, because they make a wrong result look true.</summary>
/// <param name="search">Runs a search with the reader's rights.</param>
public sealed partial class FieldCheck(Func<SearchRequest, CancellationToken, Task<SearchAnswer>> search)
{
    private const int FieldsMax = 32, SampleSize = 20_000, TypeSampleSize = 5_000, NearestMax = 3;

    private static readonly string[] NumberTypes = ["number", "array"];
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(30);

    /// <summary>Warns of each such field, with the nearest names, and of comparisons that the domain's level cannot do.</summary>
    /// <param name="query">The query.</param>
    /// <param name="request">Its search.</param>
    /// <param name="answer">The first page of the result.</param>
    /// <param name="cancel">Cancels the check.</param>
    public async Task<IReadOnlyList<string>> RunAsync(
        UserQuery query, SearchRequest request, SearchAnswer answer, CancellationToken cancel)
    {
        if (answer.Json is not { } result) return [];
        var missed = answer.IsUntyped ? EventFilter.UntypedWarning(request.Where!, !HasMatches(request, result)) : null;
        List<string> warnings = missed is null ? [] : [$"{missed} Run: {Features.UpgradeCommand}"];
        var doubtful = Doubtful(query, request, result).ToList();
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        timeout.CancelAfter(Timeout);
        var range = new SearchRequest
        {
            Clock = request.Clock, Since = request.Since, Until = request.Until, Scope = answer.Scope, Limit = 1, IsUrgent = true,
        };
        var compared = EventFilter.ComparedLabels(query.Condition ?? "").Take(FieldsMax).ToList();
        if (!answer.IsUntyped && (doubtful.Count > 1 || compared.Count > 0))
        {
            // One request usually settles all fields, and each one is recorded in the ledger.
            var any = string.Join(" or ", (compared.Count > 0 ? compared : doubtful.Take(FieldsMax)).Select(Exists));
            var seen = (await AskAsync(range with { Kind = SearchKind.Fields, Where = any, Sample = TypeSampleSize }))
                ?.Read()?.Fields ?? [];
            doubtful.RemoveAll(name => seen.Any(field => field.Name == StageSyntax.FullName(name)));
            warnings.AddRange(
                from name in compared
                where seen.Any(field => (field.Name == name || field.Name == $"labels.{name}") && field.Types.Except(NumberTypes).Any())
                select $"Some values of {name} are not numbers, such as text with a unit. A comparison with a number skips those.");
        }

        var found = await Task.WhenAll(doubtful.Take(FieldsMax).Select(name => OccursAsync(Exists(name))));
        var missing = doubtful.Where((_, i) => found.ElementAtOrDefault(i) == false).ToList();
        if (missing.Count > 0 && await OccursAsync(null) != false)
        {
            var names = await NamesAsync(null);
            if (request.Where is not null) names.AddRange(await NamesAsync(request.Where));
            warnings.AddRange(missing.Select(name => $"No event in the time range has the field {name}.{Suggest(name, names)}"));
        }

        if (doubtful.Where((_, i) => found.ElementAtOrDefault(i) is null).ToList() is [_, ..] unknown)
            warnings.Add($"Could not check whether any event has these fields: {string.Join(", ", unknown)}.");
        return warnings;

        async Task<bool?> OccursAsync(string? where) =>
            (await AskAsync(range with { Where = where, NewestFirst = true }))?.Read()?.Events is { } events ? events.Count > 0 : null;

        async Task<List<string>> NamesAsync(string? where) =>
        [
            .. (await AskAsync(range with { Kind = SearchKind.Fields, Where = where, Sample = SampleSize }))?.Read()?.Fields?
                .Select(field => field.Name) ?? [],
        ];

        async Task<SearchAnswer?> AskAsync(SearchRequest one)
        {
            try
            {
                return await search(one, timeout.Token);
            }
            catch (OperationCanceledException) when (!cancel.IsCancellationRequested)
            {
                return null;
            }
        }
    }

    private static string Exists(string name) => $"exists {FieldSyntax.Quote(StageSyntax.FullName(name))}";

    private static bool HasMatches(SearchRequest request, JsonElement result) => request.Kind switch
    {
        SearchKind.Count or SearchKind.Fields => result.GetProperty("count").GetInt64() > 0,
        SearchKind.Events => result.GetProperty("events").GetArrayLength() > 0,
        SearchKind.Values => result.GetProperty("values").GetArrayLength() > 0,
        SearchKind.Times => result.GetProperty("times").GetArrayLength() > 0,
        _ => request.Kind == SearchKind.Table && result.GetProperty("rows").GetArrayLength() > 1,
    };

    /// <summary>Returns the fields of which the result does not show that they occur.</summary>
    private static IEnumerable<string> Doubtful(UserQuery query, SearchRequest request, JsonElement result)
    {
        var shown = request.Kind == SearchKind.Table && query.Plan is { } plan ? ShownFields(plan, result.GetProperty("rows")) : [];
        var hasMatches = shown.Count > 0 || HasMatches(request, result);
        var tested = hasMatches && !MayMatchWithout().IsMatch(query.Condition ?? "") ? [] : query.FilterFields;
        string[] counted = !hasMatches && request is { Kind: SearchKind.Values, Field: { } field } ? [field] : [];
        var events = request.Kind == SearchKind.Events ? result.GetProperty("events").EnumerateArray().ToList() : [];
        return tested.Concat(counted).Concat(query.Plan?.Fields ?? []).Distinct()
            .Where(name => name is not ("tags" or "event.original" or "_raw" or "massif.channel" or "log.level" or "event.dataset"))
            .Where(name => name != "event.kind") // It has a default.
            .Where(name => !shown.Contains(StageSyntax.FullName(name)) && !events.Exists(one => one.TryGetProperty(name, out _)));
    }

    // An aggregate of no values is null, zero or an empty list.
    private static List<string> ShownFields(StagePlan plan, JsonElement rows) =>
    [
        .. plan.Columns.Where(column => rows.EnumerateArray().Any(row =>
                row.TryGetProperty(column, out var value) && value.GetRawText() is not ("null" or "0" or "[]" or "\"\"")))
            .Select(plan.SourceOf).OfType<string>(),
    ];

    private static string Suggest(string name, List<string> names)
    {
        var (nearest, others) = (new List<string>(), names.Distinct().ToList());
        if (FieldSuggestions.Closest(name) is { } known && FieldNames.NameOf(known) != name) nearest.Add(FieldNames.NameOf(known));
        var byWord = others.ToLookup(WordOf);
        if (Spelling.Closest(WordOf(name), byWord.Select(same => same.Key)) is { } word) nearest.AddRange(byWord[word]);
        nearest.AddRange(others.Where(one => one.EndsWith($".{name.Split('.')[^1]}", StringComparison.OrdinalIgnoreCase)));
        nearest.AddRange(others.Where(one => IsPart(name, one) || IsPart(one, name)));
        var choice = string.Join(" or ", nearest.Distinct().Take(NearestMax).Select(FieldSyntax.Quote));
        return choice.Length > 0 ? $" Did you mean {choice}?" : "";

        static bool IsPart(string part, string whole) =>
            WordOf(part).Length > 3 && WordOf(whole).Contains(WordOf(part), StringComparison.Ordinal);

        static string WordOf(string field) => string.Concat(
            field.Replace("labels.", "", StringComparison.Ordinal).Where(char.IsLetterOrDigit).Select(char.ToLowerInvariant));
    }

    [GeneratedRegex(@"\b(not|or)\b|!=")]
    private static partial Regex MayMatchWithout();
}
