using System.Collections.Immutable;
using System.Text.Json;
using Massif.Query;
using Massif.Query.Stages;
using static System.FormattableString;

namespace Massif.Client;

/// <summary>Runs the subsearches of one request, and then the request with their values, all on the same positions of the feed.</summary>
/// <param name="request">The request. Each subsearch has stages, and returns one column.</param>
/// <param name="search">Runs a search with the reader's rights.</param>
/// <param name="findLimits">Returns which events a search could not read.</param>
internal sealed class SubsearchRun(
    SearchRequest request, Func<SearchRequest, Task<SearchAnswer>> search, Func<SearchAnswer, Task<List<KeptSince>>> findLimits)
{
    private const int MaxFilterLength = 4_096; // A core accepts no longer condition, and its audit record has all of that.
    private const int MaxValues = 1_000; // The aggregate "values" keeps no more, and hardly more fit in a filter.
    private const int ExcerptLength = 80;

    private readonly List<SearchAnswer> _answers = [];
    private ImmutableDictionary<string, IReadOnlyList<string>> _values =
        request.Scope?.SubsearchValues ?? ImmutableDictionary<string, IReadOnlyList<string>>.Empty;

    private SearchScope? Scope => _answers.Count > 0 ? _answers[^1].Scope : request.Scope;

    /// <summary>Returns the answer to the request. Its scope keeps the values for the next pages.</summary>
    public async Task<SearchAnswer> RunAsync(IReadOnlyList<string> queries)
    {
        foreach (var query in queries.Where(query => !_values.ContainsKey(query)))
            if (await CollectAsync(query) is { } failure) return failure;

        var longest = queries.MaxBy(query => _values[query].Sum(value => value.Length))!;
        if (!Subsearches.TryReplace(request.Where!, _values, out var where, out var error))
            return Invalid(longest, $"cannot be used: {error}");
        if (where.Length > MaxFilterLength)
        {
            var size = Invariant($"has {_values[longest].Count:N0} values, which make the filter {where.Length:N0} characters long");
            return Invalid(longest, Invariant($"{size}, and the limit is {MaxFilterLength:N0}. Narrow it"));
        }

        var answer = await search(request with { Where = where, Scope = Scope });
        return WithFindings(answer) with { Scope = answer.Scope with { SubsearchValues = _values } };
    }

    private static string TextOf(JsonElement value) => value.ValueKind == JsonValueKind.String ? value.GetString()! : value.GetRawText();

    private static List<string> ItemsOf(JsonElement values) => values.ValueKind switch
    {
        JsonValueKind.Null => [],
        JsonValueKind.Array => [.. values.EnumerateArray().Select(TextOf)],
        _ => [TextOf(values)],
    };

    /// <summary>Runs one subsearch, and keeps its values. Returns the answer to the whole request if that fails.</summary>
    private async Task<SearchAnswer?> CollectAsync(string query)
    {
        if (RequestFor(query) is not { } inner) return Invalid(query, "is not a filter with stages that return one column");
        var answer = await search(inner);
        if (answer.Read() is not { Rows: [var row] } table)
            return answer with { Json = null, Error = ErrorAbout(query, $"failed: {answer.Error ?? "invalid response"}") };

        if (answer.Missing is [var missing, ..])
            return answer with { Json = null, Error = ErrorAbout(query, $"is incomplete. {missing.Sentence.TrimEnd('.')}") };

        var total = row.GetProperty("total").GetDecimal();
        if (total > MaxValues)
        {
            var about = table.Notes?.Any(note => note.Kind == "estimate") == true ? "about " : "";
            var limit = Invariant($"{MaxValues:N0} values in a filter of {MaxFilterLength:N0} characters");
            return Invalid(query, Invariant($"has {about}{total:N0} values, and the limit is {limit}. Narrow it"));
        }

        // Stages such as top and dedup note the rows that lack their field, which have no value to lose.
        var omission = table.Notes?.FirstOrDefault(note =>
            note.Kind == "omitted" && !note.Text.StartsWith("Rows without ", StringComparison.Ordinal));
        if (omission is not null) return Invalid(query, $"is incomplete. {omission.Text.TrimEnd('.')}");
        if ((await findLimits(answer)).Exists(kept => kept.IsIncomplete && kept.Concerns(request.Since)))
        {
            var error = ErrorAbout(query, "is incomplete: too few cores can confirm the oldest events in the time range");
            return answer with { Json = null, Error = error };
        }

        _answers.Add(answer);
        _values = _values.Add(query, row.TryGetProperty("found", out var found) ? ItemsOf(found) : []);
        return null;
    }

    // Both aggregates have a bounded size, so that a million values cost the cores no more memory than a hundred thousand.
    private SearchRequest? RequestFor(string query)
    {
        var pipe = StageSyntax.IndexOfStages(query);
        if (pipe < 0 || !StagePlan.TryParse(query, new() { IsExact = true }, out var plan, out _, pipe)) return null;
        if (plan.Columns.ToList() is not [var name]) return null;
        var filter = query[SubsearchSyntax.FilterStart(query)..pipe];
        string? where = null;
        if (!string.IsNullOrWhiteSpace(filter) && !UserSearch.TryRead(filter, out where, out _)) return null;
        if (request.SubsearchLimit is { } limit) where = where is null ? limit : $"{limit} and ({where})";

        var column = SubsearchSyntax.Column(name);
        return request with
        {
            Kind = SearchKind.Table,
            Where = where,
            Stages = $"{plan.Text} | stats values({column}) as found, dc({column}) as total",
            Scope = Scope,
            Limit = 1,
            From = null,
            Sql = null,
            SplitBy = null,
            NewestFirst = false,
            OnProgress = null,
        };
    }

    /// <summary>Adds what only the subsearches have learned: why the scope was chosen, and which cores were outvoted.</summary>
    private SearchAnswer WithFindings(SearchAnswer answer)
    {
        if (_answers.FindLast(inner => inner.Ranges.Count > 0) is { } chooser) answer = answer.WithRangesOf(chooser);
        var outvoted = _answers.SelectMany(inner => inner.Replicas).Where(core => core.State == ReplicaState.Differs).ToList();
        return answer with { Replicas = [.. answer.Replicas.Select(core => outvoted.Find(other => other.Id == core.Id) ?? core)] };
    }

    private SearchAnswer Invalid(string query, string problem) => new(null, new(0, 0), [], ErrorAbout(query, problem)) { IsInvalid = true };

    private string ErrorAbout(string query, string problem)
    {
        var position = request.SubsearchColumns?.TryGetValue(query, out var column) == true ? Invariant($"column {column}: ") : "";
        var excerpt = query.Length > ExcerptLength ? $"{query[..ExcerptLength]}..." : query;
        return $"{position}the subsearch [{excerpt}] {problem}";
    }
}
