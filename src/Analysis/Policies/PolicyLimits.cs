using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Analysis.Policies;

/// <summary>Checks a policy against the domain in which it is to run.</summary>
public static class PolicyLimits
{
    /// <summary>Adds errors for unknown edges, and for contexts that would cut off a node. Returns whether there are none.</summary>
    public static bool Check(string name, ResponsePolicy policy, DomainDescription domain, ConfigErrors errors)
    {
        ArgumentNullException.ThrowIfNull(policy);
        ArgumentNullException.ThrowIfNull(domain);
        ArgumentNullException.ThrowIfNull(errors);
        var (before, budget, services) = (errors.Count, new WorkBudget(), ServicesOf(domain).ToList());
        foreach (var edge in policy.Edges.Where(id => domain.Find(id) is not { Role: NodeRole.Edge }))
            errors.Add(name, 0, "edges", $"the domain has no edge {edge}");
        var nodes = IntervalSet.Of(services.SelectMany(service => service.Set.To.Intervals));
        foreach (var context in policy.Contexts.Prepend(new(ResponsePolicy.Always, 0)))
        {
            var cases =
                from set in PolicyEffect.Subtract(policy, new(context.Name), [], budget).Sets
                from service in services.TakeWhile(_ => budget.Spend(set.Cost))
                let cut = set.Intersect(IsAimedAt(set.To, service.Set.To) ? service.Set : service.Set with { From = nodes })
                where cut is not null
                select $"the context {context.Name} would cut off {service.Node} ({cut.Sample()}); "
                    + "exclude the node with 'except', or permit this with a higher priority";
            if (cases.FirstOrDefault() is { } error) errors.Add(name, context.Line, "", error);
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
        foreach (var node in domain.Members)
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
