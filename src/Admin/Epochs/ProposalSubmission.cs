using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using static System.FormattableString;

namespace Massif.Admin;

/// <summary>Submits a proposal of any kind, and waits until the cores confirm it.</summary>
internal static class ProposalSubmission
{
    /// <summary>Returns why a proposal cannot be signed or submitted; null if at most approvals are missing.</summary>
    public static string? Error(DomainDescription domain, SignedText proposal)
    {
        var now = TimeProvider.System.GetUtcNow();
        return CarriedProposal.For(domain, proposal).Verify(domain) switch
        {
            { Code: RejectionCodes.WrongEpoch } wrong when domain.Has(Feature.LastingProposals) => wrong.Message,
            { Code: RejectionCodes.Unauthenticated } wrong => $"{wrong.Message}. The file was edited, or is for another domain",
            { Code: RejectionCodes.WrongEpoch } wrong when domain.HasWardens && proposal.Epoch < domain.Epoch => wrong.Message
                + (proposal.Kind == DecisionKind.Domain
                    ? ". Every renewal of a core invalidates a proposed domain change. Propose it again, and submit it before the next "
                        + "renewal; see: massif warden status"
                    : ". Since then, an administrator has changed the domain or a core has been renewed twice. Propose it again"),
            { Code: not RejectionCodes.NeedsApproval } wrong => wrong.Message,
            _ when now > proposal.Expires => Invariant($"it expired at {proposal.Expires:u}"),
            _ when proposal.IsAhead((now - DateTimeOffset.UnixEpoch).Ticks * 100) =>
                Invariant($"it is dated {proposal.Time:u}, which is in the future; check the clocks"),
            _ => null,
        };
    }

    /// <summary>Returns whether f + 1 cores confirm that the proposal has been applied.</summary>
    public static async Task<bool> WasAppliedAsync(DomainSession session, SignedText proposal, CancellationToken cancel)
    {
        using var client = session.Connect();
        if (proposal.Kind != DecisionKind.Domain) return await client.GetReceiptAsync(proposal, cancel) is { Applied: true };
        for (var epoch = proposal.Epoch; epoch < session.Domain.Epoch - session.Domain.ConsecutiveRenewals; epoch++)
        {
            if (await client.GetDescriptionAfterAsync(epoch, cancel) is not { } text || !SignedText.TryParse(text, out var next)) break;
            if (Renewal.CoreOf(next) is null) return CarriedProposal.OriginalOf(next).Digest == proposal.Digest;
        }

        return false;
    }

    /// <summary>Submits a proposal.</summary>
    public static async Task<ChangeResult> RunAsync(DomainSession session, SignedText proposal, bool force, CancellationToken cancel)
    {
        if (await WasAppliedAsync(session, proposal, cancel)) return new("The proposal was applied earlier. Nothing was changed.");

        if (Error(session.Domain, proposal) is { } error) throw Failure.NotDone($"The proposal cannot be submitted: {error}.");
        proposal = CarriedProposal.For(session.Domain, proposal);
        if (proposal.Refusal(session.Domain) is { } missing)
            throw new OperationException(FailureKind.NeedsApproval, $"Nothing was changed: {missing}. See: massif proposal sign");

        if (proposal.Kind == DecisionKind.Domain) return await ChangeDomainAsync(session, proposal, force, cancel);
        return await DecisionMaker.SubmitAsync(session.Cores, session.Domain, proposal, cancel) is [_, ..] errors
            ? throw Failure.NotDone(errors)
            : new($"The cores applied the proposal, signed by {string.Join(", ", proposal.Signers)}.");
    }

    private static async Task<ChangeResult> ChangeDomainAsync(
        DomainSession session, SignedText proposal, bool force, CancellationToken cancel)
    {
        var before = session.Domain;
        var (next, errors) = NextDomain.Read(before, proposal);
        if (next is null) throw Failure.NotDone($"The proposal cannot be submitted: {string.Join("; ", errors)}");
        await KeyHandover.CheckAsync(session, next, cancel);
        if (next.RestartState is null && !force) await RequireNoLossAsync(session, proposal, next, cancel);
        await EvidenceGuard.CheckAsync(session, next, cancel);
        var isOwn = session.Directory.Resume(proposal);
        if (next.RestartState is null)
        {
            await new DomainChange(session, yes: true).SendAsync(proposal, cancel);
        }
        else
        {
            if (!isOwn || session.Directory.PendingRestart() is not var (state, seen))
                throw Failure.NotDone($"Only {proposal.Operator} can submit this recovery, in the directory where it was proposed.");
            using var client = new RestartClient(session.Client);
            var delivery = new RestartDelivery(session, client, next, state, seen);
            await delivery.SendAsync(proposal, cancel);
            if (Recovery.Note([], delivery).Trim() is { Length: > 0 } note) session.Say(note);
        }

        if (CarriedProposal.OriginalOf(proposal).Epoch != proposal.Epoch)
        {
            session.Say("Cores were renewed since the proposal. If it admits a machine that joined by token, copy "
                + $"{session.DescriptionFile} there, and delete its data/domain-installed.yaml.");
        }

        var made = next.Members.Where(node => node.Since == next.Epoch).Select(node => Path.Combine(session.Home, "nodes", node.Id));
        return new(
        [
            Invariant($"Epoch {next.Epoch} has begun, signed by {string.Join(", ", proposal.Signers)}:"),
            .. DomainDifference.Between(before, next).Select(line => $"  {line}"),
            .. made.Where(Directory.Exists).Select(home => $"Start the new node from {home}."),
        ]);
    }

    /// <summary>Repeats the checks of a removal, a replacement and a new store, because days may have passed.</summary>
    private static async Task RequireNoLossAsync(
        DomainSession session, SignedText proposal, DomainDescription next, CancellationToken cancel)
    {
        try
        {
            await ArchiveTrial.RequireStoreAsync(session, proposal, next, cancel);
            foreach (var node in session.Domain.Members.Where(node => !NextDomain.IsSame(node, next[node.Index])).ToList())
            {
                if (node.Role == NodeRole.Core)
                {
                    await WaitingOutputs.RequireKeptWithoutAsync(session, node.Id, cancel);

                    // Without a successor's settings, the remaining cores must suffice.
                    var successor = next[node.Index].Role == NodeRole.Core ? session.Directory.NodeText(node.Id) : null;
                    await SpanGuard.RequireAsync(session, node.Id, successor, cancel);
                }

                if (node.Role == NodeRole.Edge && next[node.Index].Role == NodeRole.Retired)
                    await EdgeBacklog.EndAsync(session, node.Id, cancel);
            }
        }
        catch (OperationException loss)
        {
            throw loss.With("To submit the proposal anyway, add --force.");
        }
    }
}
