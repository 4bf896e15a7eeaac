using Massif.Contracts;

namespace Massif.Analysis.Policies;

/// <summary>What a context prohibits.</summary>
/// <param name="Flows">The flows to restrict.</param>
/// <param name="Accounts">The accounts to suspend.</param>
/// <param name="IsTooLarge">Whether it exceeds <see cref="MaxCommands"/> or the work budget. Both lists are then empty.</param>
public sealed record PolicyEffect(IReadOnlyList<Flow> Flows, IReadOnlyList<string> Accounts, bool IsTooLarge = false)
{
    /// <summary>The maximum number of flows and accounts of one context.</summary>
    public const int MaxCommands = 256;

    private static readonly PolicyEffect TooLarge = new([], [], IsTooLarge: true);

    internal static PolicyEffect Of(ResponsePolicy policy, ActiveContext context, IEnumerable<ActiveContext> others, WorkBudget budget)
    {
        var (sets, accounts) = Subtract(policy, context, others, budget);
        var flows = sets.SelectMany(set => set.ToFlows()).TakeWhile(_ => budget.Spend(WorkBudget.Conversion))
            .Where(flow => !Restrictions.IsVoid(flow)).Distinct().Take(MaxCommands + 1).ToList();
        return budget.IsExhausted || flows.Count + accounts.Count > MaxCommands ? TooLarge : new(flows, [.. accounts]);
    }

    /// <summary>Computes the effect without listing its flows. The result is meaningless if the budget is exhausted.</summary>
    internal static (List<FlowSet> Sets, SortedSet<string> Accounts) Subtract(
        ResponsePolicy policy, ActiveContext context, IEnumerable<ActiveContext> others, WorkBudget budget)
    {
        var (sets, accounts) = (new List<FlowSet>(), new SortedSet<string>(StringComparer.Ordinal));
        var permissions = others.Prepend(context).Prepend(new(ResponsePolicy.Always)).Distinct()
            .SelectMany(active => RulesOf(policy, active, isPermission: true, budget))
            .Select(rule => (Rule: rule, Sets: rule.ToSets())).ToList();
        foreach (var prohibition in RulesOf(policy, context, isPermission: false, budget))
        {
            var (left, names) = (prohibition.ToSets(), prohibition.Role.Accounts.ToHashSet(StringComparer.OrdinalIgnoreCase));
            foreach (var (permission, permitted) in permissions)
            {
                if (!budget.Spend(1 + permission.Role.Accounts.Count)) break;
                if (permission.Priority <= prohibition.Priority) continue;
                names.ExceptWith(permission.Role.Accounts);
                foreach (var other in permitted)
                    left = [.. left.TakeWhile(set => budget.Spend(set.Cost + other.Cost)).SelectMany(set => set.Except(other))];
            }

            sets.AddRange(left);
            accounts.UnionWith(prohibition.Role.Accounts.Where(names.Contains));
        }

        return (sets, accounts);
    }

    private static IEnumerable<PolicyRule> RulesOf(ResponsePolicy policy, ActiveContext context, bool isPermission, WorkBudget budget)
    {
        var rules = policy.Rules.Where(rule => rule.IsPermission == isPermission && rule.Context == context.Name)
            .TakeWhile(rule => budget.Spend(rule.Cost)).ToList();
        if (rules.Count == 0 || context.Subject is null || policy.FindContext(context.Name)?.About is not { } about) return rules;
        var member = about.Narrow(context.Subject);
        return rules.Select(rule =>
            rule.Role == about ? rule with { Role = member } : rule.View == about ? rule with { View = member } : rule);
    }
}
