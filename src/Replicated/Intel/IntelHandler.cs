using Massif.Cep;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Query.Intel;
using Massif.Replicated.Decisions;
using Massif.Replicated.Detection;

namespace Massif.Replicated.Intel;

/// <summary>Edits an indicator list.</summary>
internal sealed class IntelHandler(
    AgreedIntel intel, Correlation correlation, Func<RuleDefinition, bool> actsWithoutApproval, Func<string, bool> isTable,
    DomainTenant tenant, bool knowsAnyRevision)
    : DecisionHandler<IntelHandler.Request>(IntelEdit.DecisionKind, intel.Name)
{
    protected override Request? Parse(string text, ConfigErrors errors)
    {
        if (IntelEdit.Parse(text, errors) is not { } edit) return null;
        try
        {
            if (IndicatorList.CheckName(edit.Name) is { } error) throw new FormatException(error);
            var before = intel.Table.Find(edit.Name);
            var after = edit.Records is null ? null : (before?.Entries ?? IndicatorSet.Empty).With(Indicator.ReadAll(edit.Records));
            if (!knowsAnyRevision || edit is not { Replaces: IntelEdit.AnyRevision, Records: not null, Expires: null, More: false })
                return new(edit, before?.Info, after);
            if (before is not { Info: var list }) throw new FormatException(intel.Table.CheckKnown([edit.Name]));
            var current = edit with { Replaces = list.Revision, Expires = list.Expires, More = !list.Complete };
            return new(current, list, after) { IsMerge = true };
        }
        catch (FormatException invalid)
        {
            errors.Add(Kind, 0, "", invalid.Message);
            return null;
        }
    }

    /// <summary>An analyst may only propose blocks, and must not order them through a list.</summary>
    protected override Permission? Requires(Request request, SignedText decision)
    {
        var rules = correlation.Rules;
        var automatic = rules.WithSources(actsWithoutApproval);
        return rules.Rules.FirstOrDefault(rule => Reads(rule) && automatic.Contains(rule.Definition)) is { } reader
            ? Row.For("automatic") with
            {
                Reason = $"the rule {reader.Definition.Id} reacts to this list without approval, so it requires an operator",
            }
            : null;

        bool Reads(Rule rule) => ListsOf(rule).Any(name => IndicatorList.Selects(name, request.Edit.Name));
    }

    protected override Rejection? Validate(Request request, DecisionContext context)
    {
        var (edit, before, after) = request;
        if (edit.Replaces != (before?.Revision ?? ""))
            return new(RejectionCodes.Conflict, $"the list {edit.Name} was changed by somebody else in the meantime; try again");
        if (after is null)
        {
            return correlation.Rules.Rules.FirstOrDefault(rule => ListsOf(rule).Contains(edit.Name)) is { } user
                ? Rejection.Invalid($"the rule {user.Definition.Id} uses the list {edit.Name}; change or remove the rule first")
                : Rejection.Invalid(intel.Table.CheckKnown([edit.Name]));
        }

        if (isTable(edit.Name)) return Rejection.Invalid($"lookup already knows '{edit.Name}', which is a table; choose another name");
        var used = intel.Table.Summary.Lists.Sum(list => (long)list.Bytes);
        return Rejection.Invalid(intel.Table.Summary.CheckRoom(edit.Name, after.Bytes)
            ?? tenant.CheckGrowth("the indicator lists", (used, used - (before?.Bytes ?? 0) + after.Bytes), IntelEdit.TotalBytesMax));
    }

    protected override IReadOnlyList<Change> Describe(Request request)
    {
        var (edit, before, after) = request;
        var code = after is null ? "intel.removed" : before is null ? "intel.added" : "intel.updated";
        return [Change.Of(code, ("name", edit.Name), ("indicators", after?.Count), ("expires", edit.Expires), ("more", edit.More))];
    }

    protected override void Apply(Request request, DecisionContext context, PastDecision entry)
    {
        var edit = request.Edit;
        // The text of a merge does not name the revision before it, so it alone does not identify the content.
        var revision = IntelEdit.RevisionAfter((request.IsMerge ? edit.Replaces : "") + context.Decision.Text);
        var list = request.After is { } set
            ? new StoredList(new(edit.Name, revision, set.Count, set.Bytes, entry.Time, entry.Operator, !edit.More, edit.Expires), set)
            : null;
        intel.Table = intel.Table.With(entry.Number, edit.Name, list);
    }

    private static IEnumerable<string> ListsOf(Rule rule) => rule.Search is { } search ? search.Lists.Concat(search.Lookups) : rule.Lists;

    internal sealed record Request(IntelEdit Edit, IntelList? Before, IndicatorSet? After)
    {
        /// <summary>Gets whether it was signed for any revision. <see cref="Edit"/> then has the current one.</summary>
        public bool IsMerge { get; init; }
    }
}
