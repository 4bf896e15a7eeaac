using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;
using Massif.Cep;
using Massif.Cep.Lint;
using Massif.Client.Queries;
using Massif.Configuration;
using Massif.Events;
using Massif.Query;
using Massif.Query.Stages;
using Massif.RuleFiles;

namespace Massif.Admin;

/// <summary>A rule that raises an alarm for each group that a search returns.</summary>
/// <param name="Text">The rule file; null if there is an error.</param>
/// <param name="Error">What is invalid in the query, or what a rule cannot express.</param>
/// <param name="Notes">What was chosen for the user, and where the rule can differ from the search.</param>
internal sealed record SearchRule(string? Text, string? Error, IReadOnlyList<string> Notes)
{
    private static readonly QueryAdvice Advice = new(Statistics: null, IsStored: true);

    /// <summary>Translates a query as it was typed.</summary>
    public static SearchRule From(string typed)
    {
        var query = UserQuery.Parse(typed, Advice);
        if (query.Error is { } error) return new(null, $"The query is invalid: {error}", []);
        if (query.SubsearchColumns is not null) return new(null, "A rule cannot run a subsearch. Use an indicator list instead.", []);
        try
        {
            return new SearchTranslation(query).ToRule(typed.Trim());
        }
        catch (InvalidDataException refusal)
        {
            return new(null, refusal.Message, []);
        }
    }
}

/// <summary>Translates one query. It refuses a stage rather than leave it out, if that would change which groups match.</summary>
internal sealed partial class SearchTranslation(UserQuery query)
{
    private const int DefaultWindow = 3_600, QuotedMax = 1_000;

    private readonly List<string> _conditions = query.Condition is null ? [] : [query.Condition];
    private readonly List<string> _notes = [.. query.Hints.Select(hint => hint.Message)];
    private StageGroups? _groups;
    private StageThreshold? _threshold;

    /// <exception cref="InvalidDataException">A rule cannot express the query.</exception>
    public SearchRule ToRule(string typed)
    {
        var stages = query.Plan?.Stages.ToList() ?? [];
        var last = stages.FindLastIndex(stage =>
            stage.Name is not ("eval" or "rex" or "fields" or "table" or "rename" or "sort" or "head" or "dedup" or "lookup"));
        foreach (var stage in stages[..(last + 1)]) Read(stage);
        foreach (var stage in stages[(last + 1)..].Where(one => !KeepsRows(one)))
            if (_threshold is null || stage.Name is not ("sort" or "head")) _notes.Add($"'{stage.Name} {stage.Text}' is left out.");
        var measure = _groups is null ? [] : Measure(_groups);
        var where = _conditions switch
        {
            [] => "exists massif.channel",
            [var only] => only,
            _ => string.Join(" and ", _conditions.Select(one => $"({one})")),
        };
        string[] lines =
        [
            $"id: search-{Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(typed)))[..8]}", // An equal ID replaces a rule.
            "version: 1",
            "title: Events match a search",
            $"description: {Yaml($"Created from the search: {(typed.Length > QuotedMax ? $"{typed[..QuotedMax]}..." : typed)}")}",
            "severity: medium",
            $"where: {Yaml(where)}",
            $"key: [{string.Join(", ", Key(where).Select(Yaml))}]",
            .. measure,
        ];
        var (text, errors) = ($"rules:\n  - {string.Join("\n    ", lines)}\n", new ConfigErrors());
        return RuleFile.Parse("rule", text, errors) is null
            ? throw new InvalidDataException(
                $"A rule cannot express this search: {errors.Items[0].Key.Split('.')[^1]}: {errors.Items[0].Message}.")
            : new(text, null, _notes);
    }

    private static bool KeepsRows(StageOutline stage) =>
        stage.Name is "fields" or "table" || (stage.Name == "sort" && !RowLimit().IsMatch(stage.Text));

    private static InvalidDataException Refusal(string part, string reason) => new($"A rule cannot express '{part}': {reason}.");

    private static string Number(decimal number) => number.ToString(CultureInfo.InvariantCulture);

    private void Read(StageOutline stage)
    {
        switch (stage.Name)
        {
            case "where" when _groups is null:
                _conditions.Add(StageFilter.ConditionOf(stage.Text)
                    ?? throw Refuse("it compares fields with fixed values. Write this test as a filter, before the first '|'"));
                break;
            case "where":
                _threshold = (_threshold is null ? _groups.ThresholdOf(stage.Text) : null)
                    ?? throw Refuse("it has one threshold, such as 'where count > 10'. Tests of fields belong before the first '|'");
                break;
            case "stats" or "timechart": _groups = _groups is null ? new(stage) : throw Refuse("it groups events only once"); break;
            case "top" or "rare": throw Refuse("it does not rank groups. Write 'stats count() by FIELD | where count > N'");
            default:
                if (!KeepsRows(stage)) throw Refuse("it has only filters, one stats or timechart, and a threshold");
                break;
        }

        InvalidDataException Refuse(string reason) => Refusal($"{stage.Name} {stage.Text}".TrimEnd(), reason);
    }

