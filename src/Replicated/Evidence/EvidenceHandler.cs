using System.Buffers;
using System.Text.Json;
using Massif.Cep;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Alarms;
using Massif.Replicated.Custody;
using Massif.Replicated.Decisions;
using Massif.Vault;

namespace Massif.Replicated.Evidence;

/// <summary>Keeps the alarms of one tenant (E1), and puts reads on record (E7).</summary>
internal sealed class EvidenceHandler(AgreedEvidence evidence, DomainTenant tenant, AlarmStore alarms, AgreedCustody custody)
    : DecisionHandler<EvidenceDecision>(DecisionKind.Evidence, evidence.Name)
{
    private const int MaxAlarmBytes = 1024 * 1024, MaxReads = 256, MaxReadsPerReader = 16;
    private const int NearlyFull = EvidenceLimits.MaxRecordBytes - (2 * 1024 * 1024);

    /// <summary>Returns the line of an alarm in a record. The default escaping does not depend on the runtime's Unicode version.</summary>
    public static byte[] JsonOf(Alarm alarm)
    {
        var bytes = new ArrayBufferWriter<byte>();
        using (var json = new Utf8JsonWriter(bytes)) AlarmJson.Write(json, alarm);
        return bytes.WrittenSpan.ToArray();
    }

    protected override EvidenceDecision? Parse(string text, ConfigErrors errors) => EvidenceDecision.Parse(text, errors);

    protected override Rejection? Validate(EvidenceDecision request, DecisionContext context)
    {
        if (request.Keep is { } keep)
            return FindSame(keep) is null ? Rejection.Invalid(CheckEvents(keep) ?? CheckNew(keep, context)) : null;
        return evidence.Table.Find(request.Read!.Id, tenant) switch
        {
            null => Rejection.Invalid($"there is no record {request.Read.Id}"),
            { Info.Header: null } => new(RejectionCodes.Busy, "the record is not sealed yet"),
            _ => custody.CheckRequest(RequestOf(request.Read)),
        };
    }

    protected override IReadOnlyList<Change> Describe(EvidenceDecision request) => request.Keep is { } keep
        ? [Change.Of("evidence.kept", ("id", FindSame(keep)?.Info.Id ?? evidence.NextId()), ("label", keep.Label), ("period", keep.Period))]
        : [Change.Of("evidence.read", ("id", request.Read!.Id), ("reason", request.Read.Reason))];

    protected override void Apply(EvidenceDecision request, DecisionContext context, PastDecision entry)
    {
        if (request.Keep is not { } keep) Read(request.Read!, context);
        else Keep(keep, context);
    }

    private static string? CheckEvents(KeepRequest keep)
    {
        if (keep.Events?.FirstOrDefault(text => EventRange.Parse(text) is null) is { } invalid)
            return $"'{invalid[..Math.Min(invalid.Length, 256)]}' is not an event ID, or FIRST..LAST of one edge and incarnation";
        return keep.Events?.Sum(text => EventRange.Parse(text)!.Value.Batches) > KeepRequest.MaxEvents
            ? "the further events span more than 10,000 batches"
            : null;
    }

    private string? CheckNew(KeepRequest keep, DecisionContext context)
    {
        if (keep.Alarms.FirstOrDefault(id => RevisionsOf(id).Count == 0) is { } unknown) return $"the cores have no alarm {unknown}";
        var revisions = keep.Alarms.Distinct().SelectMany(RevisionsOf).ToList();
        if (revisions.Sum(one => one.Bytes.Length) > MaxAlarmBytes
            || revisions.Sum(one => JsonOf(one.Read()).Length + 1) > RecordBuilder.MaxAlarmBytes)
        {
            return "the alarms are too large for one record; keep them separately";
        }

        var record = Draft(keep, context);
        return evidence.CheckQuota(record) is { } reason
            ? $"{record.Info.Owner} cannot keep this: {RejectedKeeps.Explain(reason)}; see: massif evidence ls"
            : null;
    }

    private IReadOnlyList<StoredAlarm> RevisionsOf(string id) => AlarmId.TryParse(id, out var alarm) ? alarms.RevisionsOf(alarm) : [];

    private List<long> LatestRevisions(KeepRequest keep) =>
        [.. keep.Alarms.Distinct().Select(id => RevisionsOf(id) is [.., var last] ? last.Revision : 0L)];

    private IEnumerable<StoredRecord> WithSubject(string subject) => evidence.Table.Records.Values
        .Where(one => one.Info.Subject == subject && one.Info.Tenant == StoredRecord.TenantOf(tenant));

    // A new revision makes a new record, and so does a retry of an incomplete one. Neither is possible without the alarms.
    private StoredRecord? FindSame(KeepRequest keep)
    {
        var (newest, latest) = (WithSubject(keep.Subject()).MaxBy(record => record.Info.Number), LatestRevisions(keep));
        var header = newest?.Info.Header;
        if (header is not null && (!evidence.Table.IsReadable(newest!) || custody.IsForLostKey(header.WrapBytes()))) return null;
        var isComplete = header is null or { Bytes: > NearlyFull } || header.ReadManifest() is { AlarmsOnly: null, Missing: 0 };
        return (isComplete && newest?.Revisions == latest.Sum()) || latest.Contains(0) ? newest : null;
    }

    private void Keep(KeepRequest keep, DecisionContext context)
    {
        var draft = FindSame(keep) is null ? Draft(keep, context) : null;
        Extend(keep, context); // Earlier records can have events that have expired since.
        if (draft is not null) evidence.Put(draft);
    }

    private StoredRecord Draft(KeepRequest keep, DecisionContext context)
    {
        var owner = context.Decision.PersonName is { } user ? $"user/{user}" : $"operator/{context.Decision.Operator}";
        var empty = evidence.Draft(keep, tenant, owner, context.Time) with { Revisions = LatestRevisions(keep).Sum() };
        return keep.Alarms.Distinct().SelectMany(RevisionsOf).OrderBy(one => one.Ordinal).Select(one => one.Read())
            .Aggregate(empty, AgreedEvidence.WithAlarm);
    }

    private void Extend(KeepRequest keep, DecisionContext context)
    {
        var until = KeepPeriod.EndOf(keep.Period, AgreedEvidence.TimeOf(context.Time))!.Value;
        foreach (var record in WithSubject(keep.Subject()))
        {
            var longer = until > record.Info.Until ? record with { Info = record.Info with { Until = until } } : record;
            if (record.Info.State == RecordState.Settling) evidence.StartBuilding(longer);
            else evidence.Table = evidence.Table.With(longer);
        }
    }

    private CustodyRequest RequestOf(ReadRequest read)
    {
        var header = evidence.Table.Records[read.Id].Info.Header!;
        return new(read.CustodyId(), header.WrapBytes(), Convert.FromBase64String(read.ReaderKey), header.ManifestHash());
    }

    private void Read(ReadRequest read, DecisionContext context)
    {
        var (head, reader, now) = (evidence.Table.Head, context.Decision.Operator, AgreedEvidence.TimeOf(context.Time));
        var reads = head.Reads.RemoveAll(one => one.Until <= now).Add(new(reader, read.Id, now.AddHours(1)));
        if (reads.FindAll(one => one.Reader == reader) is { Count: > MaxReadsPerReader } own) reads = reads.Remove(own[0]);

        // All readers of a tenant count as one, so that they cannot displace the reads of another.
        if (reads.Count > MaxReads)
        {
            var byTenant = reads.GroupBy(one => evidence.Table.Find(one.Id)?.Info.Tenant);
            reads = reads.Remove(byTenant.MaxBy(alike => alike.Count())!.First());
        }

        evidence.Table = evidence.Table.With(head with { Reads = reads });
        custody.Ask(RequestOf(read), tenant.IsDefault ? reader : DomainTenant.Qualify(tenant.Name, ""), context.Time);
    }
}
