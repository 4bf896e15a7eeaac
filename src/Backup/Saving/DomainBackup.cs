using Massif.Admin;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Ledger;
using Massif.Mis.Core.Healing;
using Massif.Storage;
using Massif.Vault;
using NSec.Cryptography;

namespace Massif.Backup;

/// <summary>The options of <c>massif domain backup</c>.</summary>
/// <param name="Directory">The full path of the backup.</param>
/// <param name="Recipients">The age keys to encrypt to. If there are none, those of the existing backup are used.</param>
/// <param name="Verifies">Whether to read the existing files, to replace damaged ones, and the cold objects that it refers to.</param>
internal sealed record BackupOptions(string Directory, IReadOnlyList<string> Recipients, bool Verifies)
{
    /// <summary>Gets whether the events of cold objects are copied.</summary>
    public ColdEvents ColdEvents { get; init; }

    /// <summary>Gets the age in days at which copied events are removed; null for never.</summary>
    public int? KeepDays { get; init; }

    /// <summary>Gets the full path of the backup of the tenants' keys; null for the default place.</summary>
    public string? TenantKeys { get; init; }

    /// <summary>Gets the store in which objects are verified; null for that of the cores.</summary>
    public ColdSettings? Store { get; init; }

    /// <summary>Gets how this machine reaches the store of the cores; null for the defaults.</summary>
    public ColdSettings? Access { get; init; }

    /// <summary>Gets keys for that, besides those of the cores.</summary>
    public IReadOnlyList<byte[]> StoreKeys { get; init; } = [];

    /// <summary>Gets the keys with which it can rewrite encrypted parts that the cores no longer have; null for none.</summary>
    public IReadOnlyList<Key>? Identities { get; init; }
}

/// <summary>Creates or extends the backup of a running domain.</summary>
/// <param name="session">The domain.</param>
/// <param name="admin">The signature key of one of its administrators.</param>
/// <param name="options">The options.</param>
internal sealed class DomainBackup(DomainSession session, Key admin, BackupOptions options)
{
    private const int MaxCachedBatches = 262_144; // About 150 MB, and an hour of a busy domain.

    private static readonly TimeSpan SlowLinkTimeout = TimeSpan.FromSeconds(30), MaxTimeAhead = TimeSpan.FromMinutes(5);

