using Massif.Admin;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Backup;

/// <summary>Retires the agents again that a restore or a recovery would bring back.</summary>
/// <param name="session">The domain, whose directory has recorded them.</param>
/// <param name="since">The agreed time of the state with which it has begun.</param>
internal sealed class RetirementReplay(DomainSession session, DateTimeOffset since)
{
    private const int NamesPerDecision = 500; // With their keys, they are no larger than the 1,000 names that a decision may have.

    /// <summary>Returns the decisions that repeat retirements.</summary>
    /// <param name="due">The retirements that the roster lacks.</param>
    /// <param name="roster">The roster of their tenant.</param>
    /// <param name="canNameKeys">Whether the domain has <see cref="Feature.RetiredKeys"/>.</param>
    public static IEnumerable<FleetEdit> Plan(IEnumerable<RetiredAgent> due, FleetRoster roster, bool canNameKeys)
    {
        var hasKey = due.ToLookup(one => canNameKeys && one.Key is not null);
        foreach (var agents in hasKey[true].Chunk(NamesPerDecision))
            yield return new(Retire: [.. agents.Select(one => one.Name)]) { Keys = [.. agents.Select(one => one.Key!)] };
        foreach (var names in ByName(hasKey[false])) yield return names;

        // The first retirement of such a name has ended the earlier agent in the roster, not the one that an edge may still admit.
        var successors = hasKey[false].Where(one => roster.Find(one.Name) is { } earlier && earlier.Key != one.Key);
        foreach (var names in ByName(successors)) yield return names;

        static IEnumerable<FleetEdit> ByName(IEnumerable<RetiredAgent> agents) =>
            agents.Select(one => one.Name).Distinct().Chunk(NamesPerDecision).Select(names => new FleetEdit(Retire: names));
    }

    /// <summary>Repeats the retirements that the cores lack.</summary>
    /// <exception cref="OperationException">The cores still lack one, such as while it waits for approvals.</exception>
    /// <exception cref="IOException">The domain directory cannot be read.</exception>
    public async Task RunAsync(CancellationToken cancel)
    {
        foreach (var saved in new SavedRetirements(session).Read().GroupBy(one => one.Tenant))
        {
            using var own = session.In(saved.Key);
            var roster = (await FleetOperations.ReadAsync(own, cancel)).Roster;
            var due = saved.Where(one => one.IsMissingIn(roster, since)).Select(one => one.Agent);
            foreach (var edit in Plan(due, roster, session.Domain.Has(Feature.RetiredKeys))) await RetireAsync(own, edit, cancel);
        }
    }

    private async Task RetireAsync(DomainSession own, FleetEdit edit, CancellationToken cancel)
    {
        var list = string.Join(", ", edit.Retire!.Distinct());
        try
        {
            await FleetOperations.DecideAsync(own, await FleetOperations.ReadAsync(own, cancel), edit, cancel);
            session.Show($"Retired these agents again: {list}.");
        }
        catch (OperationException failure)
        {
            throw Failure.NotDone(
                [.. failure.LinesWithProposal, $"These retired agents can send again: {list}. Resolve that, and run this command again."]);
        }
    }
}
