using System.ComponentModel.DataAnnotations;

namespace Massif.Contracts;

/// <summary>The route by which administrators find a tenant's entries in the ledger by their content.</summary>
public static class LedgerRecordApi
{
    /// <summary>The most characters in <c>values</c>.</summary>
    public const int MaxValuesLength = 2_048;

    /// <summary>Gets <c>GET /v1/ledger/records</c>.</summary>
    public static ApiEndpoint<LedgerRecordsRequest, LedgerRecords> List { get; } =
        new("listLedgerRecords", "/v1/ledger/records", "List a tenant's audit records, or its entries that have a value")
        {
            Description = "Requires the role admin. It examines a limited number of entries, and the audit only counts it. A key of the "
                + "tenant does not see who of the provider has read the tenant's data, or what.",
            Errors = [400, 404],
            Tenancy = Tenancy.PerTenant,
        };
}

/// <summary>Selects entries.</summary>
/// <param name="Size">The size of the checkpoint before which they are.</param>
/// <param name="First">Start at this index.</param>
/// <param name="Values">
/// Values, one on each line. Selects the audit records whose query has one of them as a whole, and such alarms, decisions and changes.
/// </param>
public sealed record LedgerRecordsRequest(long Size, long First = 0, [MaxLength(LedgerRecordApi.MaxValuesLength)] string? Values = null);

/// <summary>A page of entries.</summary>
/// <param name="Records">The entries that are not erased, oldest first.</param>
/// <param name="Next">The start of the next page. Absent on the last one.</param>
public sealed record LedgerRecords(IReadOnlyList<LedgerRecord> Records, long? Next = null);

/// <summary>An entry of the ledger.</summary>
/// <param name="Index">Its index.</param>
/// <param name="Kind">Its kind.</param>
/// <param name="Time">Its agreed time.</param>
/// <param name="Fields">The fields of its leaf.</param>
/// <param name="Body">The audit record, as JSON. Absent for a request with <c>values</c>.</param>
/// <param name="Alarm">The ID of the alarm. Absent for other kinds.</param>
public sealed record LedgerRecord(
    long Index, string Kind, DateTimeOffset Time, IReadOnlyList<string> Fields, string? Body = null, string? Alarm = null);
