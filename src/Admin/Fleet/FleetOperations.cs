using Massif.Client;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Admin;

/// <summary>Reads and changes the fleet. Checks come before a decision, because no core sees a proposal until it is approved.</summary>
internal static class FleetOperations
{
    public static async Task<FleetState> ReadAsync(OperationContext context, CancellationToken cancel)
    {
        context.Require(Feature.Fleet, FleetApi.Requires);
        return (context.IsRestricted ? null : await context.Cores.QueryAsync(FleetApi.Get, Empty.Value, cancel))
            ?? throw context.Unknown("the fleet");
    }

    public static async Task<FleetOverview> OverviewAsync(OperationContext context, CancellationToken cancel) =>
        await JoinAsync(await ReadAsync(context, cancel), context.View, context.Cores, cancel);

    public static async Task<FleetOverview> JoinAsync(
        FleetState state, DomainDescription? domain, VotingClient cores, CancellationToken cancel) =>
        new(state, domain?.OwnEdges.Select(edge => edge.Id), await cores.GetInventoriesAsync(cancel));

    public static void Check(FleetEdit edit)
    {
        if (edit.Check() is { } error) throw Failure.Invalid($"Invalid request: {error}.");
    }

    public static async Task DecideAsync(OperationContext context, FleetState read, FleetEdit edit, CancellationToken cancel)
    {
        Check(edit);
        await context.DecideAsync(DecisionKind.Fleet, edit.ToString(), cancel);
        await context.AwaitVisibleAsync(
            async () => (await context.Cores.QueryAsync(FleetApi.Get, Empty.Value, cancel))?.Version > read.Version);
    }

    /// <summary>Returns warnings about the messages that would stay on these agents. Fails if a name is unknown.</summary>
    public static List<string> CheckRetirement(FleetOverview fleet, IReadOnlyList<string> names) =>
        names.Except(fleet.Agents.Select(one => one.Name)).ToList() is [_, ..] unknown
            ? throw Failure.Invalid([$"No agent is known as {string.Join(", ", unknown)}.", .. fleet.Gaps.Select(gap => gap.Message)])
            : [.. fleet.Agents.Where(one => one is { Enrolled: true, Backlog: not 0 } && names.Contains(one.Name)).Select(one =>
                $"{one.Name} has {one.Backlog ?? (object)"an unknown number of"} queued messages, which {one.Edge} will not accept.")];

    /// <summary>Returns a revision that the cores keep; by default the newest.</summary>
    public static FleetConfiguration Find(FleetState state, string target, long? revision)
    {
        Check(new(new ConfigurationEdit(target, 0, "")));
        var kept = state.Configurations.Where(one => one.Target == target).ToList();
        return kept.FindLast(one => revision is null || one.Revision == revision) ?? throw Failure.Invalid(kept is []
            ? $"{target} has no central configuration."
            : $"{target} has no revision {revision}. The cores keep revisions {kept[0].Revision} to {kept[^1].Revision}.");
    }
}
