using Massif.Admin;
using Massif.Backup;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Cli;

/// <summary>Does for an applied proposal what its command would have done after the decision.</summary>
internal static class ProposalFollowUp
{
    public static async Task RunAsync(DomainSession session, SignedText proposal, CancellationToken cancel)
    {
        var next = proposal.Kind == DecisionKind.Domain ? DomainDescription.Parse(proposal.Text).Domain : null;
        if (next?.RestartState is not null)
            await new DomainRecovery(session).FinishAsync(next.Replicas.Any(core => core.Since == next.Epoch), cancel);
        if (proposal.Kind is not (DecisionKind.Erasure or DecisionKind.Holds)) return;
        using var own = session.In(proposal.Tenant);
        if (proposal.Kind == DecisionKind.Erasure) await AwaitErasureAsync(own, proposal, cancel);
        else await RecordHoldAsync(own, proposal, cancel);
    }

    private static async Task AwaitErasureAsync(DomainSession session, SignedText proposal, CancellationToken cancel)
    {
        var erasure = await session.AwaitErasureAsync(EventErasure.Parse(proposal.Text, new())!, cancel);
        await SavedErasures.TryUpdateAsync(session, cancel);
        ErasureOperations.RequireNoRefusal([erasure]);
        session.Show("Searches no longer find the events. The cores are deleting their bytes; see: massif erase status");
    }

    private static async Task RecordHoldAsync(DomainSession session, SignedText proposal, CancellationToken cancel)
    {
        var change = HoldDecision.Parse(proposal.Text, new())!;
        if (change.Add is { } added) new SavedHolds(session).Add(await session.AwaitHoldAsync(added.Name, cancel));
        else new SavedHolds(session).Remove(change.Lift!);
    }
}
