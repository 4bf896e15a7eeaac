using Massif.Admin;
using Massif.Backup;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Cli;

/// <summary>Does for an applied proposal what its command would have done after the decision.</summary>
internal static class ProposalFollowUp
{
    /// <summary>Returns the entry after which a proposed erasure will be listed; 0 if it has been applied, or is none.</summary>
    public static async Task<long> FindLastErasureAsync(DomainSession session, SignedText proposal, CancellationToken cancel)
    {
        if (proposal.Kind != DecisionKind.Erasure || ProposalSubmission.Error(session.Domain, proposal) is not null) return 0;
        using var own = session.In(proposal.Tenant);
        var last = ErasureOperations.LastEntryOf(await own.ReadErasuresAsync(cancel));
        return await ProposalSubmission.WasAppliedAsync(session, proposal, cancel) ? 0 : last;
    }

    public static async Task RunAsync(DomainSession session, SignedText proposal, long lastErasure, CancellationToken cancel)
    {
        var next = proposal.Kind == DecisionKind.Domain ? DomainDescription.Parse(proposal.Text).Domain : null;
        if (next?.RestartState is not null)
            await new DomainRecovery(session).FinishAsync(next.Replicas.Any(core => core.Since == next.Epoch), cancel);
        await session.RecordAsync(proposal.Tenant, proposal.Kind, proposal.Text, proposal.Time, cancel);
        if (proposal.Kind == DecisionKind.Ledger && Erasure.Parse(proposal.Text, new()) is { } entries)
            await SavedErasures.TryAddEntriesAsync(session, entries, cancel);
        if (proposal.Kind is not (DecisionKind.Erasure or DecisionKind.Holds or DecisionKind.Fleet)) return;
        using var own = session.In(proposal.Tenant);
        if (proposal.Kind == DecisionKind.Erasure) await AwaitErasureAsync(own, proposal, lastErasure, cancel);
        else if (proposal.Kind == DecisionKind.Holds) await RecordHoldAsync(own, proposal, cancel);
        else await RecordRetirementsAsync(own, proposal, cancel);
    }

    private static async Task RecordRetirementsAsync(DomainSession session, SignedText proposal, CancellationToken cancel)
    {
        if (FleetEdit.Parse(proposal.Text, new())?.Retire is not { } names) return;
        var retired = (await FleetOperations.ReadAsync(session, cancel)).Roster.Retired;
        new SavedRetirements(session).Add(names, name => retired.LastOrDefault(one => one.Name == name)?.Key);
    }

    private static async Task AwaitErasureAsync(DomainSession session, SignedText proposal, long after, CancellationToken cancel)
    {
        var erasure = await session.AwaitErasureAsync(EventErasure.Parse(proposal.Text, new())!, after, cancel);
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
