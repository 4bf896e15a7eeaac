using Massif.RuleFiles;

namespace Massif.Admin;

/// <summary>Shows the differences between two sets of rules, one rule after another.</summary>
internal static class RuleLines
{
    public static IEnumerable<string> Of(RuleChanges changes)
    {
        foreach (var rule in changes.Added) yield return $"+ {rule.Id}: {rule.Title}";
        foreach (var rule in changes.Removed) yield return $"- {rule.Id}: {rule.Title}";
        foreach (var (before, after) in changes.Changed)
        {
            yield return $"~ {after.Id}";
            foreach (var (property, old, now) in RuleChanges.Differences(before, after))
                yield return $"    {property}: {Shown(old)} -> {Shown(now)}";
        }
    }

    private static string Shown(string value) => value.Length == 0 ? "(none)" : value;
}
