using Massif.Archive.Copies;
using Massif.Domain;
using Massif.Mis.Core.Healing;

namespace Massif.Backup;

/// <summary>Lists the contents of a domain's backup (docs/internals/backup.md). An administrator signs it.</summary>
/// <param name="Format">The version of the layout.</param>
/// <param name="FeatureLevel">The level of the state.</param>
/// <param name="Domain">The name of the domain.</param>
/// <param name="Description">The description of the state's epoch.</param>
/// <param name="Attestation">The cores' signatures on the state.</param>
/// <param name="Point">How far the state has got.</param>
/// <param name="Recipients">The age keys to which all parts are encrypted; empty for none.</param>
/// <param name="Parts">The files.</param>
internal sealed record Manifest(
    int Format, int FeatureLevel, string Domain, string Description, StateAttestation Attestation, BackupPoint Point,
    IReadOnlyList<string> Recipients, IReadOnlyList<Part> Parts)
{
    public const int CurrentFormat = 1;

    /// <summary>Gets the lowest position of the feed that the backup has ever had, or should have.</summary>
    public long FirstPosition { get; init; } = long.MaxValue;

    /// <summary>Gets whether the cores have reported a gap in their archives since before the first run.</summary>
    public bool StartsAtGap { get; init; }

    /// <summary>Gets the indexes of the leaves that an erasure names.</summary>
    public IReadOnlyList<long> Erased { get; init; } = [];

    /// <summary>Gets how far its ledger was searched for redactions; null below the feature level that has them.</summary>
    public RedactionMark? Redactions { get; init; }

    /// <summary>Gets the cold store as URL, or "URL at HOST" with a custom endpoint; null unless f + 1 cores agree on it.</summary>
    public string? ColdStore { get; init; }

    /// <summary>Gets whether that store enforced Object Lock when the cores last compared their catalogs with it.</summary>
    public bool IsColdStoreLocked { get; init; }

    /// <summary>Gets the retention of f + 1 cores, which their <c>node.yaml</c> can raise. Release 0.3.0 leaves it out.</summary>
    public DomainArchive? Retention { get; init; }

    /// <summary>Gets the events of each tenant except the default one; null in a domain without tenants.</summary>
    public IReadOnlyList<TenantParts>? Tenants { get; init; }

    /// <summary>Gets what the run could not fetch, one sentence each.</summary>
    public IReadOnlyList<string> Shortfalls { get; init; } = [];

    /// <summary>Returns whether it can have the evidence key and the cold keys, which are never stored in clear text.</summary>
    public bool CanHaveSecrets() => Recipients.Count > 0 || Feature.RestoreNotices.IsAt(FeatureLevel);

    /// <summary>Returns the parts of one kind, in ascending order.</summary>
    public IEnumerable<Part> PartsOf(string kind) => Parts.Where(part => part.Kind == kind).OrderBy(part => part.First);

    /// <summary>Returns all files, including those of the tenants.</summary>
    public IEnumerable<Part> AllParts() => Parts.Concat(Tenants?.SelectMany(tenant => tenant.Parts) ?? []);

    /// <summary>Returns the manifest with the events of one tenant as its only parts; null if it lacks the tenant.</summary>
    public Manifest? Of(string tenant) => tenant == DomainTenant.DefaultName ? this
        : Tenants?.FirstOrDefault(one => one.Name == tenant) is { } own
            ? this with
            {
                Parts = own.Parts,
                FirstPosition = own.FirstPosition,
                StartsAtGap = own.StartsAtGap,
                Tenants = null,
                Shortfalls = [],
            }
            : null;

    /// <summary>Returns the manifest with only some of its files.</summary>
    public Manifest Where(Func<Part, bool> stays) => this with
    {
        Parts = [.. Parts.Where(stays)],
        Tenants = Tenants?.Select(tenant => tenant with { Parts = [.. tenant.Parts.Where(stays)] }).ToList(),
    };

    /// <summary>Returns everything that the backup lacks, one sentence each.</summary>
    public IReadOnlyList<string> Gaps() =>
    [
        .. Coverage.DescribeGaps(this),
        .. StartsAtGap ? ["Earlier events are missing: the cores' archives have a gap. See: massif status"] : Array.Empty<string>(),
        .. Tenants?.Where(tenant => !tenant.IsRemoved).SelectMany(GapsOf) ?? [],
        .. Shortfalls,
    ];

    private IEnumerable<string> GapsOf(TenantParts tenant) => Of(tenant.Name)!.Gaps().Select(gap => TenantParts.Prefix(tenant.Name, gap));
}

