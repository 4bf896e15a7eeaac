using Massif.Archive;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Ledger;
using Massif.Storage;

namespace Massif.Mis.Core.Healing;

/// <summary>What a backup of the archive has after a run.</summary>
/// <param name="Events">The number of its events.</param>
/// <param name="Copied">The number that this run has copied.</param>
/// <param name="Bytes">Its size.</param>
/// <param name="First">The first position from which it is complete.</param>
/// <param name="Last">Its last position.</param>
/// <param name="Complete">Whether it has everything that f + 1 cores have, and no damaged block.</param>
public sealed record BackupResult(long Events, long Copied, long Bytes, ulong First, ulong Last, bool Complete);

/// <summary>Maintains a backup of the domain's events. It is an archive that gets all its blocks by back-fill, and deletes none.</summary>
/// <param name="client">The connections to the cores.</param>
/// <param name="domain">The domain.</param>
/// <param name="warn">Prints a warning.</param>
public sealed class ArchiveBackup(VotingClient client, DomainDescription domain, Action<string> warn)
{
    private const int Days = 300; // Nothing expires, but this limits a file to a month.
    private const int ChannelsMax = 64;

    /// <summary>Gets the function that returns a source of what no core has, given the origin of the ledger and a tenant.</summary>
    internal Func<string, string, CopySource>? OpenFallback { get; init; }

    /// <summary>Gets whether a run has left bytes of erased events in the backup.</summary>
    public bool KeepsErasedEvents { get; private set; }

    /// <summary>Copies what a directory lacks. Each tenant except the default one has a backup of its own in it.</summary>
    /// <param name="directory">A backup of this domain, or a directory that is empty or does not exist.</param>
    /// <param name="verifies">Whether to verify the existing blocks first, and replace damaged ones.</param>
    /// <param name="cancel">Ends it. What has been stored stays valid.</param>
    /// <exception cref="IOException">The directory cannot be used, or too few cores have an archive.</exception>
    /// <exception cref="LedgerGapException">The ledger is not available.</exception>
    public async Task<BackupResult> RunAsync(string directory, bool verifies, CancellationToken cancel)
    {
        var ledger = new LedgerClient(client, domain);
        var ranges = await new ArchiveClient(client).GetRangesAsync(cancel);
        var checkpoint = await ledger.GetCheckpointAsync(cancel);
        var reader = await ledger.OpenAsync(checkpoint, cancel);
        var sealedUpTo = (await reader.ReadLeafAsync(checkpoint.Head.Size - 1, cancel)).Position;
        var manifest = Prepare(directory, checkpoint.Head.Origin, ranges);
        using var exclusive = Lock(directory);
        await RequireSameHistoryAsync(directory, manifest, reader.Tree, cancel);
        var (redactions, mark) = domain.Has(Feature.Erasure)
            ? await RedactionMark.ReadAsync(reader, manifest.Redactions, checkpoint.Head.Size, cancel)
            : (Redactions.Empty, null);
        var tenants = domain.PresentTenants().Skip(1).ToList();
        var kept = await DeleteRemovedAsync(directory, manifest.Tenants ?? [], cancel);
        manifest = manifest with
        {
            LedgerSize = checkpoint.Head.Size,
            LedgerRoot = Base64Text.Of(checkpoint.Head.Root),
            Redactions = mark,
            Tenants = kept.Union(tenants.Select(tenant => tenant.Name)).ToList() is [_, ..] names ? names : null,
        };

        var run = new Run(reader, redactions, sealedUpTo, await ReadWriteOffsAsync(cancel), verifies);
        var total = await CopyAsync(run, DomainTenant.Default, directory, manifest, ranges, cancel);
        foreach (var tenant in tenants)
        {
            var path = Path.Combine(directory, ArchiveSettings.TenantsFolder, tenant.Name);
            var offered = await new ArchiveClient(client.In(tenant.Name)).GetRangesAsync(cancel);
            var own = await CopyAsync(run, tenant, path, Prepare(path, manifest.Origin, offered), offered, cancel);
            if (!own.Complete) warn($"WARNING: the backup of the tenant {tenant.Name} is incomplete.");
            total = total with
            {
                Events = total.Events + own.Events,
                Copied = total.Copied + own.Copied,
                Bytes = total.Bytes + own.Bytes,
                Complete = total.Complete && own.Complete,
            };
        }

        return total;
    }

