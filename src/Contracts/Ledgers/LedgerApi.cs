using System.ComponentModel.DataAnnotations;
using Massif.Domain;

namespace Massif.Contracts;

/// <summary>The operations that read the ledger. At feature level 1 they return status 404.</summary>
public static class LedgerApi
{
    /// <summary>The forms of the proof of a sealed event.</summary>
    public const string BatchForm = "batch", StatementForm = "statement";

    /// <summary>Why a domain at feature level 1 has no ledger.</summary>
    public static string NeedsUpgrade => Feature.Ledger.UpgradeMessage("the ledger requires");

    private const string Binary = "application/octet-stream", Text = "text/plain; charset=utf-8";

    /// <summary>Gets <c>GET /v1/ledger</c>.</summary>
    public static ApiEndpoint<LedgerStatusRequest, LedgerReport> Status { get; } =
        new("getLedger", "/v1/ledger", "Get the status of this core's copy of the ledger")
        {
            Errors = [400, 404],
            AllowsRestrictedReaders = true,
            AllowsHolders = true,
            Tenancy = Tenancy.Shared,
        };

    /// <summary>Gets <c>GET /v1/ledger/checkpoint</c>.</summary>
    public static ApiEndpoint<CheckpointRequest, Empty> Checkpoint { get; } =
        new("getCheckpoint", "/v1/ledger/checkpoint", "Get a checkpoint of the ledger")
        {
            Description = "A signed note (c2sp.org/tlog-checkpoint) with this core's log signature and cosignature. Do not trust it "
                + "until f + 1 cores have cosigned the same size and root.",
            MediaType = Text,
            Errors = [400, 404],
            AllowsRestrictedReaders = true,
            AllowsHolders = true,
            Tenancy = Tenancy.Shared,
        };

    /// <summary>Gets <c>GET /v1/ledger/tile/{path}</c>.</summary>
    public static ApiEndpoint<TileRequest, Empty> Tile { get; } =
        new("getTile", "/v1/ledger/tile/{path}", "Get a tile or an entry bundle of the ledger")
        {
            Description = "The paths and contents are those of c2sp.org/tlog-tiles. Leaves contain no personal data. A tile is "
                + "immutable only within one origin.",
            MediaType = Binary,
            Errors = [400, 404],
            AllowsRestrictedReaders = true,
            AllowsHolders = true,
        };

    /// <summary>Gets <c>GET /v1/ledger/bodies</c>.</summary>
    public static ApiEndpoint<LedgerBodiesRequest, Empty> Bodies { get; } =
        new("getLedgerBodies", "/v1/ledger/bodies", "Get the bodies of ledger entries")
        {
            Description = "Each body consists of the index of its leaf (8 bytes), the length of the rest (4 bytes), both little-endian, "
                + "a salt of 16 bytes, and the data. The response ends with the entry bundle, or at about 2 MiB. A reader who is "
                + "restricted to channels gets only the events of those channels.",
            MediaType = Binary,
            Errors = [400, 404],
            AllowsRestrictedReaders = true,
            AllowsHolders = true,
        };

    /// <summary>Gets <c>GET /v1/ledger/proof</c>.</summary>
    public static ApiEndpoint<ProofRequest, Empty> Proof { get; } =
        new("getProof", "/v1/ledger/proof", "Get the proof of an alarm or an event")
        {
            Description = "A proof (c2sp.org/tlog-proof) whose checkpoint has only this core's signatures. Append those of other cores.",
            MediaType = Text,
            Errors = [400, 404],
            AllowsRestrictedReaders = true,
            AllowsHolders = true,
            Tenancy = Tenancy.PerTenant,
        };

    /// <summary>Gets <c>GET /v1/ledger/entries</c>.</summary>
    public static ApiEndpoint<LedgerEntriesRequest, LedgerEntries> Entries { get; } =
        new("findLedgerEntries", "/v1/ledger/entries", "Find the ledger entries of an alarm or an event")
        {
            Errors = [400, 404],
            Tenancy = Tenancy.PerTenant,
        };

    /// <summary>Gets <c>GET /v1/ledger/decisions</c>.</summary>
    public static ApiEndpoint<LedgerDecisionsRequest, LedgerEntries> Decisions { get; } =
        new("findLedgerDecisions", "/v1/ledger/decisions", "Find the ledger entries of a tenant's decisions")
        {
            Description = "For tenants, which cannot read tiles. It examines a limited number of entries from the start on.",
            Errors = [400, 404],
            Tenancy = Tenancy.PerTenant,
        };

