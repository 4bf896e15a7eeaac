using System.Globalization;
using Massif.Contracts;
using Massif.Domain;
using Massif.Provisioning;

namespace Massif.Admin;

/// <summary>
/// Brings a new description into a running domain: shows it, asks, signs it, sends it, and waits until the next epoch begins.
/// </summary>
internal sealed class DomainChange(DomainSession session, bool yes)
{
    private static readonly TimeSpan Again = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan Longest = TimeSpan.FromMinutes(1);

    /// <summary>Gets what brings the signed description to the cores, if they cannot agree on it; null if they can.</summary>
    public Func<SignedText, CancellationToken, Task>? Send { get; init; }

    /// <summary>Gets what stores further files beside a change that becomes a proposal; null for nothing.</summary>
    public Action? OnProposed { get; init; }

    /// <summary>Gets what runs after the user has agreed, and before the change is signed; null for nothing.</summary>
    public Func<CancellationToken, Task>? BeforeSigning { get; init; }

    /// <summary>Gets what prints further warnings, after the change has been explained and before it is confirmed.</summary>
    public Func<CancellationToken, Task>? Warn { get; init; }

    /// <summary>Gets whether the differences go to standard error, because standard output is reserved for JSON.</summary>
    public bool IsQuiet { get; init; }

    /// <summary>Gets the CA that the change introduces; null for none.</summary>
    public CertificateAuthority? Authority { get; init; }

    /// <summary>Gets the change that an earlier command submitted and did not finish; null if there is none.</summary>
    public SignedText? Pending => session.Directory.Pending() is { } pending && pending.Verify(session.Domain) is null ? pending : null;

    /// <summary>Returns why a description cannot be the next one, one line each.</summary>
    public static List<string> Errors(DomainDescription present, DomainDescription next)
    {
        var unreadable = DomainDescription.Parse(DomainText.Of(next)).Errors
            .Select(error => (error.Key, error.Message + (error.AllowedRange is { } range ? $" (allowed: {range})" : "")));
        return [.. NextDomain.Failures(present, next).Concat(unreadable).Select(error => $"{error.Item1}: {error.Item2}")];
    }

    /// <summary>Makes the change, or writes a proposal if it needs approval.</summary>
    /// <param name="next">The next description.</param>
    /// <param name="made">New nodes and operators, whose keys are in it.</param>
    /// <param name="note">What the operator has to do afterwards; empty for nothing.</param>
    /// <param name="cancel">Ends the waiting; the change may still happen.</param>
    public async Task<ChangeResult> RunAsync(
        DomainDescription next, IReadOnlyCollection<INewMember> made, string note, CancellationToken cancel)
    {
        // The names of new members become those of directories, so they are checked before anything is written.
        if (Errors(session.Domain, next) is { Count: > 0 } errors) throw Failure.Invalid(errors);

        // A restart is only for cores that cannot agree. So they did not agree on an earlier change either, and never will.
        var isRestart = next.RestartState is not null;
        if (!isRestart && Pending is { } pending) return await FinishAsync(pending, next, cancel);
        var (id, signature) = session.ReadKey();
        Explain(next);
        foreach (var line in isRestart ? [] : await TokenCreators.DescribeEndingAsync(session, next, cancel)) Show(line);
        if (EarlierEvents.Warning(session.Domain, next) is { } warning) session.Say(warning);
        if (next.Approvals.For(DecisionKind.Domain) is { Admins: > 1 } rule
            && next.Operators.Count(one => one.Role == OperatorRole.Admin) == rule.Admins && next.Approvals != session.Domain.Approvals)
            session.Say("Warning: the rule needs every administrator. If one key is lost, the domain can never be changed or recovered.");
        if (Warn is not null) await Warn(cancel);
        if (!session.IsDryRun) session.Confirm(yes);
        await KeyHandover.CheckAsync(session, next, cancel);
        await EvidenceGuard.CheckAsync(session, next, cancel);
        session.StopIfDryRun();
        if (BeforeSigning is not null) await BeforeSigning(cancel);
        var needsKeys = next.Archive?.Cold is not null && session.Domain.Archive?.Cold is null; // Some tenants may have none yet.
        await new TenantKeySupply(session).EnsureAsync(next.Tenants.Skip(needsKeys ? 0 : session.Domain.Tenants.Count), cancel);

        var (now, text) = (TimeProvider.System.GetUtcNow(), DomainText.Of(next));
        var decision = session.NeedsApproval(DecisionKind.Domain, id)
            ? SignedText.Propose(session.Domain, DecisionKind.Domain, id, signature, now, text)
            : SignedText.Sign(session.Domain, DecisionKind.Domain, id, signature, now, text);
        if (decision.Expires is not null && ProposalSubmission.Error(session.Domain, decision) is { } error)
            throw Failure.NotDone($"Nothing was changed: {error}.");
        var rules = await KnownRules.OwnAsync(session.Directory, session.Domain, session.Client, cancel);
        var members = new MemberFiles(session).All();
        session.Directory.Prepare(next, decision, made, rules, Authority);
        if (decision.Expires is not null)
        {
            OnProposed?.Invoke();
            session.Directory.PutAside(); // Its new directories stay there until the cores have taken it.
            if (RenewalSchedule.Of(session.Domain) is { } schedule && session.Domain.HasWardens && !isRestart
                && !session.Domain.Has(Feature.LastingProposals))
            {
                var slot = session.Domain.Replicas.Where(core => core.Warden is not null).Min(core => schedule.NextSlot(core.Id, now));
                session.Say(FormattableString.Invariant($"Submit the proposal before {slot:u}, when the next renewal invalidates it."));
            }

            throw ProposalFile.Create(session, decision);
        }

        await (Send ?? SendAsync)(decision, cancel);
        var lines = string.Create(CultureInfo.InvariantCulture, $"Epoch {session.Domain.Epoch} has begun. {note}").TrimEnd()
            .Split('\n').ToList();
        var kept = new MemberFiles(session).All().Select(member => member.Id);
        foreach (var lost in members.ExceptBy(kept, member => member.Id).GroupBy(member => member.Node.Id, member => member.Id))
        {
            var again = session.Domain.Find(lost.Key) is { Role: not NodeRole.Retired }
                ? $" To use their machines again: massif domain add member {lost.Key} ID --address HOST"
                : "";
            lines.Add(
                $"Stop the members of the old {lost.Key}: {string.Join(", ", lost)}. Their directories were moved to " +
                $"{Path.Combine(session.Home, "replaced")}.{again}");
        }

        return new(lines);
    }