    /// <summary>Deletes the backups of removed tenants that no hold keeps, and returns the others.</summary>
    private async Task<List<string>> DeleteRemovedAsync(string directory, IReadOnlyList<string> tenants, CancellationToken cancel)
    {
        var kept = tenants.ToList();
        foreach (var (name, _) in (await RemovedTenants.FindAsync(client, domain, tenants, cancel)).Where(one => !one.IsHeld))
        {
            var path = Path.Combine(directory, ArchiveSettings.TenantsFolder, name);
            if (Directory.Exists(path)) Directory.Delete(path, recursive: true);
            warn($"The events of the removed tenant {name} are deleted from the backup.");
            kept.Remove(name);
        }

        return kept;
    }

    private async Task<BackupResult> CopyAsync(
        Run run, DomainTenant tenant, string directory, BackupDirectory manifest, IReadOnlyList<ArchiveResponse> ranges,
        CancellationToken cancel)
    {
        var (reader, redactions, sealedUpTo, writeOffs, verifies) = run;
        var votes = new Votes(domain.Quorums.Faults);
        var last = Math.Min(sealedUpTo, votes.Highest(ranges.Select(range => range.Last)));
        manifest.Write(directory);
        using var archive = new EventArchive(new(directory, Days)
        {
            IsColumnar = domain.Has(Feature.ColumnarArchive),
            HasSegments = domain.Has(Feature.Segments),
            Channels = [.. manifest.Channels.Select(name => new KeptChannel(name, Days, null))],
        });
        var loss = manifest.CheckEvents(archive.Range);
        if (loss is not null) warn($"WARNING: {directory}: {loss}. They are fetched again if the cores still have them.");
        var erased = ErasedSet.Of(redactions.EventsOf(tenant));
        manifest = Erase(archive, erased, manifest, cancel);
        var before = archive.Range.Events;
        if (last >= archive.Next) archive.SkipTo(last + 1);
        archive.SetWriteOffs(WriteOffSpans.Of(writeOffs));
        List<CopySource> sources = [.. CopySource.OfCores(tenant.IsDefault ? client : client.In(tenant.Name), domain)];
        if (OpenFallback is not null) sources.Add(OpenFallback(manifest.Origin, tenant.Name));
        var seals = new SealCheck(() => reader, tenant) { ReadRedactions = () => redactions };
        var copied = await Task.Run(() => Fill(archive, sources, seals, verifies, cancel), cancel);
        var isErased = ConfirmErasure(archive, erased, cancel);
        var lacksNothing = !archive.View.HasGaps && archive.Repair.CountDamaged(TimeProvider.System.GetUtcNow()) == 0
            && Reaches("") && manifest.Channels.All(Reaches);
        archive.SetWriteOffs([]); // Whoever reads the manifest later does not know them.
        var has = archive.Range;
        var isWhole = loss is null || (!archive.View.HasGaps && has.First <= manifest.First && has.Events >= manifest.Events);
        var expected = isWhole ? has.Events : manifest.Events + has.Events - before;
        (manifest with { Events = expected, First = Math.Min(manifest.First, has.First) }).Write(directory);
        return new(has.Events, copied, has.Bytes, has.First, has.Last, isWhole && lacksNothing && isErased);

        bool Reaches(string channel)
        {
            var own = archive.Range.Channels.GetValueOrDefault(channel, archive.Range.First);
            var offered = votes.Lowest(ranges.Select(range => range.Channels?.GetValueOrDefault(channel, range.First) ?? range.First));
            return own <= offered || writeOffs.Covers(channel, Math.Max(offered, 1), own - 1);
        }
    }

    // Otherwise verification would replace events that an earlier run has verified.
    internal static async Task RequireSameHistoryAsync(string directory, BackupDirectory manifest, TileTree tree, CancellationToken cancel)
    {
        var size = manifest.LedgerSize;
        if (size <= 0 || (size <= tree.Head.Size && Base64Text.Of(await tree.HashAsync(new(0, size), cancel)) == manifest.LedgerRoot))
            return;
        throw new IOException(
            $"the cores' ledger does not extend the one that confirmed {directory}, so their history has been rolled back or " +
            "rewritten. Keep that directory as evidence, and use a new one");
    }

