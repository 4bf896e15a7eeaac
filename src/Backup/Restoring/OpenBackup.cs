using System.Text;
using Massif.Archive;
using Massif.Contracts;
using Massif.Domain;
using Massif.Ledger;
using Massif.Reb.Protocol;
using Massif.Vault;
using NSec.Cryptography;

namespace Massif.Backup;

/// <summary>A backup whose origin and files have been verified.</summary>
internal sealed class OpenBackup
{
    private const int MaxReported = 10;

    private readonly PartFiles _files;

    /// <summary>Opens and verifies a backup. It needs no cores, and writes nothing.</summary>
    /// <param name="directory">The backup.</param>
    /// <param name="identityFile">The file with the age keys; null for none.</param>
    /// <param name="known">The newest description that the administrator has.</param>
    /// <param name="skipsDamaged">Whether damaged events, bodies and records count as gaps. Otherwise they are errors.</param>
    /// <param name="places">Where the keys of its tenants are.</param>
    /// <param name="secrets">The administrator's key for a backup without recipients; null for none.</param>
    /// <exception cref="IOException">It cannot be restored.</exception>
    public OpenBackup(
        string directory, string? identityFile, DomainDescription known, bool skipsDamaged, TenantKeyPlaces places,
        SecretsKey? secrets = null)
    {
        (var signed, _files) = Read(directory, identityFile, secrets);
        Manifest = signed.Content;
        if (Manifest.Point.Epoch > known.Epoch && Manifest.Domain == known.Name) Later = Follow(known, DescriptionsFrom(known.Epoch));
        var current = Later is [.., var newest] ? newest.Domain : known;
        var own = signed.RequireTrust(current);
        if (current.Tenants.Count > 0 || Manifest.Tenants is not null)
        {
            TenantKeys = new(directory, places, _files.Identities);
            _files.AddKeys(TenantKeys.Keys);
            Manifest = WithoutUnreadableTenants(current, places);
        }
        var damaged = Manifest.AllParts().Select(part => (Part: part, Error: _files.Check(part, readsContent: false)))
            .Where(one => one.Error is not null).ToList();
        RequireTolerable(damaged, skipsDamaged);
        var bytes = _files.Read(Manifest.PartsOf(Part.State).Single());
        if (Digest.Of(bytes.Span).ToString() != Manifest.Attestation.State) throw new BackupException("its state is not the attested one");
        State = new(own, bytes);
        if (State.Point != Manifest.Point) throw new BackupException("its manifest does not match its state");
        damaged = [.. Manifest.AllParts().AsParallel().Select(part => (Part: part, Error: _files.Check(part, readsContent: true)))
            .Where(one => one.Error is not null)];
        RequireTolerable(damaged, skipsDamaged);
        var skipped = damaged.Select(one => one.Part).ToHashSet();
        // Release 0.4.0 did not count the evidence that it left out as a gap.
        var missing = Manifest.CanHaveSecrets()
            ? MissingSecrets.DescribeUnreadable(Manifest, _files, current)
            : MissingSecrets.DescribeEvidence(State);
        Manifest = Manifest.Where(part => !skipped.Contains(part) && _files.CanDecrypt(part)) with
        {
            Shortfalls = [.. Manifest.Shortfalls.Union(missing), .. damaged.Select(one => one.Error + ".")],
        };
        UpperTiles = CheckLedger();
    }

    /// <summary>Gets the manifest, without the parts that are skipped.</summary>
    public Manifest Manifest { get; }

    /// <summary>Gets the keys of tenants that were found; null in a domain without tenants.</summary>
    public TenantKeySearch? TenantKeys { get; }

    /// <summary>Gets the tenants that were removed since. <see cref="Manifest"/> leaves their events out.</summary>
    public List<string> RemovedTenants { get; } = [];

    /// <summary>Gets the tenants whose keys were given up. <see cref="Manifest"/> leaves their events out too.</summary>
    public List<string> KeylessTenants { get; } = [];

    /// <summary>Gets the state.</summary>
    public SavedState State { get; }

    /// <summary>Gets the descriptions that follow the administrator's.</summary>
    public IReadOnlyList<ChainStep> Later { get; } = [];

    /// <summary>Gets the full tiles above level 0, from the top down.</summary>
    public IReadOnlyList<(Tile Tile, byte[] Bytes)> UpperTiles { get; }

    /// <summary>Gets the keys of the cold tier. No backup of release 0.3.0 has them.</summary>
    public IReadOnlyList<byte[]> ColdKeys => field ??= [.. Manifest.PartsOf(Part.ColdKey).Select(part => Read(part).ToArray())];

    /// <summary>Reads the manifest of a backup without checking who signed it, and returns it with the files.</summary>
    /// <exception cref="IOException">There is none, or the identity does not fit.</exception>
    public static (SignedManifest Manifest, PartFiles Files) Read(string directory, string? identityFile, SecretsKey? secrets = null)
    {
        var plain = new PartFiles(directory) { Secrets = secrets };
        var signed = SignedManifest.Read(plain.ManifestPath) ?? throw new BackupException(
            !Directory.Exists(directory) ? "the directory does not exist"
            : File.Exists(plain.ProgressPath) ? "its first run did not finish"
            : "it is not a backup of a domain: it has no file named manifest");
        if (signed.Content.Recipients.Count == 0)
            return identityFile is null ? (signed, plain) : throw new BackupException("it is not encrypted; leave out --identity");
        IReadOnlyList<Key> identities = Age.ParseIdentities(
            File.ReadAllText(identityFile ?? throw new BackupException("it is encrypted; add --identity FILE")));
        return (signed, new(directory) { Identities = identities });
    }

