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
        return proposal.Verify(domain) switch
        {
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
        return proposal.Epoch < session.Domain.Epoch && await client.GetDescriptionAfterAsync(proposal.Epoch, cancel) is { } text
            && SignedText.TryParse(text, out var next) && next.Digest == proposal.Digest;
    }

    /// <summary>Submits a proposal. Returns the exit code.</summary>
    public static async Task<int> RunAsync(DomainSession session, SignedText proposal, bool force, CancellationToken cancel)
    {
        if (await WasAppliedAsync(session, proposal, cancel))
        {
            session.Output.WriteLine("The proposal was applied earlier. Nothing was changed.");
            return ExitCodes.Ok;
        }

        if (Error(session.Domain, proposal) is { } error) return Fail(session, $"The proposal cannot be submitted: {error}.");
        if (proposal.Refusal(session.Domain) is { } missing)
        {
            session.Say($"Nothing was changed: {missing}. See: massif proposal sign");
            return ExitCodes.Proposed;
        }

        if (proposal.Kind == DecisionKind.Domain) return await ChangeDomainAsync(session, proposal, force, cancel);
        using var client = session.Connect();
        var errors = await DecisionMaker.SubmitAsync(client, session.Domain, proposal, cancel);
        foreach (var line in errors) session.Say(line);
        if (errors.Count > 0) return ExitCodes.Failed;
        session.Output.WriteLine($"The cores applied the proposal, signed by {string.Join(", ", proposal.Signers)}.");
        return ExitCodes.Ok;
    }

    private static async Task<int> ChangeDomainAsync(DomainSession session, SignedText proposal, bool force, CancellationToken cancel)
    {
        var before = session.Domain;
        var (next, errors) = NextDomain.Read(before, proposal);
        if (next is null) return Fail(session, $"The proposal cannot be submitted: {string.Join("; ", errors)}");
        if (!await KeyHandover.AllowsAsync(session, next, cancel)) return ExitCodes.Failed;
        if (next.RestartState is null && !force && !await LosesNothingAsync(session, next, cancel))
            return Fail(session, "To submit the proposal anyway, add --force.");
        if (!await EvidenceGuard.AllowsAsync(session, next, cancel)) return ExitCodes.Failed;
        var isOwn = session.Directory.Resume(proposal);
        if (next.RestartState is null)
        {
            if (!await new DomainChange(session, yes: true).SendAsync(proposal, cancel)) return ExitCodes.Failed;
        }
        else
        {
            if (!isOwn || session.Directory.PendingRestart() is not var (state, seen))
                return Fail(session, $"Only {proposal.Operator} can submit this recovery, in the directory where it was proposed.");
            using var client = new RestartClient(session.Client);
            var delivery = new RestartDelivery(session, client, next, state, seen);
            if (!await delivery.SendAsync(proposal, cancel)) return ExitCodes.Failed;
            if (Recovery.Note([], delivery).Trim() is { Length: > 0 } note) session.Say(note);
        }

        session.Output.WriteLine(Invariant($"Epoch {next.Epoch} has begun, signed by {string.Join(", ", proposal.Signers)}:"));
        foreach (var line in DomainDifference.Between(before, next)) session.Output.WriteLine($"  {line}");
        var made = next.Members.Where(node => node.Since == next.Epoch).Select(node => Path.Combine(session.Home, "nodes", node.Id));
        foreach (var home in made.Where(Directory.Exists)) session.Output.WriteLine($"Start the new node from {home}.");
        return ExitCodes.Ok;
    }

    /// <summary>Repeats the checks of <c>domain remove</c> and <c>domain replace</c>, because days may have passed.</summary>
    private static async Task<bool> LosesNothingAsync(DomainSession session, DomainDescription next, CancellationToken cancel)
    {
        foreach (var node in session.Domain.Members.Where(node => !NextDomain.IsSame(node, next[node.Index])).ToList())
        {
            if (node.Role == NodeRole.Core && !await WaitingOutputs.AreKeptWithoutAsync(session, node.Id, cancel)) return false;
            var isRemovedEdge = node.Role == NodeRole.Edge && next[node.Index].Role == NodeRole.Retired;
            if (isRemovedEdge && !await EdgeBacklog.EndAsync(session, node.Id, cancel)) return false;
        }

        return true;
    }

    private static int Fail(DomainSession session, string reason)
    {
        session.Say(reason);
        return ExitCodes.Failed;
    }
}