    /// <summary>Removes erased events, and returns the manifest with as many events fewer.</summary>
    private static BackupDirectory Erase(
        EventArchive archive, ErasedSet erased, BackupDirectory manifest, CancellationToken cancel)
    {
        archive.Erasures.Set(erased);
        if (erased.IsEmpty) return manifest;

        // If this run is interrupted, the missing events must not look like damage.
        var before = archive.Range.Events;
        (manifest with { Events = Math.Max(0, manifest.Events - erased.Count) }).Write(archive.Options.Directory);
        while (archive.Erasures.Step(cancel)) cancel.ThrowIfCancellationRequested();
        manifest = manifest with { Events = Math.Max(0, manifest.Events - (before - archive.Range.Events)) };
        manifest.Write(archive.Options.Directory);
        return manifest;
    }

    private bool ConfirmErasure(EventArchive archive, ErasedSet erased, CancellationToken cancel)
    {
        // This examines the blocks that were just copied.
        while (archive.Erasures.Step(cancel)) cancel.ThrowIfCancellationRequested();
        var remains = archive.Erasures.FindRemains(erased.Between(0, archive.Range.Last));
        foreach (var remain in remains)
            warn($"WARNING: {archive.Options.Directory} may still have erased events: {remain.Reason}.");
        KeepsErasedEvents |= remains.Count > 0;
        return remains.Count == 0;
    }

    private static FileStream Lock(string directory)
    {
        try
        {
            return RegularFile.Open(Path.Combine(directory, "lock"), FileMode.OpenOrCreate, FileAccess.Write, FileShare.None);
        }
        catch (IOException busy)
        {
            throw new IOException($"{directory} cannot be locked; another backup may be running ({busy.Message})", busy);
        }
    }

    private async Task<WriteOffsResponse> ReadWriteOffsAsync(CancellationToken cancel) => !domain.Has(Feature.WriteOffs)
        ? new([], 0)
        : await client.QueryAsync(LossApi.WriteOffs, Empty.Value, cancel)
            ?? throw new IOException("fewer than f + 1 cores agree on the write-offs");

    private BackupDirectory Prepare(string directory, string origin, IReadOnlyList<ArchiveResponse> ranges)
    {
        var isNew = !Directory.Exists(directory)
            || Directory.EnumerateFileSystemEntries(directory).All(path => Path.GetFileName(path) is "lock" or "lost+found");
        var manifest = isNew ? new(domain.Name, origin, []) : BackupDirectory.Read(directory);
        if (manifest.Origin != origin)
        {
            throw new IOException(
                $"{directory} is a backup of {manifest.Origin}, from another domain or before a recovery; use a new directory");
        }

        Directory.CreateDirectory(directory);
        if (isNew) MakePrivate(directory);
        var apart = new Votes(domain.Quorums.Faults).Items(ranges.Select(range => range.Channels?.Keys.Where(Person.IsChannel)));
        return manifest with { Channels = [.. manifest.Channels.Union(apart).Take(ChannelsMax)] };
    }

    private void MakePrivate(string directory)
    {
        try
        {
            const UnixFileMode Owner = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute;
            if (!OperatingSystem.IsWindows()) File.SetUnixFileMode(directory, Owner);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            warn($"WARNING: other users may be able to read {directory}: {failure.Message}");
        }
    }

    private long Fill(EventArchive archive, List<CopySource> sources, SealCheck seals, bool verifies, CancellationToken cancel)
    {
        var scrubber = new ArchiveScrubber(archive, seals, (block, reason) => warn($"WARNING: {block} failed verification: {reason}"));
        if (verifies) scrubber.Begin();
        while (scrubber.IsBusy) scrubber.Step(cancel);
        var fetcher = new CopyFetcher(
            sources, domain.Quorums.Faults, seals,
            (core, reason) => warn($"WARNING: rejected a copy from {core}: {reason}."));
        if (domain.Quorums.Faults > 0) archive.Repair.MarkSingleCore(fetcher.ReadHistory(cancel));
        var copied = 0L;
        var healer = new ArchiveHealer(archive, fetcher, static () => { }, TimeProvider.System)
        {
            OnStored = patch => copied += patch.Events,
            TriesAllHoles = true,
        };
        healer.Heal(cancel);
        return copied;
    }

    /// <summary>What the copies of all tenants in one run have in common.</summary>
    private sealed record Run(LedgerReader Ledger, Redactions Redactions, ulong SealedUpTo, WriteOffsResponse WriteOffs, bool Verifies);
}
