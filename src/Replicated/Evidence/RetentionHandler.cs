using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;
using Massif.Replicated.Decisions;
using Massif.Replicated.Holds;
using static System.FormattableString;

namespace Massif.Replicated.Evidence;

/// <summary>Releases the records of one tenant (E10). The provider also sets the quotas, and replaces a lost key (S13).</summary>
internal sealed class RetentionHandler(DomainDescription domain, AgreedEvidence evidence, AgreedHolds holds)
    : DecisionHandler<RetentionDecision>(DecisionKind.Retention, evidence.Name)
{
    protected override RetentionDecision? Parse(string text, ConfigErrors errors) => RetentionDecision.Parse(text, errors);

    protected override Rejection? Validate(RetentionDecision request, DecisionContext context)
    {
        if (request.Release is null && !domain.Tenant.IsDefault)
            return new(RejectionCodes.Forbidden, "only the provider can change the quotas or the key, without --tenant");
        if (request.ReplaceKey is true && !evidence.IsKeyLost) return Rejection.Invalid("the evidence key is not lost");
        var table = evidence.Table;
        foreach (var id in request.Release ?? [])
        {
            if (table.Find(id, domain.Tenant)?.Info is not { Until: var until } record)
                return Rejection.Invalid($"there is no record {id}");
            if (CheckHolds(record) is { } held) return held with { Message = $"record {id}: {held.Message}" };
            if (until <= AgreedEvidence.TimeOf(context.Time)) continue;
            if (EarlyRelease.IsApproved(domain, Kind, context.Decision, signer => Counts(signer, record))) continue;
            return new(RejectionCodes.Forbidden, Invariant($"record {id} is kept until {until:u}; releasing it earlier requires ")
                + "an approval rule of at least two administrators, and their signatures"
                + (domain.Has(Feature.Holds) ? ". Only administrators count who were appointed before the record" : ""));
        }

        return null;
    }

    protected override IReadOnlyList<Change> Describe(RetentionDecision request) => request.Describe();

    protected override void Apply(RetentionDecision request, DecisionContext context, PastDecision entry)
    {
        if (request.Limits is { } limits) evidence.Table = evidence.Table.With(evidence.Table.Head with { Limits = limits });
        else if (request.Release is { } ids) evidence.Table = ids.Aggregate(evidence.Table, (table, id) => table.Release(id));
        else evidence.ReplaceKey();
    }

    private bool Counts(DomainOperator signer, EvidenceRecord record)
    {
        if (evidence.Table.Head.Administrators is not { } administrators) return true;
        var key = AdministratorSince.KeyOf(signer);
        return administrators.Exists(one => one.Key == key && one.Record <= record.Number);
    }

    // A manifest names no channels. Its times are the events' own, so the period also includes the request.
    private Rejection? CheckHolds(EvidenceRecord record)
    {
        if (holds.Current.Holds.Count == 0) return null;
        if (record.IsInherited is true) return holds.CheckNone("it cannot be released", removedTenant: record.Tenant);
        var requested = (record.Requested - DateTimeOffset.UnixEpoch).Ticks * TimeSpan.NanosecondsPerTick;
        var manifest = record.Header?.ReadManifest();
        if (!Rfc3339.TryParse(manifest?.First ?? "", out var first)) first = 0;
        if (!Rfc3339.TryParse(manifest?.Last ?? "", out var last)) last = requested;
        return holds.Check(null, Math.Min(first, requested), Math.Max(last, requested));
    }
}
