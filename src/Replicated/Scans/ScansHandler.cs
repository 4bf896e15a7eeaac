using Massif.Analysis.Inventory;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Decisions;

namespace Massif.Replicated.Scans;

/// <summary>Edits the scan inventory.</summary>
internal sealed class ScansHandler(AgreedScans scans, DomainTenant tenant, bool hasLogins)
    : DecisionHandler<ScansHandler.Request>(DecisionKind.Scans, scans.Name)
{
    protected override Request? Parse(string text, ConfigErrors errors)
    {
        try
        {
            var edit = ScanEdit.Parse(text);
            var records = ScanRecord.ReadAll(edit.Records);
            if (!hasLogins && records.Any(record => record.HasLogin))
                throw new FormatException(Feature.ScanLogins.UpgradeMessage("the login of a scan requires"));
            return new(records, scans.Table.With(records, edit.More));
        }
        catch (FormatException invalid)
        {
            errors.Add(Kind, 0, "", invalid.Message);
            return null;
        }
    }

    protected override Rejection? Validate(Request request, DecisionContext context)
    {
        // No later scan could replace it.
        var latest = DateTimeOffset.UnixEpoch.AddTicks(context.Time / TimeSpan.NanosecondsPerTick) + ScanEdit.ClockTolerance;
        if (request.Records.Any(record => record.Time > latest)) return Rejection.Invalid("a scan is dated in the future");
        if (request.After is null) return new(RejectionCodes.Conflict, ScanEdit.Conflict);
        return Rejection.Invalid(request.After.CheckSize()
            ?? tenant.CheckGrowth("the inventory", (scans.Table.Bytes, request.After.Bytes), ScanTable.BytesMax));
    }

    /// <summary>The history reaches outputs, so it names no host, zone or finding.</summary>
    protected override IReadOnlyList<Change> Describe(Request request)
    {
        var (hosts, lists, removed) = (Count(ScanKind.Host), Count(ScanKind.Ratings), Count(ScanKind.Removal));
        return [Change.Of("scans.updated", ("hosts", hosts), ("lists", lists), ("removed", removed))];

        int Count(ScanKind kind) => request.Records.Count(record => record.Kind == kind);
    }

    protected override void Apply(Request request, DecisionContext context, PastDecision entry) =>
        (scans.Table, scans.Revision) = (request.After!, entry.Number);

    internal sealed record Request(IReadOnlyList<ScanRecord> Records, ScanTable? After);
}
