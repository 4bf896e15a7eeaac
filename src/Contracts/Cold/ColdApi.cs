using System.ComponentModel.DataAnnotations;
using Massif.Domain;

namespace Massif.Contracts;

/// <summary>The operations on the cold tier. A core without one returns 404, except for keys and previews.</summary>
public static class ColdApi
{
    /// <summary>The number of objects in one response or upload.</summary>
    public const int PageSize = 256;

    /// <summary>The number of the ledger's bundles that one response covers.</summary>
    public const int SealsPageSize = 64;

    /// <summary>The number of hexadecimal digits that identify a comparison.</summary>
    public const int RunDigits = 32;

    /// <summary>Gets the error below the feature level of the cold tier.</summary>
    public static string NeedsUpgrade => Feature.ColdTier.UpgradeMessage("the cold tier requires");

    /// <summary>Gets <c>GET /v1/cold/objects</c>.</summary>
    public static ApiEndpoint<ColdListRequest, ColdListResponse> Objects { get; } =
        new("listColdObjects", "/v1/cold/objects", "List this core's cold objects")
        {
            Errors = [400, 404],
            Tenancy = Tenancy.PerTenant,
        };

    /// <summary>Gets <c>GET /v1/cold/seals</c>.</summary>
    public static ApiEndpoint<ColdSealsRequest, ColdSealsResponse> Seals { get; } =
        new("listColdSeals", "/v1/cold/seals", "List this core's cold objects with seals") { Errors = [400, 404] };

    /// <summary>Gets <c>POST /v1/cold/offload</c>.</summary>
    public static ApiEndpoint<OffloadRequest, OffloadResponse> Offload { get; } =
        new("offloadArchive", "/v1/cold/offload", "Move the archive to the cold tier")
        {
            Description = "Without `position`, the archive pauses for up to 5 s, so that all cores can be given a position that none has "
                + "passed. Repeat the request with that position to follow the progress.",
            Body = "Empty.",
            Errors = [400, 404],
            RequiresAdmin = true,
        };

    /// <summary>Gets <c>POST /v1/cold/confirm</c>.</summary>
    public static ApiEndpoint<ColdConfirmRequest, ColdConfirmResponse> Confirm { get; } =
        new("confirmColdObjects", "/v1/cold/confirm", "Compare the cold catalog with the store")
        {
            Description = "The first request with a `run` starts a comparison of every object with a listing of the store, after the "
                + "one that is under way. Repeat the request until `is_done` is true.",
            Body = "Empty.",
            Errors = [400, 404],
            RequiresAdmin = true,
        };

    /// <summary>Gets <c>GET /v1/cold/keys</c>.</summary>
    public static ApiEndpoint<Empty, ColdKeyList> Keys { get; } =
        new("getColdKeys", "/v1/cold/keys", "Get this core's cold keys")
        {
            Description = "Other cores may request them too, and get only those that the description names.",
            RequiresAdmin = true,
            AllowsCores = true,
        };

    /// <summary>Gets <c>POST /v1/cold/keys</c>.</summary>
    public static ApiEndpoint<Empty, Empty> AddKeys { get; } =
        new("addColdKeys", "/v1/cold/keys", "Give cold keys to this core")
        {
            Description = "The core stores them and can read their objects. The description decides which key encrypts new ones.",
            Body = "JSON, like the response of GET.",
            MediaType = null,
            Errors = [400],
            RequiresAdmin = true,
        };

    /// <summary>Gets <c>POST /v1/archive/preview</c>.</summary>
    public static ApiEndpoint<Empty, ArchivePreview> Preview { get; } =
        new("previewArchive", "/v1/archive/preview", "Try a description's retention and cold store")
        {
            Description = "The core deletes nothing. It writes and deletes a test object in a store that is new to it; under an approval "
                + "rule, only if the description has all signatures.",
            Body = "The text of the description.",
            Errors = [400],
            RequiresAdmin = true,
        };

