using Massif.Analysis.Policies;

namespace Massif.Analysis.Nftables;

/// <summary>Bounds on the new connections that meet a condition. Permissions use the upper bound, and prohibitions the lower one.</summary>
/// <param name="Upper">The connections that may meet it.</param>
/// <param name="Lower">The connections that certainly meet it.</param>
/// <param name="Unknown">What makes the bounds differ; null if they are equal.</param>
internal sealed record FlowBounds(List<FlowSet> Upper, List<FlowSet> Lower, string? Unknown)
{
    public static FlowBounds Exactly(List<FlowSet> flows) => new(flows, flows, null);
}

/// <summary>Set operations with a shared limit on their work.</summary>
internal sealed class FlowAlgebra
{
    private readonly WorkBudget _budget = new(60_000_000);

    public FlowBounds And(FlowBounds one, FlowBounds other) =>
        Bounds(Intersect(one.Upper, other.Upper), Intersect(one.Lower, other.Lower), one.Unknown ?? other.Unknown);

    public FlowBounds AndNot(FlowBounds one, FlowBounds other) =>
        Bounds(Except(one.Upper, other.Lower), Except(one.Lower, other.Upper), one.Unknown ?? other.Unknown);

    public List<FlowSet> Intersect(IEnumerable<FlowSet> one, List<FlowSet> other) =>
        [.. one.SelectMany(left => other.Select(right => Charge(left, right).Intersect(right))).OfType<FlowSet>()];

    public List<FlowSet> Except(List<FlowSet> one, List<FlowSet> other)
    {
        for (var i = 0; i < other.Count && one.Count > 0; i++) one = [.. one.SelectMany(left => Charge(left, other[i]).Except(other[i]))];
        return one;
    }

    public void Spend(int cost)
    {
        if (!_budget.Spend(cost)) throw new NotSupportedException("the ruleset is too complex; import one table: nft -j list table TABLE");
    }

    private FlowBounds Bounds(List<FlowSet> upper, List<FlowSet> lower, string? unknown) =>
        new(upper, lower, unknown is not null && Except(upper, lower).Count > 0 ? unknown : null);

    private FlowSet Charge(FlowSet left, FlowSet right)
    {
        Spend(left.Cost + right.Cost);
        return left;
    }
}
