using Massif.Client;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Warden;

/// <summary>A reason to postpone a renewal.</summary>
internal sealed record RenewalHold(string Reason, TimeSpan Limit, bool IsOutput = false);

/// <summary>Decides whether a renewal that is due should wait, and whether a new instance has caught up.</summary>
internal static class RenewalGate
{
    /// <summary>Returns the reasons to wait. Each has a limit, because a core can lie and an output can be dead.</summary>
    public static IEnumerable<RenewalHold> Holds(DomainStatus status, string core, RenewalReason reason, RecoverySchedule schedule)
    {
        if (reason == RenewalReason.Detected) yield break;
        foreach (var (output, _) in OutputBacklog.AtRisk(status, core, liars: status.Faults))
            yield return new($"without {core}, too few cores have the backlog of the output {output}", schedule.Every, IsOutput: true);
        foreach (var other in status.Replicas)
        {
            if (other.Id != core && other.Report is { VoteLog: "checking" } or { Archive.Backfilling: true })
                yield return new($"{other.Id} is catching up", schedule.Slot);
        }
    }

    /// <summary>Returns why a core would keep less with the settings of its template; null if it would not.</summary>
    /// <remarks>This wait has no limit, so f + 1 cores must report more than the template: a core cannot evade a renewal alone.</remarks>
    public static string? FindShortening(DomainStatus status, string core, DomainArchive? template)
    {
        var successor = new ArchiveCoverage(core, template, null);
        var refusals = ArchiveCoverages.Of(status).ToDictionary(
            one => one.Core, one => ReplacementRule.Refusal(successor with { Keeps = one.Keeps }, successor, [], status.Faults, default));
        var keepingMore = refusals.Values.Count(refusal => refusal is not null);
        return keepingMore > status.Faults ? refusals.GetValueOrDefault(core)?.Reason : null;
    }

    /// <summary>Returns the hold that has not expired, if any, and the progress with its clocks. Outputs are waited for first.</summary>
    public static (RenewalHold? Hold, RenewalProgress Progress) Wait(List<RenewalHold> holds, RenewalProgress progress, DateTimeOffset now)
    {
        var (due, yields) = (progress.DueSince ?? now, progress.YieldsSince ?? now);
        if (holds.Find(hold => hold.IsOutput && now < due + hold.Limit) is { } output)
            return (output, progress with { DueSince = due, YieldsSince = null });
        var core = holds.Find(hold => !hold.IsOutput && now < yields + hold.Limit);
        return (core, core is null ? progress : progress with { YieldsSince = yields });
    }

    public static IReadOnlyList<ArchiveGap> GapsOf(DomainStatus status, string core) =>
        status.Replicas.First(replica => replica.Id == core).Report?.Archive?.Gaps ?? [];

    /// <summary>Returns whether an archive lacks events that the old instance may have.</summary>
    public static bool LacksMore(IReadOnlyList<ArchiveGap> gaps, IReadOnlyList<ArchiveGap>? oldGaps) =>
        gaps.Any(gap => oldGaps?.Any(old => old.First <= gap.First && gap.Last <= old.Last) != true);

    /// <summary>Returns whether f + 1 other cores have the end of a core's newest gap, where its back-fill continues.</summary>
    public static bool CanFillGap(DomainStatus status, string core) => GapsOf(status, core) is [.., { Last: var end }]
        && OtherArchives(status, core).Count(other => !other.Gaps.Any(gap => gap.First <= end && end <= gap.Last)) > status.Faults;

    /// <summary>Returns whether f + 1 correct cores have all events of a core's old instance.</summary>
    public static bool IsArchivedElsewhere(DomainStatus status, string core, IReadOnlyList<ArchiveGap>? oldGaps) =>
        OtherArchives(status, core).Count(other => !LacksMore(other.Gaps, oldGaps)) > 2 * status.Faults;

    /// <summary>Returns the position after which the new instance and f + 1 other cores have all events; null to delete nothing.</summary>
    public static ulong? SpareAfter(DomainStatus status, string core, bool keepsOld) => !keepsOld
        && GapsOf(status, core) is [.., var newest]
        && OtherArchives(status, core).Count(other => other.Gaps.All(gap => gap.Last <= newest.Last)) > status.Faults ? newest.Last : null;

    /// <summary>Returns what a new instance still lacks; null if nothing.</summary>
    public static async Task<string?> MissingAsync(VotingClient client, DomainStatus status, string core, CancellationToken cancel)
    {
        var own = status.Replicas.First(replica => replica.Id == core);
        if (own.State == ReplicaState.Differs) return $"state ({own.Note})";
        if (own is not { State: ReplicaState.Agrees, Report: { VoteLog: "ok", OrderTrouble: null } report }) return "state";
        using var alone = new VotingClient(
            client.Options with { Faults = 0, Replicas = [.. client.Options.Replicas.Where(one => one.Id == core)] });
        if (await alone.QueryAsync(LedgerApi.Status, new(), cancel) is not { IncompleteFiles: 0 }) return "ledger";
        if (report.Archive is { Backfilling: not false } || CanFillGap(status, core)) return "archive";
        var store = await client.QueryAsync(EvidenceApi.Status, Empty.Value, cancel);
        return store is null || store.Lacking.Any(lacking => lacking.Core == core) ? "pieces of kept records" : null;
    }

    private static IEnumerable<ArchiveReport> OtherArchives(DomainStatus status, string core) => status.Replicas
        .Where(other => other.Id != core && other.Report?.Archive is { Backfilling: false }).Select(other => other.Report!.Archive!);
}