    /// <summary>An earlier command ended before the cores had agreed. They may still have its change, so it comes first.</summary>
    public async Task<ChangeResult> FinishAsync(SignedText pending, DomainDescription? wanted, CancellationToken cancel)
    {
        session.Say("Resubmitting an earlier change that was not finished:");
        var earlier = DomainDescription.Parse(pending.Text).Domain!;
        var isSame = wanted is not null
            && DomainDifference.Between(session.Domain, earlier).SequenceEqual(DomainDifference.Between(session.Domain, wanted));
        Explain(earlier);
        session.StopIfDryRun();
        await SendAsync(pending, cancel);
        if (!isSame) throw Failure.NotDone("It is now complete. Run your new command again.");
        session.Say("This is the change that you requested. It is complete.");
        return new();
    }

    private void Explain(DomainDescription next)
    {
        Show(string.Create(CultureInfo.InvariantCulture, $"Domain {next.Name}, epoch {session.Domain.Epoch} -> {next.Epoch}:"));
        foreach (var line in DomainDifference.Between(session.Domain, next).DefaultIfEmpty("the same members, new MAC keys"))
            Show($"  {line}");
    }

    private void Show(string line)
    {
        if (IsQuiet) session.Say(line);
        else session.Show(line);
    }

    /// <summary>Sends the decision until the epoch begins: a leader may leave it out, and a core may be restarting.</summary>
    public async Task SendAsync(SignedText decision, CancellationToken cancel)
    {
        var epoch = session.Domain.Epoch;
        var bytes = decision.ToBytes();
        var (sent, began, isTaken, isTold) = (DateTime.MinValue, DateTime.UtcNow, false, false);
        while (true)
        {
            if (DateTime.UtcNow - sent >= Again)
            {
                sent = DateTime.UtcNow;
                using var client = session.Connect();
                var answers = await client.DecideAsync(bytes, cancel);
                var refusals = answers.Where(answer => answer.Refused).ToList();
                isTaken |= answers.Any(answer => answer.Error is null);
                if (refusals.Count > session.Domain.Quorums.Faults && !isTaken && !await session.CatchUpAsync(cancel))
                {
                    session.Directory.PutAside();
                    throw Failure.NotDone(refusals.Select(answer => $"{answer.Replica}: {answer.Error}"))
                        .With("The cores did not accept the change. Nothing was changed.");
                }
            }

            if (session.Domain.Epoch > epoch || await session.CatchUpAsync(cancel)) break;
            if (DateTime.UtcNow - began > Longest)
            {
                throw Failure.NotDone(
                    "The cores have not agreed on it within a minute. See: massif status. Run the same command again to continue.");
            }

            if (!isTold && DateTime.UtcNow - began > Again)
            {
                isTold = true;
                session.Say("Waiting until the cores have agreed on the change ...");
            }

            await Task.Delay(Pause, cancel);
        }

        if (session.HasTaken(decision)) return;
        var who = session.Domain.HasWardens ? "A renewal or another operator" : "Another operator";
        throw Failure.NotDone($"{who} changed the domain at the same time. Your change was not applied; try again.");
    }
}
