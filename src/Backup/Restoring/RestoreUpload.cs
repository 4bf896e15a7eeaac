using System.Buffers;
using System.Text;
using Massif.Admin;
using Massif.Archive;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Ledger;
using Massif.Reb.Marks;
using Massif.Reb.Protocol;
using static System.FormattableString;

namespace Massif.Backup;

/// <summary>Gives the cores of a restored epoch their ledger, evidence and events. They verify all of it against the state.</summary>
internal sealed class RestoreUpload(DomainSession session, OpenBackup backup, RestoreOptions options, RestorePlan newer)
{
    private static readonly TimeSpan Longest = TimeSpan.FromMinutes(2), Pause = TimeSpan.FromMilliseconds(100);

    /// <inheritdoc cref="NewerHistory.Replacements"/>
    public IReadOnlyList<string>? Replacements { get; init; }

    /// <summary>Gets the newer objects of each tenant except the default one.</summary>
    public Dictionary<string, RestorePlan> Tenants { get; init; } = [];

    /// <summary>Gets the holds and erasures to apply before the cores get any events; null if they are applied.</summary>
    public LaterDecisions? Later { get; init; }

    private Manifest Manifest => backup.Manifest;

    /// <summary>Uploads the backup. Returns false if the cores lack events that are within their days of retention.</summary>
    /// <exception cref="BackupException">Too few cores take it. The restore can be continued.</exception>
    public async Task<bool> RunAsync(CancellationToken cancel)
    {
        using var client = session.Connect();
        var cores = new CoreUploads(session, client);
        await SendStateAsync(cores, client, cancel);
        await SendMarksAsync(cores, cancel);
        await SendLedgerAsync(cores, cancel);
        session.Show(
            $"Restored the state and {BackupSummary.Count(Manifest.Point.LedgerSize, "ledger entry", "ledger entries")}.");
        await SendEvidenceAsync(cores, cancel);
        if (Later is not null)
        {
            await Later.BeginAsync(cancel);
            await Later.WithholdAsync(cores, client, cancel);
        }

        var cold = new ColdRestore(session, backup, options, newer, Replacements ?? []) { Tenant = DomainTenant.DefaultName };
        var ofTenants = Tenants.Where(tenant => tenant.Value.Objects.Count > 0)
            .Select(tenant => new ColdRestore(session, backup, options, tenant.Value, []) { Tenant = tenant.Key }).ToList();
        var missing = new MissingPeriods(session, Manifest, newer)
        {
            Tenants = Tenants,
            Keyless = [.. backup.KeylessTenants.Concat(backup.RemovedTenants).Where(Tenants.ContainsKey)],
        };
        await SendTenantKeysAsync(cores, client, cancel);
        foreach (var own in ofTenants.Prepend(cold)) await own.SendAsync(cores, cancel);
        await missing.WriteOffHolesAsync(client, cancel);
        var hasEvents = await new EventUpload(session, backup, cores, client).RunAsync(cancel) & await cold.ConfirmAsync(client, cancel);
        foreach (var own in ofTenants) hasEvents &= await own.ConfirmAsync(client.In(own.Tenant), cancel);
        await missing.WriteOffOutageAsync(cancel);
        await ConfirmEvidenceAsync(client, cancel);
        await new LedgerClient(client, session.Domain).GetCheckpointAsync(cancel);
        foreach (var failure in cores.Failures())
            session.Say($"WARNING: {failure}. Once it runs, it copies the rest from the other cores.");
        return hasEvents;
    }

    // The cores that stay have it from the restart. If all are new, none does.
    private Task SendStateAsync(CoreUploads cores, VotingClient client, CancellationToken cancel)
    {
        var state = backup.State.For(session.Domain.Quorums);
        if (session.Domain.RestartState != Digest.Of(state.Span)) return Task.CompletedTask;
        return cores.EachAsync(
            async (core, end) =>
            {
                var response = await new BackupClient(client).GetAsync(core, RestartApi.Point.Path, end);
                if (response.As<RestartPoint>() is not { } point) return response;
                if (point.Epoch < session.Domain.Epoch) return new(null, "it has not begun the new epoch", null);
                return point.Height > 0 ? null
                    : await cores.PostAsync(core, BackupApi.RestoreState.Path, state, end) is { Bytes: null } failed ? failed
                    : null;
            },
            cancel);
    }

    // No backup of a node has them. A tenant whose key is lost gets a new one.
    private async Task SendTenantKeysAsync(CoreUploads cores, VotingClient client, CancellationToken cancel)
    {
        if (Tenants.Count == 0) return;
        List<TenantKey> keys = [.. backup.TenantKeys?.Keys.Where(key => Tenants.ContainsKey(key.Tenant)) ?? []];
        await cores.EachAsync(
            async (core, end) => await new TenantKeyClient(client).GiveAsync(core, keys, end) is { Bytes: null } failed ? failed : null,
            cancel);
        await new TenantKeySupply(session) { Known = keys }.EnsureAsync(cancel);
    }

