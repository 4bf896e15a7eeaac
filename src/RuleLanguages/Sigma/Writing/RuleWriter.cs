using System.Text.RegularExpressions;
using Massif.Cep;
using Massif.RuleLanguages.Sigma.Model;

namespace Massif.RuleLanguages.Sigma.Writing;

/// <summary>A rule's condition in Massif's own language, or why there is none.</summary>
/// <param name="Where">The condition; empty if no event could ever match.</param>
/// <param name="Reason">Why there is none; with a condition, what it does not leave out.</param>
/// <param name="Datasets">The datasets whose events it accepts, in alphabetical order.</param>
internal readonly record struct WrittenRule(string Where, string Reason, params IReadOnlyList<string> Datasets);

/// <summary>Writes rules in Massif's own language.</summary>
internal static partial class RuleWriter
{
    private const string DefaultKey = "host.name?";
    private const int DescriptionMax = 2_000, AttackMax = 32;

    /// <summary>Writes the condition of a rule for all datasets whose events it can match.</summary>
    /// <exception cref="SigmaException">It says something that Massif cannot do.</exception>
    public static WrittenRule Condition(SigmaRule rule, SourceCatalog catalog)
    {
        if (rule.Condition.Tests.All(test => test.Field != "event.dataset")) return new("", $"no parser provides events for {rule.Source}");
        var groups = new Dictionary<string, List<string>>(StringComparer.Ordinal);
        var isSame = rule.Condition.Tests.Count(test => test.Field == "event.dataset") == 1;
        var (ignored, missing) = (new SortedSet<string>(StringComparer.Ordinal), (IReadOnlyList<string>?)null);
        List<string>? untested = null; // Fields that none of the datasets has.
        foreach (var dataset in catalog.Datasets)
        {
            var writer = new ConditionWriter(catalog, dataset);
            switch (writer.Write(rule.Condition))
            {
                case Condition condition:
                    if (!groups.TryGetValue(condition.Within("and"), out var same)) groups.Add(condition.Within("and"), same = []);
                    same.Add(dataset);
                    ignored.UnionWith(writer.Ignored);
                    untested = [.. condition.Missing.Intersect(untested ?? condition.Missing)];
                    isSame &= !writer.IsOnlyForThese;
                    break;
                case Unknown unknown when missing is null || unknown.Fields.Count < missing.Count:
                    missing = unknown.Fields;
                    break;
                case Known { IsTrue: true }:
                    missing ??= [.. writer.Ignored];
                    break;
            }
        }

        if (groups.Count == 0) return new("", WhyNone(rule, missing));
        var names = groups.Values.SelectMany(same => same).Order(StringComparer.Ordinal).ToList();
        if (groups.Count > 1 && isSame && new ConditionWriter(catalog, names).Write(rule.Condition) is Condition common)
            groups = new(StringComparer.Ordinal) { [common.Within("and")] = names };
        var all = Datasets(names);
        var where = groups.Count == 1
            ? $"{all} and {groups.Keys.First()}"
            : $"{all} and ({string.Join(" or ", groups.Select(group => $"{Datasets(group.Value)} and {group.Key}"))})";
        return new(where, string.Join("; ", Omits("exclusions", ignored).Concat(Omits("alternatives", untested!))), names);

        static string[] Omits(string what, ICollection<string> fields) =>
            fields.Count == 0 ? [] : [$"omits {what} that need {string.Join(", ", fields)}"];
    }

    /// <summary>Writes a rule that raises an alarm for the first event of each key.</summary>
    public static RuleDefinition Definition(SigmaHead head, string where, IReadOnlyList<string> key) => new()
    {
        Id = $"sigma-{head.Id}",
        Version = head.Version,
        Title = head.Title,
        Description = head.Description.Length <= DescriptionMax ? head.Description : head.Description[..DescriptionMax],
        Author = head.Author,
        Severity = head.Severity,
        Attack = [.. AttackIds.Current(head.Tags.Select(TechniqueOf).OfType<string>()).Take(AttackMax)],
        Where = where,
        Key = key,
        WindowSeconds = 1,
    };

    private static string? TechniqueOf(string tag) =>
        Technique().Match(tag) is { Success: true } match ? match.Groups[1].Value.ToUpperInvariant() : null;

    /// <summary>Returns the key that a pipeline set with the attribute <c>key</c>.</summary>
    public static IReadOnlyList<string> KeyOf(SigmaRule rule) =>
        rule.Attributes.GetValueOrDefault("key", DefaultKey).Split(',', StringSplitOptions.TrimEntries);

    [GeneratedRegex(@"^attack\.(t\d{4}(?:\.\d{3})?)$", RegexOptions.IgnoreCase)]
    private static partial Regex Technique();

    private static string WhyNone(SigmaRule rule, IReadOnlyList<string>? missing)
    {
        if (missing is null) return $"no parser provides events for {rule.Source}";
        return missing.FirstOrDefault(name => name.StartsWith('%')) is { } placeholder
            ? $"no pipeline defines {placeholder}"
            : $"no parser provides {string.Join(", ", missing)} for {rule.Source}";
    }

    private static string Datasets(IEnumerable<string> names) =>
        ConditionText.Test("event.dataset", "==", "in", [.. names.Order(StringComparer.Ordinal)]);
}
