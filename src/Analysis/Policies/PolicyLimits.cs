using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Analysis.Policies;

/// <summary>Checks a policy against the domain in which it is to run.</summary>
public static class PolicyLimits
{
    /// <summary>Returns a warning if the cores would reject the commands of a context; otherwise null.</summary>
    public static string? WarningOf(ResponsePolicy policy, ActiveContext context, DomainDescription domain, CommandPolicy commands)
    {
        var about = policy.FindContext(context.Name)?.About;
        var effect = policy.EffectOf(context with { Subject = context.Subject is { } text ? about?.FindSubject(text) : null });
        var cause = effect.Flows.Select(flow => Restrictions.CauseOf(CommandVerb.Restrict, flow.ToString(), domain, commands))
            .Concat(effect.Accounts.Select(account => Restrictions.CauseOf(CommandVerb.Suspend, account, domain, commands)))
            .FirstOrDefault(found => found is not null);
        var scope = about is not null && context.Subject is null ? " for some or all subjects" : "";
        return cause is null ? null : $"the context '{context.Name}' cannot take effect{scope}: {ChangeWording.Of(cause)}";
    }

    /// <summary>Adds errors for unknown edges, and for contexts that would cut off a node. Returns whether there are none.</summary>
    internal static bool Check(string name, ResponsePolicy policy, DomainDescription domain, ConfigErrors errors)
    {
        var (before, budget, services) = (errors.Count, new WorkBudget(), ServicesOf(domain).ToList());
        foreach (var edge in policy.Edges)
            if (domain.WhyNotOwnEdge(edge) is { } reason) errors.Add(name, 0, "edges", reason);
        var nodes = IntervalSet.Of(services.SelectMany(service => service.Set.To.Intervals));
        foreach (var context in policy.Contexts.Prepend(new(ResponsePolicy.Always, 0)))
        {
            var cases =
                from set in PolicyEffect.Subtract(policy, new(context.Name), [], budget).Sets
                from service in services.TakeWhile(_ => budget.Spend(set.Cost))
                let cut = set.Intersect(IsAimedAt(set.To, service.Set.To) ? service.Set : service.Set with { From = nodes })
                where cut is not null
                select (service.Node, Cut: cut);
            if (cases.FirstOrDefault() is not ({ } node, { } lost)) continue;
            var rule = policy.Rules.Where(one => !one.IsPermission && one.Context == context.Name)
                .Where(one => one.ToSets().Exists(set => set.Intersect(lost) is not null)).MaxBy(one => one.Priority)!;
            var (_, address, port) = lost.Sample();
            errors.Add(name, rule.Line, "rules", $"would cut off {node} ({address} {port}) from '{rule.Role.Name}' in the context "
                + $"'{context.Name}'; exclude the node with 'except', or permit this with a higher priority");
        }

        if (budget.IsExhausted) errors.Add(name, 0, "", PolicyReader.TooComplex);
        return errors.Count == before;
    }

    /// <summary>Isolating an ordinary host from a wide range is allowed: the edges exempt the ports of nodes from such a flow.</summary>
    private static bool IsAimedAt(IntervalSet destinations, IntervalSet node)
    {
        var address = node.Intervals.First().Start;
        var largestBlock = System.Numerics.BigInteger.One
            << (address > uint.MaxValue ? 128 - CommandLimits.PrefixMinIPv6 : 32 - CommandLimits.PrefixMinIPv4);
        return destinations.Intervals.Any(one => one.Start <= address && address < one.End && one.End - one.Start <= largestBlock);
    }

    private static IEnumerable<(string Node, FlowSet Set)> ServicesOf(DomainDescription domain)
    {
        foreach (var node in domain.KnownMembers())
        {
            HostPort?[] endpoints = [.. node.Addresses, node.ApiAddress];
            foreach (var endpoint in endpoints)
            {
                if (endpoint is not { Address: { } address, Port: var port }) continue;
                var ports = PortSets.Of(new PortRange(PortRange.Tcp, port, port));
                yield return (node.Id, new(AddressSets.All, AddressSets.Of(AddressRange.Of(address)), ports));
            }
        }
    }
}
