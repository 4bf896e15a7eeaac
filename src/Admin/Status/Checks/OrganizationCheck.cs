using Massif.Domain;
using static System.FormattableString;

namespace Massif.Admin;

/// <summary>No organization can break the guarantees alone: none has more than f cores, or can replace the cores of others.</summary>
internal sealed class OrganizationCheck : StateCheck
{
    private const string Manual = "see docs/operate/organizations.md";

    /// <inheritdoc />
    public override string Name => "organizations";

    /// <inheritdoc />
    public override bool WorksWithoutReplicas => true;

    /// <inheritdoc />
    protected override IEnumerable<Finding> Look(CheckedDomain domain) => Look(domain.Description).DefaultIfEmpty(
        Finding.Ok(IsInUse(domain.Description) ? "none has more than f cores or can change the domain alone" : "not in use"));

    private static bool IsInUse(DomainDescription domain) =>
        domain.Members.Any(node => node.Organization is not null) || domain.Operators.Any(one => one.Organization is not null);

    private static IEnumerable<Finding> Look(DomainDescription domain)
    {
        if (!IsInUse(domain)) yield break;
        var faults = domain.Quorums.Faults;
        foreach (var cores in domain.Replicas.GroupBy(core => core.Organization))
        {
            var names = string.Join(", ", cores);
            var detail = cores.Key is null ? $"no organization is set for {names}" : $"{cores.Key} runs {names}";
            if (cores.Count() > faults)
                yield return Finding.Problem(Invariant($"{detail}: more than f = {faults}"), $"give each at most f cores; {Manual}");
            else if (cores.Key is null) yield return Finding.Warning(detail, "set it with: massif domain apply");
        }

        var rule = domain.Approvals.For(DecisionKind.Domain) ?? new(1, 0);
        var alone = domain.Operators.GroupBy(one => one.Organization).Where(rule.IsMetBy)
            .Select(group => group.Key ?? "administrators without an organization");
        if (string.Join(", ", alone) is { Length: > 0 } who)
            yield return Finding.Warning($"can change the domain alone: {who}", $"require the signatures of two organizations; {Manual}");
    }
}