/// <summary>The events of one tenant in a backup.</summary>
/// <param name="Name">The name of the tenant.</param>
/// <param name="Parts">Its files.</param>
/// <param name="FirstPosition">See <see cref="Manifest.FirstPosition"/>.</param>
/// <param name="StartsAtGap">See <see cref="Manifest.StartsAtGap"/>.</param>
internal sealed record TenantParts(string Name, IReadOnlyList<Part> Parts, long FirstPosition = long.MaxValue, bool StartsAtGap = true)
{
    /// <summary>Gets whether the tenant was removed, and a legal hold keeps what earlier runs have copied.</summary>
    public bool IsRemoved { get; init; }

    /// <summary>Returns the IDs of the keys that its files need.</summary>
    public IEnumerable<string> ListKeys() => Parts.Select(part => part.Key).OfType<string>().Distinct();

    /// <summary>Returns a sentence that is about a tenant.</summary>
    public static string Prefix(string tenant, string sentence) =>
        tenant == DomainTenant.DefaultName ? sentence : $"Tenant {tenant}: {sentence}";
}

/// <summary>How far a state has got.</summary>
/// <param name="Epoch">Its epoch.</param>
/// <param name="Position">The last position of the feed.</param>
/// <param name="Origin">The origin of the ledger.</param>
/// <param name="LedgerSize">The number of leaves.</param>
/// <param name="LedgerRoot">The root at that size, in base64.</param>
internal sealed record BackupPoint(uint Epoch, long Position, string Origin, long LedgerSize, string LedgerRoot);

/// <summary>One file of a backup.</summary>
/// <param name="Kind">One of the constants.</param>
/// <param name="First">The first epoch, leaf or position that it covers.</param>
/// <param name="Last">The last one.</param>
internal sealed record Part(string Kind, long First = 0, long Last = 0)
{
    public const string State = "state", Chain = "chain", Leaves = "leaves", Bodies = "bodies", Seals = "seals", Events = "events";
    public const string Record = "record", Shares = "shares";

    /// <summary>A list of cold objects, and the positions of those that have expired.</summary>
    public const string Cold = "cold", Expired = "expired";

    /// <summary>A key of the cold tier, and positions whose loss an administrator has written off.</summary>
    public const string ColdKey = "cold_key", WrittenOff = "written_off";

    /// <summary>The length at which a part is closed. Its last item may exceed it.</summary>
    public const int TargetBytes = 8 * 1024 * 1024;

    /// <summary>Gets the content of a part that only marks a range.</summary>
    public static ReadOnlySpan<byte> NoContent => "\n"u8;

    /// <summary>Gets the SHA-256 of the file in hex, which is also its name.</summary>
    public string Sha256 { get; init; } = "";

    /// <summary>Gets the length of the file.</summary>
    public long Bytes { get; init; }

    /// <summary>Gets the ID of its record, cold key or sharing of the evidence key, or how many of its bodies are erased.</summary>
    public string? Id { get; init; }

    /// <summary>Gets the number of its events or shares, or of the bodies or seals that it lacks.</summary>
    public long? Count { get; init; }

    /// <summary>Gets the sum of the indexes of the bodies that it lacks, which tells two such sets apart.</summary>
    public long? Lacking { get; init; }

    /// <summary>Gets how many events at its positions were erased when it was written, which it therefore lacks.</summary>
    public int? Redacted { get; init; }

    /// <summary>Gets the agreed time of the oldest cold object that it lists.</summary>
    public DateTimeOffset? Oldest { get; init; }

    /// <summary>Gets the number of events in those of its cold objects that were not copied. Release 0.3.0 leaves it out.</summary>
    public long? Uncopied { get; init; }

    /// <summary>Gets the agreed time of its newest events. Release 0.3.0 leaves it out.</summary>
    public DateTimeOffset? Newest { get; init; }

    /// <summary>Gets the ID of the tenant's key that encrypts it; null for a part of the default tenant or the domain.</summary>
    public string? Key { get; init; }

    /// <summary>Gets the administrator whose <see cref="SecretsKey"/> encrypts it; null for none.</summary>
    public string? Reader { get; init; }

    /// <summary>Gets the only channel of its events.</summary>
    public string? Only { get; init; }

    /// <summary>Gets the channels whose events it lacks.</summary>
    public IReadOnlyList<string>? Except { get; init; }

    /// <summary>Converts an agreed time.</summary>
    public static DateTimeOffset TimeOf(long nanoseconds) => DateTimeOffset.UnixEpoch.AddTicks(nanoseconds / TimeSpan.NanosecondsPerTick);

    /// <summary>Returns the channels and positions of its events.</summary>
    public ArchiveSpan ToSpan() => new(new(Only, Except ?? []), (ulong)First, (ulong)Last);
}