    /// <summary>Gets <c>GET /v1/ledger/quotas</c>.</summary>
    public static ApiEndpoint<Empty, LedgerQuotaReport> Quotas { get; } =
        new("getLedgerQuotas", "/v1/ledger/quotas", "Get the quotas of the ledger, and who has used them up") { Errors = [404] };

    /// <summary>Gets <c>GET /v1/ledger/holders</c>.</summary>
    public static ApiEndpoint<Empty, HolderReports> Holders { get; } =
        new("getLedgerHolders", "/v1/ledger/holders", "Get the last report of each holder of the ledger")
        {
            Description = "Each report is signed by its holder, and contains its newest endorsements.",
            Errors = [404],
            AllowsRestrictedReaders = true,
            AllowsHolders = true,
            Tenancy = Tenancy.Shared,
        };

    /// <summary>Gets <c>POST /v1/ledger/endorsements</c>.</summary>
    public static ApiEndpoint<Empty, Empty> Endorse { get; } =
        new("endorseLedger", "/v1/ledger/endorsements", "Submit the report of a holder, with its endorsements")
        {
            Description = "Only a holder may call it. The report replaces the previous one of that holder.",
            Body = "The signed report, of at most 128 KiB.",
            MediaType = null,
            Errors = [400, 404, 413],
            AllowsRestrictedReaders = true,
            AllowsHolders = true,
        };
}

/// <summary>The reports of the holders that a core has.</summary>
/// <param name="Reports">The last signed report of each holder: a line of JSON, and a line with its signature.</param>
public sealed record HolderReports(IReadOnlyList<string> Reports);

/// <summary>Asks for the status of a core's copy.</summary>
/// <param name="Seal">
/// Wait up to half a second for a checkpoint of at least this size. From feature level 4, the open block closes early if f + 1 cores
/// get this request.
/// </param>
public sealed record LedgerStatusRequest(long? Seal = null);

/// <summary>The status of one core's copy of the ledger.</summary>
/// <param name="Origin">The identity of the log; absent while the ledger is empty.</param>
/// <param name="Size">The size of the newest checkpoint that the core can sign.</param>
/// <param name="CoveringSize">The smallest size of a checkpoint that covers everything that the core has ordered.</param>
/// <param name="CorruptFiles">Corrupt files that the core has found since it started or the epoch began.</param>
/// <param name="RestoredFiles">Files that it has completed or replaced in that time.</param>
/// <param name="IncompleteFiles">Files that its last check could not restore; absent until the first check has ended.</param>
public sealed record LedgerReport(
    string? Origin = null, long Size = 0, long CoveringSize = 0, long CorruptFiles = 0, long RestoredFiles = 0,
    long? IncompleteFiles = null);

/// <summary>Selects a checkpoint.</summary>
/// <param name="Size">A tree size whose last leaf is a seal. The default is the newest.</param>
public sealed record CheckpointRequest(long? Size = null);

/// <summary>Selects a tile.</summary>
/// <param name="Path">The level and index, such as <c>0/x001/234</c> or <c>entries/000.p/17</c>.</param>
public sealed record TileRequest([MaxLength(64)] string Path);

/// <summary>Selects bodies.</summary>
/// <param name="First">The index of the first leaf.</param>
/// <param name="What">The bodies of the seals, or those of all other leaves.</param>
public sealed record LedgerBodiesRequest(long First = 0, [AllowedValues("entries", "seals")] string What = "entries");

/// <summary>Selects a proof.</summary>
/// <param name="Id">The full ID of an alarm or an event. A tenant can also give the index of one of its decisions.</param>
/// <param name="Size">The size of the checkpoint. The default is the newest.</param>
/// <param name="Form">What the proof of an event without its own entry contains. The default is the batch.</param>
public sealed record ProofRequest(
    [MaxLength(160)] string Id, long? Size = null, [AllowedValues(LedgerApi.BatchForm, LedgerApi.StatementForm)] string? Form = null);

/// <summary>Selects entries.</summary>
/// <param name="Id">The full ID of an alarm or an event.</param>
public sealed record LedgerEntriesRequest([MaxLength(160)] string Id);

/// <summary>Selects decisions.</summary>
/// <param name="Kind">Their kind, such as <c>incidents</c>.</param>
/// <param name="First">Start at this index.</param>
/// <param name="Since">Start at this agreed time, in seconds since 1970 UTC.</param>
public sealed record LedgerDecisionsRequest(
    [MaxLength(32)] string Kind, long First = 0, [Range(0, int.MaxValue)] int Since = 0);

/// <summary>The entries of an alarm or an event, or of decisions.</summary>
/// <param name="Indexes">Their indexes, newest first.</param>
public sealed record LedgerEntries(IReadOnlyList<long> Indexes);