    /// <summary>Gets <c>POST /v1/restore/cold</c>.</summary>
    public static ApiEndpoint<ColdRestoreRequest, Empty> Restore { get; } =
        new("restoreColdObjects", "/v1/restore/cold", "Fill gaps of a restored archive with cold objects")
        {
            Body = "Entries of /v1/cold/objects, one per line.",
            MediaType = null,
            Errors = [400, 404, 409, 413],
            RequiresAdmin = true,
            Tenancy = Tenancy.PerTenant,
        };
}

/// <summary>Says what a core does with the objects of a restore.</summary>
/// <param name="Lost">Whether they are listed as damaged, or leave gaps that the backup's events can fill.</param>
/// <param name="From">Where the entries were found. The core signs those from the store, which no seal covers.</param>
public sealed record ColdRestoreRequest(
    [AllowedValues("damaged", "gap")] string Lost = "damaged", [AllowedValues("backup", "store")] string From = "backup");

/// <summary>Selects cold objects.</summary>
/// <param name="Last">Only those that end at or before this position.</param>
/// <param name="Channel">A channel with its own files. Default: the other channels.</param>
public sealed record ColdListRequest([Range(0, int.MaxValue)] long Last, [MaxLength(64)] string? Channel = null);

/// <summary>A page of a core's cold catalog.</summary>
/// <param name="Objects">Up to 256 entries, newest first (docs/internals/cold-tier.md).</param>
/// <param name="Needs">The agreed time from which the core needs the objects of each channel. The empty name stands for the others.</param>
public sealed record ColdListResponse(IReadOnlyList<string> Objects, IReadOnlyDictionary<string, DateTimeOffset> Needs)
{
    /// <summary>Gets the later periods that it does not need, after the ends of legal holds. Only if <c>last</c> is 0.</summary>
    public IReadOnlyList<ObjectPeriod>? Unneeded { get; init; }
}

/// <summary>A period of agreed time in the cold store.</summary>
/// <param name="Channel">A channel with its own files; otherwise empty.</param>
/// <param name="Since">Its start.</param>
/// <param name="Until">Its end.</param>
public sealed record ObjectPeriod(string Channel, DateTimeOffset Since, DateTimeOffset Until);

/// <summary>Starts or follows a comparison with the store.</summary>
/// <param name="Run">A random ID.</param>
public sealed record ColdConfirmRequest([MaxLength(ColdApi.RunDigits)] string Run);

/// <summary>The state of a comparison with the store.</summary>
/// <param name="IsDone">Whether it has ended.</param>
/// <param name="Error">Why it has failed. Lost objects are no failure; the core's listing flags them.</param>
/// <param name="IsLocked">Whether the store enforces Object Lock, and each readable object is locked for its retention.</param>
/// <param name="LostSeals">The number of lost objects with seals, apart from those that are written off.</param>
public sealed record ColdConfirmResponse(bool IsDone, string? Error = null, bool IsLocked = false, int LostSeals = 0);

/// <summary>Selects 64 bundles of the ledger.</summary>
/// <param name="First">The first bundle.</param>
public sealed record ColdSealsRequest([Range(0, int.MaxValue)] long First);

/// <summary>The cold seals of a core.</summary>
/// <param name="Objects">An entry for each of the bundles whose seals are cold (docs/internals/cold-tier.md).</param>
/// <param name="Needs">The agreed time from which the core needs seals.</param>
public sealed record ColdSealsResponse(IReadOnlyList<string> Objects, DateTimeOffset Needs)
{
    /// <summary>Gets the earlier periods that it needs for legal holds. Only if <c>first</c> is 0.</summary>
    public IReadOnlyList<ObjectPeriod>? Held { get; init; }
}

/// <summary>Prepares, starts or follows an offload.</summary>
/// <param name="Position">The last position to move.</param>
public sealed record OffloadRequest([Range(0, int.MaxValue)] long? Position = null);

/// <summary>The progress of an offload.</summary>
/// <param name="Ordered">The last position of the core's feed.</param>
/// <param name="Cold">The state of its cold tier.</param>
/// <param name="RemainingBytes">The size of the local files up to the position. Absent until the archive has reached it.</param>
public sealed record OffloadResponse(long Ordered, ColdReport Cold, long? RemainingBytes = null);
