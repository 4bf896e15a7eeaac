using Massif.Admin;
using Massif.Client;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using static System.FormattableString;

namespace Massif.Cli;

/// <summary>Prints what an administrator signs. The changes are computed from the signed text and the cores' current state.</summary>
internal sealed class ProposalView(DomainSession session, SignedText proposal)
{
    private readonly ConfigErrors _errors = new();
    private readonly SignedText _current = CarriedProposal.For(session.Domain, proposal);

    /// <summary>Gets the proposals that precede this one in its file.</summary>
    public IEnumerable<SignedText> Earlier { get; init; } = [];

    /// <summary>Returns only the changes. Fails if the decision cannot be applied, or its effect is unknown.</summary>
    public async Task<IReadOnlyList<string>> PreviewAsync(CancellationToken cancel)
    {
        var changes = await ChangesAsync(cancel);
        return changes is not null && _errors.None ? [.. changes] : throw Failure.Of(_errors.Items, FailureKind.NotDone);
    }

    /// <summary>Prints the proposal. Returns false if it cannot be applied, or its effect is unknown.</summary>
    public async Task<bool> PrintAsync(CancellationToken cancel)
    {
        var (domain, text) = (session.Domain, ProposalChanges.Unpack(proposal.Kind, proposal.Text));
        if (proposal.Kind == DecisionKind.Rules) text = await session.Cores.GetRuleFileAsync(text, cancel) ?? text;
        var rule = ApprovalSignatures.RuleFor(session.View!, proposal.Kind, proposal.Signer);
        Print("Text:");
        foreach (var line in text.TrimEnd('\n').Split('\n')) Print($"  | {line}");

        // The summary is last, so that it is on the screen at the prompt.
        Print("");
        Print(Invariant($"Proposal:   {proposal.Digest}"));
        Print(Invariant($"Decision:   {ApprovalRules.NameOf(proposal.Kind)}, in domain {domain.Name}, epoch {proposal.Epoch}"));
        if (proposal.Tenant != DomainTenant.DefaultName) Print($"Tenant:     {proposal.Tenant}");
        Print(Invariant($"Proposed:   {proposal.Time:u} by {proposal.Operator}"));
        if (proposal.Notes.GetValueOrDefault(DecisionNotes.Commit) is { } commit) Print($"Commit:     {commit}, as its proposer says");
        Print(Invariant($"Expires:    {proposal.Expires:u}"));
        Print($"Signed by:  {string.Join(", ", proposal.Signers.Select(WithOrganization))}");
        Print($"Needs:      {rule} ({(_current.Verify(domain) is null ? "complete" : "incomplete")})");
        if (await ProposalSubmission.WasAppliedAsync(session, proposal, cancel))
        {
            session.Say("The proposal has already been applied. See: massif history");
            return false;
        }

        var changes = await ChangesAsync(cancel);
        foreach (var error in _errors.Items) session.Say(error.Explain());
        if (changes is null || !_errors.None) return false;
        Print("Changes:");
        foreach (var line in changes.DefaultIfEmpty("none")) Print($"  {line}");
        return true;
    }

    private Task<IEnumerable<string>?> ChangesAsync(CancellationToken cancel) => proposal.Kind == DecisionKind.Domain
        ? OfDomainAsync(cancel)
        : new ProposalChanges(session, proposal.Kind, proposal.Text, _errors) { Earlier = Earlier }.ComputeAsync(
            proposal.Operator, async () => (await RuleOperations.ReadAsync(session, cancel), session.RulesRead!), cancel);

    private async Task<IEnumerable<string>?> OfDomainAsync(CancellationToken cancel)
    {
        var before = session.Domain;
        var (next, errors) = DomainDescription.Parse(_current.Text, "proposal");
        _errors.AddRange(errors);
        if (next is null) return null;
        foreach (var (key, message) in NextDomain.Failures(before, next)) _errors.Add("proposal", 0, key, message);
        var lines = DomainDifference.Between(before, next).DefaultIfEmpty("the same members, new MAC keys").ToList();
        lines.AddRange(KeyFingerprint.All(next).Except(KeyFingerprint.All(before))
            .Select(key => $"new key of {key}; confirm it with its owner"));
        lines.AddRange(AuthorityChange.Consequences(before, next));
        if (AuthorityChange.LocksOut(session, next)) _errors.Add("proposal", 0, DomainAuthority.Key, AuthorityChange.LockoutError);
        if (EarlierEvents.Warning(before, next) is { } warning) lines.Add(warning);
        if (next.RestartState?.ToString() is not { } state) return lines;

        // The state of a recovery includes the rules, users and outputs, so a made-up one would change them all.
        using var client = new RestartClient(session.Client);
        var points = await client.GetPointsAsync(cancel);
        if (StateAttestation.FromNotes(next.RestartNotes) is { } attestation)
        {
            var signers = attestation.State == state ? attestation.SignersIn(before) : [];
            if (points.Count(one => one.Point?.Height > 0) > before.Quorums.Faults)
                _errors.Add("proposal", 0, "restart_state", "would roll back a domain that is alive");
            var restore = FormattableString.Invariant($"RESTORE from the backup of {attestation.Time:u}");
            lines.Add(restore + (signers.Count > before.Quorums.Faults
                ? $", whose state {string.Join(", ", signers)} signed"
                : ". Fewer than f + 1 of the current core keys signed this state, so you must trust the proposer"));
            return lines;
        }

        var holders = points.Where(one => one.Point?.State == state).Select(one => one.Replica).ToList();
        if (holders.Count == 0) _errors.Add("proposal", 0, "restart_state", "is not the state of any core that responds");
        lines.Add($"RECOVERY from the state of {string.Join(", ", holders)}"
            + (holders.Count > before.Quorums.Faults ? "" : ". Fewer than f + 1 cores confirm it, so you must trust their owners"));
        return lines;
    }

    private string WithOrganization(string id) =>
        session.View!.Operators.FirstOrDefault(one => one.Id == id)?.Organization is { } organization ? $"{id} ({organization})" : id;

    private void Print(string line) => session.Show(line);
}
