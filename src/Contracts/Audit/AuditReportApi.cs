using System.Text;
using Massif.Domain;

namespace Massif.Contracts;

/// <summary>The report for auditors, which each core computes and signs.</summary>
public static class AuditReportApi
{
    /// <summary>The most characters in a statement. A correct one lists a bounded number of losses and holes.</summary>
    public const int MaxStatementLength = 256 * 1024;

    /// <summary>Gets the error below its feature level.</summary>
    public static string NeedsUpgrade => Feature.AuditReports.UpgradeMessage("audit reports require");

    /// <summary>Gets <c>GET /v1/audit/storage</c>.</summary>
    public static ApiEndpoint<Empty, SignedStorage> Storage { get; } =
        new("getAuditStorage", "/v1/audit/storage", "Get this core's signed statement of what its archive has")
        {
            Errors = [404],
            Tenancy = Tenancy.PerTenant,
        };

    /// <summary>Gets <c>POST /v1/audit/report</c>.</summary>
    public static ApiEndpoint<AuditReportRequest, AuditReportResponse> Report { get; } =
        new("createAuditReport", "/v1/audit/report", "Compute and sign the report for auditors")
        {
            Body = "A JSON array with the recent storage statements of at least 2f + 1 cores.",
            Errors = [400, 404, 422, 500],
            Tenancy = Tenancy.PerTenant,
        };
}

/// <summary>What one core says about its archive.</summary>
/// <param name="Core">Its ID.</param>
/// <param name="Statement">JSON in base64, which only cores read.</param>
/// <param name="Signature">Its cosignature, as a line of a signed note.</param>
public sealed record SignedStorage(string Core, string Statement, string Signature)
{
    /// <summary>Returns a core's response as it goes into a request; null if it is malformed, or too long in that form.</summary>
    /// <remarks>Escaping can make it several times longer, with which a faulty core could have every request refused.</remarks>
    public static string? Rewrite(byte[]? response)
    {
        if (response is null or { Length: > AuditReportApi.MaxStatementLength }) return null;
        if (ApiJson.TryRead<SignedStorage>(response) is not { } signed) return null;
        var json = ApiJson.Write(signed);
        return Encoding.UTF8.GetByteCount(json) <= AuditReportApi.MaxStatementLength ? json : null;
    }
}

/// <summary>Selects a report. Times are milliseconds since 1970 UTC.</summary>
/// <param name="Since">The start of the period.</param>
/// <param name="Until">Its end.</param>
/// <param name="Now">The client's time, which must be within five minutes of the core's.</param>
/// <param name="Size">The size of a recent checkpoint of the ledger.</param>
public sealed record AuditReportRequest(long Since = 0, long Until = 0, long Now = 0, long Size = 0);

/// <summary>A report with one core's signatures.</summary>
/// <param name="Page">The report as HTML.</param>
/// <param name="Data">The same as JSON.</param>
/// <param name="Signatures">The log signature and the cosignature.</param>
public sealed record AuditReportResponse(string Page, string Data, IReadOnlyList<string> Signatures);

/// <summary>What a report covers.</summary>
/// <param name="Domain">The name of the domain.</param>
/// <param name="Tenant">The tenant.</param>
/// <param name="Since">The start of the period.</param>
/// <param name="Until">Its end.</param>
/// <param name="AsOf">What the cores ordered after this time is not included.</param>
/// <param name="Missing">What has expired, could not be confirmed, or was cut at a limit.</param>
/// <param name="Notes">What else a reader must know.</param>
public sealed record AuditSummary(
    string Domain, string Tenant, DateTimeOffset Since, DateTimeOffset Until, DateTimeOffset AsOf, IReadOnlyList<string> Missing,
    IReadOnlyList<string> Notes);
