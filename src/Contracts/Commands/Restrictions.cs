using Massif.Configuration;
using Massif.Domain;
using Massif.Reb.Protocol;

namespace Massif.Contracts;

/// <summary>Commands that restrict a flow or suspend an account: their form at an edge, and their domain-wide limits (K15).</summary>
public static class Restrictions
{
    /// <summary>The maximum number of open restrict commands, each of which is a firewall rule. Response policies may use half.</summary>
    public const int FlowsMax = 2_048;

    /// <summary>The error at feature level 1.</summary>
    public static string NeedsUpgrade => Feature.Restrictions.UpgradeMessage("commands for flows and accounts require");

    /// <summary>Returns a command as an edge receives it. Its target is its ID, so it never replaces another command.</summary>
    public static EdgeCommand ToEdge(ulong id, CommandKind kind, string subject, string? reason, long until) =>
        new(id, kind, FormattableString.Invariant($"#{id:x16}"), $"{subject}\n{reason}", until, IsConfirmed: false);

    /// <summary>Returns whether a command restricts a flow or suspends an account.</summary>
    public static bool Includes(EdgeCommand command) => command is { Kind: CommandKind.Restrict or CommandKind.Suspend };

    /// <summary>Returns the flow or account of a command, not yet validated.</summary>
    public static string SubjectOf(EdgeCommand command) => command?.Value.Split('\n', 2)[0] ?? "";

    /// <summary>Returns the reason of a command.</summary>
    public static string ReasonOf(EdgeCommand command) => command?.Value.Split('\n', 2) is [_, var reason] ? reason : "";

    /// <summary>
    /// Returns whether an end of a flow has only addresses that are never blocked, such as multicast. Subtracting from 0.0.0.0/0 can leave
    /// such flows. Drop them, because they would be rejected.
    /// </summary>
    public static bool IsVoid(Flow flow) => CommandLimits.SpecialRanges.Any(range => flow.HasEndIn(range));

    /// <summary>Returns why a flow cannot be restricted anywhere in a domain; null if it can.</summary>
    /// <remarks>A node's address is a valid end. Edges exempt the ports of nodes from wider flows.</remarks>
    public static Change? CauseOf(Flow flow, DomainDescription domain)
    {
        if (CommandLimits.IsLarge(flow.From) && CommandLimits.IsLarge(flow.To)) return Change.Of("cause.flow_too_large", ("flow", flow));
        if (IsVoid(flow)) return Change.Of("cause.flow_special", ("flow", flow));
        foreach (var node in domain.KnownMembers())
        {
            HostPort?[] endpoints = [.. node.Addresses, node.ApiAddress];
            if (endpoints.Any(one => one is { Address: { } address, Port: var port }
                && Flow.ToService(AddressRange.Of(address), PortRange.Tcp, port).Contains(flow)))
                return Change.Of("cause.flow_to_node", ("flow", flow), ("node", node.Id));
        }

        return null;
    }

    /// <summary>Returns why the cores reject a restrict or suspend command; null if they accept it, and for other commands.</summary>
    public static Change? CauseOf(CommandVerb verb, string target, DomainDescription domain, CommandPolicy policy)
    {
        return verb switch
        {
            CommandVerb.Restrict when Flow.TryParse(target, out var flow) => CauseOf(flow, domain) ?? policy.Never.Where(flow.Hits)
                .Select(never => Change.Of("cause.flow_exempt", ("flow", flow), ("address", never))).FirstOrDefault(),
            CommandVerb.Suspend when AccountName.IsValid(target) =>
                AccountName.IsListed(target, policy.NeverAccounts) ? Change.Of("cause.account_exempt", ("account", target)) : null,
            CommandVerb.Restrict or CommandVerb.Suspend => Change.Of("cause.invalid_target"),
            _ => null,
        };
    }
}
