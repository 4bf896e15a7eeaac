using Massif.Configuration;
using Massif.RuleLanguages.Sigma.Model;

namespace Massif.RuleLanguages.Sigma.Reading;

/// <summary>Reads filters.</summary>
internal static class FilterReader
{
    /// <summary>Reads a filter.</summary>
    public static SigmaFilter Read(YamlMap map)
    {
        var filter = map.Entries.GetValueOrDefault("filter") as YamlMap ?? throw new SigmaException("the filter is not a map");
        var rules = RuleReader.Texts(filter, "rules");
        if (rules.Count == 0) throw new SigmaException("the filter references no rules; use 'any' for all rules");
        var isForAll = rules is [var one] && one.Equals("any", StringComparison.OrdinalIgnoreCase);
        return new(RuleReader.Head(map), RuleReader.Source(map), isForAll ? [] : rules, RuleReader.Condition(filter, "filter_"));
    }
}
