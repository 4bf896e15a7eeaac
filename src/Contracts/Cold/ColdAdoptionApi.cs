using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;

namespace Massif.Contracts;

/// <summary>What a core has done with an object, or with some of its events.</summary>
public enum ColdVerdict
{
    /// <summary>It has added the events.</summary>
    [JsonStringEnumMemberName("adopted")]
    Adopted,

    /// <summary>It had them already.</summary>
    [JsonStringEnumMemberName("present")]
    Present,

    /// <summary>Neither f + 1 signatures nor seals vouch for them.</summary>
    [JsonStringEnumMemberName("unvouched")]
    Unvouched,

    /// <summary>The domain has used their positions for other events.</summary>
    [JsonStringEnumMemberName("abandoned")]
    Abandoned,

    /// <summary>They are older than its retention.</summary>
    [JsonStringEnumMemberName("expired")]
    Expired,

    /// <summary>The core's own store lacks the object, or it is altered.</summary>
    [JsonStringEnumMemberName("missing")]
    Missing,

    /// <summary>They could only be copied, which a later gap prevents.</summary>
    [JsonStringEnumMemberName("blocked")]
    Blocked,
}

/// <summary>The operations by which cores take objects that are in no catalog. A core without a cold tier returns 404.</summary>
public static class ColdAdoptionApi
{
    /// <summary>The most objects in one request or response.</summary>
    public const int PageSize = 64;

    /// <summary>The length of the signatures at which a page ends. Those of its last object may exceed it by half.</summary>
    public const int PageBytes = 1024 * 1024;

    /// <summary>Gets <c>POST /v1/cold/scan</c>.</summary>
    public static ApiEndpoint<ColdScanRequest, ColdScanResponse> Scan { get; } =
        new("scanColdStore", "/v1/cold/scan", "List the objects in this core's cold store")
        {
            Description = "Each request with the same `id` returns the next page, which may be empty. Another `id` ends the scan.",
            Body = "Signature keys in base64, one per line. Other signatures cannot crowd out theirs.",
            Errors = [400, 404, 413],
            RequiresAdmin = true,
            Tenancy = Tenancy.PerTenant,
        };

    /// <summary>Gets <c>POST /v1/cold/descriptions</c>.</summary>
    public static ApiEndpoint<Empty, ChainResponse> Descriptions { get; } =
        new("readColdDescriptions", "/v1/cold/descriptions", "Get the descriptions in this core's cold store that follow one")
        {
            Body = "The text of a description.",
            Errors = [404, 409, 413],
            RequiresAdmin = true,
        };

    /// <summary>Gets <c>GET /v1/cold/erasures</c>.</summary>
    public static ApiEndpoint<ColdErasuresRequest, ColdErasuresResponse> Erasures { get; } =
        new("readColdErasures", "/v1/cold/erasures", "Get the records of erasures in this core's cold store")
        {
            Errors = [400, 404],
            RequiresAdmin = true,
        };

    /// <summary>Gets <c>POST /v1/cold/adopt</c>.</summary>
    public static ApiEndpoint<Empty, ColdVerdicts> Adopt { get; } =
        new("adoptColdObjects", "/v1/cold/adopt", "Fill gaps with cold objects that f + 1 cores have signed")
        {
            Body = "A JSON array of up to 64 objects, as in /v1/cold/scan.",
            Errors = [404, 409, 413],
            RequiresAdmin = true,
            Tenancy = Tenancy.PerTenant,
        };

    /// <summary>Gets <c>POST /v1/cold/events</c>.</summary>
    public static ApiEndpoint<CopyRequest, ColdVerdicts> AddEvents { get; } =
        new("adoptColdEvents", "/v1/cold/events", "Fill gaps with events that the ledger's seals confirm")
        {
            Body = "Batches, in the format of /v1/archive/copy.",
            Errors = [400, 404, 409, 413],
            RequiresAdmin = true,
            Tenancy = Tenancy.PerTenant,
        };
}

/// <summary>Begins or continues a scan.</summary>
/// <param name="Id">Chosen by the client.</param>
/// <param name="Since">Only objects whose last batch was ordered since this time, in seconds since 1970 UTC.</param>
public sealed record ColdScanRequest([MaxLength(64)] string Id, [Range(0, int.MaxValue)] long Since);

/// <summary>An object in a store. Nothing in it is verified.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Signatures">The signatures beside it (docs/internals/cold-tier.md).</param>
/// <param name="Entry">Its catalog entry. Absent if it cannot be read.</param>
/// <param name="Cause">Why it cannot be read.</param>
public sealed record ColdListing(string Name, IReadOnlyList<string> Signatures, string? Entry = null, string? Cause = null);

/// <summary>A page of a scan.</summary>
/// <param name="Objects">The next objects of this domain that have events, or may have.</param>
/// <param name="Names">The number of all names that the scan has seen in the store.</param>
/// <param name="IsComplete">Whether this is the last page.</param>
public sealed record ColdScanResponse(IReadOnlyList<ColdListing> Objects, long Names, bool IsComplete);

/// <summary>Requests a page of the records of erasures.</summary>
/// <param name="Since">Only erasures since this agreed time, in seconds since 1970 UTC.</param>
/// <param name="After">The <c>next</c> of the previous page.</param>
public sealed record ColdErasuresRequest([Range(0, int.MaxValue)] long Since, [MaxLength(2_048)] string? After = null);

/// <summary>A page of the records of erasures. Nothing in it is verified.</summary>
/// <param name="Files">The records, each signed by one core (docs/internals/backup.md).</param>
/// <param name="Next">Where the next page begins. Absent on the last.</param>
public sealed record ColdErasuresResponse(IReadOnlyList<string> Files, string? Next = null);

/// <summary>The results of an adoption.</summary>
/// <param name="Verdicts">One for each object of the request, or one for its events.</param>
public sealed record ColdVerdicts(IReadOnlyList<ColdVerdict> Verdicts);
