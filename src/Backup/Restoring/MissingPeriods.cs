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

    private string Reason => FormattableString.Invariant($"neither in the backup of {manifest.Attestation.Time:s}Z nor in the cold store");

    private static DateTimeOffset Now => TimeProvider.System.GetUtcNow();

    /// <summary>Writes off the holes among the newer objects, which would hide all earlier events and keep the backup's out.</summary>
    public async Task WriteOffHolesAsync(VotingClient client, CancellationToken cancel)
    {
        if (newer.Objects.Count == 0) return;
        var channels = (await new ColdPeers(client, session.Domain).ListChannelsAsync(cancel)).Keys;
        var holes = newer.Holes(channels);
        var hasTenants = session.Domain.PresentTenants().Skip(1).Any();
        if (holes.Count == 0 && !hasTenants) return;
        var known = new WriteOffsResponse(await session.ReadWriteOffsAsync(cancel), 0);
        var losses = holes.Where(hole => !known.Covers(hole.Channel, hole.First, hole.Last)).Select(LossOf).ToList();

        // The cold store has no events of the other tenants, so they lack all positions after the backup.
        var period = Period(HistoryLoss.AllChannels, manifest.Attestation.Time, EndOf(newer.Objects.MaxBy(entry => entry.Last)!));
        var ofTenants = period with { First = newer.BackupPosition + 1, Last = newer.LastPosition };
        var isNeeded = hasTenants && ofTenants.First <= ofTenants.Last;
        if (isNeeded && !known.WriteOffs.Any(one => one.Loss == ofTenants)) losses.Add(ofTenants);
        await session.WriteOffAsync(losses, Reason, cancel);
        foreach (var hole in holes) session.Say($"Recorded as missing: {LossOf(hole).Describe()}.");
        if (isNeeded) session.Say($"Recorded as missing for all tenants but default: {ofTenants.Describe()}.");
        await WaitUntilAppliedAsync(client, cancel);
    }

    /// <summary>Writes off the time from the last restored event to the restore.</summary>
    public async Task WriteOffOutageAsync(CancellationToken cancel)
    {
        if (!session.Domain.Has(Feature.WriteOffs)) return;
        var last = newer.Objects.MaxBy(entry => entry.Last);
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
            foreach (var line in proposal.Lines) session.Say(line);
        }
    }

    // An event can wait at its edge before it is ordered, and searches go by the time at which it arrived there.
    private static DateTimeOffset EndOf(ColdObject entry) =>
        TimeOf(entry.Events > 0 ? Math.Min(entry.LastTime, entry.Ordered) : entry.Ordered);

    private static DateTimeOffset TimeOf(long nanoseconds) => DateTimeOffset.UnixEpoch.AddTicks(nanoseconds / TimeSpan.NanosecondsPerTick);

    private static HistoryLoss Period(string channel, DateTimeOffset since, DateTimeOffset until) =>
        since <= until ? new(channel, 0, 0, since, until) : new(channel, 0, 0, until, since);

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
