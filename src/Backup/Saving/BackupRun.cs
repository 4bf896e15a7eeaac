using Massif.Domain;
using Massif.Ledger;
using Massif.Mis.Core.Healing;
using Massif.Storage;
using NSec.Cryptography;

namespace Massif.Backup;

/// <summary>The manifest that one run builds. The previous one stays valid until <see cref="Commit"/>.</summary>
/// <param name="files">The directory.</param>
/// <param name="key">The administrator's signature key.</param>
/// <param name="start">The new state's manifest, with the parts of earlier runs.</param>
internal sealed class BackupRun(PartFiles files, Key key, Manifest start)
{
    private static readonly TimeSpan ProgressInterval = TimeSpan.FromSeconds(30);

    private readonly List<Part> _parts = [.. start.Parts];
    private readonly List<string> _shortfalls = [];
    private readonly SortedDictionary<string, TenantParts> _tenants =
        new(start.Tenants?.ToDictionary(tenant => tenant.Name) ?? [], StringComparer.Ordinal);

    private BackupRun? _open; // The run of a tenant, whose parts are newer than those above.
    private RedactionMark? _mark = start.Redactions;
    private long _saved = TimeProvider.System.GetTimestamp();

    public BackupPoint Point => start.Point;

    /// <summary>Gets the tenant whose events are among <see cref="Parts"/>.</summary>
    public DomainTenant Tenant { get; private init; } = DomainTenant.Default;

    /// <summary>Gets the other tenants that the backup has.</summary>
    public IEnumerable<string> Tenants => _tenants.Keys;

    public IReadOnlyList<Part> Parts => _parts;

    public SortedSet<long> Erased { get; } = [.. start.Erased];

    /// <summary>Gets the redactions in the state's ledger, against which a restore verifies the events.</summary>
    public Redactions Redacted { get; private set; } = Redactions.Empty;

    public long FirstPosition { get; set; } = start.FirstPosition;

    public bool StartsAtGap { get; set; } = start.StartsAtGap;

    public string? ColdStore { get; set; } = start.ColdStore;

    public bool IsColdStoreLocked { get; set; } = start.IsColdStoreLocked;

    /// <inheritdoc cref="Manifest.CanHaveSecrets"/>
    public bool CanHaveSecrets => start.CanHaveSecrets();

    /// <summary>Gets whether the cores lacked a seal when it was to be copied, because it had expired or was lost.</summary>
    public bool HasSkippedSeals => PartsOf(Part.Seals).Any(part => part.Count != 0);

    public long CopiedEvents { get; private set; }

    private BackupRun? Whole { get; init; }

    private string? KeyId { get; init; }

    private Manifest Current => start with
    {
        Tenants = _tenants.Count == 0 ? null : [.. _tenants.Values.Select(one => one.Name == _open?.Tenant.Name ? _open.Saved : one)],
        Parts = _parts,
        Erased = [.. Erased],
        Redactions = _mark,
        FirstPosition = FirstPosition,
        StartsAtGap = StartsAtGap,
        ColdStore = ColdStore,
        IsColdStoreLocked = IsColdStoreLocked,
        Shortfalls = _shortfalls,
    };

    private TenantParts Saved => new(Tenant.Name, _parts, FirstPosition, StartsAtGap);

    public IEnumerable<Part> PartsOf(string kind) => _parts.Where(part => part.Kind == kind);

    /// <summary>Returns the secrets of a kind, except those that are encrypted for another administrator.</summary>
    public IEnumerable<Part> SecretsOf(string kind) => PartsOf(kind).Where(files.CanDecrypt);

    /// <summary>Returns the IDs of the keys that the saved events of a tenant need.</summary>
    public IEnumerable<string> ListKeysOf(string tenant) => _tenants.GetValueOrDefault(tenant)?.ListKeys() ?? [];

