using System.Text.RegularExpressions;
using Massif.Cep.Lint;
using Massif.Client.Queries;
using Massif.Configuration;
using Massif.Events;
using Massif.Get.Audit;
using Massif.Mis.Edge.Processing.Parsers;

namespace Massif.Admin;

/// <summary>The values of <c>event.action</c> and <c>event.dataset</c> that built-in parsers, probes and nodes set.</summary>
internal static partial class KnownValues
{
    private const string Action = "event.action", Dataset = "event.dataset";
    private const int HintsMax = 5, ShownMax = 100;

    private static readonly Lazy<Dictionary<string, HashSet<string>>> ByField = new(Read);

    /// <summary>Returns a query with hints about its unknown values, for the case that it finds nothing.</summary>
    public static UserQuery AddHints(UserQuery query)
    {
        var unknown = RuleLint.WantedValues(query.Condition ?? "").Distinct().Where(one => IsUnknown(one.Field, one.Value)).Take(HintsMax);
        return query with { HintsIfEmpty = [.. query.HintsIfEmpty, .. unknown.SelectMany(one => HintsFor(query, one.Field, one.Value))] };
    }

    /// <summary>Returns whether a field has a list of values, and this is not on it.</summary>
    public static bool IsUnknown(string field, string value) =>
        field is Action or Dataset && value.Length > 0 && !ByField.Value[field].Contains(value);

    /// <summary>Returns the known value that is nearest to an unknown one; null if none is close.</summary>
    public static string? Closest(string field, string value) => Spelling.Closest(value, ByField.Value[field]);

    /// <summary>Returns a warning for an unknown value; null for any other.</summary>
    public static string? Check(string field, string value) => IsUnknown(field, value)
        ? $"{Describe(field, value)}{(Closest(field, value) is { } closest ? $" Did you mean {closest}?" : "")}"
        : null;

    private static string Describe(string field, string value) =>
        $"No built-in parser sets {field} to '{(value.Length > ShownMax ? $"{value[..ShownMax]}..." : value)}'; only your own parsers " +
        "or structured logs could.";

    private static IEnumerable<QueryHint> HintsFor(UserQuery query, string field, string value)
    {
        yield return new(Describe(field, value));
        var typed = Regex.Match(query.Filter, $@"(?<![\w.]){Regex.Escape(value)}(?![\w.])");
        if (typed.Success && Closest(field, value) is { } closest)
            yield return new($"Did you mean {closest}?", query.Replace(new(typed.Index, value), closest));
    }

    // Compiling the parsers would take longer than the search that needs a hint.
    private static Dictionary<string, HashSet<string>> Read()
    {
        var known = new Dictionary<string, HashSet<string>>
        {
            [Action] =
            [
                .. typeof(EventActions).GetProperties().Select(word => $"{word.GetValue(null)}"), .. AuditParser.Actions, "source_unparsed",
            ],
            [Dataset] =
            [
                .. typeof(Datasets).GetProperties().Select(word => $"{word.GetValue(null)}"),
                "massif.probe", "massif.topic", "massif.topic.direct", "container_ledger", "forwarded", "forwarded.alarm",
            ],
        };
        var assembly = typeof(ParserSet).Assembly;
        foreach (var name in assembly.GetManifestResourceNames().Where(name => name.EndsWith(".yaml", StringComparison.Ordinal)))
        {
            using var reader = new StreamReader(assembly.GetManifestResourceStream(name)!);
            foreach (Match setting in Setting().Matches(reader.ReadToEnd()))
                known[setting.Groups[1].Value is "dataset" or Dataset ? Dataset : Action].Add(setting.Groups[2].Value);
        }

        return known;
    }

    [GeneratedRegex(@"(?m)(^alert|^dataset|event\.action|event\.dataset): +['""]?([a-z0-9._-]+)")]
    private static partial Regex Setting();
}
