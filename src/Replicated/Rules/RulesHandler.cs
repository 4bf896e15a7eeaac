using Massif.Cep;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Query;
using Massif.Query.Intel;
using Massif.Replicated.Alarms;
using Massif.Replicated.Commands;
using Massif.Replicated.Decisions;
using Massif.Replicated.Detection;
using Massif.Replicated.Intel;
using Massif.RuleFiles;
using static System.FormattableString;

namespace Massif.Replicated.Rules;

/// <summary>Replaces the detection rules.</summary>
internal sealed class RulesHandler(
    DomainDescription domain, Correlation correlation, EarlierRules earlier, DecisionHistory history, AgreedIntel intel,
    AlarmTriage triage, AgreedRuleParts parts, Func<RuleDefinition, bool> actsWithoutApproval)
    : DecisionHandler<RulesHandler.Request>(DecisionKind.Rules, correlation.Name)
{
    private readonly RuleCompilations _compilations = new();

    /// <summary>Gets what returns why the scheduled searches of new rules cannot run, given the current rules and the new ones.</summary>
    public required Func<RuleSet, RuleSet, string?> CheckSearches { get; init; }

    /// <summary>Gets what returns the tables that <c>listed_in</c> can name in some rules.</summary>
    public required Func<RuleSet, IReadOnlyCollection<string>> TablesFor { get; init; }

    public override (string Text, long Version)? Current => correlation.DecidedRules;

    /// <summary>Ends the switches and exceptions of rules that have just been removed.</summary>
    internal static void EndOrphanedTuning(Correlation correlation, AlarmTriage triage, string who, DateTimeOffset time)
    {
        correlation.Switches.ForgetRemoved(correlation.Rules);
        var kept = correlation.Rules.Rules.Select(rule => rule.Definition).Where(rule => rule.Process is null).ToLookup(rule => rule.Id);
        foreach (var orphan in triage.ConditionsAt(time).Where(one => !kept.Contains(one.Rule)).ToList())
            triage.Apply(new TuningEdit(TuningEdit.Unexcept, [orphan.Rule], Exception: orphan.Number), who, time);
    }

    internal override Action? FindSlowWork(SignedText decision, ConfigErrors errors)
    {
        var file = RulesDecision.Parse(decision.Text).Rules;
        if (!IsLarge(file) || JobFor(file, decision.Signer, errors) is not { } job || _compilations.IsDone(job)) return null;
        return () => _compilations.Run(job, errors);
    }

    protected override Request? Parse(string text, ConfigErrors errors) => Parse(text, signer: null, errors);

    protected override Request? Parse(SignedText decision, ConfigErrors errors) => Parse(decision.Text, decision.Signer, errors);

    /// <summary>An analyst may only propose blocks, and must not order them through a rule.</summary>
    protected override Permission? Requires(Request request, SignedText decision) =>
        Reactions.WhyNotByAnalyst(correlation.Rules, request.Rules, actsWithoutApproval) is { } why
            ? Row.For("automatic") with { Reason = why }
            : null;

    protected override Rejection? Validate(Request request, DecisionContext context)
    {
        var (text, version) = correlation.DecidedRules;
        var tables = TablesFor(request.Rules);
        var estimatesCost = context.ChecksAll && !domain.Has(Feature.BoundedPatterns);
        return context.CheckBase(request.Replaces, RulesDecision.HashOf(text), version)
            ?? Rejection.Invalid(intel.Table.CheckKnown(request.Decided.Lists.Remove(IndicatorList.Any), tables))
            ?? Rejection.Invalid(IndicatorList.CheckTables(request.Decided.Rules.SelectMany(rule => rule.Tables), tables))
            ?? Rejection.Invalid(TenantRules.FindExcess(domain.Tenant, correlation.OwnRules, request.Decided))
            ?? Rejection.Invalid(CheckSearches(correlation.Rules, request.Rules))
            ?? (estimatesCost ? Rejection.Invalid(RuleChanges.Between(correlation.Rules, request.Rules).CostError()) : null)
            ?? (context.IsStrict ? Rejection.Invalid(Reactions.ErrorIn(request.Decided, domain)) : null);
    }

    protected override IReadOnlyList<Change> Describe(Request request) => RuleChanges.Between(correlation.Rules, request.Rules).Describe();

    protected override void Apply(Request request, DecisionContext context, PastDecision entry)
    {
        var (text, version) = correlation.DecidedRules;
        earlier.Add((text, correlation.Rules), (request.Text, request.Rules), history.Decisions);
        RetainParts(context.Decision.Signer);
        _compilations.Clear();
        correlation.Replace(request.Decided, request.Text, context.VersionAfter(version));
        EndOrphanedTuning(correlation, triage, context.Decision.PersonName ?? context.Decision.Operator, entry.Time);
    }

    private Request? Parse(string text, string? signer, ConfigErrors errors)
    {
        var (file, replaces) = !domain.Has(Feature.Receipts) ? new(text, null) : RulesDecision.Parse(text);
        if (JobFor(file, signer, errors) is not { } job) return null;
        var rules = IsLarge(file) ? _compilations.Run(job, errors) : job.Compile(errors);
        var isValid = rules is not null && RuleFile.CheckLevel("rules", rules, domain, errors);
        if (!isValid) return null;
        var combined = correlation.Shared is { } shared ? SharedRules.Combine(shared.Rules, rules!) : new(rules, null);
        if (combined.Rules is not null) return new(file, rules!, combined.Rules, replaces);
        errors.Add("rules", 0, "", combined.Error!);
        return null;
    }

    // The host must not compile for one tenant while the others wait, however small the text is.
    private bool IsLarge(string file) => correlation.Shared is not null
        || (domain.Has(Feature.RuleParts) && (RulePartList.Is(file) || PackedText.IsPacked(file)));

    /// <summary>Returns how to compile a decided text; null if it names parts that cannot be used.</summary>
    private RuleCompilations.Job? JobFor(string file, string? signer, ConfigErrors errors)
    {
        if (correlation.Shared is { } shared) return TenantRules.JobFor(file, domain, shared.Rules, correlation.OwnRules);
        var dialect = Dialects.Of(domain);
        var current = correlation.Rules;
        if (!domain.Has(Feature.RuleParts) || !RulePartList.Is(file))
        {
            // Rules from an earlier level can be above the limit, and it must be possible to remove them one by one.
            PatternCost? limit = errors.LimitsPatterns ? PatternCost.OfRules.AtLeast(correlation.Rules.Cost) : null;
            return new(file, limit, found => RuleFile.ParseDecided(file, found, dialect, limit));
        }

        var hashes = RulePartList.HashesIn(file);
        var named = parts.Resolve(hashes, signer);
        if (CheckParts(hashes.Length, named) is not { } error)
            return new(file, PatternCost.OfPartedRules, found => AgreedRuleParts.Compile(named, found, current, dialect));
        errors.Add("rules", 1, "parts", error);
        return null;
    }

    private static string? CheckParts(int named, List<StoredRulePart> found)
    {
        if (named == 0) return Invariant($"must be 1 to {RulePartList.MaxParts} different SHA-256 hashes");
        if (found.Count < named)
            return Invariant($"{named - found.Count} of {named} were not uploaded, or have expired; deploy the rules again");
        if (found.Sum(part => (long)part.Length) > RulePartList.MaxFileLength)
            return Invariant($"the rules exceed {RulePartList.MaxFileLength >> 20} MiB");
        return found.Sum(part => part.Packed.Length) > RulePartList.MaxPackedLength
            ? Invariant($"the compressed rules exceed {RulePartList.MaxPackedLength >> 20} MiB")
            : null;
    }

    /// <summary>Retains the parts of the retained versions, and drops the oldest versions until their parts fit.</summary>
    private void RetainParts(string signer)
    {
        if (!domain.Has(Feature.RuleParts)) return;
        while (true)
        {
            var needed = parts.Resolve(earlier.Texts.SelectMany(RulePartList.HashesIn).Distinct(), signer);
            if (needed.Sum(part => part.Packed.Length) <= AgreedRuleParts.MaxRetainedLength)
            {
                parts.Retain(needed, signer);
                return;
            }

            earlier.RemoveOldest();
        }
    }

    /// <summary>A parsed decision.</summary>
    /// <param name="Text">The signed rules.</param>
    /// <param name="Decided">Those, compiled.</param>
    /// <param name="Rules">The rules that will run. In a tenant, they include the shared ones.</param>
    /// <param name="Replaces">The hash of the rules that the signer read.</param>
    internal sealed record Request(string Text, RuleSet Decided, RuleSet Rules, string? Replaces);
}
