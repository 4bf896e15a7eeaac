using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Decisions;

namespace Massif.Replicated.Reports;

/// <summary>Schedules, removes or requests one report.</summary>
internal sealed class ReportHandler(DomainDescription domain, Authorizer authorizer, AgreedReports reports)
    : DecisionHandler<ReportEdit>(DecisionKind.Reports, reports.Name)
{
    private const string Protected = "only an administrator may change or remove a report that has its own recipients";

    public int Limit { get; } = domain.Tenant.Scale(ReportApi.MaxReports, least: 8);

    protected override ReportEdit? Parse(string text, ConfigErrors errors) => ReportEdit.Parse(text, errors);

    protected override Permission? Requires(ReportEdit request, SignedText decision)
    {
        if (request.Send is not null) return null;
        if (reports.Find(request.ReportName())?.Definition is { To: not null } addressed)
            return AgreedReports.PermissionFor(addressed) with { Reason = Protected };
        return request.Set is { } definition ? AgreedReports.PermissionFor(definition) : null;
    }

    protected override Rejection? Validate(ReportEdit request, DecisionContext context)
    {
        var known = reports.Find(request.ReportName());
        if (request.Set is not { } definition)
        {
            if (known is null) return Rejection.Invalid($"there is no report {request.ReportName()}");
            return request.Send is null ? null : Rejection.Invalid(reports.WhyStopped(known));
        }

        if (authorizer.LastingRoleOf(context.Decision.Operator) is null)
        {
            return new(
                RejectionCodes.Forbidden,
                "a role from a group ends with the session, so it cannot schedule a report; ask an administrator to add you as a user");
        }

        if (known is null && reports.Current.Reports.Count >= Limit)
        {
            return Rejection.Invalid(FormattableString.Invariant(
                $"{domain.Tenant.Noun()} has at most {Limit} scheduled reports; remove one{domain.Tenant.QuotaHint()}"));
        }

        return Rejection.Invalid(reports.WhyUnusable(definition.Output));
    }

    protected override IReadOnlyList<Change> Describe(ReportEdit request) => [request.Describe()];

    protected override void Apply(ReportEdit request, DecisionContext context, PastDecision entry)
    {
        var now = AgreedReports.TimeOf(context.Time);
        var known = reports.Find(request.ReportName());
        if (request.Set is { } definition) reports.Put(Replace(known, definition, context.Decision.Operator, now));
        else if (request.Remove is { } name) reports.Remove(name);
        else reports.Put(known! with { Requested = known.Requested ?? now, Error = null });
    }

    // With the same interval, no period is repeated or left out. With another one, those that wait are dropped.
    private static ScheduledReport Replace(ScheduledReport? known, ReportDefinition definition, string creator, DateTimeOffset now)
    {
        if (known?.Definition.Every == definition.Every)
            return known with { Definition = definition, Creator = creator, Error = null, Stopped = null };
        var fresh = new ScheduledReport(definition, creator, now, definition.FirstEndAfter(now));
        if (known is null) return fresh;
        var waiting = Math.Max(0, known.Definition.Distance(known.Next, known.Definition.FirstEndAfter(now)));
        return fresh with { Dropped = known.Dropped + waiting, LastSent = known.LastSent, Requested = known.Requested };
    }
}