    private List<string> Key(string where)
    {
        if (_groups is not { Keys.Count: > 0 })
        {
            _notes.Add($"A rule needs a key, and the search has no 'by'. Each {(_groups is null ? "host" : "channel")} has its own alarm.");
            return [_groups is null ? "host.name?" : "massif.channel"];
        }

        var key = _groups.Keys.Select(one => one.Field ?? throw Refusal($"by {one.Column}", "its key has only fields that events share"))
            .Distinct().Select(FieldSyntax.Quote)
            .Select(name => !_groups.KeepsNull || RuleLint.Requires(where, name) ? name : $"{name}?").ToList();
        if (key.Exists(name => name.EndsWith('?')))
            _notes.Add("As in the search, events that lack a key field form a group. To skip them, remove the '?' from the key.");
        foreach (var (_, field) in _groups.Keys) NoteArrays(field!);
        return key;
    }

    private List<string> Measure(StageGroups groups)
    {
        if (_threshold is null) _notes.Add("The search has no threshold such as '| where count > 10', so the threshold is 1.");
        var (aggregate, op, limit) = _threshold ?? new(groups.Aggregates[0], ">=", 1);
        var (function, column) = (aggregate.Function, aggregate.Column);
        if (groups.Aggregates.Count > 1)
        {
            var others = groups.Aggregates.Where(one => one != aggregate).Select(one => one.Column);
            _notes.Add($"A rule has one aggregate, {column}. Left out: {string.Join(", ", others)}.");
        }

        if (aggregate.Field is null) throw Refusal(column, "it aggregates a field, not an expression. Tests belong before the first '|'");
        var name = StageSyntax.FullName(aggregate.Field);
        var (field, test) = (FieldSyntax.Quote(name), $"{column} {op} {Number(limit)}");
        if (_threshold is not null && (function, op[0]) is ("max", '>') or ("min", '<'))
        {
            _conditions.Add($"{field} {op} {Number(limit)}"); // One such event decides.
            return [];
        }

        List<string> lines = function switch
        {
            "count" => [],
            "dc" => [$"distinct: {Yaml(field)}"],
            "sum" => [$"sum: {Yaml(field)}"],
            "avg" => [$"average: {Yaml(field)}"],
            "percentile" when groups.PercentOf(aggregate) is { } rank => [$"percentile: {Yaml(field)}", $"percentile_of: {Number(rank)}"],
            _ => throw Refusal(column, "it measures count, dc, sum, avg, a whole percentile, a max above a limit or a min below one"),
        };
        if (op[0] == '<') throw Refusal(test, "it raises an alarm when a value rises to a threshold. For missing events, see 'unless'");
        if (aggregate.Field.Length > 0) NoteArrays(name);
        if (aggregate is { Function: "count", Field.Length: > 0 }) _conditions.Add($"exists {field}");
        if (function == "count") _notes.Add("The rule counts \"message repeated 3 times\" as 3 events, and the search as 1.");
        if (function is "avg" or "percentile") _notes.Add($"The rule tests {column} at every event, so one high value can be enough.");
        var isWhole = function is "count" or "dc" || (function != "avg" && FieldNames.TryParse(name, out _));
        var threshold = op == ">" ? (isWhole ? decimal.Floor(limit) + 1 : RuleDefinition.ThresholdAbove(limit))
            : isWhole ? decimal.Ceiling(limit) : limit;
        if (aggregate.Field.Length == 0) threshold = Math.Max(threshold, 1); // Every group has an event.
        var most = function == "count" ? RuleDefinition.ThresholdMax
            : function == "dc" ? RuleDefinition.DistinctMax : RuleDefinition.AmountMax;
        var floor = function is "avg" or "percentile" ? -most : 0;
        if (threshold <= floor || threshold > most)
            throw Refusal(test, $"its threshold for {function} is above {Number(floor)} and at most {Number(most)}");
        var comment = op == ">" ? $" # more than {Number(limit)}" : "";
        return [.. lines, $"threshold: {Number(threshold)}{comment}", $"window_seconds: {Number(Window(groups))}"];
    }

    private decimal Window(StageGroups groups)
    {
        _notes.Add(groups.Seconds is null
            ? "The search covers its whole time range, and the rule a sliding window of one hour. Adjust window_seconds."
            : "The rule's window slides over the time of receipt, so it also finds bursts that straddle two intervals of the search.");
        var seconds = groups.Seconds ?? DefaultWindow;
        return decimal.IsInteger(seconds) && seconds <= RuleDefinition.WindowSecondsMax
            ? seconds
            : throw Refusal($"span={Number(seconds)}s", "its window is a whole number of seconds, up to one week");
    }

    private void NoteArrays(string field)
    {
        if (!FieldNames.TryParse(field, out _) || field == "tags")
            _notes.Add($"If {field} is an array, the rule takes it as one text, and the search item by item.");
    }

    private static string Yaml(string text)
    {
        if (PlainName().IsMatch(text)) return text;
        var runes = text.EnumerateRunes().ToList();
        if (!runes.Exists(NeedsEscape)) return $"'{text.Replace("'", "''", StringComparison.Ordinal)}'";
        return $"\"{string.Concat(runes.Select(Escaped))}\"";

        static bool NeedsEscape(Rune rune) => Rune.IsControl(rune) || EventText.IsUnprintable(rune) || rune.Value >= 0xFFFD;

        static string Escaped(Rune rune) => rune.Value switch
        {
            '"' or '\\' => $"\\{rune}",
            '\n' => "\\n",
            _ => NeedsEscape(rune) ? FormattableString.Invariant($"\\U{rune.Value:X8}") : rune.ToString(),
        };
    }

    [GeneratedRegex(@"^[a-z_]+\.[A-Za-z0-9_.]+\z")]
    private static partial Regex PlainName();

    [GeneratedRegex(@"^(?!0\s)([0-9.]|(?i:limit)\s*=)")]
    private static partial Regex RowLimit();
}
