using Massif.Admin;
using Massif.Contracts;

namespace Massif.Backup;

/// <summary>Retires the agents again that a restore or a recovery would bring back.</summary>
/// <param name="session">The domain, whose directory has recorded them.</param>
/// <param name="since">The agreed time of the state with which it has begun.</param>
internal sealed class RetirementReplay(DomainSession session, DateTimeOffset since)
{
    private const int NamesPerDecision = 1_000;

    /// <summary>Repeats the retirements that the cores lack.</summary>
    /// <exception cref="OperationException">The cores still lack one, such as while it waits for approvals.</exception>
    /// <exception cref="IOException">The domain directory cannot be read.</exception>
    public async Task RunAsync(CancellationToken cancel)
    {
        foreach (var saved in new SavedRetirements(session).Read().GroupBy(one => one.Tenant))
        {
            using var own = session.In(saved.Key);
            var roster = (await FleetOperations.ReadAsync(own, cancel)).Roster;
            var due = saved.Where(one => one.IsMissingIn(roster, since)).Select(one => one.Agent.Name).Distinct();
            foreach (var names in due.Chunk(NamesPerDecision)) await RetireAsync(own, names, cancel);
        }
    }

    private async Task RetireAsync(DomainSession own, string[] names, CancellationToken cancel)
    {
        var list = string.Join(", ", names);
        try
        {
            await FleetOperations.DecideAsync(own, await FleetOperations.ReadAsync(own, cancel), new FleetEdit(Retire: names), cancel);
            session.Show($"Retired these agents again: {list}.");
        }
        catch (OperationException failure)
        {
            throw Failure.NotDone(
                [.. failure.LinesWithProposal, $"These retired agents can send again: {list}. Resolve that, and run this command again."]);
        }
    }
}
