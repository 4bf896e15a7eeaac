using Massif.Events;
using Massif.Query;

namespace Massif.Cep;

/// <summary>The rules that a tenant has added to the shared ones, and their fuel.</summary>
/// <param name="Rules">The rules.</param>
/// <param name="StepsPerByte">The steps that they have together for each byte of an event.</param>
public sealed record OwnRules(RuleSet Rules, int StepsPerByte);

/// <summary>Gives a tenant's own rules separate fuel, so that they cannot blind the shared ones, and counts what they use.</summary>
/// <param name="all">The rules of a matcher.</param>
/// <param name="own">Those of them that are the tenant's.</param>
internal sealed class TenantBudget(RuleSet all, OwnRules own)
{
    private const int StepsPerTest = 16; // What a rule costs before its first test.

    private readonly bool[] _isOwn = [.. all.Rules.Select(rule => own.Rules.Find(rule.Definition.Id) is not null)];
    private readonly RuleBudget _budget = new(own.StepsPerByte);
    private long _tests;

    public OwnRules Own => own;

    public bool Has(int rule) => _isOwn[rule];

    /// <summary>Begins an event that some rules may match. Returns how many are the tenant's, and how many of those read lists.</summary>
    public (int Own, int OfLists) Begin(ReadOnlySpan<int> rules)
    {
        var (count, ofLists) = (0, 0);
        foreach (var rule in rules)
        {
            if (!_isOwn[rule]) continue;
            count++;
            if (!all.Rules[rule].Lists.IsEmpty) ofLists++;
        }

        _budget.Begin(count);
        _tests += count;
        return (count, ofLists);
    }

    /// <inheritdoc cref="RuleBudget.Test"/>
    public bool? Test(Rule rule, in EventView view) => _budget.Meter(rule, view);

    /// <inheritdoc cref="Fuel.TakeUsed"/>
    public long TakeUsed()
    {
        var used = _budget.TakeUsed() + (StepsPerTest * _tests);
        _tests = 0;
        return used;
    }
}
