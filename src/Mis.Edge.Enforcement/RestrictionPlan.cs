using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Edge.Enforcement.Enforcers;
using Massif.Mis.Edge.Settings;
using Massif.Reb.Protocol;

namespace Massif.Mis.Edge.Enforcement;

/// <summary>Applies the local limits of an edge to restrict and suspend commands (K7, K16).</summary>
internal sealed class RestrictionPlan(CommandOptions options, EdgeSurroundings surroundings)
{
    /// <summary>Returns why the limits forbid a command; null if they allow it.</summary>
    public string? RefusalOf(EdgeCommand command, DomainDescription domain)
    {
        var subject = Restrictions.SubjectOf(command);
        if (command.Kind == CommandKind.Suspend) return AccountRefusal(subject);
        if (Flow.Parse(subject, out var error) is not { } flow) return error;
        if (Restrictions.CauseOf(flow, domain) is { } cause) return ChangeWording.Of(cause);
        if (options.IsLarge(flow.From) && options.IsLarge(flow.To)) return "both ends are larger than this edge allows";
        foreach (var never in options.Never)
            if (flow.HasEndIn(never)) return $"this edge never blocks {never} (see 'never' in its node.yaml)";
        return options.NeverFlows.Any(never => never.Contains(flow))
            ? "this edge never blocks this flow (see 'never_flows' in its node.yaml)"
            : null;
    }

    /// <summary>Returns the list for the enforcers, and why the commands that it omits have no effect.</summary>
    /// <param name="commands">The commands in force, which have passed <see cref="RefusalOf"/>.</param>
    /// <param name="offset">How far the clock of this machine is ahead of agreed time, in nanoseconds.</param>
    public (RestrictionList List, Dictionary<ulong, string> Omitted) ListOf(IReadOnlyList<EdgeCommand> commands, long offset)
    {
        var (flows, accounts, omitted) = (new List<RestrictedFlow>(), new List<SuspendedAccount>(), new Dictionary<ulong, string>());
        var allowed = commands.Where(one => one.Kind == CommandKind.Allow).Select(one => AddressRange.Parse(one.Target, out _))
            .OfType<AddressRange>().ToList();
        foreach (var command in commands.Where(Restrictions.Includes))
        {
            var (id, subject) = (command.Id.ToString("x16", null), Restrictions.SubjectOf(command));
            var until = DateTimeOffset.UnixEpoch.AddTicks((command.Until + offset) / 100);
            var flow = command.Kind == CommandKind.Restrict ? Flow.Parse(subject, out _) : null;
            if ((flow is null ? WhyNotSuspended() : WhyNotRestricted(flow, allowed)) is { } why) omitted.Add(command.Id, why);
            else if (flow is null) accounts.Add(new(subject, until, id, Restrictions.ReasonOf(command)));
            else if (flows.Count < Restrictions.FlowsMax) flows.Add(new(flow, until, id));
            else omitted.Add(command.Id, "this edge restricts too many flows");
        }

        var list = new RestrictionList(flows, accounts)
        {
            ExemptAddresses = [.. CommandLimits.SpecialRanges, .. options.Never, .. allowed],
            ExemptFlows = [.. surroundings.Needed, .. options.NeverFlows],
        };
        return (list, omitted);
    }

    /// <summary>Returns the commands that block more than before because an exemption has ended, and so need a new proof (K6).</summary>
    public static IEnumerable<string> Grown(RestrictionList before, RestrictionList after)
    {
        var addresses = before.ExemptAddresses.Except(after.ExemptAddresses).ToList();
        var flows = before.ExemptFlows.Except(after.ExemptFlows).ToList();
        return after.Flows.Where(one => addresses.Exists(one.Flow.Hits) || flows.Exists(one.Flow.Overlaps)).Select(one => one.Command);
    }

    private string? AccountRefusal(string account)
    {
        if (!AccountName.IsValid(account)) return "the account name is not valid";
        if (!options.SuspendsRoot && AccountName.IsListed(account, [AccountName.Root]))
            return "this edge never suspends root (see 'suspend_root' in its node.yaml)";
        return AccountName.IsListed(account, options.NeverAccounts)
            ? "this edge never suspends this account (see 'never_accounts' in its node.yaml)"
            : null;
    }

    private string? WhyNotSuspended() => options.EnforcersOf(CommandKind.Suspend) is null
        ? "no enforcer of this edge suspends accounts; that requires a program with 'suspend' in its node.yaml"
        : null;

    private string? WhyNotRestricted(Flow flow, List<AddressRange> allowed)
    {
        if (options.EnforcersOf(CommandKind.Restrict) is null)
            return "no enforcer of this edge restricts flows; that requires 'nftables' in its node.yaml";
        if (allowed.Exists(flow.HasEndIn)) return $"{allowed.Find(flow.HasEndIn)} is allowed";
        if (surroundings.Needed.Any(needed => needed.Contains(flow))) return "Massif itself needs this flow, so it is never blocked";
        return surroundings.Own.Contains(flow.From) && surroundings.Own.Contains(flow.To)
            ? "both ends are this machine, whose local traffic is never blocked"
            : null;
    }
}