    /// <summary>Runs the backup. If it throws, the previous one is still whole.</summary>
    /// <exception cref="IOException">The directory cannot be used, or the cores do not provide what is needed.</exception>
    public async Task<BackupSummary> RunAsync(CancellationToken cancel)
    {
        var files = new PartFiles(options.Directory);
        if (!files.IsUsable()) throw new BackupException($"{options.Directory} is not empty, and is not a backup of a domain");
        OwnerOnly.CreateDirectory(options.Directory);
        using var exclusive = Lock();
        var (committed, progress) = (ReadTrusted(files.ManifestPath), ReadProgress(files.ProgressPath));
        if (committed is null && progress is null && files.HasParts())
            throw new BackupException($"{files.ManifestPath} is missing, so the other files cannot be used; use a new directory");
        var recipients = ChooseRecipients(committed ?? progress);
        using var secrets = new SecretsKey(admin, session.Domain.Name);
        files = new(options.Directory)
        {
            Recipients = [.. recipients.Select(Age.ParseRecipient)],
            Identities = options.Identities,
            Secrets = secrets,
        };

        var began = TimeProvider.System.GetTimestamp();
        var attested = await StateFetcher.FetchAsync(session, cancel);
        var marks = await SavedMarks.FetchAsync(session, attested.Attestation, cancel);
        var (domain, state) = (session.Domain, new SavedState(session.Domain, attested.Bytes));
        RequireCurrentTime(attested.Attestation.Time);
        using var client = new VotingClient(session.Client with { LongestTimeout = SlowLinkTimeout });
        var ledger = await OpenLedgerAsync(client, state.Point, cancel);
        if (committed is not null && !await ContinuesAsync(committed))
        {
            throw new BackupException($"the cores' history does not continue that of {options.Directory}, so it has been rolled back or "
                + "rewritten, for example by a recovery. Keep that directory, and use a new one");
        }

        var isLater = progress?.Point.LedgerSize >= (committed?.Point.LedgerSize ?? 0);
        var earlier = isLater && await ContinuesAsync(progress!) ? progress : committed;
        var intact = earlier?.Where(part => part.Kind != Part.State && IsIntact(files, part));
        var run = new BackupRun(files, admin, new(
            Manifest.CurrentFormat, domain.FeatureLevel, domain.Name, attested.Description, attested.Attestation, state.Point, recipients,
            intact?.Parts ?? [])
        {
            Tenants = intact?.Tenants,
            FirstPosition = earlier?.FirstPosition ?? long.MaxValue,
            StartsAtGap = earlier?.StartsAtGap ?? true,
            Erased = earlier?.Erased ?? [],
            Redactions = earlier?.Redactions,
            ColdStore = earlier?.ColdStore,
            IsColdStoreLocked = earlier?.IsColdStoreLocked ?? false,
            Retention = await ReadRetentionAsync(client, cancel) ?? earlier?.Retention,
        });
        BackupSummary summary;
        try
        {
            if (earlier is null) run.SaveProgress(); // Parts without any manifest would look like a damaged backup.
            var keySaver = new TenantKeySaver(session, options, recipients);
            await SaveAsync(run, state, client, ledger, await keySaver.SaveAsync(run, client, cancel), cancel);
            marks.AddTo(run);
            run.Add(new(Part.State), attested.Bytes);
            summary = BackupSummary.Of(run.Commit()) with { Copied = run.CopiedEvents, TenantKeys = keySaver.Written };
        }
        catch (Exception failure) when (failure is IOException or OperationCanceledException)
        {
            TrySaveProgress(run);
            throw;
        }

        if (summary.Complete || domain.Has(Feature.RestoreNotices)) // Older cores would take any report for a complete backup.
            await ReportAsync(client, TimeProvider.System.GetElapsedTime(began), summary.Gaps.Count, cancel);
        return summary;

        async Task<bool> ContinuesAsync(Manifest manifest) => manifest.Point.LedgerSize <= state.Point.LedgerSize
            && manifest.Point.Position <= state.Point.Position && await LedgerSaver.ExtendsAsync(ledger, manifest.Point, cancel);
    }

    // The ledger seals nothing until the clocks reach that time, and a domain that is restored from such a state would inherit it.
    private static void RequireCurrentTime(DateTimeOffset agreed)
    {
        if (agreed - TimeProvider.System.GetUtcNow() < MaxTimeAhead) return;
        throw new BackupException(FormattableString.Invariant($"the cores' agreed time, {agreed.UtcDateTime:u}, is ahead of this ")
            + "machine's clock. Either this clock is wrong, or those of the cores have been. The backup keeps its previous state");
    }

    private static void TrySaveProgress(BackupRun run)
    {
        try
        {
            run.SaveProgress();
        }
        catch (IOException)
        {
            // The disk is full. The caller reports the first error, and the next run repeats some work.
        }
    }

    private async Task SaveAsync(
        BackupRun run, SavedState state, VotingClient client, LedgerReader ledger, ILookup<string, TenantKey> keys,
        CancellationToken cancel)
    {
        var evidence = new EvidenceSaver(run, state, new(client), session.Domain, session.Say);
        if (run.CanHaveSecrets) await evidence.SaveSharesAsync(admin, cancel); // First: the custodians keep only the current sharing.
        var saver = new LedgerSaver(run, ledger, client, session.Domain);
        await saver.SaveChainAsync(cancel);
        await saver.SaveAsync(cancel);
        if (session.Domain.Has(Feature.Erasure)) await run.ReadRedactionsAsync(ledger, cancel);
        await SavedErasures.TryAddAsync(session, ledger, run.Redacted, cancel);
        await new SavedRevocations(session).TryAddAllAsync(client, cancel);
        await SaveEventsAsync(run, client, ledger, keys, cancel);
        await new LedgerSaver(run, ledger, client, session.Domain).Seals.RetryAsync(cancel); // With no response from before the events.
        if (run.CanHaveSecrets)
        {
            await evidence.SaveRecordsAsync(cancel);
            return;
        }

        foreach (var gap in MissingSecrets.DescribeEvidence(state)) run.AddShortfall(gap);
    }

