using System.ComponentModel.DataAnnotations;

namespace Massif.Contracts;

/// <summary>The operations of <c>massif domain backup</c> and <c>massif domain restore</c>.</summary>
public static class BackupApi
{
    /// <summary>The largest body of an upload other than the state.</summary>
    public const int MaxUploadBytes = 32 * 1024 * 1024;

    private const string Binary = "application/octet-stream";

    /// <summary>Gets <c>GET /v1/backup/snapshot</c>.</summary>
    public static ApiEndpoint<SnapshotRequest, SnapshotResponse> Snapshot { get; } =
        new("takeSnapshot", "/v1/backup/snapshot", "Take a snapshot of the replicated state, and sign it")
        {
            Description = "The core waits for the cut, or until the order is idle. It keeps the snapshot for two minutes.",
            Errors = [400, 404, 409],
            RequiresAdmin = true,
        };

    /// <summary>Gets <c>GET /v1/backup/state</c>.</summary>
    public static ApiEndpoint<StateRequest, Empty> State { get; } = new("getSnapshot", "/v1/backup/state", "Download a snapshot")
    {
        MediaType = Binary,
        Errors = [400, 404, 409],
        RequiresAdmin = true,
    };

    /// <summary>Gets <c>GET /v1/backup/marks</c>.</summary>
    public static ApiEndpoint<StateRequest, Empty> Marks { get; } =
        new("getSnapshotMarks", "/v1/backup/marks", "Download how far the edges had read their sources at a snapshot")
        {
            MediaType = Binary,
            Errors = [400, 404, 409],
            RequiresAdmin = true,
        };

    /// <summary>Gets <c>GET /v1/backup/piece</c>.</summary>
    public static ApiEndpoint<RecordRequest, Empty> Piece { get; } =
        new("getBackupPiece", "/v1/backup/piece", "Get this core's piece of a kept record for a backup")
        {
            MediaType = Binary,
            Errors = [400, 404],
            RequiresAdmin = true,
        };

    /// <summary>Gets <c>GET /v1/backup/share</c>.</summary>
    public static ApiEndpoint<ShareExport, Empty> Share { get; } =
        new("getBackupShare", "/v1/backup/share", "Get the custodian's share of the evidence key, sealed to a one-time key")
        {
            MediaType = Binary,
            Errors = [400, 404, 409],
            RequiresAdmin = true,
        };

    /// <summary>Gets <c>POST /v1/backup/completed</c>.</summary>
    public static ApiEndpoint<BackupCompletion, Empty> Completed { get; } =
        new("reportBackup", "/v1/backup/completed", "Report a finished backup of the domain")
        {
            Description = "The core stores its time, and reports it in /v1/status.",
            Body = "Empty.",
            MediaType = null,
            Errors = [400, 404],
            RequiresAdmin = true,
        };

    /// <summary>Gets <c>POST /v1/restore/descriptions</c>.</summary>
    public static ApiEndpoint<Empty, Empty> RestoreChain { get; } = Upload<Empty, Empty>(
        "restoreDescriptions", "descriptions", "Bring a core without a state to a later epoch", "The JSON of /v1/domain/{epoch}/chain.");

    /// <summary>Gets <c>POST /v1/restore/state</c>.</summary>
    public static ApiEndpoint<Empty, Empty> RestoreState { get; } = Upload<Empty, Empty>(
        "restoreState", "state", "Give a core the state that its description names", "The state.");

    /// <summary>Gets <c>POST /v1/restore/marks</c>.</summary>
    public static ApiEndpoint<Empty, Empty> RestoreMarks { get; } = Upload<Empty, Empty>(
        "restoreMarks", "marks", "Give a restored core the source marks", "The body of /v1/backup/marks. Empty if the backup has none.");

    /// <summary>Gets <c>POST /v1/restore/tiles</c>.</summary>
    public static ApiEndpoint<Empty, Empty> RestoreTiles { get; } = Upload<Empty, Empty>(
        "restoreTiles", "tiles", "Add full tiles to the core's copy of the ledger",
        "Upper levels first. For each tile: its level (4 bytes, -1 for entries), index (8) and length (4), little-endian, and its bytes.");

    /// <summary>Gets <c>POST /v1/restore/bodies</c>.</summary>
    public static ApiEndpoint<Empty, Empty> RestoreBodies { get; } = Upload<Empty, Empty>(
        "restoreBodies", "bodies", "Add bodies to the core's copy of the ledger", "Bodies, in the format of /v1/ledger/bodies.");

    /// <summary>Gets <c>POST /v1/restore/events</c>.</summary>
    public static ApiEndpoint<CopyRequest, RestoredEvents> RestoreEvents { get; } = Upload<CopyRequest, RestoredEvents>(
        "restoreEvents", "events", "Fill gaps of the archive", "Batches, in the format of /v1/archive/copy.") with
    {
        MediaType = "application/json",
        Tenancy = Tenancy.PerTenant,
    };

