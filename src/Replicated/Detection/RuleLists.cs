using System.Collections.Immutable;
using Massif.Cep;
using Massif.Query.Intel;
using Massif.Query.Tables;

namespace Massif.Replicated.Detection;

/// <summary>Chooses what <c>listed_in</c> reads in rules. It follows from the lists, the tables and the rules, and is not stored.</summary>
internal sealed class RuleLists
{
    private ImmutableHashSet<string> _waiting = [];
    private (ImmutableHashSet<string> Disabled, ImmutableHashSet<string> WithWaiting)? _skipped;

    public ImmutableArray<IndicatorList> Indicators { get; set; } = [];

    /// <summary>Gets or sets all tables; null below the level at which rules can test them.</summary>
    public ImmutableArray<LookupTable>? Tables { get; set; }

    /// <summary>Returns the indicator lists, and only those tables that the rules name, so that no other table costs anything.</summary>
    public ImmutableArray<IndicatorList> Choose(RuleSet rules)
    {
        if (Tables is not { } tables) return Indicators;
        ImmutableArray<IndicatorList> lists =
            [.. Indicators, .. tables.Where(table => rules.Lists.Contains(table.Name)).Select(table => table.AsList())];
        var unfilled = rules.FilledTables.Except(lists.Select(list => list.Name)).ToHashSet(StringComparer.Ordinal);
        (_waiting, _skipped) = ([.. rules.Rules.Where(rule => rule.Lists.Any(unfilled.Contains)).Select(rule => rule.Definition.Id)], null);
        return lists;
    }

    /// <summary>Adds the rules that wait for a scheduled search to fill their table. Until then, nothing would be listed.</summary>
    public ImmutableHashSet<string> AddWaiting(ImmutableHashSet<string> disabled)
    {
        if (_waiting.IsEmpty) return disabled;
        if (_skipped?.Disabled != disabled) _skipped = (disabled, disabled.Union(_waiting));
        return _skipped.Value.WithWaiting;
    }
}
