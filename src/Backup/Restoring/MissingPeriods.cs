using Massif.Admin;
using Massif.Archive;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Core.Cold;

namespace Massif.Backup;

/// <summary>Writes off the periods that a restore cannot bring back, so that a search across them says so.</summary>
/// <param name="session">The domain.</param>
/// <param name="manifest">The backup.</param>
/// <param name="newer">The cold objects that are newer.</param>
internal sealed class MissingPeriods(DomainSession session, Manifest manifest, RestorePlan newer)
{
    private static readonly TimeSpan Longest = TimeSpan.FromSeconds(30), Pause = TimeSpan.FromMilliseconds(100);

    /// <summary>Gets the newer objects of each tenant except the default one.</summary>
    public Dictionary<string, RestorePlan> Tenants { get; init; } = [];

    /// <summary>Gets those of these tenants whose events in the backup cannot be decrypted.</summary>
    public IReadOnlyList<string> Keyless { get; init; } = [];

    private string Reason => FormattableString.Invariant($"neither in the backup of {manifest.Attestation.Time:s}Z nor in the cold store");

    private static DateTimeOffset Now => TimeProvider.System.GetUtcNow();

    /// <summary>Writes off the holes among the newer objects, which would hide all earlier events and keep the backup's out.</summary>
    /// <remarks>Each tenant has its own holes, so that the searches of the others do not warn of them.</remarks>
    public async Task WriteOffHolesAsync(VotingClient client, CancellationToken cancel)
    {
        var (open, affected) = (new List<HistoryLoss>(), new List<(string Tenant, List<HistoryLoss> Losses)>());
        foreach (var (tenant, plan) in Tenants.Prepend(new(DomainTenant.DefaultName, newer)))
        {
            var losses = await FindHolesAsync(ClientOf(tenant), tenant, plan, cancel);
            if (losses.Count == 0) continue;
            var known = await ClientOf(tenant).QueryAsync(LossApi.WriteOffs, Empty.Value, cancel)
                ?? throw new BackupException($"fewer than f + 1 cores report the same write-offs. {CoreUploads.Again}");
            open.AddRange(losses.Where(loss => !known.Covers(loss.Channel, loss.First, loss.Last)));
            affected.Add((tenant, losses));
        }

        if (affected.Count == 0) return;
        await session.WriteOffAsync(open, Reason, cancel);
        foreach (var (tenant, losses) in affected)
        {
            foreach (var loss in losses) session.Say(TenantParts.Prefix(tenant, $"Recorded as missing: {loss.Describe()}."));
            await WaitUntilAppliedAsync(ClientOf(tenant), cancel);
        }

        VotingClient ClientOf(string tenant) => tenant == DomainTenant.DefaultName ? client : client.In(tenant);
    }

    /// <summary>Writes off the time from the last restored event to the restore.</summary>
    public async Task WriteOffOutageAsync(CancellationToken cancel)
    {
        if (!session.Domain.Has(Feature.WriteOffs)) return;
        var last = Tenants.Values.Append(newer).SelectMany(plan => plan.Objects).MaxBy(entry => entry.Last);
        var outage = Period(HistoryLoss.AllChannels, last is null ? manifest.Attestation.Time : EndOf(last), Now);
        var known = await session.ReadWriteOffsAsync(cancel);
        try
        {
            if (!known.Any(one => one.Loss.Last == 0 && one.Reason == Reason)) await session.WriteOffAsync([outage], Reason, cancel);
            session.Say($"Recorded as missing, unless edges resend them: {outage.Describe()}.");
        }
        catch (OperationException proposal) when (proposal.Kind == FailureKind.NeedsApproval)
        {
            // Nothing waits for this one, so the restore ends without it.
            session.Say($"To record that {outage.Describe()} may be missing, approve this write-off:");
            foreach (var line in proposal.LinesWithProposal) session.Say(line);
        }
    }

    // An event can wait at its edge before it is ordered, and searches go by the time at which it arrived there.
    private static DateTimeOffset EndOf(ColdObject entry) =>
        TimeOf(entry.Events > 0 ? Math.Min(entry.LastTime, entry.Ordered) : entry.Ordered);

    private static DateTimeOffset TimeOf(long nanoseconds) => DateTimeOffset.UnixEpoch.AddTicks(nanoseconds / TimeSpan.NanosecondsPerTick);

    private static HistoryLoss Period(string channel, DateTimeOffset since, DateTimeOffset until) =>
        since <= until ? new(channel, 0, 0, since, until) : new(channel, 0, 0, until, since);

    private async Task<List<HistoryLoss>> FindHolesAsync(VotingClient client, string tenant, RestorePlan plan, CancellationToken cancel)
    {
        var losses = new List<HistoryLoss>();
        if (plan.Objects.Count > 0)
        {
            var channels = (await new ColdPeers(client, session.Domain).ListChannelsAsync(cancel)).Keys;
            losses.AddRange(plan.Holes(channels).Select(LossOf));
        }
        else if (plan.LastPosition > plan.BackupPosition)
        {
            losses.Add(LossOf(new(HistoryLoss.AllChannels, plan.BackupPosition + 1, plan.LastPosition, Before: null, After: null)));
        }

        if (Keyless.Contains(tenant) && plan.BackupPosition > 0)
            losses.Add(new(HistoryLoss.AllChannels, 1, plan.BackupPosition, DateTimeOffset.UnixEpoch, manifest.Attestation.Time));
        return Tenants.Count == 0 ? losses : losses.ConvertAll(loss => loss with { Tenant = tenant });
    }

    private HistoryLoss LossOf(ColdHole hole)
    {
        var since = hole.Before is { } before ? EndOf(before) : manifest.Attestation.Time;
        var until = hole.After is { } after ? TimeOf(after.Events > 0 ? after.FirstTime : after.Ordered) : Now;
        return Period(hole.Channel, since, until) with { First = hole.First, Last = hole.Last };
    }

    // An archive that still has the hole would skip the backup's events. If it never gets there, the restore reports those as missing.
    private async Task WaitUntilAppliedAsync(VotingClient client, CancellationToken cancel)
    {
        var began = TimeProvider.System.GetTimestamp();
        await Task.WhenAll(session.Domain.Replicas.Select(async core =>
        {
            while (TimeProvider.System.GetElapsedTime(began) < Longest)
            {
                var range = (await new BackupClient(client).GetAsync(core.Id, SearchApi.Archive.Path, cancel)).As<ArchiveResponse>();
                if (range is null || (range.Channels?.Values ?? []).Append(range.First).Max() <= newer.BackupPosition + 1) return;
                await Task.Delay(Pause, cancel);
            }
        }));
    }
}