    /// <summary>Returns the part of this run that has the events of a tenant. It ends that of the tenant before.</summary>
    /// <param name="tenant">The tenant.</param>
    /// <param name="keys">Its keys, which have a verified backup. The first encrypts the new parts.</param>
    public BackupRun Enter(DomainTenant tenant, IReadOnlyList<TenantKey> keys)
    {
        files.AddKeys(keys);
        if (_open is not null) _tenants[_open.Tenant.Name] = _open.Saved;
        _tenants.TryAdd(tenant.Name, new(tenant.Name, []));
        return _open = new(files, key, Current.Of(tenant.Name)!)
        {
            Whole = this,
            Tenant = tenant,
            Redacted = Redacted,
            KeyId = keys[0].ToId(),
        };
    }

    /// <summary>Removes the events of a removed tenant, or only notes the removal if they are held.</summary>
    public void RemoveTenant(string tenant, bool isHeld)
    {
        if (isHeld) _tenants[tenant] = _tenants[tenant] with { IsRemoved = true };
        else _tenants.Remove(tenant);
    }

    /// <summary>Reads <see cref="Redacted"/>.</summary>
    public async Task ReadRedactionsAsync(LedgerReader ledger, CancellationToken cancel) =>
        (Redacted, _mark) = await RedactionMark.ReadAsync(ledger, _mark, Point.LedgerSize, cancel);

    /// <summary>Stores a part.</summary>
    public void Add(Part part, ReadOnlySpan<byte> content)
    {
        _parts.Add(files.Write(part with { Key = KeyId }, content));
        var whole = Whole ?? this;
        if (part.Kind == Part.Events) whole.CopiedEvents += part.Count ?? 0;
        if (TimeProvider.System.GetElapsedTime(whole._saved) >= ProgressInterval) whole.SaveProgress();
    }

    /// <summary>Returns the content of a part; null if it is damaged, or its key is missing.</summary>
    public ReadOnlyMemory<byte>? TryRead(Part part)
    {
        if ((start.Recipients.Count > 0 && files.Identities is null) || (part.Key is { } id && !files.HasKey(id))) return null;
        if (files.Check(part, readsContent: true) is not null) return null;
        return files.Read(part);
    }

    /// <summary>Lists a part before all others.</summary>
    public void MoveToFront(Part part)
    {
        _parts.Remove(part);
        _parts.Insert(0, part);
    }

    /// <summary>Removes parts from the manifest. Their files stay until the commit.</summary>
    public void Remove(Predicate<Part> isObsolete) => _parts.RemoveAll(isObsolete);

    /// <summary>Removes old events, except those that the cores still have, which the next run would copy again.</summary>
    public void RemoveEventsOlderThan(int days, long firstOnCores)
    {
        var cutoff = start.Attestation.Time.AddDays(-days);
        var lastOld = PartsOf(Part.Events).Where(part => part.Newest < cutoff).Select(part => part.Last).DefaultIfEmpty().Max();
        var last = Math.Min(lastOld, firstOnCores - 1);
        Remove(part => part.Kind is Part.Events or Part.Expired or Part.WrittenOff && part.Last <= last);
        FirstPosition = Math.Max(FirstPosition, last + 1);
    }

    /// <summary>Records something that could not be fetched.</summary>
    public void AddShortfall(string sentence) => (Whole ?? this)._shortfalls.Add(TenantParts.Prefix(Tenant.Name, sentence));

    /// <summary>Lets the next run continue from here.</summary>
    public void SaveProgress()
    {
        files.Sync();
        SignedManifest.Write(files.ProgressPath, Current, key);
        _saved = TimeProvider.System.GetTimestamp();
    }

    /// <summary>Replaces the manifest, and deletes the files that only earlier ones listed.</summary>
    public Manifest Commit()
    {
        var manifest = Current;
        files.Sync();
        SignedManifest.Write(files.ManifestPath, manifest, key);
        File.Delete(files.ProgressPath);
        DirectoryEntries.Sync(Path.GetDirectoryName(files.ProgressPath)!);
        files.DeleteOthers(manifest.AllParts());
        return manifest;
    }
}
