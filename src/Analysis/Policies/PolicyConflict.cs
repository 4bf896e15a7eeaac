using Massif.Contracts;

namespace Massif.Analysis.Policies;

/// <summary>A permission and a prohibition of equal priority that can apply to the same case at the same time.</summary>
/// <param name="Permission">The permission.</param>
/// <param name="Prohibition">The prohibition.</param>
/// <param name="Flow">A connection to which both apply; null if the case is an account.</param>
/// <param name="Account">An account to which both apply.</param>
/// <param name="Time">A time at which both apply; null unless a context has hours.</param>
internal sealed record PolicyConflict(PolicyRule Permission, PolicyRule Prohibition, Flow? Flow, string? Account, string? Time)
{
    /// <summary>Enumerates the conflicts until the budget is exhausted.</summary>
    public static IEnumerable<PolicyConflict> Find(ResponsePolicy policy, WorkBudget budget)
    {
        var rules = policy.Rules.TakeWhile(rule => budget.Spend(rule.Cost))
            .Select(rule => (Rule: rule, Sets: rule.ToSets(), policy.FindContext(rule.Context)?.Hours?.Minutes)).ToList();
        foreach (var (prohibition, prohibited, hours) in rules.Where(one => !one.Rule.IsPermission))
        {
            foreach (var (permission, permitted, otherHours) in rules.Where(one => one.Rule.IsPermission))
            {
                if (permission.Priority != prohibition.Priority) continue;
                var cost = prohibited.Concat(permitted).Sum(set => set.Cost) + (hours?.Count ?? 0) + (otherHours?.Count ?? 0);
                if (!budget.Spend(cost + permission.Cost + prohibition.Cost)) yield break;
                var when = hours is null || otherHours is null ? hours ?? otherHours : hours.Intersect(otherHours);
                if (when is { IsEmpty: true }) continue;
                var flow = prohibited.SelectMany(set => permitted.Select(set.Intersect)).FirstOrDefault(set => set is not null)?.Sample();
                var account = prohibition.Role.Accounts.Intersect(permission.Role.Accounts, StringComparer.OrdinalIgnoreCase)
                    .FirstOrDefault();
                if (flow is not null || account is not null)
                    yield return new(permission, prohibition, flow, account, when is null ? null : WeeklyHours.Describe(when));
            }
        }
    }

    /// <summary>Returns the error for the line of the prohibition.</summary>
    public override string ToString()
    {
        var contexts = string.Join(" and ", new[] { Prohibition.Context, Permission.Context }.Except([ResponsePolicy.Always]));
        return $"conflicts with the permission on line {Permission.Line}: both have priority {Permission.Priority} and apply to "
            + (Flow?.ToString() ?? $"the account {Account}") + (contexts.Length > 0 ? $" during {contexts}" : "")
            + (Time is null ? "" : $" ({Time})") + "; raise the priority of the rule that should win";
    }
}
