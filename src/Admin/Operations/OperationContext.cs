using System.Collections.Immutable;
using Massif.Client;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using NSec.Cryptography;

namespace Massif.Admin;

/// <summary>Who runs an operation, and on which domain: an operator at the command line, or a user of a console.</summary>
/// <remarks>Operations return their result, and throw <see cref="OperationException"/> if there is none.</remarks>
internal abstract class OperationContext
{
    /// <summary>Gets the current description; null in a console that does not know it.</summary>
    public abstract DomainDescription? Domain { get; }

    /// <summary>Gets the cores, which apply the user's read limits.</summary>
    public abstract VotingClient Cores { get; }

    /// <summary>Gets the name of the tenant in which operations read and decide.</summary>
    public string Tenant => Cores.Options.Tenant;

    /// <summary>Gets the description as it holds within that tenant; null in a console that does not know it.</summary>
    public DomainDescription? View =>
        Domain?.ViewOf(Domain.FindTenant(Tenant) ?? throw Failure.Invalid($"The domain has no tenant {Tenant}."));

    /// <summary>Gets whether the user may read only some channels.</summary>
    public abstract bool IsRestricted { get; }

    /// <summary>Gets whether operations end with <see cref="DryRunException"/> instead of changing anything.</summary>
    public bool IsDryRun { get; init; }

    /// <summary>Gets whether operations on rules read and change those that the provider shares with all tenants.</summary>
    public bool UsesSharedRules { get; init; }

    /// <summary>Gets or sets the <see cref="DecisionNotes"/> that every decision of this context carries.</summary>
    public ImmutableSortedDictionary<string, string> Notes { get; set; } = DecisionNotes.None;

    /// <summary>Gets the clock by which the guards of a change wait for the cores.</summary>
    public TimeProvider Time { get; init; } = TimeProvider.System;

    /// <summary>Gets the sentence that names where the user sees the health of the cores.</summary>
    protected abstract string StatusAdvice { get; }

    public bool Has(Feature feature) => Domain?.Has(feature) is not false;

    /// <summary>Returns whether the user may try a kind of decision. The cores check it again.</summary>
    public virtual bool MayDecide(string kind) => true;

    /// <summary>Fails below the level of a feature. The subject is that of <see cref="Features.UpgradeMessage"/>.</summary>
    public void Require(Feature feature, string subject, FailureKind kind = FailureKind.NotDone)
    {
        if (!Has(feature)) throw new OperationException(kind, feature.UpgradeMessage(subject));
    }

    /// <summary>Returns why a restricted user cannot read data that belongs to no single channel; null for other users.</summary>
    public string? WhyRestricted(string what) => IsRestricted ? DescribeRestriction(what) : null;

    /// <summary>Returns the failure for data on which the cores gave no agreed response, such as "the list of users".</summary>
    public OperationException Unknown(string what) =>
        Failure.NotDone(WhyRestricted(what) ?? $"Fewer than f + 1 cores agree on {what}. {StatusAdvice}");

    /// <summary>Ends a dry run, with the changes that it has not shown yet.</summary>
    public void StopIfDryRun(params IEnumerable<string> changes)
    {
        if (IsDryRun) throw new DryRunException([.. changes]);
    }

    /// <summary>Signs a decision, and waits until f + 1 cores have applied it.</summary>
    public async Task DecideAsync(string kind, string text, CancellationToken cancel)
    {
        if (!IsDryRun && TryCollectProposal(kind, text)) return;
        if (!IsDryRun) ProposeIfRequired(kind, text);
        var began = TimeProvider.System.GetUtcNow();
        if (await SubmitAsync(kind, text, cancel) is [_, ..] errors)
            throw Failure.NotDone(errors).WithCode((errors as RejectionLines)?.Code);
        await RecordAsync(Tenant, kind, text, began, cancel);
    }

    /// <summary>Records an applied decision, which was not signed before a time, if a restore has to repeat it.</summary>
    public virtual Task RecordAsync(string tenant, string kind, string text, DateTimeOffset signedFrom, CancellationToken cancel) =>
        Task.CompletedTask;

    /// <summary>Like <see cref="DecideAsync"/>, but never proposes, and returns why the decision is not confirmed.</summary>
    public Task<IReadOnlyList<string>> SubmitAsync(string kind, string text, CancellationToken cancel)
    {
        var (id, key) = SignerOf(kind);
        if (IsDryRun) throw new DryRunException { Decision = SignedText.Sign(View!, kind, id, key, DateTimeOffset.UtcNow, text) };
        return DecisionMaker.MakeAsync(Cores, Domain!, kind, (id, key), text, Notes, cancel);
    }

    /// <summary>Replaces the decided rules, unless they are no longer <paramref name="before"/>.</summary>
    /// <param name="before">The decided text that the change is based on.</param>
    /// <param name="after">The text to sign.</param>
    /// <param name="parts">The parts that it names. Those that the current rules lack are uploaded first, also for a proposal.</param>
    /// <param name="cancel">Ends the waiting.</param>
    public async Task ReplaceRulesAsync(string before, string after, IReadOnlyList<RuleFilePart> parts, CancellationToken cancel)
    {
        if (UsesSharedRules || TenantRuleFiles.ApplyTo(Cores))
        {
            var file = parts.Count > 0 ? string.Concat(parts.Select(part => part.Text)) : PackedText.Unpack(after, out _) ?? after;
            await SharedRuleOperations.ReplaceAsync(this, before, file, cancel);
            return;
        }

        var uploads = RuleUploads.Create(before, parts);
        StopIfDryRun();
        foreach (var upload in uploads)
        {
            if (await SubmitAsync(DecisionKind.RuleParts, upload, cancel) is [_, ..] reasons)
                throw Failure.NotDone([.. reasons, "The upload of the rules did not finish, so the cores keep their current rules."]);
        }

        await DecideAsync(DecisionKind.Rules, new RulesDecision(after, RulesDecision.HashOf(before)).ToString(), cancel);
    }

    /// <summary>Waits until reads show a decision, if the user reads again at once. They may reach other cores than the receipt.</summary>
    public virtual Task AwaitVisibleAsync(Func<Task<bool>> isVisible) => Task.CompletedTask;

    protected abstract string DescribeRestriction(string what);

    /// <summary>Returns who signs a kind of decision, and fails if the user may not. The context owns the key.</summary>
    protected abstract (string Id, Key Key) SignerOf(string kind);

    /// <summary>Keeps a decision that needs approval for a proposal file with several, if this context collects them.</summary>
    protected virtual bool TryCollectProposal(string kind, string text) => false;

    /// <summary>Writes a proposal and fails with <see cref="FailureKind.NeedsApproval"/>, if this context can and must.</summary>
    protected virtual void ProposeIfRequired(string kind, string text)
    {
    }
}
