using System.Buffers;
using System.Collections.Concurrent;
using System.Net;
using Massif.Admin;
using Massif.Archive.Copies;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Core.Healing;
using static System.FormattableString;

namespace Massif.Backup;

/// <summary>Gives the cores of a restored epoch the events of all tenants.</summary>
/// <param name="session">The domain.</param>
/// <param name="backup">The backup.</param>
/// <param name="uploads">Sends to all cores.</param>
/// <param name="client">The connections.</param>
internal sealed class EventUpload(DomainSession session, OpenBackup backup, CoreUploads uploads, VotingClient client)
{
    /// <summary>Uploads the events. Returns false if the cores lack some that are within their days of retention.</summary>
    /// <exception cref="BackupException">Too few cores take them.</exception>
    public async Task<bool> RunAsync(CancellationToken cancel)
    {
        var hasAll = true;
        foreach (var tenant in session.Domain.PresentTenants().Select(tenant => tenant.Name))
        {
            if (backup.Manifest.Of(tenant) is { } own) hasAll &= await SendAsync(tenant, own, cancel);
            else if (!backup.KeylessTenants.Concat(backup.RemovedTenants).Contains(tenant)) await SendNoneAsync(tenant, cancel);
        }

        return hasAll;
    }

    private VotingClient ClientOf(string tenant) => tenant == DomainTenant.DefaultName ? client : client.In(tenant);

    // The tenant was added after the backup. The cores check against the seals that it had no events until then.
    private async Task SendNoneAsync(string tenant, CancellationToken cancel)
    {
        if (backup.Manifest.Point.Position == 0) return;
        var body = new ArrayBufferWriter<byte>();
        new ArchiveCopy(1, []).Write(body);
        var path = BackupApi.RestoreEvents.PathFor(new(1, backup.Manifest.Point.Position));
        var cores = new BackupClient(ClientOf(tenant));
        await uploads.EachAsync(
            async (core, end) =>
                await cores.PostAsync(core, path, body.WrittenMemory, end) is { Bytes: null, Status: not HttpStatusCode.NotFound } failed
                    ? failed
                    : null,
            cancel);
        session.Say($"The tenant {tenant} was added after the backup, which therefore lacks its events, rules and users.");
    }

    private async Task<bool> SendAsync(string tenant, Manifest own, CancellationToken cancel)
    {
        var missing = new ConcurrentDictionary<string, ulong>();
        var parts = own.PartsOf(Part.Events).OrderByDescending(part => part.Last).ToList();
        if (parts.Count == 0) return true;
        var cores = new BackupClient(ClientOf(tenant));
        var next = ReadLater(parts[0]);
        for (var i = 0; i < parts.Count; i++)
        {
            var (span, content) = (parts[i].ToSpan(), next);
            next = ReadLater(parts.ElementAtOrDefault(i + 1));
            var path = BackupApi.RestoreEvents.PathFor(CopySource.RequestOf(span));
            await uploads.EachAsync(
                async (core, end) =>
                {
                    if (missing.GetValueOrDefault(core, ulong.MaxValue) < span.First) return null;
                    var body = await content.Value;
                    _ = next.Value; // It is read while the cores verify this one.
                    var response = await cores.PostAsync(core, path, body, end);
                    if (response.Status == HttpStatusCode.NotFound) missing[core] = 0; // It keeps no archive.
                    if (response.As<RestoredEvents>() is not { } result)
                        return response.Status == HttpStatusCode.NotFound ? null : response;
                    missing[core] = result.Missing;
                    // A position above the part is a gap of the backup, which hides the part.
                    return result.Unfilled == 0 || result.Unfilled > span.Last ? null
                        : new(null, "its archive does not take the events", null);
                },
                cancel);
        }

        var ranges = await new ArchiveClient(ClientOf(tenant)).GetRangesAsync(cancel);
        var hasExpired = missing.Count(one => one.Value == 0) >= client.Options.OneCorrect
            && ranges.Count(range => range.Evicted is not { Count: > 0 }) >= client.Options.OneCorrect;
        return Report(tenant, parts, ranges, hasExpired);

        Lazy<Task<ReadOnlyMemory<byte>>> ReadLater(Part? part) => new(() => Task.Run(() => part is null ? default : backup.Read(part)));
    }

    /// <summary>Reports what f + 1 cores can search.</summary>
    private bool Report(string tenant, List<Part> parts, IReadOnlyList<ArchiveResponse> ranges, bool hasExpired)
    {
        var total = parts.Sum(part => part.Count ?? 0);
        var from = new SearchableFrom(ranges, new(session.Domain.Quorums.Faults));
        var searchable = parts.Where(part => (ulong)part.First >= from.Of(part.Only))
            .Where(part => !from.Expired.Overlaps(part.Only ?? "", (ulong)part.First, (ulong)part.Last))
            .Sum(part => part.Count ?? 0);
        session.Show(TenantParts.Prefix(tenant, searchable == total
            ? $"Restored {BackupSummary.Count(total, "event", "events")}."
            : Invariant($"Restored at least {searchable:N0} of {total:N0} events. Older ones can be read with: massif archive export")));
        if (searchable < total)
        {
            session.Say(hasExpired ? "They are older than the cores' archive days."
                : "They precede a gap, or the cores' limit_gib or channels differ from before. Correct that, and run this command again.");
        }

        return searchable == total || hasExpired;
    }
}