    /// <summary>Returns what the user must know about the tenants that were removed since, and about the keys of the others.</summary>
    public IEnumerable<string> DescribeTenants() => RemovedTenants
        .Select(name => $"The tenant {name} was removed, so its events are left out. The backup still has its alarms and settings, "
            + $"in the state and the ledger. After a restore, destroy these with: massif tenant rm {name}")
        .Append(TenantKeys?.DescribeUnsaved(Manifest.Tenants ?? [])).OfType<string>();

    /// <summary>Returns the verified content of a part.</summary>
    public ReadOnlyMemory<byte> Read(Part part) => _files.Read(part);

    /// <summary>Returns the cold objects that the backup lists, whether or not it also has copies of their events.</summary>
    public IEnumerable<ColdObject> ReadColdObjects() => Manifest.PartsOf(Part.Cold).SelectMany(part =>
        Encoding.UTF8.GetString(Read(part).Span).Split('\n')
            .Select(line => ColdObject.Parse(line) ?? throw new BackupException($"the part {part.Sha256} is malformed")));

    /// <summary>Returns the signed descriptions that follow an epoch and the later ones, as far as the backup has them.</summary>
    public IEnumerable<SignedText> DescriptionsFrom(uint epoch) => Manifest.PartsOf(Part.Chain).Where(part => part.Last >= epoch)
        .SelectMany(part => ApiJson.TryRead<ChainResponse>(Read(part).Span)?.Descriptions ?? [])
        .Select(text => SignedText.TryParse(text, out var signed) ? signed : null).OfType<SignedText>().Where(one => one.Epoch >= epoch);

    /// <summary>Returns the full tiles of the ledger, each as soon as it is complete.</summary>
    /// <param name="edge">An empty edge, which becomes that of the whole tree.</param>
    public IEnumerable<(Tile Tile, byte[] Bytes)> ReadTiles(TreeEdge edge)
    {
        var full = new List<(Tile, byte[])>();
        foreach (var part in Manifest.PartsOf(Part.Leaves))
        {
            for (var rest = Read(part); rest.Span.IndexOf((byte)'\n') + 1 is > 0 and var length; rest = rest[length..])
                edge.Add(rest[..length].ToArray(), (tile, bytes) => full.Add((tile, bytes)));
            foreach (var one in full) yield return one;
            full.Clear();
        }
    }

    private static List<ChainStep> Follow(DomainDescription known, IEnumerable<SignedText> descriptions)
    {
        var steps = new List<ChainStep>();
        foreach (var text in descriptions)
        {
            if (DescriptionChain.Read(steps is [.., var last] ? last.Domain : known, text) is not { } step) break;
            steps.Add(step);
        }

        return steps;
    }

    private static void RequireTolerable(List<(Part Part, string? Error)> damaged, bool skipsDamaged)
    {
        var isTolerable = damaged.TrueForAll(one => one.Part.Kind is not (Part.State or Part.Leaves));
        if (damaged.Count == 0 || (skipsDamaged && isTolerable)) return;
        throw new BackupException(string.Join("; ", damaged.Take(MaxReported).Select(one => one.Error))
            + (damaged.Count > MaxReported ? FormattableString.Invariant($"; and {damaged.Count - MaxReported} more files") : "")
            + (isTolerable ? ". To restore the rest, add --skip-damaged" : ""));
    }

    private Manifest WithoutUnreadableTenants(DomainDescription current, TenantKeyPlaces places)
    {
        var removed = current.Tenants.Where(tenant => tenant.IsRemoved).Select(tenant => tenant.Name).ToHashSet();
        var readable = new List<TenantParts>();
        foreach (var tenant in Manifest.Tenants ?? [])
        {
            if (removed.Contains(tenant.Name) || TenantKeys!.WasRemoved(tenant)) RemovedTenants.Add(tenant.Name);
            else if (TenantKeys.FindMissing(tenant).Count > 0) KeylessTenants.Add(tenant.Name);
            else readable.Add(tenant);
        }

        if (KeylessTenants.FindAll(name => !places.MayLack(name)) is [_, ..] needed) throw TenantKeys!.Refuse(needed);
        var shortfalls = KeylessTenants.Select(name => TenantParts.Prefix(name, "Its key is missing, so its events are left out."));
        return Manifest with
        {
            Tenants = Manifest.Tenants is null ? null : readable,
            Shortfalls = [.. Manifest.Shortfalls, .. shortfalls],
        };
    }

    private List<(Tile, byte[])> CheckLedger()
    {
        var edge = new TreeEdge();
        List<(Tile, byte[])> upper = [.. ReadTiles(edge).Where(one => one.Tile.Level > 0).OrderByDescending(one => one.Tile.Level)];
        return edge.Size == State.Point.LedgerSize && Base64Text.Of(edge.ComputeRoot()) == State.Point.LedgerRoot
            ? upper
            : throw new BackupException("its ledger does not match its state");
    }
}