    private async Task SaveEventsAsync(
        BackupRun run, VotingClient client, LedgerReader ledger, ILookup<string, TenantKey> keys, CancellationToken cancel)
    {
        var seals = keys.Count > 0 ? new SealCache(MaxCachedBatches) : null;
        await new EventSaver(run, client, session.Domain, ledger, options, session.Say) { Seals = seals }.SaveAsync(cancel);
        foreach (var (name, isHeld) in await RemovedTenants.FindAsync(client, session.Domain, [.. run.Tenants], cancel))
        {
            run.RemoveTenant(name, isHeld);
            if (!isHeld) session.Say($"The events of the removed tenant {name} are deleted from the backup.");
        }

        foreach (var tenant in session.Domain.PresentTenants().Skip(1))
        {
            var own = run.Enter(tenant, [.. keys[tenant.Name]]);
            await new EventSaver(own, client.In(tenant.Name), session.Domain, ledger, options, Warn) { Seals = seals }.SaveAsync(cancel);

            void Warn(string line) => session.Say(TenantParts.Prefix(tenant.Name, line));
        }
    }

    private async Task<DomainArchive?> ReadRetentionAsync(VotingClient client, CancellationToken cancel)
    {
        var cores = ArchiveCoverages.Of(await client.GetStatusAsync(cancel));
        return ReplacementRule.Assume("", cores, session.Domain.Quorums.OneCorrect).Keeps is { } keeps ? keeps with { Cold = null } : null;
    }

    private async Task ReportAsync(VotingClient client, TimeSpan age, int gaps, CancellationToken cancel)
    {
        var path = BackupApi.Completed.PathFor(new((long)age.TotalSeconds, gaps > 0 ? gaps : null));
        var cores = new BackupClient(client);
        var responses = await Task.WhenAll(session.Domain.Replicas.Select(core => cores.PostAsync(core.Id, path, default, cancel)));
        var failed = Array.FindAll(responses, response => response.Bytes is null);
        if (responses.Length - failed.Length >= client.Options.OneCorrect) return;
        session.Say($"WARNING: too few cores have recorded this backup, so massif status does not show it ({failed[0].Error}).");
    }

    private async Task<LedgerReader> OpenLedgerAsync(VotingClient client, BackupPoint point, CancellationToken cancel)
    {
        var cores = new LedgerClient(client, session.Domain)
        {
            OnFalseData = (core, what) => session.Say($"WARNING: {core} returned false data, which was ignored: {what}."),
        };
        var ledger = await cores.OpenAsync(await cores.GetCheckpointAsync(cancel), cancel);
        return await LedgerSaver.ExtendsAsync(ledger, point, cancel)
            ? ledger
            : throw new BackupException("the cores' ledger does not extend the state that they signed. See: massif ledger status");
    }

    private bool IsIntact(PartFiles files, Part part)
    {
        if (files.Check(part, options.Verifies) is not { } damage) return true;
        session.Say($"WARNING: {damage}. It is fetched again if the cores still have its content.");
        return false;
    }

    private IReadOnlyList<string> ChooseRecipients(Manifest? earlier)
    {
        if (earlier is null) return [.. options.Recipients.Distinct()];
        if (options.Recipients.Count == 0 || earlier.Recipients.ToHashSet().SetEquals(options.Recipients)) return earlier.Recipients;
        var has = earlier.Recipients.Count == 0 ? "is not encrypted" : $"is encrypted to {string.Join(", ", earlier.Recipients)}";
        throw new BackupException($"{options.Directory} {has}; for other recipients, use a new directory");
    }

    private Manifest? ReadTrusted(string path)
    {
        var signed = SignedManifest.Read(path);
        try
        {
            signed?.RequireTrust(session.Domain);
            return signed?.Content;
        }
        catch (BackupException foreign)
        {
            throw new BackupException($"{options.Directory} cannot be extended, because {foreign.Message}. Use a new directory");
        }
    }

    private Manifest? ReadProgress(string path)
    {
        try
        {
            return ReadTrusted(path);
        }
        catch (BackupException)
        {
            return null; // It only saves work.
        }
    }

    private FileStream Lock()
    {
        var path = Path.Combine(options.Directory, "lock");
        try
        {
            return RegularFile.Open(path, FileMode.OpenOrCreate, FileAccess.Write, FileShare.None);
        }
        catch (IOException busy) when (File.Exists(path))
        {
            throw new BackupException($"{options.Directory} cannot be locked; another backup may be running ({busy.Message})");
        }
    }
}