    /// <summary>Gives restored cores the marks of a backup, and the erased lines. Until then, they tell the edges none.</summary>
    private Task SendMarksAsync(CoreUploads cores, CancellationToken cancel)
    {
        if (!session.Domain.Has(Feature.SourceMarks)) return Task.CompletedTask;
        var part = session.Domain.Has(Feature.ErasedCopies) ? Manifest.PartsOf(SavedMarks.Kind).SingleOrDefault() : null;
        if (part is null) session.Say("WARNING: the backup has no read positions, so restored edges may store lines twice.");
        if (!session.Domain.Has(Feature.ErasedCopies)) return Task.CompletedTask;
        var body = part is null ? default : backup.Read(part);
        if (part is not null && Later?.SealLines() is { Count: > 0 } boxes && MarkSnapshot.Read(body.Span) is { } marks)
            body = (marks with { ErasedLines = boxes }).ToBytes();
        return cores.SendAsync(BackupApi.RestoreMarks.Path, body, cancel);
    }

    private async Task SendLedgerAsync(CoreUploads cores, CancellationToken cancel)
    {
        var list = new ArrayBufferWriter<byte>();
        foreach (var (tile, bytes) in backup.UpperTiles.Concat(backup.ReadTiles(new()).Where(one => one.Tile.Level == Tile.Entries)))
        {
            TileList.Write(list, tile, bytes);
            if (list.WrittenCount < Part.TargetBytes) continue;
            await cores.SendAsync(BackupApi.RestoreTiles.Path, list.WrittenMemory, cancel);
            list.ResetWrittenCount();
        }

        await cores.SendAsync(BackupApi.RestoreTiles.Path, list.WrittenMemory, cancel);
        foreach (var part in Manifest.PartsOf(Part.Bodies).Concat(Manifest.PartsOf(Part.Seals)))
            await cores.SendAsync(BackupApi.RestoreBodies.Path, backup.Read(part), cancel);
    }

    private async Task SendEvidenceAsync(CoreUploads cores, CancellationToken cancel)
    {
        foreach (var part in Manifest.PartsOf(Part.Record))
            await cores.SendAsync(BackupApi.RestoreRecord.PathFor(new(part.Id!)), backup.Read(part), cancel);
        if (SharesPart() is not { } saved) return;
        var shares = ApiJson.TryRead<SavedShares>(backup.Read(saved).Span)!.Secrets;
        using var admin = session.FindKey()!;
        using var client = session.Connect();
        var accepted = new HashSet<string>();
        // Any f + 1 custodians can give the others new shares. From then on, the saved ones are obsolete.
        for (var began = TimeProvider.System.GetTimestamp(); ; await Task.Delay(Pause, cancel))
        {
            var key = (await new CustodyClient(client).GetStateAsync(cancel))?.Key;
            if (key is not null && SavedShares.IdOf(key) != saved.Id) return;
            var errors = await Task.WhenAll(session.Domain.Replicas
                .Where(core => shares.ContainsKey(core.Id) && !accepted.Contains(core.Id))
                .Select(async core =>
                {
                    var request = ShareTransfers.RequestImport(session.Domain, core, admin, shares[core.Id]);
                    var body = Encoding.UTF8.GetBytes(ApiJson.Write(request));
                    return (core.Id, (await cores.PostAsync(core.Id, BackupApi.RestoreShare.Path, body, cancel)).Error);
                }));
            accepted.UnionWith(errors.Where(one => one.Error is null).Select(one => one.Id));
            var (faults, isLate) = (backup.State.Key!.Round.Faults, TimeProvider.System.GetElapsedTime(began) > Longest);
            if (accepted.Count > (isLate ? faults : Math.Min(shares.Count - 1, 2 * faults))) return; // f of them may lie.
            if (isLate)
            {
                throw new BackupException("fewer than f + 1 custodians took their shares of the evidence key ("
                    + $"{string.Join("; ", errors.Select(one => $"{one.Id}: {one.Error}"))}). {CoreUploads.Again}");
            }

            await session.CatchUpAsync(cancel);
        }
    }

    private async Task ConfirmEvidenceAsync(VotingClient client, CancellationToken cancel)
    {
        var saved = SharesPart() is null ? [] : Manifest.PartsOf(Part.Record).Select(part => part.Id).ToHashSet();
        if (backup.State.Key is not null && SharesPart() is null)
        {
            var records = BackupSummary.Count(backup.State.Records.Count, "kept record is", "kept records are");
            session.Say($"WARNING: the backup has no evidence key, so {records} "
                + "unreadable. To keep new evidence, run: massif evidence replace-key");
        }

        if (saved.Count == 0) return;
        var readable = backup.State.Records.Where(backup.State.IsReadable).Select(record => record.Id).Where(saved.Contains).ToHashSet();
        for (var began = TimeProvider.System.GetTimestamp(); ; await Task.Delay(Pause, cancel))
        {
            var waiting = (await new EvidenceClient(client).ListAsync(null, cancel))
                .Count(record => readable.Contains(record.Id) && record.State != RecordState.Safe);
            if (waiting == 0 && await new CustodyClient(client).GetStateAsync(cancel) is { Key: { } key } && !key.IsLostIn(session.Domain))
            {
                session.Show($"Restored {BackupSummary.Count(readable.Count, "kept record", "kept records")}.");
                return;
            }

            if (TimeProvider.System.GetElapsedTime(began) <= Longest) continue;
            throw new BackupException(Invariant($"the cores have not confirmed the evidence key or {waiting:N0} kept records. See: massif ")
                + $"check. {CoreUploads.Again}");
        }
    }

    private Part? SharesPart() =>
        backup.State.Key is { } key ? Manifest.PartsOf(Part.Shares).FirstOrDefault(part => part.Id == SavedShares.IdOf(key)) : null;
}