    /// <summary>Gets <c>POST /v1/restore/erased</c>.</summary>
    public static ApiEndpoint<Empty, Empty> RestoreErased { get; } = Upload<Empty, Empty>(
        "restoreErased", "erased", "Hide events that were erased later, before they are uploaded", "The text of an erasure.") with
    {
        Tenancy = Tenancy.PerTenant,
    };

    /// <summary>Gets <c>POST /v1/restore/record</c>.</summary>
    public static ApiEndpoint<RecordRequest, Empty> RestoreRecord { get; } = Upload<RecordRequest, Empty>(
        "restoreRecord", "record", "Give a core its piece of a kept record", "The ciphertext of the record.");

    /// <summary>Gets <c>POST /v1/restore/share</c>.</summary>
    public static ApiEndpoint<Empty, Empty> RestoreShare { get; } = Upload<Empty, Empty>(
        "restoreShare", "share", "Return its share of the evidence key to the custodian", "The JSON of /v1/custody/transfer.");

    /// <summary>Gets <c>GET /v1/custody/transfer</c>.</summary>
    public static ApiEndpoint<Empty, ShareTransfer> Transfer { get; } =
        new("getShareTransfer", "/v1/custody/transfer", "Get the request for a key share that waits for this core's warden")
        {
            Errors = [404],
        };

    /// <summary>Gets <c>POST /v1/custody/reply</c>.</summary>
    public static ApiEndpoint<TransferReply, Empty> Reply { get; } =
        new("replyToShareTransfer", "/v1/custody/reply", "Respond to that request, as this core's warden")
        {
            Body = "The sealed share, or one byte if a share was stored. Empty if the request is rejected.",
            MediaType = null,
            Errors = [400, 404, 409, 413],
        };

    private static ApiEndpoint<TRequest, TResponse> Upload<TRequest, TResponse>(string id, string name, string summary, string body)
        where TRequest : class
        where TResponse : class => new(id, $"/v1/restore/{name}", summary)
        {
            Body = body,
            MediaType = null,
            Errors = [400, 404, 409, 413],
            RequiresAdmin = true,
        };
}

/// <summary>Names the cut after which to take a snapshot.</summary>
/// <param name="Height">Its number. For a cut that has passed, the core only reports its height.</param>
public sealed record SnapshotRequest([Range(0, int.MaxValue)] long Height);

/// <summary>Describes the snapshot of one core.</summary>
/// <param name="Height">The number of its last cut, or without a snapshot that of the core's last cut.</param>
/// <param name="Snapshot">Absent if the cut has passed.</param>
public sealed record SnapshotResponse(ulong Height, SignedSnapshot? Snapshot = null);

/// <summary>A core's signed statement about a snapshot.</summary>
/// <param name="Time">The agreed time of its last cut, in whole seconds.</param>
/// <param name="State">Its SHA-256 in hex.</param>
/// <param name="Bytes">Its length.</param>
/// <param name="Description">The domain description of its epoch.</param>
/// <param name="Signature">The signature over the time and the hashes of the state and the description, in base64.</param>
public sealed record SignedSnapshot(DateTimeOffset Time, string State, int Bytes, string Description, string Signature);

/// <summary>Names a snapshot.</summary>
/// <param name="Sha256">Its SHA-256 in hex.</param>
public sealed record StateRequest([MaxLength(64)] string Sha256);

/// <summary>Describes a finished backup.</summary>
/// <param name="Age">The seconds since its state was taken, which do not depend on the client's clock.</param>
/// <param name="Gaps">The number of its gaps. Absent if it is complete.</param>
public sealed record BackupCompletion([Range(0, 366 * 86_400)] long Age, [Range(1, int.MaxValue)] long? Gaps = null);

/// <summary>What an archive still lacks after an upload.</summary>
/// <param name="Unfilled">The last missing position of the uploaded channels, unless it precedes the upload; otherwise 0.</param>
/// <param name="Missing">The last missing position of any channel; 0 if nothing is missing within the retention.</param>
public sealed record RestoredEvents(ulong Unfilled, ulong Missing);

/// <summary>An administrator's request for a key share.</summary>
/// <param name="ReaderKey">The X25519 key to seal it to, in base64.</param>
/// <param name="Signature">The administrator's signature, in base64.</param>
public sealed record ShareExport([MaxLength(44)] string ReaderKey, [MaxLength(88)] string Signature);

/// <summary>An administrator's request to a custodian, which verifies it by itself.</summary>
/// <param name="IsImport">Whether the custodian receives its share. Otherwise it sends it.</param>
/// <param name="Value">In base64: the share, sealed to the custodian, or else the X25519 key to seal it to.</param>
/// <param name="Signature">The administrator's signature, in base64.</param>
public sealed record ShareTransfer(bool IsImport, string Value, string Signature)
{
    /// <summary>Returns the text that is signed. It is valid for one custodian in one epoch.</summary>
    public string TextFor(string core, uint epoch) =>
        FormattableString.Invariant($"{(IsImport ? "import" : "export")} {core} {epoch} {Value}");
}

/// <summary>Names the request that a warden responds to.</summary>
/// <param name="Signature">The signature of the request.</param>
public sealed record TransferReply([MaxLength(88)] string Signature);
