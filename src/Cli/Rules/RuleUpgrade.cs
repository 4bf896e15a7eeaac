using Massif.Admin;
using Massif.Cep;
using Massif.Configuration;
using Massif.RuleFiles;
using Massif.RuleLanguages;

namespace Massif.Cli;

/// <summary>A three-way comparison of a domain's rules, the built-in rules of earlier releases, and the current built-in rules.</summary>
internal sealed class RuleUpgrade
{
    private readonly string _present;
    private readonly string _shipped;

    /// <summary>Compares two valid rule files.</summary>
    /// <param name="present">The rules of the domain.</param>
    /// <param name="shipped">The current built-in rules.</param>
    public RuleUpgrade(string present, string shipped)
    {
        (_present, _shipped) = (present, shipped);
        var (deployed, released) = (Parse(present).ToDictionary(IdOf), ShippedRules.Released.SelectMany(Parse).ToLookup(IdOf));
        var offered = ShippedRules.OfferedTo(present);
        foreach (var rule in Parse(shipped))
        {
            var isAsReleased = released.Contains(rule.Id) && released[rule.Id].All(original => AreEqual(original, rule));
            if (!deployed.TryGetValue(rule.Id, out var current)) (offered.Contains(rule.Id) ? Removed : Added).Add(rule);
            else if (isAsReleased || AreEqual(current, rule)) continue;
            else if (released[rule.Id].Any(original => AreEqual(current, original))) Updated.Add(rule);
            else Edited.Add(current);
        }

        var removed = Removed.Select(IdOf).ToHashSet();
        Dependent = [.. Added.Concat(Updated).Where(rule => rule.CountedRules().Any(removed.Contains))];
        Added.RemoveAll(Dependent.Contains);
        Updated.RemoveAll(Dependent.Contains);
    }

    /// <summary>Gets the built-in rules that the domain has never had.</summary>
    public List<RuleDefinition> Added { get; } = [];

    /// <summary>Gets the newer versions of rules that the user has not edited.</summary>
    public List<RuleDefinition> Updated { get; } = [];

    /// <summary>Gets the rules that are not updated, because the user has edited them.</summary>
    public List<RuleDefinition> Edited { get; } = [];

    /// <summary>Gets the built-in rules that are not added, because the user has removed them.</summary>
    public List<RuleDefinition> Removed { get; } = [];

    /// <summary>Gets the rules that are not added or updated, because they count the alarms of one that the user has removed.</summary>
    public List<RuleDefinition> Dependent { get; }

    /// <summary>Gets whether there is anything to add or update.</summary>
    public bool IsAvailable => Added.Count + Updated.Count > 0;

    /// <summary>Returns the domain's rule file with the upgrade applied; null on error.</summary>
    public string? Apply(ConfigErrors errors) =>
        RuleFileEdit.Copy(_present, _shipped, Added.Concat(Updated).Select(IdOf).ToHashSet(), errors) is { } next
            ? ShippedRules.WithOffered(next, _shipped)
            : null;

    private static string IdOf(RuleDefinition rule) => rule.Id;

    private static IEnumerable<RuleDefinition> Parse(string rules) =>
        PartedRules.Parse(rules, new())!.Rules.Select(rule => rule.Definition);

    private static bool AreEqual(RuleDefinition one, RuleDefinition other) =>
        RuleChanges.Differences(one, other).Count == 0 && ExamplesOf(one).SequenceEqual(ExamplesOf(other));

    private static IEnumerable<(string Text, string Fields, int Repeat, int Seconds, string Alarms)> ExamplesOf(RuleDefinition rule) =>
        from example in rule.Examples
        from line in example.Lines
        let fields = string.Join('\n', line.Fields.OrderBy(field => field.Key, StringComparer.Ordinal))
        select (line.Text, fields, line.Repeat, line.EverySeconds, string.Join('\n', example.Alarms));
}
