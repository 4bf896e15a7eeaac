using Massif.Contracts;
using Massif.Domain;
using Massif.Vault.Custody;

namespace Massif.Replicated.Evidence;

/// <summary>Answers the API's queries about resilient storage.</summary>
internal static class EvidenceQueries
{
    public static EvidencePage Page(this EvidenceTable table, EvidenceQuery query, CustodyBook custody, DomainTenant tenant)
    {
        var found = table.Records.Values.Select(record => record.Info).Where(info => info.ListedIn() == tenant.Name)
            .Where(info => info.Number < (query.Before ?? long.MaxValue) && (query.Match is not { } match
                || info.Label == match || info.Subject == match || info.Id.StartsWith(match, StringComparison.Ordinal)))
            .OrderByDescending(info => info.Number).Take(EvidenceApi.PageSize + 1).ToList();
        var shown = found.Take(EvidenceApi.PageSize).Select(info => table.Describe(info.Id, custody)!);
        return new(table.Head.Version, [.. shown], found.Count > EvidenceApi.PageSize ? found[^2].Number : null);
    }

    /// <summary>Returns a record as the API shows it; null if there is none.</summary>
    public static EvidenceRecord? Describe(this EvidenceTable table, string id, CustodyBook custody) => table.Find(id) switch
    {
        { Info.Header: { } header } record when !table.IsReadable(record) || custody.IsForLostKey(header.WrapBytes()) =>
            record.Info with { State = RecordState.Unreadable },
        var record => record?.Info,
    };

    /// <summary>Returns the status of a tenant. The provider answers for the pieces of all records.</summary>
    public static EvidenceStatus Status(this EvidenceTable table, DomainTenant tenant)
    {
        var (name, used, total) = (StoredRecord.TenantOf(tenant), table.Usage.Of(tenant), table.Usage.Total);
        var records = table.Records.Values.Where(record => tenant.IsDefault || record.Info.Tenant == name).ToList();
        var readable = records.Where(table.IsReadable).Select(record => record.Info).ToList();
        var lacking = table.Head.Cores.Select(core => new LackingPieces(core.Id, readable.Count(info => !info.Holders.Contains(core.Id))));
        return new(
            table.Head.Version, table.Head.Limits.For(tenant), used,
            records.Count(record => record.Info.State == RecordState.Building),
            records.Count(record => record.Info.State == RecordState.Sealed), [.. lacking.Where(core => core.Records > 0)],
            table.Head.Rejected.FindAll(one => one.Tenant == name),
            records.Count(record => record.Draft is null) - readable.Count)
        {
            OfTenants = tenant.IsDefault && total != used ? new(total.Records - used.Records, total.Bytes - used.Bytes) : null,
        };
    }

    public static EvidenceRisk RiskWithout(this EvidenceTable table, IReadOnlyCollection<string> cores) =>
        new(table.Head.Version, table.CountDependingOn(cores, table.Head.Needed));

    /// <summary>Returns why a core must not be renewed yet, or null (E11). f cores cannot block it by denying their pieces.</summary>
    public static string? RenewalBlocker(this EvidenceTable table, string core) =>
        table.CountDependingOn([core], Math.Clamp(table.SafeHolders - 1, table.Head.Needed, (2 * table.Head.Needed) - 1)) > 0
            ? "other cores are still rebuilding their pieces of kept evidence"
            : null;

    /// <summary>Counts the records on some cores of which the others hold fewer than a number of pieces (E11).</summary>
    public static int CountDependingOn(this EvidenceTable table, IReadOnlyCollection<string> cores, int pieces) =>
        table.Records.Values.Where(table.IsReadable)
            .Count(record => cores.Any(record.IsOn) && record.Info.Holders.Count(holder => !cores.Contains(holder)) < pieces);

    /// <summary>Returns whether a read of a record by this operator, or <c>console/user</c>, is on record (E7).</summary>
    public static bool MayRead(this EvidenceTable table, string reader, string id, DateTimeOffset now) =>
        table.Head.Reads.Exists(read => read.Reader == reader && read.Id == id && now < read.Until);

    /// <summary>Returns whether a record is sealed and not lost. A lost one must not block changes of the domain forever.</summary>
    public static bool IsReadable(this EvidenceTable table, StoredRecord record) =>
        record.Sources is not null || record.Info.Holders.Count >= table.Head.Needed;
}
