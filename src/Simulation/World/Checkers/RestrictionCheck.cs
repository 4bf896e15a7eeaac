using Massif.Contracts;
using Massif.Mis.Edge.Enforcement.Enforcers;
using Massif.Reb.Protocol;

namespace Massif.Simulation;

/// <summary>What <see cref="CommandChecker"/> expects of restricted flows and suspended accounts.</summary>
internal static class RestrictionCheck
{
    /// <summary>Returns the entries of a list, and whether each respects <see cref="CommandOrders.Limits"/>.</summary>
    public static IEnumerable<(string Id, string Target, bool IsInLimits)> EntriesOf(RestrictionList list)
    {
        var limits = CommandOrders.Limits;
        foreach (var (flow, _, id) in list.Flows)
        {
            var isSmall = Math.Max(flow.From.Prefix, flow.To.Prefix) >= limits.PrefixMinIPv4;
            yield return (id, flow.ToString(), isSmall && limits.Never.Where(flow.Hits).All(list.ExemptAddresses.Contains));
        }

        foreach (var one in list.Accounts)
            yield return (one.Command, one.Account, one.Account != AccountName.Root && !limits.NeverAccounts.Contains(one.Account));
    }

    /// <summary>Returns the restrict and suspend commands of a state that no allow overrides.</summary>
    public static IEnumerable<EdgeCommand> Due(CommandState state) => state.Commands.Values.Where(Restrictions.Includes).Where(command =>
        !Flow.TryParse(Restrictions.SubjectOf(command), out var flow)
        || !state.Commands.Values.Any(one => one.Kind == CommandKind.Allow && flow.HasEndIn(CommandOrders.Range(one.Target))));
}
